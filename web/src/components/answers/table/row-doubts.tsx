// The open doubts of a row's cells, each with the button that settles it.
import { useLayoutEffect } from 'preact/hooks';
import { doubtsOf, withoutDoubt } from '../../../rules/doubts';
import { groupBy, keyOf, placeOf } from '../../../rules/tree';
import { useRedraw } from '../../../ui/hooks';
import type { Editor } from '../editor';
import { readCell, type Row } from './cells';
import { focusIn } from './focus';

type Props = { row: Row; editor: Editor };

export function RowDoubts({ row, editor: { form, readOnly } }: Props) {
  const redraw = useRedraw();
  const keys = row.nodes.map((node) => keyOf(placeOf(node)));
  useLayoutEffect(() => {
    const ends = keys.map((key) => form.subscribe(key, redraw));
    return () => ends.forEach((end) => end());
  }, [keys.join()]);
  const answers = [
    ...row.nodes.map((node) => readCell(form.tree, row, node).answer),
    row.instance && form.tree.answerAt(row.instance),
  ];
  const found = [...new Set(answers)].flatMap((answer) => doubtsOf(answer).map((text) => ({ answer: answer!, text })));
  const labelOf = (cells: typeof found) =>
    [row.label, cells.map(({ answer }) => form.tree.questions.get(answer.question)!.label).join(', ')]
      .filter(Boolean)
      .join(': ');

  function settle(cells: typeof found) {
    focusIn(document.querySelector(`[data-cell="${CSS.escape(keyOf(cells[0]!.answer))}"]`));
    form.apply(cells.map(({ answer, text }) => ({ ...answer, marks: withoutDoubt(answer, text) })));
  }

  return (
    <>
      {[...groupBy(found, ({ text }) => text)].map(([text, cells]) => (
        <p key={text} class="doubt">
          <span>
            <b>{labelOf(cells)}.</b> {text}
          </span>
          {!readOnly && (
            <button
              type="button"
              aria-label={`Checked: ${row.label || labelOf(cells)}. ${text}`}
              onClick={() => settle(cells)}
            >
              Checked
            </button>
          )}
        </p>
      ))}
    </>
  );
}
