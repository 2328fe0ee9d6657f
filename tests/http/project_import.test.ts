// A review that starts from a file, and goes on from there.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { Caller, newKey } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { pdf, upload } from './support/full_texts.js';
import { reconcile } from './support/gold.js';
import { ctl, dataOf } from './support/integrity.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { stop, verified } from './support/upgrade.js';

const ZINC = readFileSync('tests/fixtures/revman/zinc.rm5');
const SHEET = `Study,Arm,Outcome,Events,n,Setting
Lund 2020,Walking,Death,5,100,Ward
Lund 2020,Rest,Death,10,100,Ward
Berg 2019,Walking,Death,10,200,Home
Berg 2019,Rest,Death,20,200,Home
`;
const ANSWERS = [
  { id: 'control', value: 'Rest' },
  { id: 'direction', value: 'lower' },
  { id: 'differences', value: 'describe' },
];

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const creator = () => new Caller(daemon, 'evidenced:create-project');
const file = (text: string | Uint8Array, key?: string) => ({
  text,
  key,
  headers: { 'Content-Type': 'application/octet-stream' },
});
const answering = (answers: unknown) => `?answers=${encodeURIComponent(JSON.stringify(answers))}`;
const projectsOf = async (caller: Caller) => (await body(caller.get('/v1/projects'))).items;

/** The imported project, with its studies by their titles. */
async function importZinc() {
  const admin = creator();
  const { id, report } = await body(admin.ask('POST', '/v1/project-imports?fileName=zinc.rm5', file(ZINC)));
  const review = Review.of(daemon, admin, id);
  const get = (path: string) => body(admin.get(review.path + path));
  const stages: any[] = (await get('/stages')).items;
  const studies: any[] = (await get('/studies')).items;
  const stage = (name: string) => stages.find((one) => one.name === name);
  const study = (title: string): string => studies.find((one) => one.title === title).id;
  return { admin, review, report, get, stage, study };
}

test('a preview asks what the sheet does not say, and nothing is imported until that is answered', async () => {
  const ada = creator();
  const open = await body(ada.ask('POST', '/v1/project-imports/preview', file(SHEET)));
  assert.equal(open.ready, false);
  assert.ok(open.questions.some((question: any) => question.topic === 'control' && question.open));
  assert.match((await ada.refused('Malformed', 'POST', '/v1/project-imports', file(SHEET))).detail, /control/);

  const answered = await body(ada.ask('POST', `/v1/project-imports/preview${answering(ANSWERS)}`, file(SHEET)));
  assert.equal(answered.ready, true);
  assert.equal(answered.analyses[0].totals[0].computed.estimate, '0.5');
  assert.deepEqual(await projectsOf(ada), []);
});

test('a sheet becomes a project whose plot has the total of the preview', async () => {
  const ada = creator();
  const path = `/v1/project-imports${answering(ANSWERS)}&fileName=walking.csv`;
  const { id, report } = await body(ada.ask('POST', path, file(SHEET)));
  const project = await body(ada.get(`/v1/projects/${id}`));
  assert.deepEqual([project.name, project.origin.kind, project.origin.included], ['walking', 'sheet', 2]);
  assert.equal(project.blinding, 'strict');
  const result = await body(ada.get(`/v1/projects/${id}/analyses/${report.analyses[0].analysisId}/result`));
  assert.equal(result.pooled.estimate, '0.5');
  assert.match(result.forestSvg, /Berg 2019[^]*Lund 2020/);
  await verified(Review.of(daemon, ada, id));
});

const preview = (content: string) =>
  body(creator().ask('POST', `/v1/project-imports/preview${answering(ANSWERS)}`, file(content)));

