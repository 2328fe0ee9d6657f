// Which study a retraction belongs to, and what the review gives without all retracted studies.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test, type TestContext } from 'node:test';
import { until } from './locks/cluster.js';
import { pooled } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { testData } from './support/data.js';
import { analyseAll, deaths, judgement, seen, stateKind, summaryOf } from './support/grade.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { merge, read, split } from './support/merging.js';
import { reviewOf } from './support/outcome-form.js';
import { loadRetractions, retractionFile, type Listed } from './support/retractions.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';
import { Published } from './support/versions.js';

const TITLE = 'Honey for coughs in young children: a randomised trial';

async function start(context: TestContext): Promise<Daemon> {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  return daemon;
}

/** Returns once the review has been compared with the file. */
async function compare(daemon: Daemon, review: Review, notices: Listed[] | string): Promise<void> {
  const file = typeof notices === 'string' ? notices : retractionFile(notices);
  const { list } = await body(loadRetractions(daemon, file));
  await until('the comparison', async () => (await read(review, 'retractions')).list?.loadedAt === list.loadedAt);
}

const markOf = async (review: Review, id: string) => (await read(review, `studies/${id}`)).retraction ?? undefined;

async function correct(review: Review, id: string, change: object): Promise<void> {
  const { metadataVersion } = await read(review, `studies/${id}`);
  await body(review.admin.post(`${review.path}/studies/${id}/correction`, { metadataVersion, set: {}, ...change }));
}

async function findings(review: Review): Promise<string[]> {
  const checks: Schemas['ReviewChecks'] = await read(review, 'checks');
  return checks.findings
    .filter(({ kind }) => /retract/i.test(kind))
    .map(({ kind, studyCount, detail }) => `${kind} ${studyCount}: ${detail}`);
}

test('three retracted trials of five are left out together, and outdate the rating', async (context) => {
  const trials = [deaths(10, 30), deaths(11, 30), deaths(12, 30), deaths(28, 30), deaths(29, 31)];
  const review = await analyseAll(await stateKind(await reviewOf(await start(context), trials)));
  const { definition } = (await summaryOf(review)).proposals[0]!;
  const { id } = await body(review.admin.post(`${review.path}/grade-tables`, { definition }));
  const table = async () => (await summaryOf(review)).tables[0]!;
  const rate = async () => {
    const rating = { ...seen((await table()).rows[0]!), judgement: judgement() };
    return body(review.admin.post(`${review.path}/grade-tables/${id}/rate`, rating));
  };
  const { stamp } = await rate();
  const repeated = /Where an analysis had studies with a retracted report, we repeated it without them\./;
  assert.doesNotMatch(textOf(await manuscriptOf(review)), repeated);
  for (const study of review.studies.slice(0, 3))
    await correct(review, study, { set: { retraction: 'By the journal' } });

  // metafor gives the last two trials an RR of 0.9344 (0.6900 to 1.2654).
  const sentence =
    /Without all 3 studies with a retracted report \(.*\), the risk ratio was 0\.93 \(95% CI 0\.69 to 1\.27\) in 2 studies\./;
  const analysis = definition.rows[0]!.analysisId!;
  const { retractions } = await pooled(review, analysis);
  assert.match(retractions!.text, sentence);
  assert.equal(Number(retractions!.pooled!.estimate).toFixed(4), '0.9344');
  assert.deepEqual([...retractions!.studyIds].sort(), review.studies.slice(0, 3).sort());
  assert.match(textOf(await manuscriptOf(review), 'analysis-'), sentence);
  assert.match(textOf(await manuscriptOf(review), 'synthesis'), repeated);
  assert.match((await review.admin.get(`${review.path}/exports/review.html`)).text, sentence);
  assert.equal((await pooled(review, analysis, `?asOf=${stamp}`)).retractions, undefined);

  const { together }: Schemas['ProjectRetractions'] = await read(review, 'retractions');
  assert.deepEqual(
    together!.map(({ version, labels, analyses: [each] }) => [version?.name, labels.length, each!.without.text]),
    [[undefined, 3, '0.93 (95% CI 0.69 to 1.27; 2 studies)']],
  );

  const footnote =
    'This includes 3 studies with a retracted report. Without them: RR 0.93 (0.69 to 1.27), from 2 studies.';
  const [outdated] = (await table()).rows;
  assert.equal(outdated!.certaintyText, 'High (outdated)');
  assert.equal(outdated!.change, 'It does not take into account that 3 studies have a retracted report.');
  assert.equal(outdated!.domains[0]!.facts[0], footnote);
  await rate();
  assert.equal((await table()).rows[0]!.certaintyText, 'High');
  assert.ok((await table()).footnotes.some(({ text }) => text === footnote));

  for (const study of review.studies.slice(3)) await correct(review, study, { set: { retraction: 'By the journal' } });
  assert.match((await pooled(review, analysis)).retractions!.text, /^Without all 5 .*, no study remained\.$/);
  assert.equal((await table()).rows[0]!.certaintyText, 'High (outdated)');
});

