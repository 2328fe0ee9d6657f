// The text by which a PDF is matched to its study.
import type { PDFDocumentProxy } from 'pdfjs-dist/legacy/build/pdf.mjs';
import type { FirstPages } from '../full-texts/clues';
import { openPdf } from './pdf-document';

/** The second page counts because libraries and publishers add cover sheets. */
const PAGE_COUNT = 2;

export async function firstPagesOf(pdf: PDFDocumentProxy): Promise<FirstPages> {
  const pages: FirstPages['pages'] = [];
  for (let page = 1; page <= Math.min(PAGE_COUNT, pdf.numPages); page++) {
    const { items } = await (await pdf.getPage(page)).getTextContent();
    pages.push(
      items.flatMap((item) => ('str' in item ? { text: item.str + (item.hasEOL ? '\n' : ''), size: item.height } : [])),
    );
  }
  const { Title: title } = (await pdf.getMetadata()).info as { Title?: string };
  return { title, pages };
}

export async function readFirstPages(data: Uint8Array): Promise<FirstPages> {
  const closing = new AbortController();
  try {
    return await firstPagesOf(await openPdf(data, closing.signal));
  } finally {
    closing.abort();
  }
}
