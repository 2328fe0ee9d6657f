import { loadBundle } from '../exports/bundle';

/** pdf.js is larger than the console, so it is fetched when the first PDF is opened. */
export const loadPdfBundle = () => loadBundle<typeof import('./pdf')>('pdf.js', 'The PDF viewer');