test('a saved version is given without all studies that were retracted since', async (context) => {
  const published = await Published.of(await start(context), [30, 32, 39], { model: 'inverseVariance' });
  const { review } = published;
  await published.save('Published');
  await published.add(37);
  for (const study of review.studies.slice(0, 2))
    await correct(review, study, { set: { retraction: 'By the journal' } });
  const { together }: Schemas['ProjectRetractions'] = await read(review, 'retractions');
  assert.deepEqual(
    together!.map(({ version, analyses: [each] }) => [version?.name, each!.without.text.split(' ')[0]]),
    [
      [undefined, '−2.00'],
      ['Published', '−1.00'],
    ],
  );
});

test('a saved version loses both rows of a retracted study that was merged since', async (context) => {
  const published = await Published.of(await start(context), [30, 32, 34, 39], { model: 'inverseVariance' });
  const { review } = published;
  const [primary, duplicate, other] = review.studies as [string, string, string];
  await published.save('Published');
  await merge(review, duplicate, primary);
  for (const study of [primary, other]) await correct(review, study, { set: { retraction: 'By the journal' } });
  const { studies, together }: Schemas['ProjectRetractions'] = await read(review, 'retractions');
  const alone = studies.find(({ studyId }) => studyId === primary)!.impacts.find(({ version }) => version)!;
  assert.equal(alone.label, 'Author0 2000 / Author1 2001');
  assert.match(alone.analyses[0]!.without.text, /^−3\.50 .* 2 studies/);
  assert.match(together!.find(({ version }) => version)!.analyses[0]!.without.text, /^−1\.00 /);
});

test('a retracted report that is linked to a study counts against that study', async (context) => {
  const published = await Published.of(await start(context), [30, 38, 36], { model: 'inverseVariance' });
  const { review } = published;
  const report = await published.record();
  for (const step of [published.abstracts, published.fullTexts])
    await body(step.decide(published.reviewer, report, 'include'));
  await published.post(`studies/${report}/link`, { mainReportId: review.studies[0] });
  await correct(review, report, { set: { retraction: 'By the journal' } });
  assert.match(
    (await pooled(review, published.analysis)).retractions!.text,
    /^Without Author0 2000, which has a retracted report, the mean difference was −3\.00 /,
  );
});

test('a title and year propose a match, and only a person marks the study', async (context) => {
  const daemon = await start(context);
  const published = await Published.of(daemon, [30, 38, 36, 35, 34]);
  const { review } = published;
  const [same, otherYear, untitled, withDoi] = review.studies as [string, string, string, string];
  await correct(review, same, { set: { title: TITLE.toUpperCase().replace(':', ' -') }, clear: ['doi'] });
  await correct(review, otherYear, { set: { title: TITLE, year: 2003 }, clear: ['doi'] });
  await correct(review, untitled, { clear: ['doi'] });
  await correct(review, withDoi, { set: { title: TITLE, year: 2000 } });
  assert.deepEqual(await findings(review), []);

  await compare(daemon, review, [{ title: `RETRACTED: ${TITLE}`, published: '12/30/2001 0:00', doi: '10.5555/honey' }]);
  const { studies, matches }: Schemas['ProjectRetractions'] = await read(review, 'retractions');
  const mark = 'Retraction Watch: retracted on 2023-07-12, matched by title';
  assert.deepEqual(studies, []);
  assert.deepEqual(
    matches!.map(({ studyId, match }) => [studyId, match]),
    [[same, { mark, doi: '10.5555/honey', firstAuthor: 'Anna Lund', journal: 'Cough', year: 2001 }]],
  );
  assert.deepEqual((await findings(review)).sort(), [
    'maybeRetracted 1: The retracted paper by Anna Lund in Cough (2001) has its title.',
    'retractionUnchecked 1: They have no DOI or PMID, and could not be looked up by title.',
    'retractionUnchecked 2: They have no DOI or PMID, so only their title and year were looked up.',
  ]);
  const text = textOf(await manuscriptOf(review));
  assert.match(text, /We looked up 2 of the 5 included reports by DOI or PubMed identifier/);
  assert.match(text, /2 reports without either identifier by title and year.* could not look up 1 report without/);
  assert.match(text, /did not confirm a match by title with a retracted paper for 1 included report \[\d+\]/);
  assert.doesNotMatch(text, /found no retraction/);

  const checks: Schemas['ReviewChecks'] = await read(review, 'checks');
  const findingId = checks.findings.find(({ kind }) => kind === 'maybeRetracted')!.id;
  await published.post('checks/accept', { findingId, reason: 'Another journal' });
  assert.equal((await read(review, 'retractions')).matches, undefined);
  const dismissed = textOf(await manuscriptOf(review));
  assert.match(dismissed, /found no retraction .* We dismissed a match by title with a retracted paper for 1 included/);
  assert.doesNotMatch(dismissed, /did not confirm/);
  await published.post('checks/reopen', { findingId });
  assert.equal((await read(review, 'retractions')).matches.length, 1);

  const confirmation = { metadataVersion: matches![0]!.metadataVersion, set: { retraction: mark } };
  await published.post(`studies/${same}/correction`, confirmation);
  assert.equal((await read(review, 'retractions')).matches, undefined);
  assert.equal((await findings(review))[0], `retracted 1: ${mark}.`);
  await verified(review);
});

