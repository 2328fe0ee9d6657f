// What becomes of imported studies afterwards: their history, their checks and a new search.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { Caller } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { expectFlow } from './support/flow.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { settled } from './support/publishing.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

const SHEET = `Study,Arm,Outcome,Events,n,Country
Lund 2020a,Walking,Death,5,100,Norway
Lund 2020a,Rest,Death,10,100,Norway
Lund 2020b,Walking,Death,6,90,Norway
Lund 2020b,Rest,Death,11,90,Norway
Berg 2019,Walking,Death,10,200,Sweden
Berg 2019,Rest,Death,20,200,Sweden
`;
const SEARCH = `Title,Authors,Year
Walking after hip surgery,"Berg, A; Moe, B",2019
Rest after hip surgery,"Berg, A",2012
Swimming after a fall,"Nyberg, K; Berg, A",2019
`;
const ANSWERS = [
  { id: 'control', value: 'Rest' },
  { id: 'direction', value: 'lower' },
  { id: 'differences', value: 'describe' },
];

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

async function imported(text: string, answers = ANSWERS) {
  const admin = new Caller(daemon, 'evidenced:create-project');
  const path = `/v1/project-imports?answers=${encodeURIComponent(JSON.stringify(answers))}`;
  const { id } = await body(admin.ask('POST', path, { text, headers: { 'Content-Type': 'text/csv' } }));
  const review = Review.of(daemon, admin, id);
  const get = (path: string) => body(admin.get(review.path + path));
  const finish = (path: string, content = {}) => body(admin.finish(review.path + path, { body: content }));
  const search = () =>
    body(admin.finish(`${review.path}/imports`, { text: SEARCH, headers: { 'Content-Type': 'text/csv' } }));
  const findings = async (kind: string) => (await get('/checks')).findings.filter((one: any) => one.kind === kind);
  return { review, get, finish, search, findings };
}

/** Each outcome is a list of rows for the studies A to D. */
const revman = (outcomes: string[]) =>
  `<COCHRANE_REVIEW><STUDIES_AND_REFERENCES><STUDIES><INCLUDED_STUDIES><STUDY ID="a" NAME="A"/><STUDY ID="b" NAME="B"/>
  <STUDY ID="c" NAME="C"/><STUDY ID="d" NAME="D"/></INCLUDED_STUDIES></STUDIES></STUDIES_AND_REFERENCES><ANALYSES_AND_DATA><COMPARISON NO="1">${outcomes
    .map(
      (rows, at) => `<CONT_OUTCOME NO="${at + 1}" EFFECT_MEASURE="MD"><NAME>Pain ${at + 1}</NAME>
      <GROUP_LABEL_1>Drug</GROUP_LABEL_1><GROUP_LABEL_2>Placebo</GROUP_LABEL_2>${rows}</CONT_OUTCOME>`,
    )
    .join('')}</COMPARISON></ANALYSES_AND_DATA></COCHRANE_REVIEW>`;
const row = (study: string, sd: number) =>
  `<CONT_DATA STUDY_ID="${study}" MEAN_1="20" SD_1="${sd}" TOTAL_1="100" MEAN_2="30" SD_2="${sd}" TOTAL_2="100"/>`;

test('the paper of a study that has only a name is queued as its duplicate, and lends its title', async () => {
  const { review, get, finish, search } = await imported(SHEET);
  await search();
  await finish('/duplicates/find');
  const { items } = await get('/duplicates');
  assert.deepEqual(
    items.map(({ primary, duplicate }: any) => [primary.record.title, duplicate.record.title]),
    [['Berg 2019', 'Walking after hip surgery']],
  );
  const [{ primary, duplicate }] = items;
  await finish(`/studies/${duplicate.id}/merge`, { into: primary.id });
  assert.equal((await get(`/studies/${primary.id}`)).title, 'Walking after hip surgery');
  await verified(review);
  await finish(`/studies/${duplicate.id}/split`);
  assert.equal((await get(`/studies/${primary.id}`)).title, 'Berg 2019');
  await verified(review);
});

test('the history gives the import as the cause of both decisions', async () => {
  const { get } = await imported(SHEET);
  const [study] = (await get('/studies')).items;
  const causes = [];
  for (const { profileId } of (await get('/stages')).items.filter((stage: any) => stage.profileId))
    for (const { cause } of (await get(`/studies/${study.id}/profiles/${profileId}/history`)).items)
      causes.push(cause?.overruleReason);
  assert.deepEqual(causes, ['Imported with the project.', 'Imported with the project.']);
});

test('after a search, the flow does not call a sheet a previous version', async () => {
  const { get, search } = await imported(SHEET);
  await search();
  const { label, n } = (await get('/prisma')).flow.counts.find(({ key }: any) => key === 'previous_studies');
  assert.deepEqual([label, n], ['Studies included from the imported file', 3]);
});

