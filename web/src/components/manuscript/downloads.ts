// A manuscript as files.
import { bytesOf, zipOf, type ArchiveFiles } from '../exports/archive';
import { loadBundle } from '../exports/bundle';
import { imageOf, type ImageType } from '../exports/figure-files';
import { pngOf } from '../exports/png';
import { figuresOf, type Manuscript } from './model';

/** The least that journals accept. More makes a long review too large to send by mail. */
const WORD_DPI = 300;

/** Told the number of the figure that is being drawn, from 1. */
type Progress = (figure: number) => void;

const pagesOf = (manuscript: Manuscript) =>
  figuresOf(manuscript).flatMap(({ pages }, at) => pages.map((page) => ({ ...page, figure: at + 1 })));

/** `drawn` has the PNG files that exist already, by the name of their SVG file. */
export async function wordFile(
  manuscript: Manuscript,
  drawn = new Map<string, Uint8Array>(),
  onProgress?: Progress,
): Promise<Blob> {
  const { writeWord } = await loadBundle<typeof import('./word/word')>('word.js', 'The writer of Word files');
  const images = new Map(drawn);
  for (const { file, svg, figure } of pagesOf(manuscript)) {
    onProgress?.(figure);
    if (!images.has(file)) images.set(file, await bytesOf(await pngOf(svg, WORD_DPI)));
  }
  return writeWord(manuscript, images);
}

/** The figures are where the Markdown's links expect them. */
export async function markdownArchive(manuscript: Manuscript, markdown: Blob): Promise<Blob> {
  const files: ArchiveFiles = { 'manuscript.md': await bytesOf(markdown) };
  for (const { file, svg } of pagesOf(manuscript)) files[`figures/${file}`] = new TextEncoder().encode(svg);
  return zipOf(files);
}

/** A file for each page of each figure, named by the figure's number. */
export async function figuresArchive(manuscript: Manuscript, type: ImageType, onProgress?: Progress): Promise<Blob> {
  const files: ArchiveFiles = {};
  for (const { file, svg, figure } of pagesOf(manuscript)) {
    onProgress?.(figure);
    files[file.replace(/svg$/, type)] = await bytesOf(await imageOf(svg, type));
  }
  return zipOf(files);
}
