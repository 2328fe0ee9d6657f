// A publication that asks the reviewers of finished studies for what it adds.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Caller, Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { approve, choose, reconcile, start, taskPath } from './support/gold.js';
import { analyseAll } from './support/grade.js';
import { operate } from './support/merging.js';
import { QUESTIONS } from './support/outcome-form.js';
import { means } from './support/pooling.js';
import { edit, posted, read, republish, settled } from './support/publishing.js';
import { complete, flatten, type Tree } from './support/results.js';
import { Review } from './support/review.js';
import { estimatesOf, importFile, revManFile } from './support/revman.js';
import { body, Screening } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const FUNDER: Schemas['QuestionInput'] = { id: 'funder', label: 'Funder', kind: 'text', required: true };
const COUNTRY: Schemas['QuestionInput'] = { id: 'country', label: 'Country', kind: 'text' };
const ASK = { completed: 'keepCounted', askAdditions: true };

/** One study that Ada and Ben extracted alike, with final answers and a plot. */
async function finished({ strict = false } = {}) {
  const review = await (strict ? Review.blinded(daemon) : Review.create(daemon));
  const [ada, ben] = [await review.member('reviewer'), await review.member('reviewer', 'reconciler')];
  await review.addForm({ target: 2 }, QUESTIONS);
  await review.addStudies([{ title: 'A trial' }]);
  for (const person of [ada, ben])
    await complete(review, person, review.studies[0]!, means({ Drug: 30, Placebo: 40 }, { listed: 'pain' })());
  await approve(review);
  await analyseAll(review);
  const [{ id }] = (await read(review, '/analyses')).items;
  const estimate = async () => Number((await read(review, `/analyses/${id}/result`)).rows[0]?.estimate);
  assert.equal(await estimate(), -10);
  return { review, ada, ben, estimate };
}

const ask = (review: Review) => republish(review, [...QUESTIONS, FUNDER], { policy: ASK });

async function answer(review: Review, person: Caller, tree: Tree, study?: string) {
  const { versionId: baseVersion } = await body(person.get(review.session(study)));
  const { publishedVersion: formVersion } = await read(review, `/forms/${review.form}`);
  const request = review.body({}, { answers: flatten(tree), formVersion, baseVersion });
  await body(person.post(`${review.session(study)}/complete`, request));
}

const owed = async (review: Review, person: Caller): Promise<boolean[]> =>
  (await body(person.get(`${review.path}/work`))).items.map((item: Schemas['WorkView']) => item.needsAdditions);

async function waiting(review: Review, person: Caller): Promise<string[]> {
  const { steps }: Schemas['Overview'] = await body(person.get(`${review.path}/overview?complete=true`));
  return steps
    .filter(({ kind }) => kind === 'extraction' || kind === 'comparison')
    .flatMap((step) => step.waiting.map(({ kind, forYou, forOthers }) => `${kind} ${forYou} ${forOthers}`));
}

const findings = async (review: Review): Promise<string[]> =>
  (await read(review, '/checks')).findings.map(({ kind }: Schemas['ReviewFinding']) => kind);

const stateOfTask = async (review: Review, study?: string) =>
  (await body(review.admin.get(`${taskPath(review, study)}/task`))).task.state;

const leave = (review: Review, person: Caller) =>
  body(review.admin.post(`${review.path}/members`, { investigatorId: person.id, roles: [] }));

