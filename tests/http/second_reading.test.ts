// A language model's readings are stored and reported, and decide nothing.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { deleteProject, dump, load } from './support/dump.js';
import { merge, split } from './support/merging.js';
import { republishProfile } from './support/publishing.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';
import { readAll, RUN, startRun, unread } from './support/second_reading.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

/** The first two studies are included, the last is undecided, and the others are excluded. */
async function screened(count: number) {
  const review = await Review.create(daemon, 'Read again');
  const abstract = 'Adults, e.g. nurses, took part. It helped.';
  await review.addStudies(Array.from({ length: count }, (_, i) => ({ title: `Study n${i}`, abstract })));
  const screening = await Screening.add(review, { criteria: 'Trials', agreement: { mode: 'single' } });
  const { admin, studies } = review;
  const ada = await review.member('reviewer');
  const votes: string[] = [];
  for (const [at, study] of studies.slice(0, -1).entries())
    votes.push((await body(screening.decide(ada, study, at < 2 ? 'include' : 'exclude'))).decisionId);
  const run = await startRun(screening);
  const path = `${review.path}/model-runs/${run}`;
  const read = (below: string) => body(admin.get(review.path + below));
  const text = async (file: string) => (await admin.get(`${review.path}/exports/${file}`)).text;
  return { review, screening, admin, studies, ada, votes, run, path, read, text };
}

test('the questions are the decided, unread studies, once each, wherever the run stopped', async () => {
  const { review, admin, studies, run, path } = await screened(13);
  const all = await unread(review, run);
  assert.deepEqual(all.map(({ studyId }) => studyId).sort(), studies.slice(0, 12).sort());
  assert.deepEqual(Object.keys(all[0]!), ['studyId', 'title', 'sentences']);
  assert.deepEqual(all[0]!.sentences, ['Adults, e.g. nurses, took part.', 'It helped.']);
  await body(admin.post(`${path}/readings`, { readings: [{ studyId: all[5]!.studyId, failure: 'refused' }] }));
  for (const limit of [1, 2, 3, 7, 100])
    assert.deepEqual(await unread(review, run, limit), [...all.slice(6), ...all.slice(0, 5)], `by ${limit}`);
});

test('a run that has read most studies gives the rest in few pages', async () => {
  const { review, admin, run, path } = await screened(31);
  const all = await unread(review, run);
  const rest = [all[0]!, all[14]!, all[28]!];
  const readings = all.filter((each) => !rest.includes(each)).map(({ studyId }) => ({ studyId, answer: 'include' }));
  await body(admin.post(`${path}/readings`, { readings }));
  for (const limit of [1, 2, 3, 100]) assert.deepEqual(await unread(review, run, limit), rest, `by ${limit}`);
  let pages = 0;
  for (let cursor: string | null = ''; cursor !== null; pages++) {
    const { next } = await body(admin.get(`${path}/questions?limit=1${cursor}`));
    cursor = next && `&cursor=${next}`;
  }
  assert.ok(pages < 10, `${pages} pages for 31 studies`);
});

test('a batch is refused whole, with its first fault', async () => {
  const { review, screening, admin, studies, run, path } = await screened(4);
  const good = { studyId: studies[0], answer: 'include', sentence: 2 };
  for (const [bad, pointer, code] of [
    [good, 'studyId', 'alreadyRead'],
    [{ ...good, studyId: studies[3] }, 'studyId', 'notDecided'],
    [{ ...good, studyId: studies[1], sentence: 3 }, 'sentence', 'unknownSentence'],
    [{ ...good, studyId: studies[1], failure: 'invalid' }, 'answer', 'answerOrFailure'],
    [{ studyId: studies[1] }, 'answer', 'answerOrFailure'],
  ] as const) {
    const { errors } = (await admin.post(`${path}/readings`, { readings: [good, bad] })).json;
    assert.deepEqual([errors[0].pointer, errors[0].code], [`/readings/1/${pointer}`, code]);
  }
  assert.equal((await unread(review, run)).length, 3);
  await body(admin.post(`${path}/readings`, { readings: [good] }));
  await admin.refused('ValidationFailed', 'POST', `${path}/readings`, { body: { readings: [good] } });
  const start = `${screening.path}/model-runs`;
  await admin.refused('ValidationFailed', 'POST', start, { body: { ...RUN, origin: 'https://a.test/?key=1' } });
  await admin.refused('StaleBase', 'POST', start, { body: { ...RUN, profileVersion: 2 } });
  await admin.refused('InUse', 'DELETE', screening.path);
});

