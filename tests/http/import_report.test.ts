// What the preview of a file shows, and what its project keeps of that.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { Caller } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { deleteProject, dump, load } from './support/dump.js';
import { ctl, dataOf } from './support/integrity.js';
import { Review } from './support/review.js';
import { OPPOSED } from './support/revman.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

const DEATHS = `Study,Arm,Outcome,Events,n
Aas 2020,Walking,Death,5,100
Aas 2020,Rest,Death,10,100
Berg 2019,Walking,Death,10,100
Berg 2019,Rest,Death,20,100
`;
const ANSWERS = { control: 'Rest', direction: 'lower' };

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const run = (...words: string[]) => ctl([...words, '--control', daemon.control]);

function runIn({ admin, project }: Review, ...words: string[]) {
  const token = `${dataOf(daemon)}/admin.token`;
  writeFileSync(token, daemon.token(admin.id), { mode: 0o600 });
  return ctl(['project', ...words, '--project', project, '--server', daemon.api, '--token-file', token]);
}

async function send(path: string, text: string | Uint8Array, given: Record<string, string>) {
  const admin = new Caller(daemon, 'evidenced:create-project');
  const answers = encodeURIComponent(JSON.stringify(Object.entries(given).map(([id, value]) => ({ id, value }))));
  const file = { text, headers: { 'Content-Type': 'application/octet-stream' } };
  return { admin, response: await body(admin.ask('POST', `${path}?fileName=data&answers=${answers}`, file)) };
}

const preview = async (text: string, given = {}) => (await send('/v1/project-imports/preview', text, given)).response;

async function imported(text: string | Uint8Array, given = {}) {
  const { admin, response } = await send('/v1/project-imports', text, given);
  const review = Review.of(daemon, admin, response.id);
  return { review, report: response.report, get: (path: string) => body(admin.get(review.path + path)) };
}

test('the preview has the sentence and the very plot that the project gets', async () => {
  const [plot] = (await preview(DEATHS, ANSWERS)).plots;
  assert.equal(plot.outcome, 'Death');
  assert.equal(
    plot.sentence,
    'Walking is compared with Rest. Risk ratio: 0.50 (0.28 to 0.90), from 2 studies. A lower value favours Walking.',
  );
  const { get, report } = await imported(DEATHS, ANSWERS);
  const { forestSvg } = await get(`/analyses/${report.analyses[0].analysisId}/result`);
  assert.equal(plot.forestSvg, forestSvg);
});

test('the report keeps the answers, and tells them from what the file says', async () => {
  const { get, review } = await imported(DEATHS, ANSWERS);
  const { origin, details, doubts } = await get('/import-report');
  const reading = (id: string) => details.readings.find((each: any) => each.id === id);
  assert.equal(origin.fileName, 'data');
  assert.deepEqual(
    [reading('direction:Death').answer, reading('direction:Death').source],
    ['Lower is better', 'given'],
  );
  assert.equal(reading('kind').source, 'read');
  assert.deepEqual(doubts, []);
  assert.match(runIn(review, 'report'), /Death +2 +RR +0\.5 [^]*Lower is better +given/);
  await review.admin.refused('NotFound', 'POST', `${review.path}/import-doubts/confirm`, { body: { ids: ['doubt1'] } });
  await body(review.admin.post(`${review.path}/import-doubts/confirm`, { ids: [] }));
});

test('what was not taken stays with the project, goes with its deletion, and returns with its dump', async () => {
  const { get, review, report } = await imported(readFileSync('tests/fixtures/revman/zinc.rm5'));
  const kept = await get('/import-report');
  assert.ok(report.notTaken.length > 0);
  assert.deepEqual(kept.details.notTaken, report.notTaken);
  const file = dump(review);
  deleteProject(review);
  await review.admin.refused('NotFound', 'GET', `${review.path}/import-report`);
  load(daemon, file, 0, '--keep-members');
  assert.deepEqual(await get('/import-report'), kept);
  await verified(review);
});

test('a project that was not made from a file has an empty report', async () => {
  const review = await Review.create(daemon);
  assert.deepEqual(await body(review.admin.get(`${review.path}/import-report`)), { doubts: [] });
  assert.match(runIn(review, 'report'), /not made from a file/);
});

const SCALES = `Study,Outcome,X,n.e,mean.e,sd.e,n.c,mean.c,sd.c
Lund 2020,Depression,HADS,50,6,4,50,8,4
Berg 2019,Depression,BDI,50,15,10,50,20,10
Vik 2018,Depression,HADS,50,7,4,50,9,4
`;
const ONE_DOUBT = `Study,Outcome,n.e,mean.e,sd.e,n.c,mean.c,sd.c
Lund 2020,Pain,50,6,4,50,8,4
Berg 2019,Pain,50,7,4,50,9,4
`;