test('each reviewer gets one task, the study is compared after the last, and its plot stays throughout', async () => {
  const { review, ada, ben, estimate } = await finished();
  const earlier = await findings(review);
  await ask(review);
  assert.deepEqual([await owed(review, ada), await owed(review, ben)], [[true], [true]]);
  assert.equal((await body(ada.get(review.session()))).needsAdditions, true);
  assert.deepEqual(await waiting(review, ada), ['additions 1 0']);
  assert.ok((await findings(review)).includes('additions'));
  assert.equal(await estimate(), -10);

  await answer(review, ada, { funder: 'A charity' });
  assert.deepEqual(await waiting(review, ada), ['additions 0 1']);
  assert.equal(await stateOfTask(review), 'reconciled');
  assert.equal((await body(ada.get(`${taskPath(review)}/gold`))).state, 'current');
  assert.deepEqual((await findings(review)).sort(), [...earlier, 'additions'].sort());
  assert.doesNotMatch(await methods(review), /no usable answers|outdated/);
  assert.equal((await approve(review)).approved, 0);
  assert.equal(await estimate(), -10);

  await answer(review, ben, { funder: 'Industry' });
  const { rows }: Schemas['ComparisonView'] = await body(review.admin.get(`${taskPath(review)}/task`));
  assert.deepEqual(
    rows.filter(({ agreed }) => !agreed).map(({ question }) => question),
    ['funder'],
  );
  assert.equal(await estimate(), -10);

  await reconcile(review.admin, taskPath(review), choose({ funder: 'Industry' }));
  assert.deepEqual(await waiting(review, review.admin), []);
  assert.deepEqual(await findings(review), earlier);
  assert.equal(await estimate(), -10);
  await verified(review);
});

test('a study without final answers is not compared while a reviewer owes what another has answered', async () => {
  const { review, ada } = await finished();
  const baseGold = (await body(review.admin.get(`${taskPath(review)}/gold`))).goldId;
  await body(review.admin.post(`${taskPath(review)}/gold/retract`, { baseGold, reason: 'Too early' }));
  await ask(review);
  await answer(review, ada, { funder: 'A charity' });
  // A second request leaves both reviewers owing, and Ada still ahead.
  for (const isAskedAgain of [false, true]) {
    if (isAskedAgain) await republish(review, [...QUESTIONS, FUNDER, COUNTRY], { policy: ASK });
    assert.match((await review.admin.post(`${taskPath(review)}/task/start`, {})).json.detail, /yet to answer/);
  }
});

/** Changes the treated arm's mean in the final answers, as somebody who clicked it in the plot. */
async function correctMean(review: Review, person: Caller, value: string) {
  const { view, bases } = await start(person, taskPath(review));
  const { question, path } = view.rows.find((row) => row.question === 'mean' && row.values[0]!.value === '30')!;
  const resolution = { answers: [{ question, path, value, baseRevision: null }] };
  await body(person.post(`${taskPath(review)}/task/complete`, { ...bases, resolution, reason: 'A typing error' }));
}

test('owed additions hide no earlier answer, cost no progress and block no correction', async () => {
  const { review, ada, ben, estimate } = await finished({ strict: true });
  await body(review.admin.post(`${review.path}/forms/${review.form}/consensus`, { consensus: true }));
  const sessionOfAda = `${review.path}/sessions/${(await body(ada.get(review.session()))).sessionId}`;
  const answersFile = `${review.path}/forms/${review.form}/exports/answers.csv`;
  await ask(review);
  const { steps }: Schemas['Overview'] = await body(ben.get(`${review.path}/overview?complete=true`));
  assert.equal(steps.find(({ kind }) => kind === 'extraction')!.done, 1);
  assert.equal((await ben.get(sessionOfAda)).status, 200);
  assert.equal((await ben.get(answersFile)).headers.get('withheld'), null);
  await correctMean(review, ben, '31');
  assert.equal(await estimate(), -9);

  await answer(review, ada, { funder: 'A charity' });
  await correctMean(review, ben, '32');
  assert.equal(await estimate(), -8);
  assert.equal(await stateOfTask(review), 'reconciled');
  assert.equal((await ben.get(sessionOfAda)).json.reason, 'blinded');
  for (const route of ['task', 'gold'])
    assert.doesNotMatch((await ben.get(`${taskPath(review)}/${route}`)).text, /A charity|funder/);
  await verified(review);

  await answer(review, ben, { funder: 'A charity' });
  assert.deepEqual(await approve(review), { approved: 1, differing: 0, skipped: 0 });
  assert.equal(await estimate(), -8);
  assert.match((await ben.get(`${taskPath(review)}/gold`)).text, /A charity/);
  assert.deepEqual(await waiting(review, ben), []);
  await verified(review);
  assert.equal((await body(ben.get(`${taskPath(review)}/gold`))).publishedBy, ben.id, 'the choices stay his');
});