test('runs are numbered in the order in which they began, whatever their stages', async () => {
  const { review, screening: first, ada, studies, run, read } = await screened(4);
  const runs = [run];
  const stages = [first.stage];
  for (const name of ['B', 'C', 'D', 'E']) {
    const screening = await Screening.add(review, { criteria: name, agreement: { mode: 'single' } });
    await body(screening.decide(ada, studies[0]!, 'exclude'));
    runs.push(await startRun(screening));
    stages.push(screening.stage);
  }
  for (const each of runs) await readAll(review, each, () => ({ answer: 'unsure' }));
  const findings: { kind: string; stageId?: string; detail?: string }[] = (await read('/checks')).findings;
  const detailOf = (stage: string) =>
    findings.find(({ kind, stageId }) => kind === 'questionedExclusions' && stageId === stage)?.detail;
  assert.deepEqual(
    stages.map((stage) => detailOf(stage)?.split(':')[0]),
    ['Run 1', 'Run 2', 'Run 3', 'Run 4', 'Run 5'],
  );
});

test('new criteria end a run', async () => {
  const { review, screening, admin, path } = await screened(2);
  await republishProfile(review, screening.profile, { criteria: 'Large trials', agreement: { mode: 'single' } });
  await admin.refused('StaleBase', 'GET', `${path}/questions`);
  await admin.refused('StaleBase', 'POST', `${path}/readings`, { body: { readings: [] } });
  assert.equal((await body(admin.get(path))).outdated, true);
});

