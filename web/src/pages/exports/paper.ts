// Everything for the paper in one archive. The browser assembles it, because only it can draw the figures as PNG.
import type { Schemas } from '@evidenced/client';
import { zipSync } from 'fflate';
import { problemOf, type ProjectApi } from '../../api/project-api';
import { checksText } from '../../rules/findings';
import { readChecks } from '../../components/checks/use-checks';
import {
  extensionOf,
  filesAsOf,
  MANUSCRIPT_DOWNLOADS,
  safeName,
  type DownloadRow,
  type Files,
} from '../../components/exports/downloads';
import { pngOf } from '../../components/exports/png';
import { resultDownloads } from './results-downloads';

type Entry = { path: string; load: () => Promise<Blob> };
type Options = { previous?: string; day?: string; onProgress: (done: number, total: number) => void };

/** Excel misreads CSV in many locales, so those files are kept apart from the workbooks. */
const pathOf = (folder: string, name: string): string =>
  `${folder}${['csv', 'R'].includes(extensionOf(name)) ? 'for-R/' : ''}${name}`;

const entriesOf = <Scope>(folder: string, rows: DownloadRow<Scope>[], scope: Scope): Entry[] =>
  rows.flatMap(({ files }) => files.map(({ name, load }) => ({ path: pathOf(folder, name), load: () => load(scope) })));

async function listEntries(
  api: ProjectApi,
  files: Files,
  forms: Schemas['FormView'][],
  previous?: string,
): Promise<Entry[]> {
  const entries = entriesOf('', MANUSCRIPT_DOWNLOADS, { api: files, previous });
  for (const name of ['prisma.svg', 'prisma.csv'] as const)
    entries.push({ path: pathOf('', name), load: () => files.file(`/${name}`, {}, { previous }) });
  for (const [at, { id, name, publishedVersion }] of forms.entries()) {
    // The number keeps forms of one name apart. Windows allows no full stop at the end.
    const folder = `${at + 1} ${safeName(name)}`.replace(/[. ]+$/, '');
    const rows = resultDownloads(await api.questions(id, publishedVersion!));
    entries.push(...entriesOf(`${folder}/`, rows, { api: files, form: id, names: false, readable: true }));
  }
  return entries;
}

/** All files are as of one time, so they agree while the team works on. Rejects unless each is whole. */
export async function paperZip(api: ProjectApi, { previous, day, onProgress }: Options): Promise<Blob> {
  const checks = day ? undefined : await readChecks(api, previous);
  const asOf = checks?.asOf ?? day;
  const [forms, stages] = await Promise.all([api.all('/forms', {}), api.all('/stages', {})]);
  const used = forms.filter(
    ({ id, publishedVersion }) => publishedVersion && stages.some(({ formId }) => formId === id),
  );
  const entries = await listEntries(api, filesAsOf(api, asOf), used, previous);
  const notes = [`The review as of ${asOf}. Open the XLSX files in Excel; the CSV files are for statistics programs.`];
  const contents: Record<string, Uint8Array> = {};
  const add = async (path: string, file: Blob) => (contents[path] = new Uint8Array(await file.arrayBuffer()));
  for (const [done, { path, load }] of entries.entries()) {
    onProgress(done, entries.length);
    try {
      const file = await load();
      await add(path, file);
      if (extensionOf(path) === 'svg') await add(path.replace(/svg$/, 'png'), await pngOf(file));
    } catch (error) {
      if (!day || !(error instanceof Error && problemOf(error.cause, 'NotFound'))) throw error;
      notes.push(`${path} is left out: it did not exist yet on that day.`);
    }
  }
  notes.push(
    checks ? checksText(checks, [...forms, ...stages]) : 'The checks before publishing do not cover an earlier day.',
  );
  await add('README.txt', new Blob(['\uFEFF', notes.join('\n\n'), '\n']));
  return new Blob([zipSync(contents) as Uint8Array<ArrayBuffer>], { type: 'application/zip' });
}
