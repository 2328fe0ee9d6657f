import { useProject } from '../../api/context';
import { passageOf, type Quote } from '../../rules/quote';
import { useLoad } from '../../ui/hooks';
import { readFile } from '../full-texts/transfer';
import { loadPdfBundle } from './load';
import type { Strip } from './strip';
import { useReadableFiles } from './use-readable-files';

/** Pixels for each point, so that a table's 7-point type is as large as the console's. */
const ZOOM = 1.9;
const SMALLEST_LINE_PX = 11;
const PADDING = 16;

/** Whole lines if their type stays legible. Otherwise the strip scrolls. */
function zoomIn(frame: HTMLElement, { width, lineHeight }: Strip): number {
  const fitting = Math.min(ZOOM, frame.clientWidth / width);
  return fitting * lineHeight >= SMALLEST_LINE_PX ? fitting : ZOOM;
}

/** Shows as much as possible of the headings to the left of the mark and above it, but always its start. */
function showMark(image: HTMLImageElement, strip: Strip) {
  const frame = image.parentElement!;
  const zoom = zoomIn(frame, strip);
  const least = zoom < ZOOM ? SMALLEST_LINE_PX / strip.lineHeight : ZOOM;
  // A fitted strip follows its frame when the window is resized.
  Object.assign(image.style, {
    width: '100%',
    minWidth: `${Math.floor(strip.width * least)}px`,
    maxWidth: `${Math.floor(strip.width * ZOOM)}px`,
  });
  const [left, top, width, height] = strip.mark.map((points) => points * zoom) as Strip['mark'];
  frame.scrollTo(
    Math.min(left - PADDING, left + width + 4 * PADDING - frame.clientWidth),
    Math.min(top, top + height + PADDING - frame.clientHeight),
  );
}

/** The quote as its page prints it. Until that is drawn, or if it cannot be, its text. Key it by the file. */
export function QuoteStrip({ study, quote }: { study: string; quote: Quote }) {
  const { api } = useProject();
  const files = useReadableFiles(study, true).value;
  const file = files?.find(({ sha256 }) => sha256 === quote.sha256);
  const opened = useLoad(
    async (signal) => {
      if (!file) return undefined;
      const [{ openPdf, stripOf }, bytes] = await Promise.all([loadPdfBundle(), readFile(api, file, signal)]);
      return { pdf: await openPdf(bytes, signal), stripOf };
    },
    [file?.id],
  );
  const strip = useLoad(async () => {
    if (!opened.value || !quote.rectangles?.length) return undefined;
    const marker = getComputedStyle(document.body).getPropertyValue('--paper-marker');
    return { quote, ...(await opened.value.stripOf(opened.value.pdf, passageOf(quote), marker)) };
  }, [opened.value, quote]);
  const obstacle =
    files && !file
      ? 'The quoted file is no longer attached.'
      : Boolean(opened.error ?? strip.error) && 'The page could not be drawn.';
  return (
    <div class="excerpt" role="group" aria-label="The quoted passage" tabIndex={0}>
      {strip.value?.quote === quote ? (
        <img
          src={strip.value.url}
          alt={`Page ${quote.page}, around “${quote.text}”`}
          width={Math.round(strip.value.width * ZOOM)}
          onLoad={({ currentTarget }) => showMark(currentTarget, strip.value!)}
        />
      ) : (
        <p>
          {quote.figure ? quote.text : `“${quote.text}”`} {obstacle}
        </p>
      )}
    </div>
  );
}
