// A script's folder on its way out, and the files of a run on their way in.
import { ok } from '../../../api/failure';
import type { ProjectApi } from '../../../api/project-api';
import { unzip } from '../../../components/exports/archive';
import type { RunFile } from './run';

/** In turn, so that a refusal names the first bad file. */
export async function upload(api: ProjectApi, files: { path: string; file: Blob }[]): Promise<RunFile[]> {
  const stored: RunFile[] = [];
  for (const { path, file } of files)
    stored.push({ path, id: ok(await api.client.files.uploadScriptFile(api.project, path, file)).receipt.id });
  return stored;
}

export const folderOf = (api: ProjectApi, synthesis: string, asOf: string): Promise<Blob> =>
  api.file('/syntheses/{synthesis}/folder.zip', { synthesis }, { asOf });

/** Stores all the data of that time as the copy that a typed result has read. */
export async function uploadCopies(api: ProjectApi, synthesis: string, asOf: string): Promise<RunFile[]> {
  const data = Object.entries(await unzip(await folderOf(api, synthesis, asOf), 'data/'));
  return upload(
    api,
    data.map(([name, bytes]) => ({ path: `read/${name}`, file: new Blob([bytes as Uint8Array<ArrayBuffer>]) })),
  );
}