test('a correction does not settle additions that only one reviewer has answered', async () => {
  const { review, ada, ben } = await finished();
  await ask(review);
  await answer(review, ada, { funder: 'A charity' });
  await correctMean(review, review.admin, '31');
  await operate(review, `members/${ben.id}/release`, {});
  assert.equal(await stateOfTask(review), 'open');
  assert.equal((await body(ada.get(`${taskPath(review)}/gold`))).state, 'outdated');
});

test('a reconciler enters the additions of reviewers who were all released after the request', async () => {
  const { review, ada, ben } = await finished();
  await ask(review);
  for (const { id } of [ada, ben]) await operate(review, `members/${id}/release`, {});
  const gold = await reconcile(review.admin, taskPath(review), choose({ funder: 'Industry' }));
  assert.deepEqual([gold.formVersion, gold.state], [2, 'current']);
  await verified(review);
});

test('a study stays finalised through a corrected addition and a second request', async () => {
  const { review, ada, ben } = await finished();
  const states = async () => [await stateOfTask(review), (await body(ada.get(`${taskPath(review)}/gold`))).state];
  async function send(person: Caller, formVersion: number, value: string) {
    const { versionId: baseVersion, answers: own }: Schemas['SessionView'] = await body(person.get(review.session()));
    const baseRevision = own.find(({ question }) => question === 'funder')?.revision ?? null;
    const answers = [{ question: 'funder', value, baseRevision }];
    await body(person.post(`${review.session()}/complete`, review.body({}, { answers, baseVersion, formVersion })));
  }
  await ask(review);
  for (const value of ['A charty', 'A charity']) await send(ada, 2, value);
  assert.deepEqual(await states(), ['reconciled', 'current']);
  await republish(review, [...QUESTIONS, FUNDER, COUNTRY], { policy: ASK });
  await send(ben, 3, 'A charity');
  assert.deepEqual(await states(), ['reconciled', 'current']);
  await send(ada, 3, 'A charity');
  assert.deepEqual(await states(), ['open', 'outdated']);
  await verified(review);
});

test('beside additions under way, the comparison has a reviewer’s earlier correction', async () => {
  const { review, ada, ben } = await finished();
  const { versionId: baseVersion, answers: own }: Schemas['SessionView'] = await body(ada.get(review.session()));
  const { question, path, revision } = own.find(({ value }) => value === '30')!;
  const answers = [{ question, path, value: '33', baseRevision: revision }];
  await body(ada.post(`${review.session()}/complete`, review.body({}, { answers, baseVersion })));
  await ask(review);
  await answer(review, ada, { funder: 'A charity' });
  const { rows } = (await start(review.admin, taskPath(review))).view;
  const differing = rows.filter(({ agreed }) => !agreed).map(({ values }) => values.map(({ value }) => value).sort());
  assert.deepEqual(differing, [['30', '33']]);
  assert.deepEqual(await owed(review, ben), [true]);
});

test('an earlier number that is changed along with the additions stays in the plot until it is corrected', async () => {
  const { review, ada, estimate } = await finished();
  await ask(review);
  const { versionId: baseVersion, answers: own }: Schemas['SessionView'] = await body(ada.get(review.session()));
  const { question, path, revision } = own.find(({ value }) => value === '30')!;
  const answers = [{ question, path, value: '33', baseRevision: revision }, ...flatten({ funder: 'None' })];
  await body(ada.post(`${review.session()}/complete`, review.body({}, { answers, baseVersion, formVersion: 2 })));
  assert.equal(await stateOfTask(review), 'waiting');
  assert.equal(await estimate(), -10);
  await correctMean(review, review.admin, '33');
  assert.deepEqual([await stateOfTask(review), await estimate()], ['waiting', -7]);
});

