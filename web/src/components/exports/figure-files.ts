// A figure as the files that a journal asks for.
import { bytesOf, madeFrom, zipOf, type ArchiveFiles } from './archive';
import { loadBundle } from './bundle';
import { pngOf } from './png';
import { pagesOf } from './raster';

export const IMAGE_TYPES = ['png', 'tiff'] as const;
export type ImageType = (typeof IMAGE_TYPES)[number];

export async function imageOf(svg: string, type: ImageType): Promise<Blob> {
  if (type === 'png') return pngOf(svg);
  return (await loadBundle<typeof import('./tiff')>('tiff.js', 'The writer of TIFF files')).tiffOf(svg);
}

/** `figure` was requested with `journal`. One with several pages becomes a ZIP of them. */
export async function figureFile(figure: Blob, type: ImageType): Promise<Blob> {
  const pages = pagesOf(await figure.text());
  if (pages.length === 1) return madeFrom(figure, await imageOf(pages[0]!, type));
  const files: ArchiveFiles = {};
  for (const [at, page] of pages.entries()) files[`page-${at + 1}.${type}`] = await bytesOf(await imageOf(page, type));
  return madeFrom(figure, zipOf(files));
}
