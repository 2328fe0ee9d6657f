// Correcting the current line. Enter confirms what was typed, and Escape takes it back.
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { addOutcome, nestsByOutcome } from '../../../components/answers/outcomes/by-outcome';
import { Questions } from '../../../components/answers/questions';
import { fitsCell, isNumeric, NOT_REPORTED } from '../../../components/answers/table/cells';
import { focusIn } from '../../../components/answers/table/focus';
import type { LiveForm } from '../../../components/answers/use-form';
import type { Additions } from '../../../rules/additions';
import { readNumber } from '../../../rules/numbers';
import { placeOf, type FormTree } from '../../../rules/tree';
import { askToConfirm } from '../../../ui/dialog';
import { ErrorNote } from '../../../ui/layout';
import { endKeyRun } from '../../../ui/shortcuts';
import { CheckField } from './check-field';
import { listOf, type Line } from './lines';
import type { Checking } from './use-checking';

type Props = { line: Line; checking: Checking; form: LiveForm };

function listedOutcome(tree: FormTree, { item }: Line) {
  const isTable = item.listed && nestsByOutcome(tree, tree.questions.get(item.question)!);
  return isTable ? listOf(tree, item)?.options?.find(({ id }) => id === item.outcome) : undefined;
}

/** The part of the form that holds the line. */
function partOf(tree: FormTree, line: Line): Additions {
  const outcome = listedOutcome(tree, line);
  const questions = outcome ? [] : [tree.questions.get(line.item.question)!];
  return { questions, reconditioned: [], outcomes: outcome ? [outcome] : [] };
}

function unreadableNumber(tree: FormTree, { cells }: Line): string | undefined {
  return cells
    .filter(({ node }) => isNumeric(node.question))
    .map(({ node }) => {
      const value = tree.answerAt(placeOf(node))?.value;
      const kind = node.question.kind === 'integer' ? 'integer' : 'decimal';
      return value === undefined || value === NOT_REPORTED ? undefined : readNumber(kind, String(value)).problem;
    })
    .find(Boolean);
}

export function CheckEditor({ line, checking, form }: Props) {
  const root = useRef<HTMLDivElement>(null);
  const hasFields =
    line.kind !== 'list' && line.cells.length > 0 && line.cells.every(({ node }) => fitsCell(node.question));
  const [showsForm, setShowsForm] = useState(!hasFields);
  const [problem, setProblem] = useState<string>();
  const only = useMemo(() => partOf(form.tree, line), []);
  const untouched = useRef<unknown | undefined>(undefined);
  useLayoutEffect(() => {
    const missing = line.kind === 'list' && listedOutcome(form.tree, line);
    if (missing) form.apply(addOutcome(form.tree, line.cells[0]!.node, missing.label));
    untouched.current = checking.readDraft();
  }, []);
  useLayoutEffect(() => {
    const focus = () =>
      focusIn(root.current, '.cell .number input') || focusIn(root.current, ':checked') || focusIn(root.current);
    focus();
    // A table that was just added is drawn next.
    const frame = showsForm ? requestAnimationFrame(focus) : 0;
    return () => cancelAnimationFrame(frame);
  }, [showsForm]);

  function finish() {
    const unreadable = unreadableNumber(form.tree, line);
    setProblem(unreadable);
    if (unreadable) return;
    endKeyRun();
    checking.finishCorrection();
  }

  /** The form can hold a whole table, which one stray key must not cost. */
  async function cancel() {
    const asks = showsForm && checking.readDraft() !== untouched.current;
    if (!asks || (await askToConfirm('Discard what you have typed here?', 'Discard', [], 'Keep typing')))
      checking.cancelCorrection();
  }

  function onKeyDown(event: KeyboardEvent) {
    if (event.defaultPrevented || event.isComposing || (event.target as Element).closest('dialog')) return;
    // In a table, Enter also applies a name or a scale. Only the last number ends the correction.
    const lastFields = showsForm && line.kind !== 'answer' ? '.number input' : 'input, textarea';
    const isDone = event.key === 'Enter' && !event.shiftKey && (event.target as Element).matches(lastFields);
    if (isDone) finish();
    else if (event.key === 'Escape') void cancel();
    else return;
    event.preventDefault();
  }

  return (
    <div ref={root} class="check-editor" onKeyDown={onKeyDown}>
      {showsForm ? (
        <Questions form={form} only={only} hasToolbar />
      ) : (
        <div class="check-fields">
          {line.cells.map((cell) => (
            <CheckField form={form} line={line} cell={cell} />
          ))}
        </div>
      )}
      <ErrorNote error={problem} />
      <div class="row check-actions">
        <button type="button" onClick={finish}>
          Confirm the correction <kbd aria-hidden>Enter</kbd>
        </button>
        {!showsForm && (
          <button type="button" class="quiet" onClick={() => setShowsForm(true)}>
            {line.kind === 'row' ? 'Edit the whole table' : 'Edit notes and quotes'}
          </button>
        )}
        <button type="button" class="quiet skip" onClick={cancel}>
          Cancel <kbd aria-hidden>Esc</kbd>
        </button>
      </div>
    </div>
  );
}
