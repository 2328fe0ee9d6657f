/** pdf.js is larger than the console, so it is fetched when the first PDF is opened. */
export const loadPdfBundle = (): Promise<typeof import('./pdf')> =>
  import(new URL('pdf.js', import.meta.url).href).catch((cause: unknown) => {
    throw new Error('The PDF viewer could not be loaded. Reload this page.', { cause });
  });