test('the preview tells the comparisons of one outcome apart, and names the studies that are not pooled', async () => {
  const { analyses, notTaken } = await preview(`Study,Arm,Time,Events,n
Lund 2020,Yoga,1 year,5,80
Lund 2020,Walking,1 year,7,80
Lund 2020,Rest,1 year,10,80
Ek 2018,Yoga,1 year,5,70
Ek 2018,Rest,1 year,9,70
Berg 2019,Yoga,1 week,1,60
Berg 2019,Rest,1 week,2,60`);
  assert.deepEqual(
    analyses.map(({ name }: any) => name),
    ['Unnamed outcome at 1 year: Yoga v Rest', 'Unnamed outcome at 1 year: Walking v Rest'],
  );
  assert.equal(notTaken[0].where, 'Unnamed outcome at 1 year: Yoga v Rest');
  assert.match(notTaken[0].reason, /^Berg 2019 is imported, but not pooled\. Reports this outcome at other times/);
});

test('a study with final scores and changes is pooled with the final scores, and the preview says so', async () => {
  const { analyses, notTaken } = await preview(`Study,Arm,N,Mean change,SD change,Final mean,Final SD
Lund 2020,Walking,48,-5,3,21,6
Lund 2020,Rest,50,-2,3,25,7
Ek 2018,Walking,40,-5,3,20,6
Ek 2018,Rest,40,-2,3,24,7`);
  assert.deepEqual([analyses[0].studyCount, analyses[0].totals[0].computed.estimate], [2, '-4']);
  assert.match(notTaken[0].reason, /the final scores are pooled/);
});

test('further rows of a trial in one RevMan total raise no warning in its other comparisons', async () => {
  const row = '<DICH_DATA STUDY_ID="a" EVENTS_1="1" TOTAL_1="9" EVENTS_2="2" TOTAL_2="8"/>';
  const outcome = (control: string, rows: string) =>
    `<DICH_OUTCOME EFFECT_MEASURE="RR"><NAME>Death with ${control}</NAME><GROUP_LABEL_1>Drug</GROUP_LABEL_1>
     <GROUP_LABEL_2>${control}</GROUP_LABEL_2>${rows}</DICH_OUTCOME>`;
  const review = `<COCHRANE_REVIEW><STUDIES_AND_REFERENCES><STUDIES><INCLUDED_STUDIES><STUDY ID="a" NAME="A"/>
    </INCLUDED_STUDIES></STUDIES></STUDIES_AND_REFERENCES><ANALYSES_AND_DATA><COMPARISON NO="1">
    ${outcome('Placebo', row + row)}${outcome('Diet', row)}</COMPARISON></ANALYSES_AND_DATA></COCHRANE_REVIEW>`;
  const ada = creator();
  const { id, report } = await body(ada.ask('POST', '/v1/project-imports', file(review)));
  const { studies } = await body(ada.get(`/v1/projects/${id}/analyses/${report.analyses[1].analysisId}/result`));
  assert.deepEqual([studies[0].reason, studies[0].needsAttention], [undefined, false]);
  assert.doesNotMatch(JSON.stringify(studies), /without these arms/);
});

test('a sheet of judgements names the results that it assesses', async () => {
  const ada = creator();
  const sheet = 'Study,Outcome,D1,D2,Overall\nLund 2020,Pain,Low,High,High\nLund 2020,Falls,Low,Low,Low\n';
  const { id, report } = await body(ada.ask('POST', '/v1/project-imports', file(sheet)));
  assert.deepEqual(report.notTaken, []);
  const [form] = (await body(ada.get(`/v1/projects/${id}/forms`))).items;
  const { text } = await ada.get(`/v1/projects/${id}/forms/${form.id}/exports/risk-of-bias.csv`);
  assert.match(text, /\(Falls\),Low,Low,Low[^]*\(Pain\),Low,High,High/);
});

test('an unreadable file, malformed answers and a caller without the right are refused', async () => {
  for (const path of ['/v1/project-imports', '/v1/project-imports/preview']) {
    await creator().refused('Malformed', 'POST', path, file(ZINC.subarray(0, 900)));
    const problem = await creator().refused('Malformed', 'POST', path + answering({ control: 'Rest' }), file(SHEET));
    assert.equal(problem['parameter'], 'answers');
    assert.equal((await new Caller(daemon).refused('Refused', 'POST', path, file(ZINC)))['reason'], 'permission');
  }
});