test('differences are a finding and a gap until each is kept or reversed, and are hidden while Pending', async () => {
  const { review, screening, admin, studies, ada, votes, run, path, read, text } = await screened(8);
  const { version } = await read(`/studies/${studies[2]}`);
  const answers = ['include', 'exclude', 'include', 'unsure', 'unsure', 'exclude'];
  await readAll(review, run, ({ studyId }) => {
    const answer = answers[studies.indexOf(studyId)];
    return answer ? { answer, sentence: 2, reason: '=1+1', model: 'small-1' } : { failure: 'tooLong' };
  });
  assert.equal((await read(`/studies/${studies[2]}`)).version, version);
  const found = async () =>
    (await read('/checks')).findings
      .filter(({ kind }: any) => kind === 'questionedExclusions')
      .map((each: any) => each.studyCount);
  assert.deepEqual(await found(), [3]);
  assert.match(await text('manuscript.md'), /Questioned exclusions await a decision \(n = 3\)/);

  await body(admin.post(`${path}/readings/${studies[2]}/review`, { reviewed: true }));
  await admin.refused('NotFound', 'POST', `${path}/readings/${studies[5]}/review`, { body: { reviewed: true } });
  await body(screening.decide(ada, studies[3]!, 'include', { baseDecision: votes[3] }));
  await body(screening.withdraw(ada, studies[4]!, votes[4]!));
  const report = await body(admin.get(path));
  assert.deepEqual([report.retained, report.inclusions, report.questioned, report.exclusions], [1, 2, 2, 3]);
  assert.deepEqual([report.unread, report.failures], [0, [{ failure: 'tooLong', count: 1 }]]);
  assert.deepEqual(report.differences.map(({ state }: any) => state).sort(), ['kept', 'reversed']);
  assert.deepEqual(await found(), []);

  const table = await text('readings.csv');
  assert.equal(table.trim().split('\n').length, 7);
  assert.ok(!table.includes(studies[4]!));
  assert.match(table, /Excluded,unsure,"?'=1\+1"?,It helped\.,,reversed/);

  await startRun(screening);
  assert.equal((await body(admin.get(`${screening.path}/model-runs`))).items.length, 2);
  const manuscript = (await text('manuscript.md')).replaceAll('\\', '');
  assert.match(manuscript, /A language model \(small, which responded as small-1, through https:\/\/models.test, /);
  assert.ok(
    manuscript.includes(
      'read the titles and abstracts of 5 decided records without seeing the decisions. It could not read 1 record. ' +
        'Not counted here: 1 record given to it and later merged, removed or reopened. ' +
        'It retained 1 of 2 inclusions (50%, 95% CI 9 to 91) and questioned 2 of 3 exclusions. ' +
        'A reviewer looked at these again, and reversed 1. The model excluded nothing.',
    ),
  );
  assert.match(manuscript, /In a further run, .* gave no answers/);
  assert.match(manuscript, /Declare any interests in the model[^]*Keep the trials\./);
  assert.equal(JSON.parse((await admin.get(`${review.path}/verification`)).text).summary.findings, 0);
  assert.match(await (await fetch(`${daemon.admin}/metrics`)).text(), /model_readings_total\{result="failed"\} [1-9]/);
});

test('a run is still reported when its study is merged or reopened, and a split brings the reading back', async () => {
  const { review, screening, admin, studies, ada, run, path, text } = await screened(2);
  await readAll(review, run, () => ({ answer: 'include' }));
  await merge(review, studies[0]!, studies[1]!);
  assert.equal((await body(admin.get(path))).unread, 1);
  assert.match(await text('manuscript.md'), /a second reading of abstracts\. Not counted here: 1 record given/);
  await split(review, studies[0]!);
  assert.equal((await body(admin.get(path))).retained, 1);
  const { own } = await body(ada.get(`${review.path}/studies/${studies[0]}/profiles/${screening.profile}`));
  await body(screening.withdraw(ada, studies[0]!, own.id));
  assert.doesNotMatch(await text('manuscript.md'), /gave no answers/);
});

test('a later look or reversal does not change the manuscript of the past', async () => {
  const { review, screening, admin, studies, ada, votes, run, path, text } = await screened(5);
  const look = (at: number) => body(admin.post(`${path}/readings/${studies[at]}/review`, { reviewed: true }));
  await readAll(review, run, () => ({ answer: 'unsure' }));
  await look(2);
  const past = `manuscript.md?asOf=${JSON.parse(await text('manuscript.json')).cut.asOf}`;
  await body(screening.decide(ada, studies[2]!, 'include', { baseDecision: votes[2] }));
  await look(2);
  await look(3);
  assert.match(await text(past), /A reviewer looked at 1 of these again, and reversed none/);
  assert.match(await text('manuscript.md'), /A reviewer looked at these again, and reversed 1/);

  const kept = `manuscript.md?asOf=${JSON.parse(await text('manuscript.json')).cut.asOf}`;
  await body(admin.post(`${path}/readings/${studies[3]}/review`, { reviewed: true, note: 'No trial.' }));
  await body(admin.post(`${path}/readings/${studies[3]}/review`, { reviewed: false }));
  assert.match(await text(kept), /A reviewer looked at these again, and reversed 1/);
  assert.match(await text('manuscript.md'), /A reviewer looked at 1 of these again/);
});

test('an exclusion that one run kept is reversed only in the run that included it', async () => {
  const { review, screening, admin, studies, ada, votes, run, text } = await screened(4);
  const runs = [run, await startRun(screening)];
  const paths = runs.map((id) => `${review.path}/model-runs/${id}`);
  const look = (at: number) => body(admin.post(`${paths[at]}/readings/${studies[2]}/review`, { reviewed: true }));
  for (const id of runs) await readAll(review, id, () => ({ answer: 'unsure' }));
  await look(0);
  await body(screening.decide(ada, studies[2]!, 'include', { baseDecision: votes[2] }));
  await look(1);
  const reports = await Promise.all(paths.map((path) => body(admin.get(path))));
  assert.deepEqual(
    reports.map(({ reversed }) => reversed),
    [0, 1],
  );
  assert.deepEqual(
    reports.map(({ unreadExclusions }) => unreadExclusions),
    [0, 0],
  );
  const table = await text('readings.csv');
  assert.match(table, new RegExp(`${runs[0]},.*,kept,`));
  assert.match(table, new RegExp(`${runs[1]},.*,reversed,`));
  assert.match(await text('manuscript.md'), /and reversed none[^]*In a further run[^]*and reversed 1/);
});

test('the manuscript says how many decided records a run did not cover', async () => {
  const { review, screening, admin, studies, ada, run, path, text } = await screened(6);
  const readings = [
    { studyId: studies[0], answer: 'include' },
    { studyId: studies[1], failure: 'refused' },
  ];
  await body(admin.post(`${path}/readings`, { readings }));
  const past = `manuscript.md?asOf=${JSON.parse(await text('manuscript.json')).cut.asOf}`;
  await body(screening.decide(ada, studies[5]!, 'exclude'));
  assert.match(await text('manuscript.md'), /could not read 1 record\. The run did not cover 4 other decided records/);
  await readAll(review, run, () => ({ answer: 'exclude' }));
  assert.doesNotMatch(await text('manuscript.md'), /did not cover/);
  assert.match(await text(past), /did not cover 3 other decided records/);
});

test('runs and readings come back with a dump, also after the erasure of who looked again', async () => {
  const { review, admin, studies, run, path, text } = await screened(5);
  const rita = await review.member('reconciler');
  await readAll(review, run, () => ({ answer: 'unsure', sentence: 1, reason: 'Unclear.' }));
  await body(rita.post(`${path}/readings/${studies[2]}/review`, { reviewed: true, note: 'No trial.' }));
  const state = async () => [await body(admin.get(path)), await text('readings.csv')];
  const stored = await state();
  await body(rita.ask('DELETE', `/v1/people/${rita.id}`, { key: null }));
  const file = dump(review);
  deleteProject(review);
  await admin.refused('NotFound', 'GET', path);
  assert.match(load(daemon, file, 0, '--keep-members'), /findings +0/);
  assert.deepEqual(await state(), stored);
});
