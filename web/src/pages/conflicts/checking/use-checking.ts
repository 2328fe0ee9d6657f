// Which lines the checker has confirmed, which is the current one, and her correction of it.
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { useProject } from '../../../api/context';
import { isNumeric } from '../../../components/answers/table/cells';
import type { LiveForm } from '../../../components/answers/use-form';
import { isCopy } from '../../../rules/arm-copies';
import type { Hold } from '../../../rules/keystrokes';
import { groupBy, keyOf, placeOf } from '../../../rules/tree';
import { useRedraw } from '../../../ui/hooks';
import type { OpenedComparison } from '../open-comparison';
import type { Choices } from '../resolution-draft';
import { contentOf, digestOfLine, keyOfItem, linesOf, type Cell, type Line } from './lines';
import { useItems } from './use-items';

/** A new one is made for each move, which the page then follows. `isPast`: the next open line after `id` is meant. */
type Position = { id?: string; isPast?: boolean };

/** The lines stay as they were, or typing could move the field to another section. */
type Correction = { line: Line; lines: Line[]; before: Choices; isFinished?: boolean };

export type Checking = ReturnType<typeof useChecking>;

/** The lines that hold what was typed into `line`: its own answers, or the new rows that she gave a number. */
function typedLines({ line, lines: earlier }: Correction, lines: Line[]): Line[] {
  const places = new Set(line.cells.map(({ node }) => keyOf(placeOf(node))));
  const known = new Set(earlier.map(({ id }) => id));
  const hasItsAnswers = ({ cells }: Line) =>
    cells.length > 0 && cells.every(({ node }) => places.has(keyOf(placeOf(node))));
  const isTyped = ({ node, text }: Cell) => isNumeric(node.question) && text !== undefined && !isCopy(node.answer);
  const isTypedRow = ({ kind, id, cells }: Line) => kind === 'row' && !known.has(id) && cells.some(isTyped);
  return lines.filter(
    (each) =>
      keyOfItem(each.item) === keyOfItem(line.item) && (each.id === line.id || hasItsAnswers(each) || isTypedRow(each)),
  );
}

/** `isShown`: the page shows the lines, and not the differences or the whole form. */
export function useChecking(opened: OpenedComparison, form: LiveForm, isShown: boolean, reopen: () => Promise<void>) {
  const { me } = useProject();
  const { autosave } = opened;
  const redraw = useRedraw();
  const [position, moveTo] = useState<Position>({});
  const [correction, setCorrection] = useState<Correction>();
  const isTyping = correction !== undefined && !correction.isFinished;
  const { items, isCurrent, error, retry } = useItems(opened, form, isTyping || !isShown, reopen);
  const isSettled = isCurrent && !isTyping;
  const fresh = useMemo(
    () => (isShown && isSettled ? linesOf(form.tree, items) : undefined),
    [isShown, isSettled, items, form.tree, autosave.resolution.answers],
  );
  const lines = fresh ?? correction?.lines ?? [];

  /** The content of each line when she confirmed it, by its id. The latest comes last. */
  const confirmed = useMemo(() => new Map<string, string>(), [opened]);
  const stored = new Set(autosave.resolution.checked);
  const isChecked = ({ checkedBy, digest }: Line['item']) => Boolean(checkedBy) || stored.has(digest);
  const isConfirmed = (line: Line) => confirmed.has(line.id) && confirmed.get(line.id) === contentOf(line);
  const isDone = (line: Line) => isChecked(line.item) || isConfirmed(line);

  function note(line: Line) {
    confirmed.delete(line.id);
    confirmed.set(line.id, contentOf(line));
  }

  /** An item is confirmed with its last line. */
  function storeDigests(shown: Line[]) {
    const groups = [...groupBy(shown, ({ item }) => item.digest)];
    const checked = groups.flatMap(([digest, own]) =>
      own[0]!.item.checkedBy ? [] : own.every(isConfirmed) ? digest : own.filter(isConfirmed).map(digestOfLine),
    );
    const before = autosave.resolution.checked ?? [];
    if (checked.length !== before.length || checked.some((digest) => !before.includes(digest)))
      autosave.set({ ...autosave.resolution, checked });
    redraw();
  }

  useLayoutEffect(() => {
    if (!fresh) return;
    // If she corrects one row of an outcome that she has checked, its other rows stay confirmed.
    const isHers = (line: Line) =>
      line.item.checkedBy === me || stored.has(line.item.digest) || stored.has(digestOfLine(line));
    for (const line of fresh) if (!isConfirmed(line) && isHers(line)) note(line);
    if (correction) {
      const typed = typedLines(correction, fresh);
      typed.forEach(note);
      setCorrection(undefined);
      moveTo({ id: typed.at(-1)?.id, isPast: true });
    }
    storeDigests(fresh);
  }, [fresh]);

  const open = lines.filter((line) => !isDone(line));
  const at = lines.findIndex(({ id }) => id === position.id);
  const next = (from: number) => lines.slice(from + 1).find((line) => !isDone(line)) ?? open[0];
  // The lines are taken in order. After a correction, those that it has reopened wait for the end.
  const current = correction?.line ?? ((!position.isPast && lines[at]) || next(at));

  /** If the key turns out to be typing, `hold` reverts the confirmation and the move. */
  function confirm(line: Line, hold?: Hold) {
    const wasConfirmed = isConfirmed(line);
    note(line);
    storeDigests(lines);
    moveTo({ id: line.id, isPast: true });
    if (!hold || wasConfirmed) return;
    hold.cancel = () => {
      confirmed.delete(line.id);
      storeDigests(lines);
      moveTo({ id: line.id });
    };
  }

  function cancelCorrection() {
    const { line, before } = correction!;
    if (autosave.resolution !== before) autosave.set(before);
    form.apply([]);
    setCorrection(undefined);
    moveTo({ id: line.id });
  }

  return {
    lines,
    open,
    current,
    /** The open line that follows the current one. */
    upcoming: current && open.length > 1 ? next(lines.indexOf(current)) : undefined,
    position,
    /** The ids of the lines that she has confirmed, the latest last. */
    recent: [...confirmed.keys()],
    isDone,
    isTyping,
    /** The digests of a correction are still being read. */
    isWaiting: !isCurrent && !isTyping,
    /** Some item lacks a check, or may. */
    isDue: !isSettled || !items.every(isChecked),
    error,
    retry,
    confirm,
    show: ({ id }: Line) => moveTo({ id }),
    skip: ({ id }: Line) => moveTo({ id, isPast: true }),
    correct: (line: Line) => setCorrection({ line, lines, before: autosave.resolution }),
    finishCorrection: () => setCorrection({ ...correction!, isFinished: true }),
    /** Keeps what was typed, and confirms nothing. */
    leaveCorrection: () => setCorrection(undefined),
    cancelCorrection,
    readDraft: () => autosave.resolution,
  };
}
