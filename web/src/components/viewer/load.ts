// pdf.js is larger than the console, so it is fetched when the first PDF is opened.
import { cachePdfWorker, loadLibrary } from '../../api/chunks';
import { startWorker, type PdfHelpers } from './pdf-helpers';

const VIEWER = 'The PDF viewer';

let helpers: PdfHelpers | undefined;

/** The library and its worker take about equally long to start, so they start together. */
export async function loadPdfBundle() {
  helpers ??= { port: cachePdfWorker().then(startWorker), loadData: () => loadLibrary('pdfData', VIEWER) };
  const [bundle] = await Promise.all([loadLibrary<typeof import('./pdf')>('pdf', VIEWER), helpers.port]);
  bundle.setPdfHelpers(helpers);
  return bundle;
}
