// The bundle with pdf.js. Other code reaches it through `loadPdfBundle`, and imports only types from it.

// The viewer's components expect the library to be loaded before them.
export { openPdf, setPdfHelpers } from './pdf-document';
export { PdfView } from './pdf-view';
export { firstPagesOf, readFirstPages } from './first-pages';
export { stripOf } from './strip';
