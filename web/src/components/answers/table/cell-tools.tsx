// The note, quotes and actions of the current cell, and the result of the last fill.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { isCopy } from '../../../rules/arm-copies';
import type { Edit } from '../../../rules/tree';
import { QuoteField } from '../../quotes/quote-field';
import { useRedraw, useWindowEvent } from '../../../ui/hooks';
import { onSelectPassage } from '../../viewer/passage';
import { canFill, FillButton } from '../fill/fill-button';
import { FillStatus } from '../fill/fill-status';
import { useTopic, type LiveForm } from '../use-form';
import { copyOf, offeredSize } from './arm-size';
import { editsFor, followingEdits, NOT_REPORTED, readCell, unreportedList, type Entry } from './cells';
import { CURSOR_TOPIC, type CellHandle } from './cursor';
import { focusIn } from './focus';

function CurrentCell({ form, cell }: { form: LiveForm; cell: CellHandle }) {
  const root = useRef<HTMLDivElement>(null);
  const { row, node } = cell.position;
  const { answer } = readCell(form.tree, row, node);
  useLayoutEffect(() => {
    const { element } = cell;
    element?.toggleAttribute('data-current', true);
    return () => element?.removeAttribute('data-current');
  }, [cell]);

  const offered = isCopy(answer) ? undefined : offeredSize(form.tree, row, node);

  function enter(content: Omit<Entry, 'node'>) {
    form.apply(editsFor(form.tree, cell.position.row, [{ node: cell.position.node, ...content }]));
    focusIn(cell.element);
  }

  function annotate(notes: Edit['notes'], quotes: Edit['quotes']) {
    const own = { ...readCell(form.tree, row, node).answer!, notes, quotes };
    for (const edit of [own, ...followingEdits(form.tree, row, [own])])
      form.change(edit, edit.value, edit.notes, edit.quotes, edit.marks);
  }

  useWindowEvent('keydown', (event) => {
    const from = event.target as HTMLElement;
    const leaves =
      event.key === 'Escape' ||
      (event.key === 'Enter' && !event.shiftKey && !event.isComposing && from.matches('textarea'));
    if (event.key === 'F2') focusIn(root.current, 'textarea, button');
    else if (leaves && root.current?.contains(from)) focusIn(cell.element);
    else return;
    event.preventDefault();
  });

  return (
    <div ref={root} class="row tight">
      <small class="cell-name">
        {row.label}: <b>{node.question.label}</b> {node.question.help}
      </small>
      {answer?.marks?.percent && <small>Printed as {answer.marks.percent}%</small>}
      {answer && (
        <textarea
          rows={1}
          aria-label="Note"
          placeholder="Note (F2)"
          value={answer.notes ?? ''}
          onInput={(event) => annotate(event.currentTarget.value || null, answer.quotes)}
        />
      )}
      {canFill(form.cursor) && <FillButton cursor={form.cursor} />}
      {offered && row.instance && offered.value !== answer?.value && (
        <button type="button" class="quiet" onClick={() => enter(copyOf(offered))}>
          Use the arm’s n ({String(offered.value)})
        </button>
      )}
      {!answer && unreportedList(row, node.question) && (
        <button type="button" class="quiet" onClick={() => enter({ value: NOT_REPORTED })}>
          Not reported <kbd aria-hidden>NR</kbd>
        </button>
      )}
      {answer && (
        <QuoteField
          key={row.key + node.question.id}
          quotes={answer.quotes ?? []}
          onChange={(quotes) => annotate(answer.notes, quotes)}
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
  const { cell, attempt, canUndo } = cursor;
  const redraw = useRedraw();
  useLayoutEffect(() => onSelectPassage(redraw), []);
  if (!cell && !attempt?.doubt && !attempt?.problem && !canUndo && !canFill(cursor)) return null;
  return (
    <div class="cell-tools" role="group" aria-label="Current cell" data-unguarded>
      <FillStatus cursor={cursor} />
      {cell ? <CurrentCell form={form} cell={cell} /> : canFill(cursor) && <FillButton cursor={cursor} />}
    </div>
  );
}
