import { strFromU8 } from 'fflate';
import { bytesOf, madeFrom, unzip, zipOf } from '../../components/exports/archive';
import { pngOf } from '../../components/exports/png';
import { wordFile } from '../../components/manuscript/downloads';

const FIGURES = 'manuscript/figures/';

/** Adds what only a browser can make to paper.zip: a PNG beside each SVG, and the manuscript in Word. */
export async function completeArchive(archive: Blob): Promise<Blob> {
  const files = await unzip(archive);
  const drawn = new Map<string, Uint8Array>();
  for (const path of Object.keys(files).filter((name) => name.endsWith('.svg'))) {
    const png = await bytesOf(await pngOf(strFromU8(files[path]!)));
    files[path.replace(/svg$/, 'png')] = png;
    if (path.startsWith(FIGURES)) drawn.set(path.slice(FIGURES.length), png);
  }
  // The README says so if the manuscript is left out.
  const manuscript = files['manuscript/manuscript.json'];
  if (manuscript)
    files['manuscript/manuscript.docx'] = await bytesOf(await wordFile(JSON.parse(strFromU8(manuscript)), drawn));
  return madeFrom(archive, zipOf(files));
}
