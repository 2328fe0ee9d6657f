// A doubt that can change a number stops a load and an import, whatever sends them.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { External } from './support/adoption.js';
import { fileOf } from './support/bulk.js';
import { Caller, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { ctl, dataOf } from './support/integrity.js';
import { answerList, withLine } from './support/recipes.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const LINES = [
  'Study,Outcome,Unit,Direction,n.e,mean.e,sd.e,n.c,mean.c,sd.c',
  'Lund 2020,Pain,mm,lower,50,5.1,2,50,5.9,2',
  'Berg 2019,Pain,mm,lower,40,4.2,2,40,5.0,2',
  'Moe 2021,Pain,mm,lower,45,-99,2,45,5.5,2',
  'Vik 2018,Pain,mm,lower,60,4.6,2,60,5.4,2',
];
const SHEET = LINES.join('\n');
const CODE = 'code:-99';

function targetOf(caller: Caller): string[] {
  writeFileSync(`${dataOf(daemon)}/token`, caller.token, { mode: 0o600 });
  writeFileSync(`${dataOf(daemon)}/pain.csv`, SHEET);
  return [`${dataOf(daemon)}/pain.csv`, '--server', daemon.api, '--token-file', `${dataOf(daemon)}/token`];
}

async function externalStage() {
  const review = await Review.create(daemon);
  const { items } = await body(review.admin.get('/v1/form-templates'));
  await review.addForm({ target: 1 }, items.find(({ id }: { id: string }) => id === 'outcomes').questions);
  return { review, external: await External.ofForm(review) };
}

const projectsOf = async (caller: Caller) => (await body(caller.get('/v1/projects'))).items;

test('a sheet with -99 as a mean becomes no project until that is answered', async () => {
  const lead = new Caller(daemon, 'evidenced:create-project');
  const preview: Schemas['ProjectImportReport'] = await body(
    lead.ask('POST', '/v1/project-imports/preview', fileOf(SHEET)),
  );
  assert.equal(preview.ready, false);
  for (const request of [fileOf(SHEET), withLine({ recipes: preview.recipes }, SHEET)])
    assert.match((await lead.refused('Malformed', 'POST', '/v1/project-imports', request)).detail, /\(code:-99\)/);
  assert.deepEqual(await projectsOf(lead), []);

  const answered = withLine({ answers: answerList({ [CODE]: 'missing', unreadable: 'skip' }) }, SHEET);
  const { report } = await body(lead.ask('POST', '/v1/project-imports', answered));
  assert.equal(Number(report.analyses[0].totals[0].computed.estimate), -0.8);
});

test('such a sheet loads neither results nor studies', async () => {
  const { review, external } = await externalStage();
  const given = [`reviewer=${review.admin.id}`, 'answer=design=parallel'];
  assert.deepEqual(await external.questions(LINES, ...given), [CODE]);
  assert.deepEqual(await external.questions(LINES, ...given, 'importMissing=true'), [CODE]);
  assert.deepEqual((await body(review.admin.get(`${review.path}/studies`))).items, []);

  const path = `${external.path}/external-data`;
  const preview = await body(review.admin.ask('POST', `${path}/preview?answer=design=parallel`, fileOf(SHEET)));
  assert.equal(preview.ready, false);
  const withRecipes = withLine({ recipes: preview.recipes, answers: answerList({ design: 'parallel' }) }, SHEET);
  assert.match((await review.admin.ask('POST', path, withRecipes)).json.errors[0].advice, /^Answer code:-99=/);
  assert.equal((await review.admin.ask('POST', `${path}?askDoubts=false`, fileOf(SHEET))).status, 400);
});

test('evidencectl prints the question, and how to answer it', async () => {
  const lead = new Caller(daemon, 'evidenced:create-project');
  assert.match(ctl(['project', 'import', ...targetOf(lead)], 3), /--answer 'code:-99=missing'/);
  assert.deepEqual(await projectsOf(lead), []);
  assert.match(ctl(['project', 'import', ...targetOf(lead), '--answer', `${CODE}=missing`]), /-0\.8 /);

  const { review, external } = await externalStage();
  const load = ['adoption', 'load', ...targetOf(review.admin), '--project', review.project, '--import'];
  load.push('--to-stage', external.stage, '--reviewer', review.admin.id, '--answer', 'design=parallel');
  assert.match(ctl(load, 3), /Answer code:-99=missing \| number[^]*--answer/);
  assert.match(ctl([...load, '--answer', `${CODE}=missing`]), /succeeded/);
});

test('the headings and their proposed recipes raise the same doubts', async () => {
  const lead = new Caller(daemon, 'evidenced:create-project');
  const sheet = `Study,Outcome,Time,n.e,mean.e,sd.e,n.c,mean.c,sd.c,Country
Lund 2020,Pain,Baseline,50,8,2,50,8,2,Norway
Lund 2020,Pain,6 weeks,50,5,2,50,6,2,Norway
Berg 2019,Pain,6 weeks,40,4,2,40,5,2,Sweden`;
  const read = (line: object): Promise<Schemas['ProjectImportReport']> =>
    body(lead.ask('POST', '/v1/project-imports/preview', withLine(line, sheet)));
  const openOf = ({ questions }: Schemas['ProjectImportReport']) =>
    questions.flatMap(({ id, open }) => (open ? id : []));
  const proposed = await read({});
  assert.ok(openOf(proposed).includes('baselines:Pain'));
  assert.deepEqual(openOf(await read({ recipes: proposed.recipes })), openOf(proposed));
});

test('a column that only differs stops nothing, unless it parts the benefits from the harms', async () => {
  const lead = new Caller(daemon, 'evidenced:create-project');
  async function isReady(lastEvents: number): Promise<boolean> {
    const rows = ['Lund 2020,5,50,9,50,p', 'Berg 2019,4,50,8,50,p', `Moe 2021,${lastEvents},50,7,50,q`];
    const sheet = ['Study,event.e,n.e,event.c,n.c,Zq', ...rows].join('\n');
    const request = withLine({ answers: answerList({ direction: 'lower' }) }, sheet);
    return (await body(lead.ask('POST', '/v1/project-imports/preview', request))).ready;
  }
  assert.deepEqual([await isReady(3), await isReady(20)], [true, false]);
});