test('a second request for additions does not show the history of the first', async () => {
  const { review, ada, ben } = await finished({ strict: true });
  const reviewers = async () => {
    const { items } = await body(ben.get(`${review.path}/studies/${review.studies[0]}/history`));
    return new Set(items.map(({ reviewerId }: Schemas['HistoryRow']) => reviewerId)).size;
  };
  await ask(review);
  assert.equal(await reviewers(), 2);
  await answer(review, ada, { funder: 'A charity' });
  await republish(review, [...QUESTIONS, FUNDER, COUNTRY], { policy: ASK });
  assert.equal(await reviewers(), 1);
});

test('approval leaves a corrected study to a reconciler if its additions differ', async () => {
  const { review, ada, ben, estimate } = await finished();
  await correctMean(review, review.admin, '31');
  await ask(review);
  await answer(review, ada, { funder: 'A charity' });
  await answer(review, ben, { funder: 'Industry' });
  assert.deepEqual(await approve(review), { approved: 0, differing: 1, skipped: 0 });
  assert.equal(await estimate(), -9);
});

test('a successor who joins later is asked for the studies whose additions the leaver did not answer', async () => {
  const { review, ada, ben } = await finished();
  const release = `members/${ben.id}/release`;
  await ask(review);
  await operate(review, release, {});
  const [cy, observer] = [await review.member('reviewer'), await review.member('observer')];
  const refusal = await review.admin.post(`${review.path}/${release}`, { successorId: observer.id });
  assert.equal(refusal.json.errors[0].code, 'notAReviewer');
  await operate(review, release, { successorId: ada.id });
  assert.deepEqual(await waiting(review, ada), ['additions 1 0']);
  await operate(review, release, { successorId: cy.id });
  assert.deepEqual(await waiting(review, cy), ['additions 1 0']);

  await correctMean(review, review.admin, '31');
  assert.deepEqual(await waiting(review, cy), ['additions 1 0']);

  await answer(review, ada, { funder: 'None' });
  const answers = flatten({ ...means({ Drug: 30, Placebo: 40 }, { listed: 'pain' })(), funder: 'None' });
  await body(cy.post(`${review.session()}/complete`, review.body({}, { answers, formVersion: 2 })));
  await reconcile(review.admin, taskPath(review), choose({ funder: 'None' }));
  assert.match(await methods(review), /by two reviewers \(1 study\)\. In all, 3 reviewers took part/);
  assert.doesNotMatch(await methods(review), /only some of the reviewers|by one reviewer/);
  await verified(review);
});

test('additions are asked for by default, as the changes suggest', async () => {
  for (const options of [{}, { policy: { completed: 'keepCounted' } }]) {
    const { review, ada } = await finished();
    const baseVersion = await edit(review, [...QUESTIONS, FUNDER]);
    await posted(review.admin, `${review.path}/forms/${review.form}/publications`, { baseVersion, ...options });
    await settled(review);
    assert.equal((await owed(review, ada)).length, 1);
    assert.deepEqual((await read(review, `/forms/${review.form}/changes?to=2`)).suggestedPolicy, ASK);
  }
});

test('with askAdditions false, keepCounted asks nobody', async () => {
  const { review, ada } = await finished();
  await republish(review, [...QUESTIONS, FUNDER], { policy: { completed: 'keepCounted', askAdditions: false } });
  assert.deepEqual(await owed(review, ada), []);
  assert.equal(await stateOfTask(review), 'reconciled');
});