test('a RevMan file keeps its totals, exclusions and linked reports, and Checks demands no screening', async () => {
  const { admin, review, report, get, study } = await importZinc();
  assert.equal(report.totalsDiffering, 0);
  const { forestSvg } = await get(`/analyses/${report.analyses[0].analysisId}/result`);
  assert.match(forestSvg, />Møller 2019 ¶</);
  assert.deepEqual(
    (await get('/versions')).items.map(({ name, studyCount }: any) => [name, studyCount]),
    [['Published review, 2022', 3]],
  );
  const { origin } = await get('');
  assert.deepEqual([origin.kind, origin.fileName, origin.doi], ['revman5', 'zinc.rm5', '10.5555/zinc.pub2']);
  assert.equal((await get(`/studies/${study('Zinc in rhinovirus colds')}/reports`)).items.length, 2);
  assert.match((await admin.get(`${review.path}/exports/excluded-studies.csv`)).text, /Diaz 2015.*Not randomised/);
  const counts = new Map((await get('/prisma')).flow.counts.map(({ key, n }: any) => [key, n]));
  assert.deepEqual(
    ['total_studies', 'total_reports', 'records_screened'].map((key) => counts.get(key)),
    [3, 4, 0],
  );
  assert.doesNotMatch(
    JSON.stringify(await get('/checks')),
    /"(undecided|flowWarning|flowMismatch|noGold|splitAnalysis|duplicatesNotSearched)"/,
  );
  await verified(review);
});

test('the team attaches a paper, adds a quote, and has a second reviewer verify the study', async () => {
  const { admin, review, get, stage, study } = await importZinc();
  const lund = study('Zinc in rhinovirus colds');
  const { id: stageId, formId } = stage('Data extraction');
  const form = `/studies/${lund}/forms/${formId}`;
  const paper = await body(upload(review, admin, lund, pdf(2000)));
  const session = await get(`${form}/session`);
  const events = session.answers.find((answer: any) => answer.question === 'events');
  const quotes = [{ sha256: paper.sha256, page: 1, text: `${events.value} had a cold` }];
  const quoted = { question: 'events', path: events.path, value: events.value, baseRevision: events.revision, quotes };
  const base = { stage: stageId, formVersion: 1, draft: null };
  await body(
    admin.post(`${review.path}${form}/session/complete`, {
      ...base,
      baseVersion: session.versionId,
      answers: [quoted],
    }),
  );
  await body(admin.finish(`${review.path}/forms/${formId}/tasks/approve`, { body: {} }));
  assert.match(JSON.stringify(await get(`${form}/gold`)), /had a cold/);

  const ben = await review.member('reviewer');
  const { generation } = (await body(admin.post(`${review.path}${form}/task/start`, {}))).task;
  await body(admin.post(`${review.path}${form}/task/request-review`, { generation, reviewerId: ben.id }));
  const answers = session.answers.map(({ question, path, value }: any) => ({
    question,
    path,
    value,
    baseRevision: null,
  }));
  await body(ben.post(`${review.path}${form}/session/complete`, { ...base, baseVersion: null, answers }));
  const gold = await reconcile(admin, review.path + form, { answers: [] });
  assert.deepEqual(new Set(gold.answers.map(({ origin }) => origin)), new Set(['unanimous']));
  await verified(review);
});

