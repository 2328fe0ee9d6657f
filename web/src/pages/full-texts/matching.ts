// Finds the study of each file in a folder, before anything is uploaded.
import type { Schemas } from '@evidenced/client';
import { ok, type ProjectApi } from '../../api/project-api';
import { loadPdfBundle } from '../../components/viewer/load';
import { isUnreadablePdf } from '../../components/viewer/unreadable';
import { cluesOf, weigh, type Candidate, type Clues } from '../../components/full-texts/clues';
import type { FolderFile } from './folder';
import { sha256Of } from '../../components/full-texts/transfer';

export type Row = FolderFile & {
  sha256?: string;
  kind: Schemas['FileKind'];
  candidates: Candidate[];
  /** Where the file goes. Without one it is left out. */
  study?: Candidate;
  /** Missing if the user chose the study. */
  matchedBy?: Schemas['FileMatchBasis'];
  isAttached: boolean;
  /** Why it could not be read or uploaded. */
  error?: unknown;
};

export type Progress = { label: string; done: number; total: number };
type Job = { api: ProjectApi; signal: AbortSignal; onProgress: (progress: Progress) => void };

/** Browsers offer no digest on a page without HTTPS. Attached files are then sent again, which changes nothing. */
async function digestOf(file: File): Promise<string | undefined> {
  if (!isSecureContext) return undefined;
  return sha256Of(await file.arrayBuffer());
}

/** A file that cannot be read does not stop the others. */
async function readEach(job: Job, label: string, rows: Row[], read: (row: Row) => Promise<unknown>) {
  for (const [done, row] of rows.entries()) {
    job.signal.throwIfAborted();
    job.onProgress({ label, done, total: rows.length });
    await read(row).catch((error: unknown) => (row.error = error));
  }
}

const findStudies = async ({ api, signal }: Job, files: Schemas['FileClues'][]) =>
  ok(await api.client.files.match(api.project, files, { signal })).matches;

/** Opens matched files too, so that a damaged one is not attached unnoticed. */
async function readClues(job: Job, rows: Row[]): Promise<Map<Row, Clues>> {
  const clues = new Map<Row, Clues>();
  await readEach(job, 'Reading the first pages', rows, async (row) => {
    const { readFirstPages } = await loadPdfBundle();
    const found = cluesOf(await readFirstPages(new Uint8Array(await row.file.arrayBuffer())));
    if (row.candidates.length === 0) clues.set(row, found);
  });
  for (const row of rows) if (isUnreadablePdf(row.error)) row.study = undefined;
  return clues;
}

async function matchByContent(job: Job, clues: Map<Row, Clues>) {
  const requests = [...clues].map(([{ path, sha256 }, { dois, titles }]) => [
    ...dois.map((doi) => ({ path, sha256, doi })),
    ...titles.map((title) => ({ path, sha256, title })),
  ]);
  const results = await findStudies(job, requests.flat());
  for (const [index, [row, found]] of [...clues].entries()) {
    const own = results.splice(0, requests[index]!.length);
    const by = (basis: Row['matchedBy']) =>
      own.flatMap(({ matchedBy, studies }) => (matchedBy === basis ? studies : []));
    const { candidates, match, matchedBy } = weigh(found, by('doi'), by('title'));
    // A study that has these very bytes was chosen for them earlier.
    const holder = own.find(({ result }) => result === 'attached')?.studies[0];
    Object.assign(row, { candidates, study: holder ?? match, matchedBy, isAttached: holder !== undefined });
  }
}

/** The rows that need the user's choice come first, and those that are attached already come last. */
export async function matchFolder(files: FolderFile[], job: Job): Promise<Row[]> {
  const { maxFileBytes } = await job.api.get('/file-storage', {});
  const rows = files.map((file): Row => ({ ...file, kind: 'report', candidates: [], isAttached: false }));
  const readable = rows.filter(({ file }) => file.size <= maxFileBytes);
  await readEach(job, 'Reading the files', readable, async (row) => (row.sha256 = await digestOf(row.file)));
  const results = await findStudies(
    job,
    rows.map(({ path, sha256 }) => ({ path, sha256 })),
  );
  for (const [index, { result, kind, studies, matchedBy }] of results.entries()) {
    const study = result === 'ambiguous' ? undefined : studies[0];
    Object.assign(rows[index]!, { kind, candidates: studies, study, matchedBy, isAttached: result === 'attached' });
  }
  const pdfs = readable.filter(({ path, isAttached }) => !isAttached && /\.pdf$/i.test(path));
  const clues = await readClues(job, pdfs);
  if (clues.size > 0) await matchByContent(job, clues);
  const rank = (row: Row) => Number(row.study !== undefined) + Number(row.isAttached);
  return rows.sort((a, b) => rank(a) - rank(b) || a.path.localeCompare(b.path, undefined, { numeric: true }));
}