test('a revised policy that does not mention additions still asks for them', async () => {
  const { review, ada } = await finished();
  await ask(review);
  for (const [at, completed] of ['keepCounted', 'needsUpdating', 'keepCounted'].entries()) {
    const revision = { publishedVersion: 2, baseGeneration: at + 1, policy: { completed } };
    await body(review.admin.finish(`${review.path}/forms/${review.form}/policy`, { body: revision }));
    const { policies } = await read(review, `/forms/${review.form}`);
    assert.equal(policies[0].askAdditions === true, completed === 'keepCounted');
  }
  assert.equal((await owed(review, ada)).length, 1);
});

test('sessions that stop counting cannot be asked for additions', async () => {
  const { review } = await finished();
  const baseVersion = await edit(review, [...QUESTIONS, FUNDER]);
  const policy = { ...ASK, completed: 'needsUpdating' };
  const { json } = await review.admin.post(`${review.path}/forms/${review.form}/publications`, { baseVersion, policy });
  assert.equal(json.errors[0].code, 'additionsNotAskable');
});

test('strict blinding hides a colleague’s additions until one’s own are handed in', async () => {
  const { review, ada, ben } = await finished({ strict: true });
  const exports = `${review.path}/forms/${review.form}/exports`;
  const paths = [`${taskPath(review)}/task`, `${taskPath(review)}/gold`, `${exports}/answers.csv`];
  const shown = async () => {
    const replies = await Promise.all(paths.map((path) => ben.get(path)));
    return replies.map(({ text }) => text.includes('A charity'));
  };
  await ask(review);
  await answer(review, ada, { funder: 'A charity' });
  assert.deepEqual(await shown(), [false, false, false]);
  await answer(review, ben, { funder: 'Industry' });
  assert.deepEqual(await shown(), [true, false, true]);
});

test('additions are not independent once their reviewer has asked to see a colleague’s', async () => {
  const methodsAfter = async ({ asks }: { asks: boolean }) => {
    const { review, ada, ben } = await finished({ strict: true });
    await ask(review);
    await answer(review, ada, { funder: 'A charity' });
    if (asks) await body(ben.post(`${review.path}/disclosures`, { stage: review.stage }));
    await answer(review, ben, { funder: 'A charity' });
    await approve(review);
    return (await review.admin.get(`${review.path}/exports/methods.txt`)).text;
  };
  assert.match(await methodsAfter({ asks: false }), /independently/);
  assert.doesNotMatch(await methodsAfter({ asks: true }), /independently/);
});

const methods = async (review: Review) => (await review.admin.get(`${review.path}/exports/methods.txt`)).text;
const lateItems = async (review: Review) =>
  (await methods(review)).match(/After extraction had begun, .*?\. .*?\./g) ?? [];
const funderWas = (how: string) => [
  `After extraction had begun, we added one data item (Funder). For 1 study, it was ${how}.`,
];

test('the methods say that an addition is not final yet, until both reviewers have answered it', async () => {
  const { review, ada, ben } = await finished();
  await ask(review);
  assert.deepEqual(await lateItems(review), funderWas('not final yet'));
  for (const person of [ada, ben]) await answer(review, person, { funder: 'None' });
  await approve(review);
  assert.deepEqual(await lateItems(review), []);
});

test('the methods name a question that only became required, until both reviewers have answered it', async () => {
  const { review, ada, ben } = await finished();
  await republish(review, [...QUESTIONS, { ...FUNDER, required: false }], { policy: { completed: 'keepCounted' } });
  await ask(review);
  assert.match(
    await methods(review),
    /An answer to one data item \(Funder\) became required later, so .* requirement \(1 study\)\./,
  );
  for (const person of [ada, ben]) await answer(review, person, { funder: 'None' });
  await approve(review);
  assert.doesNotMatch(await methods(review), /became required/);
});