test('a confirmed match by title survives a merge into a record whose DOI the list lacks', async (context) => {
  const daemon = await start(context);
  const review = await Review.create(daemon);
  await review.addStudies([{ title: TITLE }, { title: 'Another record of it', doi: '10.5555/unlisted' }]);
  const [matched, primary] = review.studies as [string, string];
  const mark = 'Retraction Watch: retracted on 2023-07-12, matched by title';
  await correct(review, matched, { set: { retraction: mark } });
  await merge(review, matched, primary);
  await compare(daemon, review, [{ title: TITLE, pmid: '71' }]);
  assert.equal(await markOf(review, primary), mark);
});

test('a PMID marks no study whose DOI contradicts it', async (context) => {
  const daemon = await start(context);
  const review = await Review.create(daemon);
  await review.addStudies([
    { title: 'Innocent', doi: '10.5555/innocent', pmid: '71' },
    { title: 'Without a DOI', pmid: '72' },
    { title: 'The list has no DOI', doi: '10.5555/c', pmid: '73' },
  ]);
  const [innocent, withoutDoi, unlisted] = review.studies as [string, string, string];
  await compare(daemon, review, [{ doi: '10.5555/a', pmid: '71' }, { doi: '10.5555/b', pmid: '72' }, { pmid: '73' }]);
  assert.equal(await markOf(review, innocent), undefined);
  assert.match(await markOf(review, withoutDoi), /retracted on/);
  assert.match(await markOf(review, unlisted), /retracted on/);

  await correct(review, innocent, { set: { pmid: '71', title: 'Still innocent' } });
  assert.equal(await markOf(review, innocent), undefined);
  await correct(review, withoutDoi, { set: { doi: '10.5555/another' } });
  await until('the mark to go', async () => (await markOf(review, withoutDoi)) === undefined);
  await verified(review);
});

for (const order of ['before', 'after'])
  test(`a duplicate publication that is retracted ${order} its merge leaves the original unmarked`, async (context) => {
    const daemon = await start(context);
    const published = await Published.of(daemon, [30, 38]);
    const { review } = published;
    await review.addStudies([{ title: 'Trial 0 again', doi: '10.5555/again', pmid: '79' }]);
    const [original, , duplicate] = review.studies as [string, string, string];
    if (order === 'after') await merge(review, duplicate, original);
    await compare(daemon, review, [{ doi: '10.5555/again', pmid: '79' }]);
    if (order === 'before') await merge(review, duplicate, original);

    assert.equal(await markOf(review, original), undefined);
    assert.doesNotMatch(JSON.stringify((await manuscriptOf(review)).references), /Retracted/);
    assert.deepEqual(await findings(review), [
      'retractedDuplicate 1: A record that was merged into it (DOI 10.5555/again) is retracted.',
    ]);
    await split(review, duplicate);
    await until('its own mark', async () => (await markOf(review, duplicate)) !== undefined);
    await verified(review);
  });

test('a replacement and an unknown date are printed as such', async (context) => {
  const daemon = await start(context);
  const { review } = await Published.of(daemon, [30, 38, 36]);
  const doi = (at: number) => `10.1000/${review.project}.${at}`;
  await compare(daemon, review, [
    { doi: doi(0), reason: '+Error in Data;+Retract and Replace;' },
    { doi: doi(1), reason: '+Date of Retraction/Other Unknown;' },
    { doi: doi(2), reason: 'Paper Mill;Date of Article and/or Notice Unknown;' },
  ]);
  assert.deepEqual(await Promise.all(review.studies.map((id) => markOf(review, id))), [
    'Retraction Watch: retracted and replaced on 2023-07-12',
    'Retraction Watch: retracted on an unknown date',
    'Retraction Watch: retracted on an unknown date',
  ]);
  const manuscript = await manuscriptOf(review);
  const cited = (at: number) => manuscript.references.find(({ studyId }) => studyId === review.studies[at])!;
  assert.match(cited(0).text, / 2000\. Retracted and replaced\.$/);
  assert.match(cited(1).text, / 2001\. Retracted\.$/);
  assert.ok(textOf(manuscript).includes(`a corrected version for 1 included report [${cited(0).number}].`));
});

const sample = testData('retractions/sample.csv');
test('a paper of the real database is found by its title', { skip: sample.skip }, async (context) => {
  const daemon = await start(context);
  const { review } = await Published.of(daemon, [30, 38]);
  const title = 'The feature recognition of motor noise based on the improved EEMD model.';
  await correct(review, review.studies[0]!, { set: { title, year: 2022 }, clear: ['doi'] });
  await compare(daemon, review, readFileSync(sample.path, 'utf8'));
  assert.deepEqual((await read(review, 'retractions')).matches[0].match, {
    mark: 'Retraction Watch: retracted on 2023-07-12 (doi: 10.1155/2023/9756480), matched by title',
    doi: '10.1155/2022/9172719',
    firstAuthor: 'Qing Liao',
    journal: 'Computational Intelligence and Neuroscience',
    year: 2022,
  });
});
