import type { Schemas } from '@evidenced/client';
import { createPortal, type ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { useProject } from '../../api/context';
import type { FirstPages } from '../full-texts/clues';
import { readFile } from '../full-texts/transfer';
import type { Matcher } from '../../ui/highlighted';
import { useLoad, useRedraw } from '../../ui/hooks';
import { Loaded, Note } from '../../ui/layout';
import type { ShownPassage } from '../../rules/quote';
import { FigureMarks } from './figure-marks';
import { loadPdfBundle } from './load';
import { setOpenPdf } from './open-pdf';
import { setSelectedPassage } from './passage';
import { PdfToolbar } from './pdf-toolbar';
import { rememberCopy } from './transfer';
import { isUnreadablePdf } from './unreadable';

type Props = {
  file: Schemas['FileView'];
  /** The place for its tools in the toolbar, which outlasts a change of file. */
  toolsSlot: HTMLElement | null;
  matcher?: Matcher;
  passage?: ShownPassage;
  whenUnreadable?: ComponentChildren;
  /** Shown below the open PDF, where it moves no text that the user is selecting. */
  footer?: (readPages: () => Promise<FirstPages>) => ComponentChildren;
};

/** Shows one PDF for as long as it is mounted, and scrolls to `passage` whenever that changes. */
export function PdfPane({ file, toolsSlot, matcher, passage, whenUnreadable, footer }: Props) {
  const { api } = useProject();
  const container = useRef<HTMLDivElement>(null);
  const tableSlot = useRef<HTMLDivElement>(null);
  const figureSlot = useRef<HTMLDivElement>(null);
  const panelSlot = useRef<HTMLDivElement>(null);
  const readPages = useRef<(() => Promise<FirstPages>) | undefined>(undefined);
  const onChange = useRedraw();
  const loading = useLoad(async (signal) => {
    const [{ firstPagesOf, openPdf, PdfView }, bytes] = await Promise.all([
      loadPdfBundle(),
      readFile(api, file, signal),
    ]);
    const pdf = await openPdf(bytes, signal);
    signal.throwIfAborted();
    readPages.current = () => firstPagesOf(pdf);
    const { sha256 } = file;
    return PdfView.open({
      container: container.current!,
      pdf,
      sha256,
      signal,
      onChange,
      onSelect: setSelectedPassage,
      onCopy: rememberCopy,
    });
  });
  const view = loading.value;
  useEffect(() => view?.highlight(matcher), [view, matcher]);
  useEffect(() => void (passage && view?.show(passage)), [view, passage]);
  useLayoutEffect(() =>
    setOpenPdf(
      view && {
        view,
        sha256: file.sha256,
        tableSlot: tableSlot.current!,
        figureSlot: figureSlot.current!,
        panelSlot: panelSlot.current!,
      },
      loading.error ? file.sha256 : undefined,
    ),
  );
  useLayoutEffect(() => () => setOpenPdf(undefined), []);

  return (
    <>
      <Loaded from={loading}>
        {(opened) =>
          toolsSlot &&
          createPortal(
            <PdfToolbar view={opened}>
              <div ref={tableSlot} class="figure-slot" data-repeatable />
              <div ref={figureSlot} class="figure-slot" data-repeatable />
            </PdfToolbar>,
            toolsSlot,
          )
        }
      </Loaded>
      {isUnreadablePdf(loading.error) && whenUnreadable}
      {view?.failedPages.has(view.page) && (
        <Note tone="warn">Page {view.page} is damaged, and parts of it may be missing.</Note>
      )}
      <div ref={panelSlot} class="figure-slot" />
      {view && passage?.figures && <FigureMarks view={view} page={passage.page} figures={passage.figures} />}
      <div class={`pdf-pane ${passage?.figures ? 'shows-figure' : ''}`} hidden={Boolean(loading.error)}>
        <div ref={container} role="region" aria-label={file.name} tabIndex={0}>
          <div class="pdfViewer" />
        </div>
      </div>
      {view && footer?.(readPages.current!)}
    </>
  );
}