test('the methods say that one reviewer alone answered an addition, if the other left', async () => {
  const { review, ada, ben } = await finished();
  await ask(review);
  await answer(review, ada, { funder: 'A charity' });
  const { withdrawal } = await operate(review, `members/${ben.id}/release`, {});
  assert.equal(withdrawal.additions, 1);
  await reconcile(review.admin, taskPath(review), choose({ funder: 'A charity' }));
  assert.deepEqual(await lateItems(review), funderWas('extracted by one reviewer alone'));
});

test('the methods say so too if nobody was asked, and one reviewer answered by choice', async () => {
  const { review, ada } = await finished();
  await republish(review, [...QUESTIONS, FUNDER], { policy: { ...ASK, askAdditions: false } });
  await answer(review, ada, { funder: 'A charity' });
  await reconcile(review.admin, taskPath(review), choose({ funder: 'A charity' }));
  assert.deepEqual(await lateItems(review), funderWas('extracted by one reviewer alone'));
});

test('a reviewer who stays in another role is released from the to-do list, and keeps that role', async () => {
  const { review, ada, ben } = await finished();
  const todo = async () =>
    (await read(review, '/overview?complete=true')).todo.map(({ kind }: Schemas['TodoItem']) => kind);
  await ask(review);
  await answer(review, ada, { funder: 'A charity' });
  const early = await review.admin.post(`${review.path}/members/${ben.id}/release`, { keepRoles: true });
  assert.equal(early.json.outcome, 'Refused');
  await body(review.admin.post(`${review.path}/members`, { investigatorId: ben.id, roles: ['reconciler'] }));
  assert.ok((await todo()).includes('leftForms'));
  await operate(review, `members/${ben.id}/release`, { keepRoles: true });
  assert.ok(!(await todo()).includes('leftForms'));
  assert.equal((await body(ben.get(`${taskPath(review)}/task`))).task.state, 'open');
  await verified(review);
});

test('owed additions block the completion of the stage', async () => {
  const { review, ada, ben } = await finished();
  const completion = async () => {
    await review.admin.finish(`${review.path}/stages/${review.stage}/complete`, { body: {} });
    return (await read(review, `/stages/${review.stage}`)).status;
  };
  await ask(review);
  assert.notEqual(await completion(), 'Completed');
  for (const person of [ada, ben]) await answer(review, person, { funder: 'None' });
  assert.equal((await approve(review)).approved, 1);
  await operate(review, `stages/${review.stage}/complete`);
  assert.equal((await read(review, `/stages/${review.stage}`)).status, 'Completed');
});

test('a removed study asks for nothing, until it is restored', async () => {
  const { review, ada } = await finished();
  const study = `${review.path}/studies/${review.studies[0]}`;
  await ask(review);
  await body(review.admin.post(`${study}/remove`, { reason: 'A mistake' }));
  assert.deepEqual([await owed(review, ada), await waiting(review, ada)], [[], []]);
  await body(review.admin.post(`${study}/restore`, { reason: 'No mistake' }));
  assert.deepEqual([await owed(review, ada), await waiting(review, ada)], [[true], ['additions 1 0']]);
  await verified(review);
});

test('a study that was removed before the request is sound, and asks when it is restored', async () => {
  const { review, ada } = await finished();
  const study = `${review.path}/studies/${review.studies[0]}`;
  await body(review.admin.post(`${study}/remove`, { reason: 'A mistake' }));
  await ask(review);
  await verified(review);
  await body(review.admin.post(`${study}/restore`, { reason: 'No mistake' }));
  assert.deepEqual(await owed(review, ada), [true]);
  await verified(review);
});

