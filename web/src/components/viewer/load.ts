import type { Schemas } from '@evidenced/client';
import { loadPdfLibrary } from '../../api/pdf-library';
import { isPdf } from '../full-texts/transfer';

export const loadPdfBundle = () => loadPdfLibrary<typeof import('./pdf')>();

/** Starts the PDF viewer before its pane opens, if one of the files needs it. The pane reports any failure. */
export function startViewerFor(files: Schemas['FileView'][]): void {
  if (files.some(isPdf)) loadPdfBundle().catch(() => {});
}
