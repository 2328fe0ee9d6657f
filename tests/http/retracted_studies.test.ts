// Which study a retraction belongs to, and what the review gives without all retracted studies.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test, type TestContext } from 'node:test';
import { until } from './locks/cluster.js';
import { pooled } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { testData } from './support/data.js';
import { analyseAll, deaths, judgement, seen, stateKind, summaryOf } from './support/grade.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { merge, read, split } from './support/merging.js';
import { reviewOf } from './support/outcome-form.js';
import { exported } from './support/results.js';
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

/** Tries again if the comparison with the list has written the study in between. */
async function correct(review: Review, id: string, change: object): Promise<void> {
  const { metadataVersion } = await read(review, `studies/${id}`);
  const reply = review.admin.post(`${review.path}/studies/${id}/correction`, { metadataVersion, set: {}, ...change });
  if ((await reply).text.includes('"StaleBase"')) return correct(review, id, change);
  await body(reply);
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
  const version = await published.save('Published');
  const content = await published.text(`versions/${version}/content`);
  assert.match(content, /Author0 2000/);
  assert.doesNotMatch(await published.text(`versions/${version}/review.html`), /retracted report/);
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
  assert.match(
    await published.text(`versions/${version}/review.html`),
    /Without both studies with a retracted report \(Author0 2000 and Author1 2001\), the mean difference was −1\.00 [^<]* in 1 study\. This was calculated from the version(&#39;|')s data after it was saved\./,
  );
  assert.equal(await published.text(`versions/${version}/content`), content);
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

test('a saved version keeps a retracted duplicate that was merged into its original since', async (context) => {
  const published = await Published.of(await start(context), [30, 32, 39], { model: 'inverseVariance' });
  const { review } = published;
  const [original, duplicate] = review.studies as [string, string];
  const version = await published.save('Published');
  await correct(review, duplicate, { set: { retraction: 'A duplicate publication' } });
  await merge(review, duplicate, original);
  await published.save('Corrected');
  const { studies }: Schemas['ProjectRetractions'] = await read(review, 'retractions');
  assert.deepEqual(
    studies.flatMap(({ studyId, impacts }) =>
      impacts.map((each) => [studyId, each.version?.name, each.analyses[0]!.without.text.split(' ')[0]]),
    ),
    [[duplicate, 'Published', '−5.50']],
  );
  const page = await published.text(`versions/${version}/review.html`);
  assert.match(page, /Without Author1 2001, which has a retracted report, the mean difference was −5\.50 /);
});

test('the versions of a project without screening are given without its retracted studies', async (context) => {
  const trials = [deaths(10, 30), deaths(28, 30), deaths(29, 31)];
  const review = await analyseAll(await stateKind(await reviewOf(await start(context), trials)));
  const { id } = await body(review.admin.post(`${review.path}/versions`, { name: 'Published' }));
  await correct(review, review.studies[0]!, { set: { retraction: 'By the journal' } });
  const { studies }: Schemas['ProjectRetractions'] = await read(review, 'retractions');
  const without = '0.93 (95% CI 0.69 to 1.27; 2 studies)';
  assert.deepEqual(
    studies[0]!.impacts.map(({ version, analyses: [each] }) => [version?.name, each!.without.text]),
    [
      [undefined, without],
      ['Published', without],
    ],
  );
  const page = (await review.admin.get(`${review.path}/versions/${id}/review.html`)).text;
  assert.match(page, /includes retracted work:<\/strong> <bdi>[^<]+<\/bdi> \(marked after this version was saved\)\./);
  assert.match(page, /which has a retracted report, the risk ratio was 0\.93 \(95% CI 0\.69 to 1\.27\) in 2 studies\./);
});

test('a manuscript of an earlier time keeps its bytes while marks and matches change', async (context) => {
  const daemon = await start(context);
  const published = await Published.of(daemon, [30, 38, 36]);
  const { review } = published;
  const [matched, dropped, doubted] = review.studies as [string, string, string];
  await correct(review, matched, { set: { title: TITLE }, clear: ['doi'] });
  const previous = `previous=${await published.save('Published')}`;
  await published.exclude(dropped);
  const earlier = new Map<string, string>();
  const asOf = (time: string) => published.text(`exports/manuscript.md?${previous}&asOf=${time}`);
  const cite = async () => {
    const { headers } = await review.admin.get(`${review.path}/exports/manuscript.md`);
    const time = headers.get('as-of')!;
    earlier.set(time, await asOf(time));
    return earlier.get(time)!;
  };

  assert.doesNotMatch(await cite(), /retract/i);
  await compare(daemon, review, [{ title: TITLE, reason: 'Retract and Replace' }]);
  assert.match(await cite(), /did not confirm a match by title/);
  const checks: Schemas['ReviewChecks'] = await read(review, 'checks');
  const findingId = checks.findings.find(({ kind }) => kind === 'maybeRetracted')!.id;
  for (let round = 0; round < 2; round++) {
    await published.post('checks/accept', { findingId, reason: 'Another journal' });
    assert.match(await cite(), /We dismissed a match by title/);
    await published.post('checks/reopen', { findingId });
    assert.match(await cite(), /did not confirm a match by title/);
  }
  await correct(review, matched, { set: { retraction: (await read(review, 'retractions')).matches[0].match.mark } });
  assert.match(await cite(), /Retracted and replaced\./);
  await correct(review, dropped, { set: { retraction: 'By the journal' } });
  await correct(review, doubted, { set: { concern: 'By the journal' } });
  assert.match(await cite(), /retraction of 1 study that the previous version included.*expression of concern/);
  await correct(review, matched, { clear: ['retraction'] });
  await correct(review, doubted, { clear: ['concern'] });

  assert.equal(earlier.size, 8);
  for (const [time, text] of earlier) assert.equal(await asOf(time), text);
  await verified(review);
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

test('an earlier analysis keeps a retracted report that was unlinked or excluded since', async (context) => {
  const published = await Published.of(await start(context), [30, 38, 36], { model: 'inverseVariance' });
  const { review } = published;
  const [first, second] = review.studies as [string, string];
  const [unlinked, excluded] = [await published.record(), await published.record()];
  await published.post(`studies/${unlinked}/link`, { mainReportId: first });
  await published.post(`studies/${excluded}/link`, { mainReportId: second });
  for (const report of [unlinked, excluded]) await correct(review, report, { set: { retraction: 'By the journal' } });
  const { headers } = await review.admin.get(`${review.path}/exports/manuscript.md`);
  const resultAt = async (query: string) =>
    (await read(review, `analyses/${published.analysis}/result${query}`)).retractions?.studyIds;
  assert.deepEqual(await resultAt(''), [first, second]);

  await published.post(`studies/${unlinked}/unlink`, { mainReportId: first });
  await body(published.abstracts.decide(published.reviewer, excluded, 'exclude'));
  assert.equal(await resultAt(''), undefined);
  assert.deepEqual(await resultAt(`?asOf=${headers.get('as-of')}`), [first, second]);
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
  const { review } = await Published.of(daemon, [30, 38]);
  const [matched, primary] = review.studies as [string, string];
  await correct(review, matched, { set: { title: TITLE }, clear: ['doi'] });
  const notice = { title: TITLE, pmid: '71', reason: 'Retract and Replace' };
  await compare(daemon, review, [notice]);
  const { mark } = (await read(review, 'retractions')).matches[0].match;
  await correct(review, matched, { set: { retraction: mark } });
  await merge(review, matched, primary);
  await compare(daemon, review, [notice, { pmid: '72' }]);
  const [study] = (await read(review, 'retractions')).studies;
  assert.deepEqual([study.studyId, study.mark, study.replaced], [primary, mark, true]);
});

test('the words of an imported mark neither give its kind nor get it cleared', async (context) => {
  const daemon = await start(context);
  const { review } = await Published.of(daemon, [30, 38]);
  const mark = 'Retraction Watch: retracted and replaced on 2023-07-12';
  await review.addStudies([{ title: 'From the export of another project', retraction: mark }]);
  const [primary, , imported] = review.studies as [string, string, string];
  await merge(review, imported, primary);
  await compare(daemon, review, [{ pmid: '71' }]);
  const [study] = (await read(review, 'retractions')).studies;
  assert.deepEqual([study.studyId, study.mark, study.replaced], [primary, mark, undefined]);
  assert.doesNotMatch(textOf(await manuscriptOf(review)), /corrected version/);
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

  const replaced = async () =>
    ((await read(review, 'retractions')) as Schemas['ProjectRetractions']).studies.filter((each) => each.replaced);
  assert.equal((await replaced()).length, 1);
  await correct(review, review.studies[0]!, { set: { doi: '10.5555/other' }, clear: ['retraction'] });
  assert.deepEqual(await replaced(), []);
  await correct(review, review.studies[1]!, { clear: ['retraction'] });
  await correct(review, review.studies[1]!, { set: { doi: doi(0) } });
  await until('the kind of a mark that a correction brought', async () => (await replaced()).length === 1);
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

test('the tables of results, effects and answers show which study is retracted', async (context) => {
  const { review } = await Published.of(await start(context), [30, 38], { model: 'inverseVariance' });
  const marked = async (file: string, query: string, id: string, column: string) => [
    ...new Set(
      parseRecords(await exported(review, file, query)).flatMap((row) => (row[column] === 'true' ? row[id] : [])),
    ),
  ];
  const all = async () => [
    await marked('effects.csv', '', 'study_id', 'retracted'),
    await marked('results.csv', '', 'study_id', 'study_retracted'),
    await marked('answers.csv', '?gold=true', 'study/id', 'study/retracted'),
    await marked('answers-long.csv', '', 'study/id', 'study/retracted'),
  ];
  assert.deepEqual(await all(), Array(4).fill([]));
  await correct(review, review.studies[1]!, { set: { retraction: 'By the journal' } });
  assert.deepEqual(await all(), Array(4).fill([review.studies[1]]));
  assert.match(await exported(review, 'results-codebook.csv'), /\nstudy_retracted,/);
  assert.equal((await exported(review, 'answers.ndjson', '?gold=true')).match(/"studyRetracted":true/g)!.length, 1);
});
