// Tells single-key shortcuts from text that is typed while no field has the focus.

/** A word's first letter looks like a shortcut, so a shortcut waits this long for a second letter. */
export const HOLD_MS = 300;
/** Typing has ended after a pause this long. */
export const PAUSE_MS = 1500;

/** `isImmediate` is for keys that write nothing and prepare the next one, such as the number of a reason. */
export type Shortcut = { run: () => unknown; isImmediate?: boolean };
/** Like `setTimeout`, but returns the function that cancels it. */
type Schedule = (run: () => void, ms: number) => () => void;

export class Keystrokes {
  isTyping = false;
  #heldKey?: string;
  #cancel?: () => void;

  constructor(
    readonly schedule: Schedule,
    readonly onChange: () => void,
  ) {}

  /** Takes every character, whether or not it has a shortcut. */
  press(key: string, shortcut?: Shortcut): void {
    // The same key again is a bounce, and a space alone scrolls.
    const continuesText = this.isTyping || (this.#heldKey ?? key) !== key;
    if (key === ' ' && !continuesText) return;
    this.reset();
    if (continuesText || !shortcut) {
      this.isTyping = true;
      this.#cancel = this.schedule(() => this.reset(), PAUSE_MS);
      this.onChange();
    } else if (shortcut.isImmediate) {
      shortcut.run();
    } else {
      this.#heldKey = key;
      this.#cancel = this.schedule(() => {
        this.reset();
        shortcut.run();
      }, HOLD_MS);
    }
  }

  /** Ends the typing, and drops a shortcut that is held. */
  reset(): void {
    this.#cancel?.();
    this.#heldKey = undefined;
    this.isTyping = false;
    this.onChange();
  }
}