test('if the reviewers have left, a reconciler answers the additions', async () => {
  const { review, ada, ben, estimate } = await finished();
  await leave(review, ada);
  await leave(review, ben);
  await ask(review);
  assert.equal(await stateOfTask(review), 'open');
  assert.equal((await approve(review)).approved, 0);
  assert.equal(await estimate(), -10);
  const gold = await reconcile(review.admin, taskPath(review), choose({ funder: 'Industry' }));
  assert.deepEqual([gold.formVersion, gold.state], [2, 'current']);
  assert.equal(await stateOfTask(review), 'reconciled');
  assert.ok(!(await findings(review)).includes('additions'));
  assert.deepEqual(await lateItems(review), funderWas('left to the person who settled the answers'));
  await verified(review);
});

test('setting the policy again excuses a reviewer who left after the publication', async () => {
  const { review, ada, ben } = await finished();
  await ask(review);
  await answer(review, ada, { funder: 'A charity' });
  await leave(review, ben);
  const { policyGeneration: baseGeneration } = await read(review, `/forms/${review.form}`);
  const request = { publishedVersion: 2, baseGeneration, policy: ASK };
  await posted(review.admin, `${review.path}/forms/${review.form}/policy`, request);
  await settled(review);
  assert.equal(await stateOfTask(review), 'open');
  await verified(review);
});

test('an imported study is asked for additions, and keeps its numbers', async () => {
  const file = revManFile([{ drug: 'Aspirin', rows: { Aas: [10, 20] } }]);
  const { review, get, results } = await importFile(daemon, file);
  const { publishedVersionId } = await get(`/forms/${review.form}`);
  const { questions } = await get(`/forms/${review.form}/versions/${publishedVersionId}`);
  await republish(review, [...questions, FUNDER], { policy: ASK });
  const [{ studyId, needsAdditions }] = (await get('/work')).items;
  assert.equal(needsAdditions, true);
  await answer(review, review.admin, { funder: 'A charity' }, studyId);
  assert.deepEqual(estimatesOf(await results()), [0.5]);
  assert.equal((await approve(review)).approved, 1);
  assert.deepEqual(await waiting(review, review.admin), []);
  assert.deepEqual(estimatesOf(await results()), [0.5]);
  assert.deepEqual(await lateItems(review), funderWas('extracted by one reviewer alone'));
  await verified(review);
});

test('a unit changes only if the request says that its label was wrong, and its plot follows', async () => {
  const { review, estimate } = await finished();
  const outcomes = [{ id: 'pain', label: 'Pain', outcome: { type: 'meanSd', unit: 'NRS', direction: 'lower' } }];
  const publish = async (correctedUnits: string[]) =>
    review.admin.post(`${review.path}/forms/${review.form}/publications`, {
      baseVersion: (await read(review, `/forms/${review.form}`)).version,
      outcomeList: { questionId: 'listed', outcomes },
      correctedUnits,
    });
  assert.equal((await publish(['death'])).json.errors[0].code, 'outcomeUnitChanged');
  assert.equal((await publish(['pain'])).status, 200);
  await settled(review);
  assert.match((await review.admin.get(`${review.path}/forms/${review.form}/exports/effects.csv`)).text, /,NRS,/);
  assert.equal(await estimate(), -10);
  assert.equal((await read(review, '/analyses')).items[0].definition.unit, 'NRS');
});

test('in a stage that takes every study, an excluded one is not asked for additions and blocks nothing', async () => {
  const { review, ada } = await finished();
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  await ask(review);
  const asked = async () => ({
    owed: await owed(review, ada),
    waiting: (await waiting(review, ada)).filter((each) => each.startsWith('additions')),
    blockers: (await read(review, `/stages/${review.stage}/readiness`)).blockerCount,
  });
  const before = await asked();
  assert.deepEqual([before.owed, before.waiting.length, before.blockers], [[true], 1, 2]);

  const { decisionId: baseDecision } = await body(screening.decide(ada, review.studies[0]!, 'exclude'));
  assert.deepEqual(await asked(), { owed: [], waiting: [], blockers: 0 });
  await verified(review);

  await body(screening.decide(ada, review.studies[0]!, 'include', { baseDecision }));
  assert.deepEqual(await asked(), before);
});