test('a column that became a choice has room for a later study', async () => {
  const { get } = await imported(SHEET);
  const [form] = (await get('/forms')).items;
  const { questions } = await get(`/forms/${form.id}/versions/${form.publishedVersionId}`);
  assert.deepEqual(
    questions[0].options.map(({ label }: any) => label),
    ['Norway', 'Sweden', 'Other'],
  );
});

test('a doubtful result that several analyses repeat is one finding', async () => {
  const rows = row('a', 0.9) + row('b', 9) + row('c', 10) + row('d', 11);
  const { findings } = await imported(revman([rows, rows, rows]), []);
  const slips = await findings('likelySlip');
  assert.equal(slips.length, 1);
  assert.match(slips[0].detail, /^Pain \d: Drug 20, SD 0\.9, .*\(entered 3 times in this study\)\./);
});

test('the key of a repeated doubtful result outlasts the rename of any copy', async () => {
  const rows = row('a', 0.9) + row('b', 9) + row('c', 10) + row('d', 11);
  const { review, get, findings } = await imported(revman([rows, rows, rows]), []);
  const [{ key }] = await findings('likelySlip');
  const [{ id }] = (await get('/forms')).items;
  for (const [old, label] of [
    ['Pain 1', 'Soreness'],
    ['Pain 3', 'Ache'],
  ]) {
    const { version, publishedVersionId } = await get(`/forms/${id}`);
    const { questions } = await get(`/forms/${id}/versions/${publishedVersionId}`);
    const list = questions.find(({ measures }: any) => measures === 'listedOutcome');
    const outcomes = list.options
      .filter(({ outcome }: any) => outcome)
      .map((each: any) => (each.label === old ? { ...each, label } : each));
    const outcomeList = { questionId: list.id, outcomes };
    await body(review.admin.post(`${review.path}/forms/${id}/publications`, { baseVersion: version, outcomeList }));
    await settled(Object.assign(review, { form: id }));
    assert.deepEqual(
      (await findings('likelySlip')).map((each: any) => each.key),
      [key],
    );
  }
});

/** Analyses with RevMan's default arms, each as its title and the direction that its plot's labels state. */
const plotted = (...plots: [string, 'lower' | 'higher'][]) =>
  revman(plots.map(() => row('a', 9) + row('b', 10))).replace(/<NAME>Pain (\d)<.*?<\/GROUP_LABEL_2>/gs, (_, number) => {
    const [title, better] = plots[number - 1]!;
    const [left, right] = better === 'lower' ? ['experimental', 'control'] : ['control', 'experimental'];
    return `<NAME>${title}</NAME><GRAPH_LABEL_1>Favours ${left}</GRAPH_LABEL_1><GRAPH_LABEL_2>Favours ${right}</GRAPH_LABEL_2>`;
  });

test('plots that give one scale opposite directions are doubts, until they are answered', async () => {
  const file = plotted(
    ['ADL score', 'higher'],
    ['ADL mean difference', 'lower'],
    ['ADL-MCI score', 'lower'],
    ['Mood at week 2', 'lower'],
    ['Mood at week 6', 'higher'],
    ['Mood of carers', 'higher'],
  );
  async function directions(answers: typeof ANSWERS) {
    const { get, findings } = await imported(file, answers);
    const results = await Promise.all(
      (await get('/analyses')).items.map(({ id }: any) => get(`/analyses/${id}/result`)),
    );
    return [results.map(({ better }) => better ?? '?').join(' '), (await findings('importDoubt')).length];
  }
  assert.deepEqual(await directions([]), ['? ? lower ? ? higher', 4]);
  const answers = ['1.1 ADL score', '1.2 ADL mean difference'].map((name) => ({
    id: `better:${name}`,
    value: 'higher',
  }));
  assert.deepEqual(await directions(answers), ['higher higher lower ? ? higher', 2]);
});

test('RevMan’s default labels are not listed as a comparison', async () => {
  const { review } = await imported(plotted(['Pain', 'lower']), []);
  assert.match(textOf(await manuscriptOf(review), 'measures'), /^Results were expressed as/);
});

test('judgements that the file lacks are one finding, which does not call the results left out', async () => {
  const { findings } = await imported(
    'Study,D1,D2,Overall\nLund 2020,Low,,\nEk 2018,,High,\nBerg 2019,Low,Low,Low\n',
    [],
  );
  assert.doesNotMatch(JSON.stringify(await findings('leftOut')), /judgement is missing/);
  assert.deepEqual(
    (await findings('importedUnjudged')).map(({ studyCount }: any) => studyCount),
    [2],
  );
  assert.doesNotMatch((await findings('importedUnjudged'))[0].effect, /exports lack/);
});

