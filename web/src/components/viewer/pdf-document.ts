// Opens PDFs in a worker, within the console's Content-Security-Policy.
import { getDocument, PDFWorker, VerbosityLevel, type PDFDocumentProxy } from 'pdfjs-dist/legacy/build/pdf.mjs';
import { urlOf } from '../../api/chunks';
import type { PdfHelpers } from '../../api/pdf-helpers';
import { unreadablePdf } from './unreadable';

let helpers: PdfHelpers;
let worker: PDFWorker | undefined;

/** Call it before opening a PDF. */
export function setPdfHelpers(started: PdfHelpers): void {
  helpers = started;
}

class BundledData {
  async fetch({ filename }: { filename: string }): Promise<Uint8Array> {
    const { readData } = await helpers.loadData();
    return readData(filename);
  }
}

/** Takes `data`. The document is closed when `signal` aborts. Rejects with a message for the user. */
export async function openPdf(data: Uint8Array, signal: AbortSignal): Promise<PDFDocumentProxy> {
  const port = await helpers.port;
  signal.throwIfAborted();
  const task = getDocument({
    data,
    worker: (worker ??= PDFWorker.create({ port, verbosity: VerbosityLevel.ERRORS })),
    verbosity: VerbosityLevel.ERRORS,
    BinaryDataFactory: BundledData,
    // The policy forbids WebAssembly. Scans are blank unless the JavaScript decoders are found below this address.
    useWasm: false,
    wasmUrl: urlOf('./'),
  });
  signal.addEventListener('abort', () => void task.destroy().catch(() => undefined));
  return task.promise.catch((cause: Error) => {
    throw unreadablePdf(
      cause.name === 'PasswordException'
        ? 'This PDF is protected by a password. Download it to open it, or attach a copy without the password.'
        : 'This PDF is damaged and cannot be shown. Get it from its source again, and attach the new copy.',
      cause,
    );
  });
}
