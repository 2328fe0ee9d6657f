// What a person has entered for one study before deciding, and the commands that decide.
import type { Schemas } from '@evidenced/client';
import type { RefObject } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { useActionOn, type Action } from '../../ui/hooks';
import { useUnsent } from '../../ui/unsent';
import { useShortcuts } from '../../ui/shortcuts';
import type { Decision, VoteChoice } from '../../rules/vote';

export type Entered = Pick<Decision, 'reason' | 'subReasons' | 'notes' | 'quotes'>;

export type BallotOptions = {
  profile: Schemas['ProfileView'];
  /** Names what is decided, such as the study. Its entries are kept until then, and start from `initial`. */
  subject: string;
  initial?: Entered | null;
  /** The decision that this one replaces. */
  baseDecision?: string;
  offersMaybe?: boolean;
  onDecide: (decision: Decision) => unknown;
  onSkip?: (notes?: string) => unknown;
  onUndo?: () => unknown;
};

export type Ballot = {
  profile: Schemas['ProfileView'];
  subject: string;
  action: Action;
  /** The decision is on its way, and a later edit would not be part of it. */
  isSending: boolean;
  entered: Entered;
  enter: (changes: Entered) => void;
  /** Only those that are offered. */
  commands: Partial<Record<VoteChoice | 'skip' | 'undo', () => unknown>>;
  /** The element around the reasons and the note. */
  fields: RefObject<HTMLFieldSetElement>;
};

const SKIP_NOTE_BYTES = 4000;

export function useBallot(options: BallotOptions): Ballot {
  const { profile, subject, initial, baseDecision, offersMaybe, onDecide, onSkip, onUndo } = options;
  const { exclusionReasons = [], reasonRequired } = profile.definition ?? {};
  const [edits, setEdits] = useUnsent<Entered>(`ballot ${profile.id} ${subject} ${baseDecision ?? ''}`);
  const entered = edits ?? initial ?? {};
  const [sentSubject, setSentSubject] = useState<string>();
  const isSending = sentSubject === subject;
  function enter(changes: Entered) {
    if (!isSending) setEdits({ ...entered, ...changes });
  }
  const chosen = exclusionReasons.find(({ id }) => id === entered.reason);
  const notes = entered.notes || undefined;
  const action = useActionOn(subject);
  const fields = useRef<HTMLFieldSetElement>(null);
  const advancesAtOnce = useRef(false);

  async function decide(choice: VoteChoice) {
    if (choice === 'exclude' && reasonRequired && !chosen) {
      fields.current?.querySelector('input')?.focus();
      throw new Error('Choose a reason for the exclusion first.');
    }
    const sent = onDecide({
      decision: choice === 'exclude' ? 'exclude' : 'include',
      unsure: choice === 'maybe' || undefined,
      profileVersion: profile.publishedVersion!,
      baseDecision,
      notes,
      ...(choice === 'exclude' && chosen && { reason: chosen.id, subReasons: entered.subReasons }),
      ...(choice === 'exclude' && { quotes: entered.quotes }),
    });
    advancesAtOnce.current = !(sent instanceof Promise);
    if (sent instanceof Promise) {
      setSentSubject(subject);
      await sent.finally(() => setSentSubject(undefined));
    }
    setEdits(undefined);
  }

  async function skip() {
    if (new Blob([notes ?? '']).size > SKIP_NOTE_BYTES)
      throw new Error('This note is too long for a skip. Shorten it.');
    await onSkip?.(notes);
    setEdits(undefined);
  }

  const commands: Ballot['commands'] = {
    include: () => decide('include'),
    maybe: offersMaybe ? () => decide('maybe') : undefined,
    exclude: () => decide('exclude'),
    skip: onSkip && skip,
    undo: onUndo,
  };
  const decisionKeys = Object.entries(commands).map(([name, command]) => [
    name[0],
    command && (() => action.run(command)),
  ]);
  const reasonKeys = exclusionReasons.map(({ id }, index) => [
    index + 1,
    () => enter({ reason: id === chosen?.id ? undefined : id, subReasons: [] }),
  ]);
  const focusNote = () => fields.current?.querySelector('textarea')?.focus();
  // After a wait for the server, an early key may be an impatient repeat that was meant for the previous subject.
  useShortcuts(Object.fromEntries(decisionKeys), { isBusy: action.busy && !advancesAtOnce.current });
  useShortcuts({ ...Object.fromEntries(reasonKeys), n: focusNote }, { isImmediate: true });
  useShortcuts({ q: () => fields.current?.querySelector<HTMLElement>('.add-quote')?.click() });
  return { profile, subject, action, isSending, entered, enter, commands, fields };
}
