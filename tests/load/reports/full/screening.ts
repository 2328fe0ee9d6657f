// What a review has around its searches and votes.
import assert from 'node:assert/strict';
import type { Schemas } from '../../../http/support/caller.js';
import { addRecords, forEach, recordOf, screen } from '../review.js';
import type { Site } from './site.js';

/** Record numbers that neither `generate` nor a benchmark uses. */
const FIRST_NUMBER = { imported: 500_000, linked: 600_000, disputed: 700_000 };
const READINGS_PER_REQUEST = 50;

const numbersFrom = (first: number, count: number) => Array.from({ length: count }, (_, at) => first + at);

function csvOf(records: object[]): string {
  const lines = [Object.keys(records[0]!), ...records.map((record) => Object.values(record))];
  return lines.map((cells) => cells.map((cell) => `"${cell}"`).join()).join('\n');
}

/** A second database has known records, near matches for a person to decide, and new records that nobody has screened. */
async function importSearch(site: Site): Promise<string> {
  const known = numbersFrom(0, site.scaled(500)).map(recordOf);
  const similar = numbersFrom(site.scaled(1000), site.scaled(20))
    .map(recordOf)
    .map((record) => ({ ...record, abstract: '', doi: '', journal: 'Conference abstracts', year: record.year - 1 }));
  const fresh = numbersFrom(FIRST_NUMBER.imported, site.scaled(100)).map(recordOf);
  const file = csvOf([...known, ...similar, ...fresh]);
  const { id, duplicateSearchId } = await site.upload<Schemas['OperationView']>(
    'imports?source=Embase&sourceType=database',
    file,
    'text/csv',
  );
  while ((await site.read<Schemas['OperationView']>(`operations/${duplicateSearchId}`)).status === 'running');
  const details = { platform: 'Ovid', searchedOn: '2025-03-01', strategy: '1 exp Pain/\n2 trial.tw.\n3 1 and 2' };
  await site.post('protocol/searches', { searchId: id, baseVersion: 0, details });
  await site.post('prisma/steps', { kind: 'duplicates', count: 212, source: 'Embase' });
  return id;
}

/** Of the near matches, a quarter is merged and a quarter is kept apart. */
async function decideDuplicates(site: Site): Promise<void> {
  const count = site.scaled(5);
  const { items } = await site.read<{ items: { id: string }[] }>(`duplicates?limit=${2 * count}`);
  assert.equal(items.length, 2 * count);
  for (const { id } of items.slice(0, count)) await site.post(`duplicates/${id}/confirm`);
  for (const { id } of items.slice(count)) await site.post(`duplicates/${id}/reject`, { reason: 'Another trial' });
}

async function updateInBulk(site: Site): Promise<string> {
  const file = csvOf(site.included.map((studyId, at) => ({ studyId, customId: `S${at}` })));
  return (await site.upload('bulk-updates', file, 'text/csv')).id;
}

async function linkReports(site: Site): Promise<void> {
  const { review } = site;
  const reports = await addRecords(review, FIRST_NUMBER.linked, FIRST_NUMBER.linked + site.scaled(8));
  await forEach(reports, async (report, at) => {
    await screen(review, review.stages.abstracts, report, { decision: 'include' });
    await screen(review, review.stages.fullTexts, report, { decision: 'include' });
    await site.post(`studies/${report}/link`, { mainReportId: site.included[at] });
  });
}

/** Every full text has a file, but for two in a usual review. Returns the file of the first study. */
async function attachFiles(site: Site): Promise<string> {
  const attach = (study: string) =>
    site.upload(`studies/${study}/files?name=paper.pdf`, `%PDF-1.7\n${study.repeat(100)}`);
  const { id } = await attach(site.included[0]!);
  await forEach([...site.included.slice(1), ...site.excludedFullTexts.slice(site.scaled(2))], attach);
  return id;
}

/** The reviewers disagree and discuss it. Three quarters of the conflicts are resolved. */
async function addConflicts(site: Site): Promise<void> {
  const { review } = site;
  const [first, second] = review.reviewers;
  const stageId = review.stages.abstracts;
  const exclusion = { profileVersion: 1, decision: 'exclude', reason: 'design' };
  const studies = await addRecords(review, FIRST_NUMBER.disputed, FIRST_NUMBER.disputed + site.scaled(100));
  await forEach(studies, async (study, at) => {
    type Vote = { decisionId: string };
    const path = `stages/${stageId}/studies/${study}`;
    const votes = [
      await site.post<Vote>(`${path}/decision`, { profileVersion: 1, decision: 'include' }, first),
      await site.post<Vote>(`${path}/decision`, exclusion, second),
    ];
    await site.post(`studies/${study}/discussion`, { stageId, text: 'It is called a pilot.' }, first);
    if (at % 4 > 0)
      await site.post(`${path}/adjudication`, { ...exclusion, inputs: votes.map(({ decisionId }) => decisionId) });
  });
}

async function addTagsAndNotes(site: Site): Promise<void> {
  const tagged = site.studies.filter((_, at) => at % 15 === 0);
  await forEach(tagged, (study, at) => site.post(`studies/${study}/tags`, { name: `Topic ${at % 5}`, shared: true }));
  await site.post('highlights', { baseVersion: 0, include: ['random*', 'double blind'], exclude: ['mice'] });
  const stageId = site.review.stages.fullTexts;
  await site.post(`studies/${site.included[0]}/discussion`, { stageId, text: 'The authors sent the data.' });
}

/** A language model has read the abstracts, and would include one in a hundred. */
async function addReadings(site: Site): Promise<string> {
  const run = { profileVersion: 1, model: 'small', origin: 'https://models.test', prompt: 'Keep the trials.' };
  const { id } = await site.post(`stages/${site.review.stages.abstracts}/model-runs`, run);
  type Page = { items: Schemas['ModelQuestion'][]; next: string | null };
  let count = 0;
  for (let cursor: string | null = ''; cursor !== null;) {
    const page: Page = await site.read(`model-runs/${id}/questions?limit=${READINGS_PER_REQUEST}${cursor}`);
    const readings = page.items.map(({ studyId }) => ({
      studyId,
      answer: count++ % 100 === 0 ? 'include' : 'exclude',
      reason: 'By its design.',
    }));
    if (readings.length > 0) await site.post(`model-runs/${id}/readings`, { readings });
    cursor = page.next && `&cursor=${page.next}`;
  }
  return id;
}

async function markRetracted(site: Site): Promise<void> {
  for (const study of site.included.slice(-site.scaled(1))) {
    const { metadataVersion } = await site.read<{ metadataVersion: number }>(`studies/${study}`);
    await site.post(`studies/${study}/correction`, { metadataVersion, set: { retraction: 'By the journal' } });
  }
}

/** Returns the stage's profile. */
async function orderByPriority(site: Site): Promise<string> {
  const path = `stages/${site.review.stages.abstracts}`;
  const { version, profileId } = await site.read<{ version: number; profileId: string }>(path);
  await site.post(`${path}/settings`, { baseVersion: version, order: 'priority' });
  return profileId;
}

export async function addScreeningFeatures(site: Site) {
  const search = await importSearch(site);
  await decideDuplicates(site);
  const bulkUpdate = await updateInBulk(site);
  await linkReports(site);
  const file = await attachFiles(site);
  await addConflicts(site);
  await addTagsAndNotes(site);
  const run = await addReadings(site);
  await markRetracted(site);
  const profile = await orderByPriority(site);
  return { search, bulkUpdate, file, run, profile };
}
