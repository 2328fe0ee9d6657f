// What pdf.js needs beside its library: its worker, and the fonts and character maps of a few PDFs.

type TrustedTypes = {
  createPolicy: (
    name: string,
    rules: { createScriptURL: () => string },
  ) => { createScriptURL: (url: string) => string };
};

type PdfData = { readData: (filename: string) => Promise<Uint8Array> };

export type PdfHelpers = { port: Promise<Worker>; loadData: () => Promise<PdfData> };

/** Without a port of ours, the Content-Security-Policy would make pdf.js parse on the main thread. */
export function startWorker(url: string): Promise<Worker> {
  const { trustedTypes } = globalThis as { trustedTypes?: TrustedTypes };
  const policy = trustedTypes?.createPolicy('pdf-worker', { createScriptURL: () => url });
  const port = new Worker(policy?.createScriptURL(url) ?? url, { type: 'module' });
  return new Promise((resolve, reject) => {
    port.addEventListener('message', () => resolve(port), { once: true });
    port.addEventListener('error', () => reject(new Error('The PDF viewer could not be loaded. Reload this page.')));
  });
}
