// Tells single-key shortcuts from text that is typed while no field has the focus.
//
// Keys in quick succession form a run. A run with a key that is no shortcut is typing, and is cancelled. So a shortcut
// sends nothing until its run has ended. A quick word made only of shortcuts is typing too.

/** A run ends after a pause this long. */
export const RUN_MS = 1000;
/** The shorter pause after a deferred key, for which the user has to wait. */
export const DEFER_MS = 600;
/** The longer pause that ends typing. */
export const PAUSE_MS = 1500;
/** Limits what a stray key cancels of a long run. It is less than the time after which another tab sends a vote. */
export const MAX_HOLD_MS = 3000;
/** A key that comes sooner after its subject appeared is a bounce. */
export const SEEN_MS = 120;
/** Nobody reads a title and chooses another key in less. */
export const READ_MS = 300;
/** Keys closer than this may be the letters of a word. */
export const WORD_MS = 500;

/**
 * A sure reviewer alternates Include and Exclude quickly, but Maybe and Skip take thought. Next to another vote key they
 * spell a word: "me", "is", "see", "sum", "she".
 */
const WORD = /m[uh]*[ies]|s[uh]*[iem]|[ie][uh]*[ms]/;

/** A shortcut sends nothing before `ended`. It sets `cancel` to what reverts it, which is called before that. */
export type Hold = { isActive: boolean; ended: Promise<void>; cancel?: () => void };

export type Shortcut = {
  /** `instant` runs at once, under a hold. `deferred` cannot be reverted, so it runs last. `focus` enters a field. */
  kind: 'instant' | 'deferred' | 'focus';
  isBusy?: boolean;
  /** Less than `WORD_MS` after another key it is typing, as the 2 of "12" is. */
  standsAlone?: boolean;
  shownForMs?: number;
  run: (hold?: Hold) => unknown;
};

type Run = {
  isTyping: boolean;
  /** The latest keys that were less than `WORD_MS` apart. */
  letters: string;
  /** The run so far is "ie" or "ei", too quick for reading. It is typing unless more votes follow. */
  isLonePair?: boolean;
  held: { key: string; hold: Hold; release: () => void }[];
  deferred?: { key: string; shortcut: Shortcut };
  /** Of typing: the keys that it cancelled, and those whose hold had expired. */
  cancelled: string[];
  kept: string[];
};

export type Verdict = Shortcut['kind'] | 'typing' | 'early' | 'browser';
/** Like `setTimeout`, but returns the function that cancels it. */
type Schedule = (run: () => void, ms: number) => () => void;

function verdictOf(run: Run | undefined, key: string, shortcut?: Shortcut): Verdict {
  if (!run && (key === ' ' || key === 'enter')) return 'browser';
  if (!shortcut || run?.isTyping || (run && WORD.test(run.letters + key))) return 'typing';
  if (shortcut.standsAlone && run?.letters) return 'typing';
  if (run?.deferred) return run.deferred.key === key ? 'early' : 'typing';
  // The field would take the rest of a word such as "include".
  if (shortcut.kind === 'focus' && run?.held.some(({ hold }) => hold.cancel)) return 'typing';
  return shortcut.isBusy || (shortcut.shownForMs ?? SEEN_MS) < SEEN_MS ? 'early' : shortcut.kind;
}

function cancel(run: Run): void {
  if (run.deferred) run.cancelled.push(run.deferred.key);
  for (const { key, hold, release } of run.held.splice(0).reverse()) {
    if (hold.cancel) (hold.isActive ? run.cancelled : run.kept).unshift(key);
    if (hold.isActive) hold.cancel?.();
    release();
  }
  run.deferred = undefined;
  run.isTyping = true;
}

export class Keystrokes {
  run?: Run;
  #stopTimer?: () => void;
  #stopWordTimer?: () => void;

  /** `onLateTyping` is called when a run turns out to be typing only as it ends. */
  constructor(
    readonly schedule: Schedule,
    readonly onLateTyping?: () => void,
  ) {}

  /** Takes every character, whether or not it has a shortcut. */
  press(key: string, shortcut?: Shortcut): Verdict {
    const verdict = verdictOf(this.run, key, shortcut);
    if (verdict === 'browser') return verdict;
    const run = (this.run ??= { isTyping: false, letters: '', held: [], cancelled: [], kept: [] });
    run.letters += key;
    run.isLonePair =
      run.held.length === 1 && ['ie', 'ei'].includes(run.letters) && (shortcut?.shownForMs ?? READ_MS) < READ_MS;
    this.#stopWordTimer?.();
    this.#stopWordTimer = this.schedule(() => (run.letters = ''), WORD_MS);
    if (verdict === 'typing') cancel(run);
    else if (verdict === 'deferred') run.deferred = { key, shortcut: shortcut! };
    else if (verdict !== 'early') shortcut!.run(this.#hold(run, key));
    this.#stopTimer?.();
    this.#stopTimer = this.schedule(() => this.end(), run.isTyping ? PAUSE_MS : run.deferred ? DEFER_MS : RUN_MS);
    return verdict;
  }

  /** Ends the run, so that its shortcuts take effect. */
  end(): void {
    if (this.run?.isLonePair) {
      cancel(this.run);
      this.onLateTyping?.();
    }
    const { held = [], deferred } = this.run ?? {};
    this.#stopTimer?.();
    this.run = undefined;
    for (const { release } of held) release();
    deferred?.shortcut.run();
  }

  #hold(run: Run, key: string): Hold {
    let resolve: () => void;
    const hold: Hold = { isActive: true, ended: new Promise((done) => (resolve = done)) };
    function release() {
      hold.isActive = false;
      resolve();
    }
    this.schedule(release, MAX_HOLD_MS);
    run.held.push({ key, hold, release });
    return hold;
  }
}
