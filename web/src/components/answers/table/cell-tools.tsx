// The note, quotes and actions of the current cell, and the result of the last paste.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { withPassage } from '../../../rules/quote';
import { QuoteField } from '../../quotes/quote-field';
import { useRedraw, useWindowEvent } from '../../../ui/hooks';
import { onSelectPassage, selectedPassage, setSelectedPassage } from '../../viewer/passage';
import { useTopic, type LiveForm } from '../use-form';
import { editsFor, isNumeric, NOT_REPORTED, readCell, unreportedList } from './cells';
import { CURSOR_TOPIC, type CellHandle } from './cursor';
import { focusAfter, focusIn } from './focus';

/** A longer selection is a sentence to quote. */
const MAX_FILL_LENGTH = 60;

function CurrentCell({ form, cell }: { form: LiveForm; cell: CellHandle }) {
  const root = useRef<HTMLDivElement>(null);
  const redraw = useRedraw();
  const { row, node } = cell.position;
  const { answer } = readCell(form.tree, row, node);
  const passage = selectedPassage();
  const canFill =
    passage && isNumeric(node.question) && passage.text.length <= MAX_FILL_LENGTH && /^\W*\d/.test(passage.text);
  useLayoutEffect(() => onSelectPassage(redraw), []);
  useLayoutEffect(() => {
    const { element } = cell;
    element?.toggleAttribute('data-current', true);
    return () => element?.removeAttribute('data-current');
  }, [cell]);

  function fillFromPdf() {
    const last = form.cursor.fill(cell.position, passage!, { quotes: withPassage([], passage) });
    if (!last) return;
    getSelection()?.removeAllRanges();
    setSelectedPassage(undefined);
    focusAfter(last);
  }

  function markUnreported() {
    form.apply(editsFor(form.tree, cell.position.row, [{ node: cell.position.node, value: NOT_REPORTED }]));
    focusIn(cell.element);
  }

  useWindowEvent('keydown', (event) => {
    const from = event.target as HTMLElement;
    const leaves =
      event.key === 'Escape' ||
      (event.key === 'Enter' && !event.shiftKey && !event.isComposing && from.matches('textarea'));
    if (event.key === 'Enter' && canFill && from.closest('.pdf-pane')) fillFromPdf();
    else if (event.key === 'F2') focusIn(root.current, 'textarea, button');
    else if (leaves && root.current?.contains(from)) focusIn(cell.element);
    else return;
    event.preventDefault();
  });

  return (
    <div ref={root} class="row tight">
      <small class="cell-name">
        {row.label}: <b>{node.question.label}</b> {node.question.help}
      </small>
      {answer && (
        <textarea
          rows={1}
          aria-label="Note"
          placeholder="Note (F2)"
          value={answer.notes ?? ''}
          onInput={(event) => form.change(answer, answer.value, event.currentTarget.value || null, answer.quotes)}
        />
      )}
      {canFill && (
        <button type="button" class="primary" onClick={fillFromPdf}>
          Fill in “{passage.text}” <kbd aria-hidden>Enter</kbd>
        </button>
      )}
      {!answer && unreportedList(row, node.question) && (
        <button type="button" class="quiet" onClick={markUnreported}>
          Not reported <kbd aria-hidden>NR</kbd>
        </button>
      )}
      {answer && (
        <QuoteField
          key={row.key + node.question.id}
          quotes={answer.quotes ?? []}
          onChange={(quotes) => form.change(answer, answer.value, answer.notes, quotes)}
        >
          Add quote
        </QuoteField>
      )}
    </div>
  );
}

export function CellTools({ form }: { form: LiveForm }) {
  useTopic(form, CURSOR_TOPIC);
  const { cursor } = form;
  const { cell, problem, lastFill, canUndo } = cursor;
  if (!cell && !problem && !canUndo) return null;

  function undo() {
    cursor.undo();
    focusIn(cell?.element);
  }

  return (
    <div class="cell-tools" role="group" aria-label="Current cell">
      {problem && (
        <p class="error" role="alert">
          {problem}
        </p>
      )}
      {canUndo && (
        <p role="status">
          Filled in: {lastFill!.summary}.{' '}
          <button type="button" class="quiet" onClick={undo}>
            Undo
          </button>
        </p>
      )}
      {cell && <CurrentCell form={form} cell={cell} />}
    </div>
  );
}
