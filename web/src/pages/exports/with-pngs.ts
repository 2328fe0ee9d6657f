import { unzipSync, zipSync } from 'fflate';
import { fileCaveats } from '../../api/project-api';
import { pngOf } from '../../components/exports/png';

/** Adds a PNG beside each SVG of an archive. Only a browser can draw them. */
export async function withPngs(archive: Blob): Promise<Blob> {
  const files = unzipSync(new Uint8Array(await archive.arrayBuffer()));
  for (const path of Object.keys(files).filter((name) => name.endsWith('.svg'))) {
    const png = await pngOf(new Blob([files[path] as Uint8Array<ArrayBuffer>]));
    files[path.replace(/svg$/, 'png')] = new Uint8Array(await png.arrayBuffer());
  }
  const complete = new Blob([zipSync(files) as Uint8Array<ArrayBuffer>], { type: 'application/zip' });
  fileCaveats.set(complete, fileCaveats.get(archive) ?? {});
  return complete;
}
