import { createPortal } from 'preact';
import type { LiveForm } from '../answers/use-form';
import { setReadingFigure, useOpenPdf } from '../viewer/open-pdf';
import { ReadingPanel } from './reading-panel';
import { useTarget } from './use-target';

/** Lets the page's viewer fill `form` from a figure. It draws only inside the viewer. */
export function FigureReader({ form, disabled }: { form: LiveForm; disabled: boolean }) {
  const { pdf, isReadingFigure = false } = useOpenPdf();
  const find = useTarget(form);
  if (!pdf) return null;
  return (
    <>
      {createPortal(
        <button
          type="button"
          class="figure-toggle"
          onClick={({ detail }) => detail < 2 && setReadingFigure(!isReadingFigure)}
        >
          {isReadingFigure ? 'Stop reading' : 'Read a figure'}
        </button>,
        pdf.figureSlot,
      )}
      {isReadingFigure &&
        createPortal(<ReadingPanel form={form} pdf={pdf} find={find} disabled={disabled} />, pdf.panelSlot)}
    </>
  );
}