test('a new search matches the imported studies, only the rest is screened, and a decision can be overruled', async () => {
  const { admin, review, get, stage, study } = await importZinc();
  const search = 'Title,DOI\nZinc in rhinovirus colds,10.5555/lund\nZinc lozenges in children,10.5555/new\n';
  const headers = { 'Content-Type': 'text/csv' };
  const imported = await body(admin.finish(`${review.path}/imports`, { text: search, headers }));
  assert.deepEqual([imported.counts.added, imported.counts.matched], [1, 1]);
  const screening = `${review.path}/stages/${stage('Title and abstract').id}`;
  for (const reviewer of [admin, await review.member('reviewer')]) {
    const { study: studyId } = await body(reviewer.post(`${screening}/next`, { pageId: newKey() }));
    assert.equal((await get(`/studies/${studyId}`)).title, 'Zinc lozenges in children');
    const vote = { decision: 'include', profileVersion: 1, baseDecision: null };
    await body(reviewer.post(`${screening}/studies/${studyId}/decision`, vote));
  }

  const { id, profileId } = stage('Full text');
  const ito = study('Ito 2017');
  const { adjudication } = await get(`/studies/${ito}/profiles/${profileId}`);
  const overrule = {
    decision: 'exclude',
    reason: 'design',
    profileVersion: 1,
    inputs: [],
    overruleReason: 'Not random',
  };
  await body(
    admin.post(`${review.path}/stages/${id}/studies/${ito}/adjudication`, {
      ...overrule,
      baseDecision: adjudication.id,
    }),
  );
  assert.doesNotMatch((await admin.get(`${review.path}/exports/included-studies.csv`)).text, /Ito 2017/);
  await verified(review);
});

test('killed after any commit, the import shows no project, and its retry makes one', async () => {
  const ada = creator();
  const path = `/v1/project-imports${answering(ANSWERS)}`;
  const send = (key: string) => ada.ask('POST', path, file(SHEET, key));
  const key = newKey();
  // Each start commits one step: the stages, the studies, the decisions and answers, the final answers.
  for (let step = 0; step < 4; step++) {
    await stop(daemon);
    await daemon.restart({ EVIDENCED_CRASH_AT: 'commit-known:1' });
    assert.deepEqual(await projectsOf(ada), []);
    await assert.rejects(send(key));
    assert.equal(await daemon.ended(), 'SIGKILL');
    await daemon.restart();
  }
  await ada.refused('CommandDigestMismatch', 'POST', `${path}&name=Other`, file(SHEET, key));
  const { id } = await body(send(key));
  assert.equal((await body(send(key))).id, id);
  assert.equal((await projectsOf(ada)).length, 1);
  assert.equal((await verified(Review.of(daemon, ada, id)))['studies'], 2);
});

test('evidencectl lists the open questions, and prints the id last', async () => {
  const path = `${dataOf(daemon)}/walking.csv`;
  const run = (words: string[], status: number) => ctl([...words, '--control', daemon.control], status);
  writeFileSync(path, SHEET);
  assert.match(run(['project', 'import', path], 3), /--answer 'control[^=]*=Rest'/);
  const answered = ['project', 'import', path, '--answer', 'control=Rest', '--answer', 'direction=lower'];
  assert.match(run([...answered, '--dry-run'], 0), /Setting[^]*--answer 'differences=describe'[^]*unconfirmed/);
  answered.push('--answer', 'differences=describe');
  assert.match(run([...answered, '--dry-run'], 0), /Death +2 +RR +0\.5 /);
  assert.doesNotMatch(run(['project', 'list'], 0), /Walking again/);
  const id = run([...answered, '--name', 'Walking again'], 0)
    .trim()
    .split('\n')
    .at(-1)!;
  assert.match(run(['project', 'show', '--project', id], 0), /Walking again/);
});

test('every template is a valid form, and so is every kind of review', async () => {
  const review = await Review.create(daemon);
  const { items, reviewKinds } = await body(review.admin.get('/v1/form-templates'));
  const questionsOf = (section: any) =>
    section.templateId ? items.find(({ id }: any) => id === section.templateId).questions : section.questions;
  const forms = [...items.map(questionsOf), ...reviewKinds.map(({ sections }: any) => sections.flatMap(questionsOf))];
  assert.equal(forms.length, 11);
  for (const questions of forms)
    await body(review.admin.post(`${review.path}/forms`, { name: 'Form', capacity: { target: 1 }, questions }));
});
