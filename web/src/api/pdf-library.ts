// pdf.js is larger than the console, so it is fetched when the first PDF is opened.
import { cachePdfWorker, loadLibrary } from './chunks';
import { startWorker, type PdfHelpers } from './pdf-helpers';

const VIEWER = 'The PDF viewer';

let helpers: PdfHelpers | undefined;

/** The library and its worker take about equally long to start, so they start together. */
export async function loadPdfLibrary<Module>(): Promise<Module> {
  helpers ??= { port: cachePdfWorker().then(startWorker), loadData: () => loadLibrary('pdfData', VIEWER) };
  const loading = loadLibrary<Module & { setPdfHelpers: (started: PdfHelpers) => void }>('pdf', VIEWER);
  const [bundle] = await Promise.all([loading, helpers.port]);
  bundle.setPdfHelpers(helpers);
  return bundle;
}
