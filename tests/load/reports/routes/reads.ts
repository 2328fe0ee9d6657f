// The requests that measure a GET route: its path with real ids, and those who may be allowed to read it.
import { asOperator } from '../../../http/support/caller.js';
import type { FullReview } from '../full_review.js';
import { operatorOf, proberOf, readerOf, type Reader } from './download.js';
import type { Operation } from './operations.js';
import type { Transient } from './transient.js';

/** One row. The first of `tries` that gets a 200 is measured. */
export type Read = { name: string; tries: [Reader, url: string][] };
type Named = Record<string, string>;

/** By the end of a path's template. A parameter that differs with what precedes it comes first. */
function idsOf({ project, form, stages, ids }: FullReview, transient: Transient): Record<string, string[]> {
  return {
    '{form}/versions/{version}': [transient.formVersion],
    '{profile}/versions/{version}': [transient.profileVersion],
    '{project}/versions/{version}': [ids.version],
    '{version}': [transient.sessionVersion],
    'bulk-updates/{operation}': [ids.bulkUpdate],
    '{operation}': [ids.search, transient.preview],
    '{project}': [project],
    '{study}': [ids.study, transient.draftStudy],
    '{form}': [form],
    '{stage}': [stages.abstracts, stages.extraction],
    '{profile}': [ids.profile],
    '{session}': [transient.session, transient.draftSession],
    '{copy}': [transient.draftCopy],
    '{file}': [ids.file],
    '{run}': [ids.run],
    '{change}': [transient.changeRequest],
    '{analysis}': [ids.analysis, transient.regression],
    '{synthesis}': [ids.count, ids.script],
    '{name}': ['not-found'],
  };
}

/** Every way to fill the template, the usual one first. None if a parameter has no id. */
function fill(template: string, ids: Record<string, string[]>): string[] {
  let urls = [''];
  let end = '';
  for (const segment of template.split('/').slice(1)) {
    end += `/${segment}`;
    const key = Object.keys(ids).find((ending) => end.endsWith(ending));
    const values = segment.startsWith('{') ? (ids[key ?? ''] ?? []) : [segment];
    urls = urls.flatMap((url) => values.map((value) => `${url}/${value}`));
  }
  return urls;
}

/** Parameters that a route needs, under '', and those that make it do other work, as further rows. */
function queriesOf({ project, stages, ids }: FullReview, transient: Transient): Record<string, Named> {
  return {
    listStudies: {
      details: 'details=true',
      query: 'query=ba*&details=true',
      unscreened: `stage=${stages.abstracts}&vote=none&details=true`,
      sorted: 'sort=title&details=true',
    },
    getStudy: { details: 'details=true' },
    searchStudies: { '': `q=${transient.titleWord}` },
    listFlowStudies: { '': 'count=total_studies_ma' },
    getOverview: { complete: 'complete=true' },
    exportAnswersCsv: { gold: 'gold=true' },
    exportManuscriptParts: { text: 'withFigures=false' },
    proposeAnalyses: { apart: 'protocolApart=true' },
    exportRunFile: { '': 'path=scripts/model.R' },
    exportValues: { version: `version=${ids.version}` },
    findReceipt: { '': `project=${project}&key=${transient.commandKey}` },
  };
}

export async function readsOf(operation: Operation, review: FullReview, transient: Transient): Promise<Read[]> {
  const { admin, reviewers, ids } = review;
  const [lead, reviewer] = [readerOf(admin), readerOf(reviewers[0])];
  const readers = [lead, reviewer, operatorOf(admin.daemon), proberOf(admin.daemon)];
  const queries = { '': '', ...queriesOf(review, transient)[operation.id] };
  const read = (variant: string, query: string, people = readers, otherIds = {}): Read => {
    const paths = fill(operation.path, { ...idsOf(review, transient), ...otherIds });
    const urls = paths.map((path) => (query === '' ? path : `${path}?${query}`));
    const tries = urls.flatMap((url) => people.map((person): [Reader, string] => [person, url]));
    return { name: `${operation.id} ${variant}`.trim(), tries };
  };
  const sideProjects: Named = {
    getChangeRequest: transient.otherProject,
    getProjectDeletion: transient.deletedProject,
  };
  if (operation.id in sideProjects) return [read('', '', [lead], { '{project}': [sideProjects[operation.id]] })];
  if (operation.id === 'getPrerequisites') return [{ name: operation.id, tries: [transient.prerequisites] }];
  if (operation.id === 'getProjectDump') {
    // A request expires after ten minutes, so it is made only now.
    const { json } = await asOperator(admin.daemon, 'POST', `${review.path}/dump-requests`);
    return [read('', `request=${(json as { commandId: string }).commandId}`, [operatorOf(admin.daemon)])];
  }
  const reads = Object.entries(queries).map(([variant, query]) => read(variant, query));
  if (operation.id === 'getOverview') reads.push(read('reviewer', '', [reviewer]));
  if (operation.id === 'getSynthesisResult')
    for (const kind of ['themes', 'outsideResult', 'script'] as const)
      reads.push(read(kind, '', [lead], { '{synthesis}': [ids[kind]] }));
  return reads;
}
