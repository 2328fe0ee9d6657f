// Finds the study of each file in a folder, before anything is uploaded.
import type { Schemas } from '@evidenced/client';
import { ok, type ProjectApi } from '../../api/project-api';
import { isUnreadablePdf } from '../../components/viewer/unreadable';
import { doubtOf, needsWeighing, type Candidate, type Clues, type Doubt } from '../../components/full-texts/clues';
import { readClues, weighAll } from '../../components/full-texts/compare';
import type { FolderFile } from '../../components/import/folder';
import { sha256Of } from '../../components/full-texts/transfer';

export type Row = FolderFile & {
  sha256?: string;
  kind: Schemas['FileKind'];
  candidates: Candidate[];
  /** Where the file goes. Without one it is left out. */
  study?: Candidate;
  /** Missing if the user chose the study. */
  matchedBy?: Schemas['FileMatchBasis'];
  /** Its content does not fit the study that its name matched. */
  doubt?: Doubt;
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

/** Opens matched files too, so that neither a damaged one nor another paper is attached unnoticed. */
async function matchByContent(job: Job, rows: Row[]) {
  const papers: { row: Row; clues: Clues; sha256?: string }[] = [];
  await readEach(job, 'Reading the first pages', rows, async (row) => {
    const clues = await readClues(new Uint8Array(await row.file.arrayBuffer()));
    const isInDoubt = row.study && row.kind === 'report' && needsWeighing(clues, row.study);
    if (row.candidates.length === 0 || isInDoubt) papers.push({ row, clues, sha256: row.sha256 });
  });
  for (const row of rows) if (isUnreadablePdf(row.error)) row.study = undefined;
  const results = await weighAll(job.api, papers, job.signal);
  for (const [index, { row, clues }] of papers.entries()) {
    const weighed = results[index]!;
    // A study that has these very bytes was chosen for them earlier.
    const { candidates, match, matchedBy, holder } = weighed;
    if (!row.study) Object.assign(row, { candidates, study: holder ?? match, matchedBy, isAttached: !!holder });
    if (row.study && row.kind === 'report' && !row.isAttached && needsWeighing(clues, row.study))
      row.doubt = doubtOf(clues, row.study, weighed);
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
  await matchByContent(job, pdfs);
  const rank = (row: Row) => Number(row.study !== undefined && !row.doubt) + Number(row.isAttached);
  return rows.sort((a, b) => rank(a) - rank(b) || a.path.localeCompare(b.path, undefined, { numeric: true }));
}