test('a doubt is open, stops the import, and the preview shows the columns in which the rows differ', async () => {
  const { ready, doubtCount, questions, differences, plots } = await preview(SCALES, { direction: 'lower' });
  const open = questions.filter((question: any) => question.open);
  assert.equal(ready, false);
  assert.ok(doubtCount > 0);
  assert.equal(open.length, doubtCount);
  assert.ok(open.every(({ doubt, answer }: any) => doubt && answer));
  assert.deepEqual([differences[0].outcome, differences[0].heading], ['Depression', 'X']);
  assert.deepEqual(differences[0].values, [
    { text: 'HADS', rowCount: 2 },
    { text: 'BDI', rowCount: 1 },
  ]);
  assert.doesNotMatch(plots[0].sentence, /favours/);
});

test('the measure that a person chose is the measure of the analysis', async () => {
  for (const measure of ['MD', 'SMD']) {
    const { analyses, doubtCount } = await preview(ONE_DOUBT, { direction: 'lower', scales: measure });
    assert.deepEqual([analyses[0].measure, analyses[0].studyCount, doubtCount], [measure, 2, undefined]);
  }
});

test('counts are pooled as a person says, and a preview without an analysis says why', async () => {
  const counts = 'Study,Outcome,ai,n1i,ci,n2i\nLund 2020,Death,20,100,50,100\n';
  const [odds] = (await preview(counts, { direction: 'lower', effect: 'OR' })).analyses;
  assert.deepEqual([odds.measure, odds.totals[0].computed.estimate], ['OR', '0.25']);
  const alone = await preview('Study,Outcome,Mean,SD,N\nLund 2020,Pain,6,4,50\n', { direction: 'lower' });
  assert.deepEqual(alone.analyses, []);
  assert.match(JSON.stringify(alone), /give no analysis/);
});

test('a ratio of means is not shown as an SMD', () => {
  assert.match(
    run('project', 'import', 'tests/fixtures/sheets/ratio-of-means.rm5', '--dry-run'),
    /Ratio of means +0\.63/,
  );
});

test('a doubt that changes no number leaves only its own analysis unconfirmed, until a person confirms it', async () => {
  const late = (await preview(OPPOSED)).questions.find(({ id }: any) => id.includes('VAS late')).id;
  const { get, review, report } = await imported(OPPOSED, { [late]: 'higher' });
  const result = (name: string) =>
    get(`/analyses/${report.analyses.find((each: any) => each.name.includes(name)).analysisId}/result`);
  const findings = async () => (await get('/checks')).findings.filter(({ kind }: any) => kind === 'importDoubt');
  const manuscript = async () => (await review.admin.get(`${review.path}/exports/manuscript.md`)).text;
  const doubted = await result('VAS early');
  assert.deepEqual([doubted.unconfirmed, doubted.better, doubted.pooled.estimate], [true, undefined, '-2']);
  assert.match(doubted.forestSvg, /nobody has confirmed how the imported file was read/);
  assert.doesNotMatch(doubted.forestSvg, /Favours/);
  assert.equal((await result('VAS late')).unconfirmed, undefined);
  assert.equal((await findings()).length, 1);
  const benefits = (await manuscript()).split('a better outcome').length;

  assert.match(runIn(review, 'report'), /^doubt1 +VAS early /m);
  runIn(review, 'confirm', 'doubt1');
  const confirmed = await result('VAS early');
  assert.deepEqual([confirmed.unconfirmed, confirmed.better, confirmed.pooled.estimate], [undefined, 'lower', '-2']);
  assert.match(confirmed.forestSvg, /Favours/);
  assert.ok((await manuscript()).split('a better outcome').length > benefits);
  assert.deepEqual(await findings(), []);
  assert.ok((await get('/import-report')).doubts[0].confirmedAt);
  await verified(review);
});

test('evidencectl prints the doubts and the differences, and the options that confirm its proposals', () => {
  const path = `${dataOf(daemon)}/scales.csv`;
  const words = ['project', 'import', path, '--answer', 'direction=lower', '--dry-run'];
  const tried = () => ctl([...words, '--control', daemon.control], 3);
  writeFileSync(path, SCALES);
  assert.match(tried(), /^Depression +X +column:\S+ +HADS \(2\), BDI \(1\)$/m);
  assert.match(tried(), /Nothing was imported. Run it again with the answers./);
  writeFileSync(path, ONE_DOUBT.replaceAll('Pain', "Parent's pain"));
  assert.match(tried(), /To confirm the proposals, add --answer 'scales:Parent'\\''s pain=MD'$/m);
  assert.doesNotMatch(run(...words, '--answer', "scales:Parent's pain=MD"), /unconfirmed/);
});
