// Lets a whole table fill a form: one that is boxed in the page's viewer, or pasted into an outcome.
import { createPortal } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { isPastedTable, pastedGrid, startsWithHeadings } from '../../../rules/grid/pasted';
import type { GridSource } from '../../../rules/grid/source';
import type { Rectangle } from '../../../rules/passage';
import { Refusal } from '../../../rules/printed/doubt';
import { Dialog } from '../../../ui/dialog';
import { useAction, useWindowEvent } from '../../../ui/hooks';
import { ErrorNote } from '../../../ui/layout';
import { setReadingFigure, useOpenPdf } from '../../viewer/open-pdf';
import { enclosing } from '../../viewer/rectangles';
import { readTransfer } from '../../viewer/transfer';
import type { LiveForm } from '../use-form';
import { BoxPanel } from './box-panel';
import { takesGrids } from './destinations';
import { GridDialog } from './grid-dialog';
import { printedSource } from './printed-source';

/** The number cells of outcomes, and the fields that add an outcome or a time point. */
const TAKES_PASTE = '.outcome .number input, .name-input input';

export function TableReader({ form }: { form: LiveForm }) {
  const { pdf, isReadingFigure } = useOpenPdf();
  const [isDrawing, setDrawing] = useState(false);
  const [{ source, problem }, setFound] = useState<{ source?: GridSource; problem?: string }>({});
  const action = useAction();
  const isPossible = takesGrids(form.tree);

  function draw(isOn: boolean) {
    setDrawing(isOn);
    setFound({});
  }
  useLayoutEffect(() => setDrawing(false), [pdf?.view]);
  useLayoutEffect(() => void (isReadingFigure && draw(false)), [isReadingFigure]);

  const open = (find: () => GridSource | Promise<GridSource>) =>
    action.run(async () => {
      try {
        setFound({ source: await find() });
        setDrawing(false);
      } catch (error) {
        if (!(error instanceof Refusal)) throw error;
        setFound({ problem: error.message });
      }
    });
  const openBox = (page: number, box: Rectangle) => void open(() => printedSource(pdf!, page, box));

  function paste(event: ClipboardEvent) {
    const target = event.target as Element;
    const isWanted = target.matches(TAKES_PASTE) || (isDrawing && !target.matches('input, textarea'));
    const { text, passage } = (isPossible && isWanted && readTransfer(event)) || {};
    // Without its headings, a selection in the PDF is read with those of its page.
    if (!text || !isPastedTable(text) || (passage && !startsWithHeadings(text))) return;
    event.preventDefault();
    event.stopPropagation();
    if (passage && pdf) openBox(passage.page, enclosing(passage.rectangles));
    else void open(() => pastedGrid(text));
  }
  useLayoutEffect(() => {
    addEventListener('paste', paste, true);
    return () => removeEventListener('paste', paste, true);
  });
  useWindowEvent('keydown', ({ key }) => key === 'Escape' && isDrawing && draw(false));

  if (!isPossible) return null;
  function toggle() {
    setReadingFigure(false);
    draw(!isDrawing);
  }
  return (
    <>
      {pdf &&
        createPortal(
          <button type="button" onClick={({ detail }) => detail < 2 && toggle()}>
            {isDrawing ? 'Cancel the box' : 'Read a table'}
          </button>,
          pdf.tableSlot,
        )}
      {pdf &&
        isDrawing &&
        createPortal(<BoxPanel pdf={pdf} problem={problem} isBusy={action.busy} onDrawn={openBox} />, pdf.panelSlot)}
      <ErrorNote error={action.error} />
      {source && createPortal(<GridDialog form={form} source={source} onClose={() => setFound({})} />, document.body)}
      {problem &&
        !isDrawing &&
        createPortal(
          <Dialog title="The pasted table cannot be read" role="alertdialog" onClose={() => setFound({})}>
            <p>{problem}</p>
            <form method="dialog">
              <button>Close</button>
            </form>
          </Dialog>,
          document.body,
        )}
    </>
  );
}
