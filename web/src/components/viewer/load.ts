import { loadPdfLibrary } from '../../api/pdf-library';

export const loadPdfBundle = () => loadPdfLibrary<typeof import('./pdf')>();
