// What a person has entered for one study before deciding, and the commands that decide.
import type { Schemas } from '@evidenced/client';
import type { RefObject } from 'preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import { useAction, useActionOn, type Action } from '../../ui/hooks';
import { useUnsent } from '../../ui/unsent';
import { useShortcuts } from '../../ui/shortcuts';
import type { Hold } from '../../rules/keystrokes';
import type { Decision, VoteChoice } from '../../rules/vote';

export type Entered = Pick<Decision, 'reason' | 'subReasons' | 'notes' | 'quotes'>;

/** What `onDecide` or `onSkip` resolves to if the user has chosen to stay, so that her entries are kept. */
export const DECLINED = Symbol('declined');

export type BallotOptions = {
  profile: Schemas['ProfileView'];
  /** Names what is decided, such as the study. Its entries are kept until then, and start from `initial`. */
  subject: string;
  initial?: Entered | null;
  /** Without `initial`, the entries start from this. */
  suggested?: Entered;
  /** The decision that this one replaces. */
  baseDecision?: string;
  offersMaybe?: boolean;
  excludeLabel?: string;
  /** Set if `onDecide` and `onSkip` honour a hold, so that their keys can act at once. */
  holds?: { isLastHeld: () => boolean };
  /** Without it, the user can only read and move on. */
  onDecide?: (decision: Decision, hold?: Hold) => unknown;
  onSkip?: (notes?: string, hold?: Hold) => unknown;
  onUndo?: () => unknown;
  /** Shows the reasons and the note, where they can be out of view. */
  onNeedsFields?: () => void;
};

export type Ballot = {
  profile: Schemas['ProfileView'];
  subject: string;
  action: Action;
  excludeLabel?: string;
  /** The decision is on its way, and a later edit would not be part of it. */
  isSending: boolean;
  entered: Entered;
  enter: (changes: Entered) => void;
  /** Only those that are offered. */
  commands: Partial<Record<VoteChoice | 'skip' | 'undo', (hold?: Hold) => unknown>>;
  /** The element around the reasons and the note. */
  fields: RefObject<HTMLFieldSetElement | null>;
};

const SKIP_NOTE_BYTES = 4000;

export function useBallot(options: BallotOptions): Ballot {
  const { profile, subject, initial, baseDecision, offersMaybe, holds, onDecide, onSkip, onUndo } = options;
  const { exclusionReasons = [], reasonRequired } = profile.definition ?? {};
  const [edits, setEdits] = useUnsent<Entered>(`ballot ${profile.id} ${subject} ${baseDecision ?? ''}`);
  const entered = edits ?? initial ?? options.suggested ?? {};
  const [sentSubject, setSentSubject] = useState<string>();
  const isSending = sentSubject === subject;
  function enter(changes: Entered) {
    if (!isSending) setEdits({ ...entered, ...changes });
  }
  const chosen = exclusionReasons.find(({ id }) => id === entered.reason);
  const notes = entered.notes || undefined;
  const action = useAction();
  // A double click is slower than a key's bounce, so the buttons wait longer for a new subject.
  const glance = useActionOn(subject);
  const shownAt = useMemo(() => performance.now(), [subject]);
  const fields = useRef<HTMLFieldSetElement>(null);

  async function decide(choice: VoteChoice, hold?: Hold) {
    if (choice === 'exclude' && reasonRequired && !chosen) {
      options.onNeedsFields?.();
      fields.current?.querySelector('input')?.focus();
      throw new Error('Choose a reason for the exclusion first.');
    }
    const decision: Decision = {
      decision: choice === 'exclude' ? 'exclude' : 'include',
      unsure: choice === 'maybe' || undefined,
      profileVersion: profile.publishedVersion!,
      baseDecision,
      notes,
      ...(choice === 'exclude' && chosen && { reason: chosen.id, subReasons: entered.subReasons }),
      ...(choice === 'exclude' && { quotes: entered.quotes }),
    };
    const sent = onDecide?.(decision, hold);
    if (sent instanceof Promise) {
      setSentSubject(subject);
      if ((await sent.finally(() => setSentSubject(undefined))) === DECLINED) return;
    }
    setEdits(undefined);
  }

  async function skip(hold?: Hold) {
    if (new Blob([notes ?? '']).size > SKIP_NOTE_BYTES)
      throw new Error('This note is too long for a skip. Shorten it.');
    if ((await onSkip?.(notes, hold)) !== DECLINED) setEdits(undefined);
  }

  const commands: Ballot['commands'] = {
    include: onDecide && ((hold) => decide('include', hold)),
    maybe: offersMaybe ? (hold) => decide('maybe', hold) : undefined,
    exclude: onDecide && ((hold) => decide('exclude', hold)),
    skip: onSkip && skip,
    undo: onUndo,
  };
  const keyFor = (name: keyof typeof commands) =>
    commands[name] && ((hold?: Hold) => action.run(() => commands[name]!(hold)));
  const reasonKeys = exclusionReasons.map(({ id }, index) => [
    index + 1,
    // The key clears a reason that the user chose, but confirms a suggested one.
    () => enter({ reason: id === (edits ?? initial)?.reason ? undefined : id, subReasons: [] }),
  ]);
  const focusNote = () => fields.current?.querySelector('textarea')?.focus();
  // After a wait for the server, an early key may be an impatient repeat that was meant for the previous subject.
  const readiness = { isBusy: action.busy || (!holds && glance.busy), shownAt };
  useShortcuts(
    { i: keyFor('include'), m: keyFor('maybe'), e: keyFor('exclude'), s: keyFor('skip') },
    { ...readiness, kind: holds ? 'instant' : 'deferred' },
  );
  useShortcuts({ u: keyFor('undo') }, { ...readiness, kind: () => (holds?.isLastHeld() ? 'instant' : 'deferred') });
  useShortcuts(Object.fromEntries(reasonKeys), { kind: 'instant' });
  useShortcuts({ n: focusNote }, { kind: 'focus' });
  useShortcuts({ q: () => fields.current?.querySelector<HTMLElement>('.add-quote')?.click() });
  return {
    profile,
    subject,
    excludeLabel: options.excludeLabel,
    action: glance.busy ? glance : action,
    isSending,
    entered,
    enter,
    commands,
    fields,
  };
}
