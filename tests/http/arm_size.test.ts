// An arm's n is an answer, and an answer's marks say what its note once did.
import assert from 'node:assert/strict';
import { after, before, test, type TestContext } from 'node:test';
import { activate } from './support/activation.js';
import {
  answersOf,
  COPY,
  questionsOf,
  SIZE,
  SizedTrial,
  valuesOf,
  withCopy,
  withOldNotes,
} from './support/arm_sizes.js';
import type { Caller, Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { approve, choose, reconcile, start } from './support/gold.js';
import { ask } from './support/outcome-form.js';
import { read, settled } from './support/publishing.js';
import { cells, complete, exported, questions as WITH_OWN_SIZE, type Tree } from './support/results.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { Tab } from './support/tab.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const FUNDER = { id: 'funder', label: 'Funder', kind: 'text' };
const sizesIn = (questions: Schemas['Question'][]) =>
  questions.flatMap(({ id, measures }) => (measures === 'armSize' ? id : []));
const answerTo = async (trial: SizedTrial, person: Caller, value: unknown, question?: string) =>
  (await trial.session(person)).answers.find(
    (each) => each.value === value && (!question || each.question === question),
  )!;

test('a new form and the templates ask for an arm’s n, unless the arm has its own participants', async () => {
  const trial = await SizedTrial.of(daemon, 1);
  assert.deepEqual(sizesIn(await trial.published()), [SIZE]);
  const { review } = trial;
  assert.deepEqual((await read(review, `/forms/${review.form}`)).draft, await trial.published());
  const { items }: Schemas['FormTemplates'] = await body(review.admin.get('/v1/form-templates'));
  assert.deepEqual(sizesIn(items.find(({ id }) => id === 'outcomes')!.questions), [SIZE]);
  const own = await review.addForm({ target: 1 }, WITH_OWN_SIZE);
  assert.deepEqual(sizesIn((await read(review, `/forms/${own.form}/versions/${own.version}`)).questions), []);
});

test('an arm’s n can be asked only inside an arm', async () => {
  const { admin, path } = await Review.create(daemon);
  const questions = questionsOf(ask('armSize', 'integer', 'result'));
  const { json } = await admin.post(`${path}/forms`, { name: 'A form', capacity: { target: 1 }, questions });
  assert.deepEqual(
    json.errors.map(({ code }: Schemas['ValidationError']) => code),
    ['measureOutsideArm'],
  );
});

test('a result takes its arm’s n unless it has its own, reports none, or is a subgroup’s', async () => {
  async function sizesOf(result: Tree) {
    const trial = await SizedTrial.of(daemon, 1);
    await trial.extract(answersOf({ [SIZE]: 300 }, result));
    await approve(trial.review);
    return cells(await exported(trial.review, 'effects.csv'), 'n1i');
  }
  assert.deepEqual(await sizesOf({}), ['300']);
  assert.deepEqual(await sizesOf({ participants: 290 }), ['290']);
  assert.deepEqual(await sizesOf({ notReported: ['participants'] }), []);
  assert.deepEqual(await sizesOf({ subgroup: 'Men' }), []);
});

test('the arm’s n is the one difference, and after 285 is chosen the arm and its copies have 285', async () => {
  const trial = await SizedTrial.of(daemon, 2);
  await trial.extract(withCopy(300));
  await trial.extract(withCopy(285));
  assert.deepEqual(
    (await trial.differences()).map(({ question }) => question),
    [SIZE],
  );
  await trial.choose(285);
  const { answers } = await trial.gold();
  assert.deepEqual(valuesOf(answers, SIZE), [285]);
  assert.deepEqual(
    answers.filter(({ marks }) => marks?.fromArm).map(({ value }) => value),
    [285],
  );
  assert.equal(await trial.ratio(), '0.53');
  await verified(trial.review);
});

test('copies that differ need a choice if the final arm has no n', async () => {
  const trial = await SizedTrial.of(daemon, 2);
  await trial.extract(withCopy(300));
  await trial.extract(withCopy(285));
  const { bases } = await start(trial.review.admin, trial.task);
  const withdrawn = (await trial.differences()).map(({ question, path }) => ({ question, path }));
  const { json } = await trial.review.admin.post(`${trial.task}/task/complete`, {
    ...bases,
    resolution: { answers: [], withdrawn },
  });
  assert.deepEqual(
    json.errors.map(({ code, question }: any) => [code, question]),
    [['unresolved', 'participants']],
  );
});

test('a client that stores no copies agrees with one that does, and a result’s own n is a difference', async () => {
  const trial = await SizedTrial.of(daemon, 2);
  await trial.extract(withCopy(300));
  await trial.extract(answersOf({ [SIZE]: 300 }, {}));
  await approve(trial.review);
  assert.equal(await trial.ratio(), '0.50');
  await verified(trial.review);
  const own = await SizedTrial.of(daemon, 2);
  await own.extract(withCopy(300));
  await own.extract(answersOf({ [SIZE]: 300 }, { participants: 290 }));
  assert.deepEqual(
    (await own.differences()).map(({ question }) => question),
    ['participants'],
  );
});

test('a note is only for people, whatever it says', async () => {
  const trial = await SizedTrial.of(daemon, 1);
  const ada = await trial.extract(withOldNotes(300));
  await approve(trial.review);
  for (const { answers } of [await trial.session(ada), await trial.gold()]) {
    assert.deepEqual(valuesOf(answers, SIZE), []);
    assert.deepEqual(
      answers.flatMap(({ marks }) => marks ?? []),
      [],
    );
    assert.deepEqual(answers.flatMap(({ notes }) => notes ?? []).sort(), ['The arm’s n', 'n = 300\nOral']);
  }
});

test('marks are stored, changed, merged into final answers and exported', async () => {
  const trial = await SizedTrial.of(daemon, 2);
  const doubting = (...doubts: string[]) =>
    withCopy(300).map((each) => (each.value === 30 ? { ...each, marks: { doubts, percent: '10.0' } } : each));
  const ada = await trial.extract(doubting('Per protocol?', 'A footnote'));
  await trial.extract(doubting('Which week?'));
  const { question, path, revision: baseRevision } = await answerTo(trial, ada, 30);
  const checkedOne = { question, path, value: 30, baseRevision };
  await assert.rejects(trial.complete(ada, [{ ...checkedOne, marks: { percent: 'ten' } }]), /marks\/percent/);
  await trial.complete(ada, [{ ...checkedOne, marks: { doubts: ['A footnote'] } }]);
  assert.deepEqual((await answerTo(trial, ada, 30)).marks, { doubts: ['A footnote'] });
  await approve(trial.review);
  const { marks } = (await trial.gold()).answers.find(({ value }) => value === 30)!;
  assert.deepEqual([marks!.doubts!.sort(), marks!.percent], [['A footnote', 'Which week?'], '10.0']);
  assert.match(await exported(trial.review, 'answers-long.csv', '?gold=true'), /Printed as 30 \(10\.0%\)\nTo check: /);
  await verified(trial.review);
});

/** Before the activation, Ada has noted an n of 300 and Ben one of 285. */
async function oldTrial(context: TestContext, { choosesSize = true } = {}) {
  const held = await Daemon.start({ activation: 'hold' });
  context.after(() => held.done());
  const trial = await SizedTrial.of(held, 2);
  const [ada, ben] = [await trial.extract(withOldNotes(300)), await trial.extract(withOldNotes(285))];
  if (choosesSize) await trial.choose(285);
  return { held, trial, ada, ben };
}

test('before the activation no form asks for an arm’s n, and marks work all the same', async (context) => {
  const { trial, ada } = await oldTrial(context);
  const { admin, path } = trial.review;
  assert.deepEqual(sizesIn(await trial.published()), []);
  const questions = questionsOf(ask('armSize', 'integer', 'arm'));
  assert.equal(
    (await admin.post(`${path}/forms`, { name: 'A form', capacity: { target: 1 }, questions })).json.reason,
    'notActivated',
  );
  const copy = await answerTo(trial, ada, 300);
  assert.deepEqual([copy.notes, copy.marks], [undefined, COPY]);
  const { question, path: at, revision: baseRevision } = await answerTo(trial, ada, 30);
  const remarks = { notes: 'Table 2', marks: { doubts: ['Which week?'], percent: '10' } };
  await trial.complete(ada, [{ question, path: at, value: 30, baseRevision, ...remarks }]);
  const { notes, marks } = await answerTo(trial, ada, 30);
  assert.deepEqual({ notes, marks }, remarks);
  await verified(trial.review);
});

/** Before the activation, Ada has noted an n of 300 in a draft. */
async function oldDraft(context: TestContext) {
  const held = await Daemon.start({ activation: 'hold' });
  context.after(() => held.done());
  const trial = await SizedTrial.of(held, 1);
  const ada = await trial.review.member('reviewer');
  const tab = new Tab(trial.review, ada);
  const autosave = async (answers: object[], more = {}) => {
    const draft = { ...tab.body({}), content: { answers }, ...more };
    tab.learn(await body(ada.ask('PUT', tab.at, { body: draft, headers: tab.condition })));
  };
  await autosave(withOldNotes(300));
  const drafted = async () => (await body(ada.get(tab.at))).content.answers;
  return { held, trial, ada, tab, autosave, drafted };
}

test('an n that only an old draft holds is shown as an answer once the form asks for it', async (context) => {
  const { held, trial, ada, tab, drafted } = await oldDraft(context);
  await activate(held);
  assert.deepEqual(valuesOf(await drafted(), SIZE), []);

  await trial.publish({});
  assert.deepEqual(valuesOf(await drafted(), SIZE), [300]);
  assert.deepEqual(
    (await drafted()).flatMap(({ notes }: { notes?: string }) => notes ?? []),
    ['Oral'],
  );
  await trial.complete(ada, await drafted(), { draft: tab.named });
  assert.deepEqual(valuesOf((await trial.session(ada)).answers, SIZE), [300]);
});

test('an old draft’s n outlasts an autosave after the activation, and stays cleared on the new form', async (context) => {
  const { held, trial, autosave, drafted } = await oldDraft(context);
  await activate(held);
  const withoutSize = await drafted();
  await autosave(withoutSize);
  await trial.publish({});
  assert.deepEqual(valuesOf(await drafted(), SIZE), [300]);

  await autosave(withoutSize, { formVersion: 2 });
  assert.deepEqual(valuesOf(await drafted(), SIZE), []);
});

test('an old conflict copy shows its n as an answer too, and gives it to a draft on the new form', async (context) => {
  const { held, trial, ada, tab, autosave, drafted } = await oldDraft(context);
  const other = tab.beside();
  const late = { ...other.body({}), content: { answers: withOldNotes(285) } };
  await ada.ask('PUT', tab.at, { body: late, headers: other.condition });
  await activate(held);
  await trial.publish({});
  const [copy] = await tab.copies();
  const { content } = await body(ada.get(`${tab.at}/conflicts/${copy!.id}`));
  assert.deepEqual(valuesOf(content.answers, SIZE), [285]);

  await autosave(await drafted(), { formVersion: 2 });
  await body(ada.post(`${tab.at}/conflicts/${copy!.id}/adopt`, { holder: tab.holder, etag: tab.etag }));
  assert.deepEqual(valuesOf(await drafted(), SIZE), [285, 300], 'each has an arm of its own');
});

test('an old form gains the n at its next publication: nobody owes it, and nothing is outdated or moves', async (context) => {
  const { held, trial, ada, ben } = await oldTrial(context);
  const { review } = trial;
  const ratio = await trial.ratio();
  await activate(held);
  assert.deepEqual(sizesIn(await trial.published()), []);
  const { version: baseVersion } = await read(review, `/forms/${review.form}`);
  await body(review.admin.post(`${review.path}/forms/${review.form}/publications`, { baseVersion }));
  await settled(review);
  assert.deepEqual(sizesIn(await trial.published()), [SIZE]);
  for (const [person, n] of [
    [ada, 300],
    [ben, 285],
  ] as const) {
    const { state, needsAdditions, answers } = await trial.session(person);
    assert.deepEqual([state, Boolean(needsAdditions), valuesOf(answers, SIZE)], ['completed', false, [n]]);
    assert.equal(answers.find(({ value }) => value === 'Drug')!.notes, 'Oral');
  }
  const gold = await trial.gold();
  assert.deepEqual([gold.state, valuesOf(gold.answers, SIZE)], ['current', [285]]);
  assert.deepEqual([ratio, await trial.ratio()], ['0.53', '0.53']);
  await verified(trial.review);
});

test('a successor gets the chosen n, and additions do not reopen it', async (context) => {
  const { held, trial, ada, ben } = await oldTrial(context);
  const { review } = trial;
  await activate(held);
  await trial.publish({ policy: { completed: 'keepCounted', askAdditions: true } }, FUNDER, {
    ...FUNDER,
    id: 'dose',
    unit: 'arm',
  });
  const dee = await review.member('reviewer');
  await body(review.admin.finish(`${review.path}/members/${ben.id}/release`, { body: { successorId: dee.id } }));
  const { answers }: Schemas['PrerequisitesView'] = await trial.get('session/prerequisites', dee);
  assert.deepEqual(valuesOf(answers, SIZE), [285]);
  const funder = { question: 'funder', value: 'Charity', baseRevision: null };
  await trial.complete(dee, [...answers.map((answer) => ({ ...answer, baseRevision: null })), funder]);
  await trial.complete(ada, [funder]);
  assert.equal(await trial.ratio(), '0.53');
  const { view, bases } = await start(review.admin, trial.task);
  assert.deepEqual(valuesOf(view.saved!.answers, SIZE), [285]);
  await body(review.admin.post(`${trial.task}/task/complete`, { ...bases, resolution: view.saved }));
  assert.deepEqual([valuesOf((await trial.gold()).answers, SIZE), await trial.ratio()], [[285], '0.53']);
  await verified(trial.review);
});

test('the first Save on the new version stores an old n, which can then be changed or withdrawn', async (context) => {
  const { held, trial, ada, ben } = await oldTrial(context, { choosesSize: false });
  await activate(held);
  await trial.publish({ policy: { completed: 'keepCounted' } });
  const changeOf = async (person: Caller, from: unknown, value: Schemas['AnswerValue'], id?: string) => {
    const { question, path, revision: baseRevision } = await answerTo(trial, person, from, id);
    return { question, path, value, baseRevision };
  };
  const sizes = async (person: Caller) => valuesOf((await trial.session(person)).answers, SIZE);

  const receipt = await trial.complete(ada, [await changeOf(ada, 'Drug', 'drug')]);
  assert.deepEqual([receipt.answers.map(({ question }) => question), await sizes(ada)], [['arm', SIZE], [300]]);
  const [{ values }] = (await trial.differences()) as [Schemas['ComparisonRow']];
  assert.deepEqual(values.map(({ value }) => value).sort(), [285, 300]);
  await trial.complete(ben, [await changeOf(ben, 285, 290, SIZE)]);
  assert.deepEqual(await sizes(ben), [290]);
  const { question, path } = await changeOf(ben, 290, 0, SIZE);
  await trial.complete(ben, [], { withdrawn: [{ question, path }] });
  assert.deepEqual(await sizes(ben), []);
  await verified(trial.review);
});

test('an old n can be withdrawn by the first Save on the new version', async (context) => {
  const { held, trial, ada } = await oldTrial(context, { choosesSize: false });
  await activate(held);
  await trial.publish({ policy: { completed: 'keepCounted' } });
  const { question, path } = await answerTo(trial, ada, 300, SIZE);
  await trial.complete(ada, [], { withdrawn: [{ question, path }] });
  assert.deepEqual(valuesOf((await trial.session(ada)).answers, SIZE), []);
  await verified(trial.review);
});

test('an old n that overruled both reviewers is chosen again, until one of them changes hers', async (context) => {
  const held = await Daemon.start({ activation: 'hold' });
  context.after(() => held.done());
  const trial = await SizedTrial.of(held, 2);
  const { admin } = trial.review;
  const ada = await trial.extract(withOldNotes(300));
  await trial.extract(withOldNotes(300));
  const { view, bases } = await start(admin, trial.task);
  const copy = view.rows.find(({ values }) => values[0]!.marks?.fromArm)!;
  const answers = [{ question: copy.question, path: copy.path, value: 285, marks: COPY, baseRevision: null }];
  await body(admin.post(`${trial.task}/task/complete`, { ...bases, resolution: { answers } }));
  await activate(held);
  await trial.publish({ policy: { completed: 'keepCounted' } });
  const chosenSizes = async () => valuesOf((await trial.get('task')).saved.answers, SIZE);

  await trial.complete(ada, []);
  await approve(trial.review);
  assert.deepEqual([await chosenSizes(), await trial.ratio()], [[285], '0.53']);
  const { question, path, revision: baseRevision } = await answerTo(trial, ada, 300, SIZE);
  await trial.complete(ada, [{ question, path, value: 310, baseRevision }]);
  assert.deepEqual(await chosenSizes(), []);
});

test('a number that people entered wins over its mark as a copy', async () => {
  const trial = await SizedTrial.of(daemon, 2);
  const changed = () => withCopy(300).map((each) => (each.marks ? { ...each, value: 285 } : each));
  await trial.extract(changed());
  await trial.extract(changed());
  await approve(trial.review);
  assert.equal(await trial.ratio(), '0.53');
  const { view, bases } = await start(trial.review.admin, trial.task);
  const { question, path } = view.rows.find(({ values }) => values[0]!.value === 285)!;
  const answers = [{ question, path, value: 250, marks: COPY, baseRevision: null }];
  await body(trial.review.admin.post(`${trial.task}/task/complete`, { ...bases, resolution: { answers } }));
  assert.deepEqual(
    [await trial.ratio(), (await trial.gold()).answers.flatMap(({ marks }) => marks ?? [])],
    ['0.60', []],
  );
  await verified(trial.review);
});

test('an arm inside an experiment gives its n to its results', async () => {
  const review = await Review.create(daemon);
  await review.addForm({ target: 1 }, [
    { id: 'experiment', label: 'Experiments', kind: 'unit' },
    ask('arm', 'unit', 'experiment'),
    ask('control', 'boolean', 'arm'),
    ask('outcome', 'unit', 'arm'),
    ...['events', 'participants'].map((id) => ask(id, 'integer', 'outcome')),
  ] as Schemas['QuestionInput'][]);
  await review.addStudies([{ customId: 'S' }]);
  const arm = (name: string, n: number): Tree => ({
    arm: name,
    control: name === 'Placebo',
    [SIZE]: n,
    outcome: { instances: [{ outcome: 'Death', events: 20 }] },
  });
  const experiment = { experiment: 'First', arm: { instances: [arm('Drug', 300), arm('Placebo', 100)] } };
  await complete(review, await review.member('reviewer'), review.studies[0]!, {
    experiment: { instances: [experiment] },
  });
  await approve(review);
  assert.deepEqual(cells(await exported(review, 'effects.csv'), 'n1i', 'n2i'), ['300|100']);
});

test('final answers on a newer version than their old and new candidates are sound', async (context) => {
  const held = await Daemon.start({ activation: 'hold' });
  context.after(() => held.done());
  const trial = await SizedTrial.of(held, 2);
  const fundersOf = (...ids: string[]) => ({
    ...FUNDER,
    kind: 'choice',
    options: ids.map((id) => ({ id, label: id })),
  });
  await trial.publish({ policy: { completed: 'keepCounted' } }, fundersOf('State', 'Crown'));
  const answers = () => [...withOldNotes(300), { question: 'funder', value: 'Crown', baseRevision: null }];
  const ada = await trial.extract(answers());
  await trial.extract(answers());
  await activate(held);
  const { question, path, revision: baseRevision } = await answerTo(trial, ada, 30);
  await trial.complete(ada, [{ question, path, value: 30, notes: 'Table 2', baseRevision }]);
  await trial.publish({ policy: { completed: 'keepCounted' } }, fundersOf('State', 'Charity'));
  const gold = await reconcile(trial.review.admin, trial.task, choose({ funder: 'State' }));
  assert.deepEqual([gold.formVersion, valuesOf(gold.answers, SIZE)], [3, [300]]);
  await verified(trial.review);
});
