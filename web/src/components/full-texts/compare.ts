// Compares PDFs with the project's studies, by their first pages.
import type { Schemas } from '@evidenced/client';
import { loadPdfLibrary } from '../../api/pdf-library';
import { ok, type ProjectApi } from '../../api/project-api';
import { titleOf } from '../../rules/format';
import { cluesOf, doubtOf, needsWeighing, weigh, type Clues, type Doubt, type FirstPages } from './clues';

/** Matches no study, so that only the content counts. */
const NO_PATH = '-';

/** The part of the viewer's bundle that is used here. The viewer itself imports this folder. */
type PdfBundle = { readFirstPages: (bytes: Uint8Array) => Promise<FirstPages> };

/** Takes `bytes`. */
export async function readClues(bytes: Uint8Array): Promise<Clues> {
  const { readFirstPages } = await loadPdfLibrary<PdfBundle>();
  return cluesOf(await readFirstPages(bytes));
}

/** One result for each paper. `holder` is a study that has these very bytes. The daemon reads every study. */
export async function weighAll(api: ProjectApi, papers: { clues: Clues; sha256?: string }[], signal?: AbortSignal) {
  const requests = papers.map(({ clues: { dois, titles }, sha256 }) => [
    ...dois.map((doi) => ({ path: NO_PATH, sha256, doi })),
    ...titles.map((title) => ({ path: NO_PATH, sha256, title })),
  ]);
  const files = requests.flat();
  const results = files.length > 0 ? ok(await api.client.files.match(api.project, files, { signal })).matches : [];
  return papers.map(({ clues }, index) => {
    const own = results.splice(0, requests[index]!.length);
    const by = (basis: Schemas['FileMatchBasis']) =>
      own.flatMap(({ matchedBy, studies }) => (matchedBy === basis ? studies : []));
    const holder = own.find(({ result }) => result === 'attached')?.studies[0];
    return { ...weigh(clues, by('doi'), by('title')), holder };
  });
}

export async function findDoubt(api: ProjectApi, study: Schemas['StudyView'], clues: Clues) {
  if (!needsWeighing(clues, study)) return undefined;
  const [weighed] = await weighAll(api, [{ clues }]);
  return doubtOf(clues, study, weighed!);
}

export function doubtText({ isMentioned, other, otherDoi }: Doubt): string {
  if (otherDoi)
    return `Its DOI is ${otherDoi}, so it may be a correction, a letter, a protocol or a paper that cites this study.`;
  const missing = isMentioned
    ? 'It only mentions this study.'
    : 'Its first pages have neither this title nor this DOI.';
  return other ? `${missing} It matches “${titleOf(other)}”${other.year ? ` (${other.year})` : ''}.` : missing;
}