test('a study stays in the traffic lights if one domain does not apply to it', async () => {
  const { review, findings } = await imported(
    'Study,D1,D2,Overall\nLund 2020,Not applicable,High,High\nEk 2018,Low,Low,Low\n',
    [],
  );
  const [form] = (await body(review.admin.get(`${review.path}/forms`))).items;
  const exported = async (name: string) =>
    (await review.admin.get(`${review.path}/forms/${form.id}/exports/${name}`)).text;
  assert.match(await exported('risk-of-bias.csv'), /^Study,D1,D2,Overall\r\n.*^Lund 2020,Not applicable,High,High/ms);
  assert.match(await exported('risk-of-bias-traffic-light.svg'), />Lund 2020<.*<title>Not applicable</s);
  assert.deepEqual(await findings('importedUnjudged'), []);
});

test('a study that an analysis of the file omits is not said to have left the outcome unreported', async () => {
  const { get } = await imported(revman([row('a', 9), row('b', 9)]), []);
  const [{ id }] = (await get('/analyses')).items;
  const { studies, forestSvg } = await get(`/analyses/${id}/result`);
  assert.equal(studies.find(({ label }: any) => label === 'B').reason, 'notSought');
  assert.match(forestSvg, /It is not recorded whether 1 study reported this outcome\./);
  assert.doesNotMatch(forestSvg, /were imported/);
});

test('an outcome that the studies measure on different scales is listed without a unit', async () => {
  const { get } = await imported(
    `Study,Arm,Outcome,Unit,Mean,SD,n
Lund 2020,Walking,Fatigue,FSS,4,1,50
Lund 2020,Rest,Fatigue,FSS,5,1,50
Berg 2019,Walking,Fatigue,MFIS,30,9,50
Berg 2019,Rest,Fatigue,MFIS,39,9,50
`,
    [...ANSWERS, { id: 'scales', value: 'SMD' }],
  );
  const [form] = (await get('/forms')).items;
  const { questions } = await get(`/forms/${form.id}/versions/${form.publishedVersionId}`);
  const [{ label, outcome }] = questions.find(({ measures }: any) => measures === 'listedOutcome').options;
  assert.deepEqual([label, outcome.unit], ['Fatigue', undefined]);
  const [{ id }] = (await get('/analyses')).items;
  assert.match((await get(`/analyses/${id}/result`)).pooled.estimate, /^-0\.99/);
});

test('awaiting and ongoing studies have a box of their own, also after a search', async () => {
  const { review, get, search } = await imported(readFileSync('tests/fixtures/revman/zinc.rm5', 'utf8'), []);
  const pending = { awaiting_classification: 1, ongoing_studies: 1, dbr_awaiting_assessment: 0 };
  const { complete, counts } = (await get('/prisma')).flow;
  assert.deepEqual(
    [complete, ...counts.slice(-2).map(({ key, n }: any) => `${key} ${n}`)],
    [true, 'awaiting_classification 1', 'ongoing_studies 1'],
  );
  assert.equal((await get('/prisma/studies?count=ongoing_studies')).items.length, 1);
  const manuscript = await manuscriptOf(review);
  assert.match(textOf(manuscript, 'flow'), /also lists 1 study awaiting classification and 1 ongoing study\./);
  assert.doesNotMatch(textOf(manuscript, 'flow'), /carried over/);
  assert.match(JSON.stringify(manuscript), /Ongoing studies \(n = 1\)/);

  await search();
  await expectFlow(review, { ...pending, database_results: 3 });

  const [{ studyId }] = (await get('/prisma/studies?count=ongoing_studies')).items;
  await body(review.admin.post(`${review.path}/studies/${studyId}/remove`, { reason: 'Abandoned' }));
  await expectFlow(review, { awaiting_classification: 1, ongoing_studies: 0 });
  await verified(review);
});

test('an analysis without any event is no finding, and its plot counts its studies', async () => {
  const { get, findings } = await imported(SHEET.replace(/Death,\d+/g, 'Death,0'));
  assert.deepEqual(await findings('analysis'), []);
  const [{ id }] = (await get('/analyses')).items;
  assert.match((await get(`/analyses/${id}/result`)).forestSvg, /<desc>3 studies, without an estimate\./);
});

test('the manuscript asks for the name of an outcome that the sheet lacks', async () => {
  const { review } = await imported(SHEET.replace('Outcome,', '').replaceAll('Death,', ''));
  assert.match(textOf(await manuscriptOf(review), 'measures'), /\[Name the outcome of analysis 1\.\]/);
});

test('an outcome that a person calls "Unnamed outcome" has a name', async () => {
  const { review, get } = await imported(SHEET);
  const [{ id, version, publishedVersionId }] = (await get('/forms')).items;
  const { questions } = await get(`/forms/${id}/versions/${publishedVersionId}`);
  const list = questions.find(({ measures }: any) => measures === 'listedOutcome');
  const outcomeList = { questionId: list.id, outcomes: [{ ...list.options[0], label: 'Unnamed outcome' }] };
  await body(review.admin.post(`${review.path}/forms/${id}/publications`, { baseVersion: version, outcomeList }));
  await settled(review);
  assert.deepEqual((await get('/analyses')).items[0].definition.outcomes, ['Unnamed outcome']);
  assert.doesNotMatch(textOf(await manuscriptOf(review), 'measures'), /Name the outcome/);
});
