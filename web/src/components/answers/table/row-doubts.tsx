// The open doubts of a row's cells, each with the button that settles it.
import { useLayoutEffect } from 'preact/hooks';
import { doubtsIn, withoutDoubt } from '../../../rules/doubts';
import { groupBy, keyOf, placeOf } from '../../../rules/tree';
import { useRedraw } from '../../../ui/hooks';
import type { Editor } from '../editor';
import { noteEdits, readCell, type Row } from './cells';
import { focusIn } from './focus';

type Props = { row: Row; editor: Editor };

export function RowDoubts({ row, editor: { form, readOnly } }: Props) {
  const redraw = useRedraw();
  const keys = row.nodes.map((node) => keyOf(placeOf(node)));
  useLayoutEffect(() => {
    const ends = keys.map((key) => form.subscribe(key, redraw));
    return () => ends.forEach((end) => end());
  }, [keys.join()]);
  const found = row.nodes.flatMap((node) =>
    doubtsIn(readCell(form.tree, row, node).answer?.notes).map((text) => ({ node, text })),
  );

  function settle(cells: typeof found) {
    focusIn(document.querySelector(`[data-cell="${CSS.escape(keyOf(placeOf(cells[0]!.node)))}"]`));
    form.apply(
      cells.flatMap(({ node, text }) => {
        const { notes, quotes } = readCell(form.tree, row, node).answer!;
        return noteEdits(form.tree, row, node, withoutDoubt(notes, text), quotes);
      }),
    );
  }

  return (
    <>
      {[...groupBy(found, ({ text }) => text)].map(([text, cells]) => (
        <p key={text} class="doubt">
          <span>
            <b>
              {row.label}: {cells.map(({ node }) => node.question.label).join(', ')}.
            </b>{' '}
            {text}
          </span>
          {!readOnly && (
            <button type="button" aria-label={`Checked: ${row.label}. ${text}`} onClick={() => settle(cells)}>
              Checked
            </button>
          )}
        </p>
      ))}
    </>
  );
}
