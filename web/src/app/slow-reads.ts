// What some pages wait for longest. At start-up the server works on it while the page's scripts load.
//
// Each response goes to the page's own query, by its key. So a request here must be the one that the page would send.
import type { Ids, ProjectApi, Readable } from '../api/project-api';
import { keyOfGet, readEarly, readEarlyUnlessAsked } from '../api/query';
import { CHECKS, readChecks } from '../components/checks/use-checks';
import { GRADE_SUMMARY, readGradeSummary } from '../components/grade/use-summary';
import { draftKey, readDraft } from '../components/manuscript/use-draft';
import { completionOf, QUICK_OVERVIEW, readQuickOverview } from '../components/overview/use-overview';
import { startViewerFor } from '../components/viewer/load';
import { readableFilesKey, readReadableFiles } from '../components/viewer/use-readable-files';
import { reviewing } from './bundles/lazy';

function early<T>(api: ProjectApi, key: unknown[], response: Promise<T>): Promise<T> {
  readEarly(api.project, key, response);
  return response;
}

const getEarly = <P extends Readable>(api: ProjectApi, path: P, ids: Ids<P>) =>
  early(api, keyOfGet(path, ids), api.get(path, ids));

async function startOverview(api: ProjectApi): Promise<void> {
  const quick = await early(api, QUICK_OVERVIEW, readQuickOverview(api));
  const { key, read } = completionOf(api, quick);
  if (!quick.complete) readEarlyUnlessAsked(api.project, key, read);
}

function startDraft(api: ProjectApi): Promise<unknown> {
  const request = { withFigures: false };
  return early(api, draftKey(request), readDraft(api, request));
}

/** The server makes one report at a time, so the ratings in the side list wait for the result that the page shows. */
async function startRatings(api: ProjectApi, result: Promise<unknown>): Promise<void> {
  const [tables] = await Promise.all([getEarly(api, '/grade-tables', {}), result]);
  if (tables.items.length > 0) readEarlyUnlessAsked(api.project, GRADE_SUMMARY, () => readGradeSummary(api));
}

/** Without an id, the page shows the first analysis. */
async function startAnalysis(api: ProjectApi, id: string): Promise<void> {
  const { items } = await getEarly(api, '/analyses', {});
  const shown = items.find((each) => !id || each.id === id);
  if (!shown) return;
  await startRatings(api, getEarly(api, '/analyses/{analysis}/result', { analysis: shown.id }));
  readEarlyUnlessAsked(api.project, CHECKS, () => readChecks(api));
}

const startSynthesis = (api: ProjectApi, synthesis: string) =>
  startRatings(api, getEarly(api, '/syntheses/{synthesis}/result', { synthesis }));

/** The page's own script starts first, because the larger ones of the viewer would keep it waiting. */
function startPaper(api: ProjectApi, study: string): Promise<unknown> {
  const files = early(api, readableFilesKey(study, true), readReadableFiles(api, study, true));
  return Promise.all([reviewing.preload(), files.then(startViewerFor)]);
}

/** A pattern's group is the id that its start needs. */
const STARTS: [RegExp, (api: ProjectApi, id: string) => Promise<unknown>][] = [
  [/^(?:overview|work)?(?:\?|$)/, startOverview],
  [/^(?:manuscript|versions\/new)$/, startDraft], // a query can choose another day, or a section with figures
  [/^analyses(?:\/([\da-f-]{36}))?(?:\?|$)/, startAnalysis],
  [/^syntheses\/([\da-f-]{36})(?:\?|$)/, startSynthesis],
  [/^(?:extract|reconcile)\/[\w-]+\/([\w-]+)(?:\?|$)/, startPaper],
];

/** `page` is the address below the project, with its query. The page reports any failure. */
export function startSlowReads(api: ProjectApi, page: string): void {
  for (const [pattern, start] of STARTS) {
    const match = pattern.exec(page);
    if (match) start(api, match[1] ?? '').catch(() => {});
  }
}
