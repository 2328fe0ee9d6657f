// Who is asked for what once a form has changed: successors, carried choices, and removed questions and outcomes.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, before, test } from 'node:test';
import { External } from './support/adoption.js';
import type { Caller, Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { approve, choose, reconcile, start, taskPath } from './support/gold.js';
import { setRolesOnPurpose } from './support/members.js';
import { merge, operate, split } from './support/merging.js';
import { QUESTIONS } from './support/outcome-form.js';
import { read, republish } from './support/publishing.js';
import { cells, exported, flatten, type Tree } from './support/results.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const ASK = { policy: { completed: 'keepCounted', askAdditions: true } };
const KEEP = { policy: { completed: 'keepCounted' } };
const COUNTRY: Schemas['QuestionInput'] = { id: 'country', label: 'Country', kind: 'text', required: true };
const DOSE: Schemas['QuestionInput'] = { id: 'dose', label: 'Dose', kind: 'text', unit: 'arm', required: true };

const form = (outcomes: string[], more = [COUNTRY]): Schemas['QuestionInput'][] => [
  ...QUESTIONS.map((question) =>
    question.id === 'listed'
      ? { ...question, options: outcomes.map((id) => ({ id, label: id, outcome: { type: 'events' as const } })) }
      : question,
  ),
  ...more,
];

const tables = (arms: string[], outcome: string, events: number): Tree => {
  const rows = [events, 20].map((n, at) => ({ result: 'Row', resultArm: [arms[at]!], events: n, participants: 100 }));
  const time = { instances: [{ time: '1 year', result: { instances: rows } }] };
  return { outcome: { instances: [{ outcome, listed: outcome, format: 'events', time }] } };
};

class Trial {
  readonly arms = new Map<Caller, string[]>();
  constructor(readonly review: Review) {}

  static async create(target = 2) {
    const review = await Review.create(daemon);
    await review.addForm({ target, cap: 3 }, form(['Deaths', 'Stroke']));
    await review.addStudies([{ title: 'A trial' }]);
    return new Trial(review);
  }

  async send(person: Caller, answers: unknown[], verb = 'complete', more = {}) {
    const { review } = this;
    const baseVersion = (await person.get(review.session())).json.versionId ?? null;
    const { publishedVersion: formVersion } = await read(review, `/forms/${review.form}`);
    return person.post(`${review.session()}/${verb}`, review.body({}, { answers, formVersion, baseVersion, ...more }));
  }

  async extract({ deaths = 10, drug = 'Drug' } = {}, person?: Caller) {
    person ??= await this.review.member('reviewer');
    const arms = [randomUUID(), randomUUID()];
    const instances = [drug, 'Placebo'].map((arm, at) => ({ $id: arms[at]!, arm, control: at === 1 }));
    this.arms.set(person, arms);
    const answers = [
      { country: 'Norway', arm: { instances } },
      tables(arms, 'Deaths', deaths),
      tables(arms, 'Stroke', 3),
    ];
    await body(
      this.send(
        person,
        answers.flatMap((tree) => flatten(tree)),
      ),
    );
    return person;
  }

  add = (person: Caller, outcome: string, events: number) =>
    body(this.send(person, flatten(tables(this.arms.get(person)!, outcome, events))));

  async correct(person: Caller, from: number | string, value: number | string) {
    const { answers }: Schemas['SessionView'] = await body(person.get(this.review.session()));
    const { question, path, revision } = answers.find((answer) => answer.value === from)!;
    await body(this.send(person, [{ question, path, value, baseRevision: revision }]));
  }

  /** Deletes the arm or table of this name, and sends `answers` with that. */
  async delete(person: Caller, name: string, answers: unknown[] = []) {
    const session: Schemas['SessionView'] = await body(person.get(this.review.session()));
    const { question, path } = session.answers.find((answer) => answer.value === name && answer.question !== 'listed')!;
    await body(this.send(person, answers, 'complete', { withdrawn: [{ question, path }] }));
  }

  /** The successor's offered answers, which she then refers to. */
  async offered(person: Caller) {
    const { answers }: Schemas['PrerequisitesView'] = await body(person.get(`${this.review.session()}/prerequisites`));
    const arms = answers.toSorted((a, b) => Number(a.value === 'Placebo') - Number(b.value === 'Placebo'));
    this.arms.set(
      person,
      arms.map(({ path }) => path![0]!.element),
    );
    return arms.map((answer) => ({ ...answer, baseRevision: null }));
  }

  async succeed(leaver: Caller) {
    const successor = await this.review.member('reviewer');
    await operate(this.review, `members/${leaver.id}/release`, { successorId: successor.id });
    return successor;
  }

  comparison = (): Promise<Schemas['ComparisonView']> => body(this.review.admin.get(`${taskPath(this.review)}/task`));
  differences = async () => (await this.comparison()).rows.filter(({ agreed }) => !agreed).map((row) => row.question);
  state = async () => (await this.comparison()).task.state;
  gold = (): Promise<Schemas['GoldView']> => body(this.review.admin.get(`${taskPath(this.review)}/gold`));

  /** The treated arm's events by outcome, as analyses read them. */
  async results() {
    const rows = cells(await exported(this.review, 'results.csv'), 'outcome', 'resultArm', 'events');
    return rows.filter((row) => /^\w/.test(row) && !row.includes('Placebo')).sort();
  }

  async todo(person: Caller) {
    const { steps }: Schemas['Overview'] = await body(person.get(`${this.review.path}/overview?complete=true`));
    const work = steps.filter(({ kind }) => kind === 'extraction' || kind === 'comparison');
    return work.flatMap(({ waiting }) => waiting.filter(({ forYou }) => forYou > 0).map(({ kind }) => kind));
  }

  /** Settles each difference with the value that is given for its question. */
  async settle(values: Record<string, unknown>, pairs?: (rows: Schemas['ComparisonRow'][]) => object[]) {
    const { admin } = this.review,
      path = taskPath(this.review);
    const { view, bases } = await start(admin, path);
    const resolution = { answers: [], pairs: pairs?.(view.rows) ?? [] };
    await body(admin.post(`${path}/task/save`, { ...bases, resolution }));
    const paired = await start(admin, path);
    const answers = paired.view.rows
      .filter(({ agreed }) => !agreed)
      .map(({ question, path }) => ({ question, path, value: values[question], baseRevision: null }));
    await body(admin.post(`${path}/task/complete`, { ...paired.bases, resolution: { ...resolution, answers } }));
  }
}

const counts = (approved: number, differing: number, skipped: number) => ({ approved, differing, skipped });

for (const order of ['before', 'after'])
  test(`a successor who answers ${order} her colleague owes only the additions, and nothing differs`, async () => {
    const trial = await Trial.create(),
      { review } = trial;
    const [ada, ben] = [await trial.extract(), await trial.extract()];
    await approve(review);
    await republish(review, form(['Deaths', 'Stroke', 'Bleeding']), ASK);
    const dee = await trial.succeed(ben);
    assert.deepEqual(await trial.todo(dee), ['additions']);
    const notices: Schemas['NoticeView'][] = (await body(dee.get(`${review.path}/inbox`))).items;
    assert.equal(notices.filter(({ kind }) => kind === 'reviewRequested').length, 1);
    assert.equal((await ada.get(`${review.session()}/prerequisites`)).status, 404);

    const arms = await trial.offered(dee);
    assert.deepEqual(
      arms.map(({ value }) => value),
      ['Drug', 'Placebo'],
    );
    await body(trial.send(dee, arms, 'save'));
    assert.equal((await body(dee.get(review.session()))).afterFormVersion, 1);
    const [first, last] = order === 'before' ? [dee, ada] : [ada, dee];
    await trial.add(first!, 'Bleeding', 5);
    assert.equal(await trial.state(), 'reconciled');
    assert.deepEqual(await approve(review), counts(0, 0, 0));
    assert.deepEqual([await trial.todo(first!), await trial.todo(last!)], [[], ['additions']]);
    await verified(review);

    await trial.add(last!, 'Bleeding', 5);
    const { rows } = await trial.comparison();
    assert.ok(rows.every(({ agreed }) => agreed));
    assert.equal(rows.find(({ question }) => question === 'country')!.notAsked!.length, 1);
    assert.deepEqual(await approve(review), counts(1, 0, 0));
    assert.deepEqual(await trial.results(), ['Bleeding|Drug|5', 'Deaths|Drug|10', 'Stroke|Drug|3']);
    assert.deepEqual(await trial.todo(review.admin), []);
    await verified(review);
  });

test('a successor must answer a required addition, and no earlier question', async () => {
  const trial = await Trial.create(1),
    { review } = trial;
  const ben = await trial.extract();
  await approve(review);
  await republish(review, form(['Deaths', 'Stroke'], [COUNTRY, DOSE]), ASK);
  const dee = await trial.succeed(ben);
  assert.equal(await trial.state(), 'reconciled');
  const arms = await trial.offered(dee);
  const validation = { formVersion: 2, afterFormVersion: 1, answers: arms };
  for (const reply of [trial.send(dee, arms), dee.post(`${review.path}/forms/${review.form}/validation`, validation)])
    assert.deepEqual(
      (await reply).json.errors.map(({ question }: { question: string }) => question),
      ['dose', 'dose'],
    );
  await body(trial.send(dee, [...arms, ...arms.map((arm) => ({ ...arm, question: 'dose', value: '75 mg' }))]));
  assert.deepEqual(await approve(review), counts(1, 0, 0));
  assert.equal((await trial.gold()).answers.find(({ question }) => question === 'dose')!.origin, 'singleReviewer');
  await verified(review);
});

test('a successor who leaves passes the additions on, and the leaver’s arms serve without final answers', async () => {
  const trial = await Trial.create(),
    { review } = trial;
  const [ada, ben] = [await trial.extract(), await trial.extract()];
  await republish(review, form(['Deaths', 'Stroke', 'Bleeding']), ASK);
  const eve = await trial.succeed(await trial.succeed(ben));
  await body(trial.send(eve, await trial.offered(eve), 'save'));
  await trial.add(eve, 'Bleeding', 6);
  await trial.add(ada, 'Bleeding', 5);
  assert.deepEqual(await trial.differences(), ['events']);
  await verified(review);
});

test('approval carries a reconciler’s choices and her name for an arm, which the successor took', async () => {
  const trial = await Trial.create(),
    { review } = trial;
  const [ada, ben] = [await trial.extract({ drug: 'ASA' }), await trial.extract({ drug: 'Aspirin', deaths: 12 })];
  await trial.settle({ arm: 'Aspirin 75 mg', events: 10 }, (rows) => {
    const id = (name: string) => rows.find(({ values }) => values[0]!.value === name)!.path![0]!.element;
    return [{ instance: id('Aspirin'), sameAs: id('ASA') }];
  });
  await republish(review, form(['Deaths', 'Stroke', 'Bleeding']), ASK);
  const dee = await trial.succeed(ben);
  await body(trial.send(dee, await trial.offered(dee), 'save'));
  for (const person of [ada, dee]) await trial.add(person, 'Bleeding', 5);
  assert.ok((await trial.comparison()).rows.every(({ changed }) => !changed));
  assert.deepEqual(await approve(review), counts(1, 0, 0));
  assert.deepEqual(
    await trial.results(),
    ['Bleeding|5', 'Deaths|10', 'Stroke|3'].map((row) => row.replace('|', '|Aspirin 75 mg|')),
  );
  await verified(review);
});

for (const [value, expected] of [
  [10, counts(1, 0, 0)],
  [13, counts(0, 1, 0)],
] as const)
  test(`a reconciler chose 10 over 12, which is corrected to ${value}`, async () => {
    const trial = await Trial.create();
    await trial.extract();
    const ben = await trial.extract({ deaths: 12 });
    await trial.settle({ events: 10 });
    await trial.correct(ben, 12, value);
    assert.deepEqual(await approve(trial.review), expected);
    assert.equal((await trial.results())[0], 'Deaths|Drug|10');
    await verified(trial.review);
  });

test('approval does not override a choice, even if all reviewers now agree against it', async () => {
  const trial = await Trial.create();
  const ada = await trial.extract();
  await trial.extract({ deaths: 12 });
  await trial.settle({ events: 10 });
  await trial.correct(ada, 10, 12);
  assert.deepEqual(await approve(trial.review), counts(0, 1, 0));
});

test('an addition that fewer than the target answered is no difference, but needs a reconciler', async () => {
  const trial = await Trial.create(),
    { review } = trial;
  const [ada] = [await trial.extract(), await trial.extract()];
  await approve(review);
  await republish(review, form(['Deaths', 'Stroke', 'Bleeding']), KEEP);
  await trial.add(ada, 'Bleeding', 5);
  assert.deepEqual(await trial.differences(), []);
  assert.deepEqual(await approve(review), counts(0, 0, 1));
  await trial.settle({});
  assert.equal((await trial.results())[0], 'Bleeding|Drug|5');
  await verified(review);
});

for (const by of ['approval', 'a reconciler'])
  test(`a removed question and outcome block no Complete, and ${by} retains their final answers`, async () => {
    const trial = await Trial.create(),
      { review } = trial;
    const pair = [await trial.extract(), await trial.extract({ deaths: 12 })];
    await trial.settle({ events: 10 });
    await republish(review, form(['Stroke'], []), KEEP);
    let added = ['Stroke'];
    for (const outcome of ['Bleeding', 'Falls']) {
      added = [...added, outcome];
      await republish(review, form(added, []), ASK);
      for (const person of pair) await trial.add(person, outcome, 5);
      assert.deepEqual(await trial.differences(), []);
      if (by === 'approval') assert.deepEqual(await approve(review), counts(1, 0, 0));
      else await trial.settle({});
      assert.ok((await trial.results()).includes('Deaths|Drug|10'));
      assert.equal((await trial.gold()).answers.find(({ question }) => question === 'country')!.value, 'Norway');
      await verified(review);
    }
    const { answers }: Schemas['SessionView'] = await body(pair[1]!.get(review.session()));
    assert.deepEqual(
      [answers.some(({ value }) => value === 'Norway'), answers.some(({ value }) => value === 12)],
      [false, true],
    );
  });

test('a new answer cannot pick a removed outcome', async () => {
  const trial = await Trial.create(1);
  const ada = await trial.extract();
  await republish(trial.review, form(['Deaths']), KEEP);
  const reply = await trial.send(ada, flatten(tables(trial.arms.get(ada)!, 'Stroke', 4)));
  assert.equal(reply.json.errors[0].code, 'unknownOption');
});

/** Settles the differences by taking the only value that each has. */
async function takeAll(trial: Trial) {
  const { view } = await start(trial.review.admin, taskPath(trial.review));
  const answers = view.rows
    .filter(({ agreed }) => !agreed)
    .map(({ question, path, values }) => ({ question, path, value: values[0]!.value, baseRevision: null }));
  await reconcile(trial.review.admin, taskPath(trial.review), { answers });
}

test('approval does not drop a table that a reconciler took, when its only reviewer deletes it', async () => {
  const trial = await Trial.create();
  const [ada, ben] = [await trial.extract(), await trial.extract()];
  await trial.delete(ada, 'Stroke');
  await takeAll(trial);
  await trial.delete(ben, 'Stroke');
  assert.deepEqual(await approve(trial.review), counts(0, 1, 0));
  assert.deepEqual(await trial.results(), ['Deaths|Drug|10', 'Stroke|Drug|3']);
});

for (const ben of [10, 12])
  test(`approval does not override the choice of 11 over 10 and ${ben} in an outcome that is listed again`, async () => {
    const trial = await Trial.create(),
      { review } = trial;
    const pair = [await trial.extract(), await trial.extract({ deaths: ben })];
    const { view } = await start(review.admin, taskPath(review));
    const { question, path } = view.rows.find(({ values }) => values.some(({ value }) => value === 10))!;
    await reconcile(review.admin, taskPath(review), { answers: [{ question, path, value: 11, baseRevision: null }] });
    await republish(review, form(['Stroke', 'Bleeding']), ASK);
    for (const person of pair) await trial.add(person, 'Bleeding', 5);
    assert.deepEqual(await approve(review), counts(1, 0, 0));
    await republish(review, form(['Deaths', 'Stroke', 'Bleeding', 'Falls']), ASK);
    for (const person of pair) await trial.add(person, 'Falls', 6);
    assert.deepEqual(await approve(review), counts(0, 1, 0));
    assert.equal((await trial.results())[1], 'Deaths|Drug|11');
    await verified(review);
  });

const funding = (...ids: string[]): Schemas['QuestionInput'] => ({
  id: 'funding',
  label: 'Funding',
  kind: 'choice',
  options: ids.map((id) => ({ id, label: id })),
});
const MERGE = { optionMappings: [{ questionId: 'funding', from: 'pharma', to: 'industry' }] };

/** A reconciler chose Ada's funding, country and deaths over Ben's. */
async function reconciledFunding() {
  const trial = await Trial.create();
  await republish(trial.review, form(['Deaths', 'Stroke'], [COUNTRY, funding('pharma', 'industry', 'public')]), KEEP);
  const pair = [await trial.extract(), await trial.extract({ deaths: 12 })];
  await body(trial.send(pair[0]!, flatten({ funding: 'pharma' })));
  await body(trial.send(pair[1]!, flatten({ funding: 'public' })));
  const { answers }: Schemas['SessionView'] = await body(pair[1]!.get(trial.review.session()));
  const { revision } = answers.find(({ question }) => question === 'country')!;
  await body(trial.send(pair[1]!, [{ question: 'country', value: 'Sweden', baseRevision: revision }]));
  await trial.settle({ funding: 'pharma', country: 'Norway', events: 10 });
  return { trial, review: trial.review, pair };
}

test('approval carries a choice of an option that was merged since', async () => {
  const { trial, review, pair } = await reconciledFunding();
  const questions = form(['Deaths', 'Stroke', 'Bleeding'], [COUNTRY, funding('industry', 'public')]);
  await republish(review, questions, { ...ASK, ...MERGE });
  const { answers }: Schemas['SessionView'] = await body(pair[0]!.get(review.session()));
  const { revision } = answers.find(({ question }) => question === 'funding')!;
  await body(trial.send(pair[0]!, [{ question: 'funding', value: 'industry', baseRevision: revision }]));
  for (const person of pair) await trial.add(person, 'Bleeding', 5);
  assert.deepEqual(await approve(review), counts(1, 0, 0));
  assert.equal((await trial.gold()).answers.find(({ question }) => question === 'funding')!.value, 'industry');
  await verified(review);
});

test('approval settles the comparison that a merge of options makes due', async () => {
  const { trial, review } = await reconciledFunding();
  await republish(review, form(['Deaths', 'Stroke'], [COUNTRY, funding('industry', 'public')]), { ...KEEP, ...MERGE });
  assert.equal(await trial.state(), 'open');
  assert.deepEqual(await approve(review), counts(1, 0, 0));
  assert.deepEqual(
    [(await trial.gold()).state, await trial.results()],
    ['current', ['Deaths|Drug|10', 'Stroke|Drug|3']],
  );
  await verified(review);
});

test('approval carries a choice inside an outcome that was merged into another', async () => {
  const { review } = await reconciledFunding();
  const optionMappings = [{ questionId: 'listed', from: 'Deaths', to: 'Mortality' }];
  const questions = form(['Mortality', 'Stroke'], [COUNTRY, funding('pharma', 'industry', 'public')]);
  await republish(review, questions, { ...KEEP, optionMappings });
  assert.deepEqual(await approve(review), counts(1, 0, 0));
  assert.deepEqual(cells(await exported(review, 'effects.csv'), 'ai').sort(), ['10', '3']);
  await verified(review);
});

test('saved choices follow a form that merged an option and removed items, although no reviewer changed', async () => {
  const { trial, review } = await reconciledFunding();
  await republish(review, form(['Stroke'], [funding('industry', 'public')]), { ...KEEP, ...MERGE });
  const { view } = await start(review.admin, taskPath(review));
  assert.deepEqual(
    view.saved!.answers!.map(({ value }) => value),
    ['industry'],
  );
  await reconcile(review.admin, taskPath(review), view.saved!);
  assert.deepEqual(await trial.results(), ['Deaths|Drug|10', 'Stroke|Drug|3']);
  await verified(review);
});

test('a correction while a successor is awaited leaves the additions to her', async () => {
  const trial = await Trial.create(1),
    { review } = trial;
  const ben = await trial.extract();
  await approve(review);
  await republish(review, form(['Deaths', 'Stroke', 'Bleeding'], [COUNTRY, DOSE]), ASK);
  const dee = await trial.succeed(ben);
  const gold = await reconcile(review.admin, taskPath(review), choose({ country: 'Sweden' }));
  assert.equal(gold.formVersion, 1);
  assert.deepEqual([await trial.state(), await trial.todo(dee)], ['reconciled', ['additions']]);
  const arms = await trial.offered(dee);
  await body(trial.send(dee, [...arms, ...arms.map((arm) => ({ ...arm, question: 'dose', value: '75 mg' }))], 'save'));
  await trial.add(dee, 'Bleeding', 5);
  assert.deepEqual(await approve(review), counts(1, 0, 0));
  assert.equal((await trial.gold()).answers.find(({ question }) => question === 'country')!.value, 'Sweden');
  await verified(review);
});

for (const ending of ['no longer counts', 'was withdrawn'])
  test(`a comparison during additions takes no earlier version that ${ending}`, async () => {
    const trial = await Trial.create(),
      { review } = trial;
    const [ada, ben] = [await trial.extract({ deaths: 99 }), await trial.extract()];
    if (ending === 'was withdrawn') {
      const baseVersion = (await body(ada.get(review.session()))).versionId;
      await body(ada.post(`${review.session()}/withdraw`, { stage: review.stage, baseVersion, draft: null }));
    } else {
      await republish(review, form(['Deaths', 'Stroke', 'Falls']), { policy: { completed: 'notCounted' } });
      await body(trial.send(ben, []));
    }
    await republish(review, form(['Deaths', 'Stroke', 'Falls', 'Bleeding']), ASK);
    await trial.correct(ada, 99, 10);
    assert.deepEqual([(await trial.comparison()).candidates, await trial.differences()], [1, []]);
    await body(trial.send(ben, []));
    assert.deepEqual(await approve(review), counts(1, 0, 0));
    assert.deepEqual(await trial.results(), ['Deaths|Drug|10', 'Stroke|Drug|3']);
    await verified(review);
  });

test('a comparison during additions takes the earlier version of a reviewer who left and came back', async () => {
  const trial = await Trial.create(),
    { review } = trial;
  const [ada] = [await trial.extract({ deaths: 12 }), await trial.extract()];
  await republish(review, form(['Deaths', 'Stroke', 'Bleeding']), ASK);
  await body(trial.send(ada, [], 'save'));
  await operate(review, `members/${ada.id}/release`);
  await setRolesOnPurpose(review, ada.id, ['reviewer']);
  await trial.add(ada, 'Bleeding', 5);
  assert.deepEqual([(await trial.comparison()).candidates, await trial.differences()], [2, ['events']]);
  await verified(review);
});

for (const target of [1, 2])
  test(`a successor’s Save in her finished form opens no comparison without her, at a target of ${target}`, async () => {
    const trial = await Trial.create(target),
      { review } = trial;
    const ben = await trial.extract(),
      others = target === 1 ? [] : [await trial.extract()];
    await republish(review, form(['Deaths', 'Stroke', 'Bleeding']), ASK);
    const dee = await trial.succeed(ben);
    await body(trial.send(dee, await trial.offered(dee), 'save'));
    for (const person of [dee, ...others]) await trial.add(person, 'Bleeding', 5);
    await approve(review);
    await body(trial.send(dee, [], 'save'));
    assert.deepEqual([await trial.state(), await trial.todo(review.admin)], ['waiting', []]);
    assert.deepEqual([await trial.todo(dee), await trial.todo(await review.member('reviewer'))], [['unfinished'], []]);
    assert.deepEqual(await approve(review), counts(0, 0, 0));
    assert.equal((await review.admin.post(`${taskPath(review)}/task/start`, {})).json.reason, 'admission');
    await verified(review);
    await body(trial.send(dee, []));
    assert.equal(await trial.state(), 'reconciled');
  });

test('a comparison offers the final additions of a successor who reopened her form and left', async () => {
  const trial = await Trial.create(1),
    { review } = trial;
  const ben = await trial.extract();
  await republish(review, form(['Deaths', 'Stroke', 'Bleeding']), ASK);
  const dee = await trial.succeed(ben);
  await body(trial.send(dee, await trial.offered(dee), 'save'));
  await trial.add(dee, 'Bleeding', 5);
  await approve(review);
  await body(trial.send(dee, [], 'save'));
  await operate(review, `members/${dee.id}/release`);
  assert.deepEqual(await approve(review), counts(0, 0, 1));
  const { view, bases } = await start(review.admin, taskPath(review));
  await body(review.admin.post(`${taskPath(review)}/task/save`, { ...bases, resolution: { answers: [] } }));
  assert.deepEqual((await trial.comparison()).saved!.answers, [], 'what she deleted is not offered again');
  await reconcile(review.admin, taskPath(review), view.saved!);
  assert.deepEqual(await trial.results(), ['Bleeding|Drug|5', 'Deaths|Drug|10', 'Stroke|Drug|3']);
  await verified(review);
});

test('a successor finishes although the additions were removed again', async () => {
  const trial = await Trial.create(),
    { review } = trial;
  const [ada, ben] = [await trial.extract(), await trial.extract()];
  await approve(review);
  await republish(review, form(['Deaths', 'Stroke', 'Bleeding']), ASK);
  const dee = await trial.succeed(ben);
  await republish(review, form(['Deaths', 'Stroke']), KEEP);
  for (const person of [ada, dee]) await body(trial.send(person, []));
  assert.deepEqual(await approve(review), counts(1, 0, 0));
  assert.deepEqual(await trial.results(), ['Deaths|Drug|10', 'Stroke|Drug|3']);
  await verified(review);
});

/** Deaths and the country are removed and retained. */
async function retaining() {
  const trial = await Trial.create(),
    { review } = trial;
  const pair = [await trial.extract(), await trial.extract()];
  await approve(review);
  await republish(review, form(['Stroke', 'Bleeding'], []), ASK);
  for (const person of pair) await trial.add(person, 'Bleeding', 5);
  assert.deepEqual(await approve(review), counts(1, 0, 0));
  return { trial, review, pair };
}

test('retained answers follow an arm that is renamed', async () => {
  const { trial, review, pair } = await retaining();
  for (const person of pair) await trial.correct(person, 'Drug', 'ASA');
  assert.deepEqual(await approve(review), counts(1, 0, 0));
  assert.deepEqual(await trial.results(), ['Bleeding|ASA|5', 'Deaths|ASA|10', 'Stroke|ASA|3']);
  await verified(review);
});

test('retained answers can be exported, queried and outlive a correction', async () => {
  const { trial, review, pair } = await retaining();
  const { answers } = await trial.gold();
  for (const value of ['Norway', 10]) {
    const { revision } = answers.find((answer) => answer.value === value)!;
    await body(pair[0]!.post(`${taskPath(review)}/queries`, { revision, message: 'See table 2.' }));
  }
  assert.equal((await read(review, `/forms/${review.form}/queries`)).items.length, 2);
  await read(review, '/checks');
  for (const name of ['answers.csv', 'answers-long.csv', 'answers.ndjson'])
    assert.match(await exported(review, name, '?gold=true'), /Norway/);
  for (const name of ['characteristics.csv', 'effects.csv', 'left-out.csv', 'quotes.csv']) await exported(review, name);
  const { bases } = await start(review.admin, taskPath(review));
  const correction = { ...bases, resolution: choose({ children: true }), reason: 'See page 3.' };
  await body(review.admin.post(`${taskPath(review)}/task/complete`, correction));
  assert.equal((await trial.gold()).answers.filter(({ queried }) => queried).length, 2);
  assert.deepEqual(await trial.results(), ['Bleeding|Drug|5', 'Deaths|Drug|10', 'Stroke|Drug|3']);
  await verified(review);
});

test('a retained answer can be corrected once its outcome is listed and asked for again', async () => {
  const { trial, review, pair } = await retaining();
  await republish(review, form(['Deaths', 'Stroke', 'Bleeding'], []), ASK);
  for (const person of pair) await body(trial.send(person, []));
  const { rows } = await trial.comparison();
  const { question, path } = rows.find(({ values }) => values[0]?.value === 10)!;
  await reconcile(review.admin, taskPath(review), { answers: [{ question, path, value: 11, baseRevision: null }] });
  assert.deepEqual(await trial.results(), ['Bleeding|Drug|5', 'Deaths|Drug|11', 'Stroke|Drug|3']);
  await verified(review);
});

for (const by of ['approval', 'a reconciler'])
  test(`a withdrawn table stays out when its outcome is listed again, after ${by} finalised without it`, async () => {
    const trial = await Trial.create(),
      { review } = trial;
    const pair = [await trial.extract(), await trial.extract()];
    const { rows } = await trial.comparison();
    const { question, path } = rows.find((row) => row.question === 'outcome' && row.values[0]!.value === 'Deaths')!;
    await reconcile(review.admin, taskPath(review), { answers: [], withdrawn: [{ question, path }] });
    await republish(review, form(['Stroke', 'Bleeding']), ASK);
    for (const person of pair) await trial.add(person, 'Bleeding', 5);
    assert.ok((await trial.comparison()).rows.every(({ changed }) => !changed));
    if (by === 'approval') assert.deepEqual(await approve(review), counts(1, 0, 0));
    else await reconcile(review.admin, taskPath(review), (await trial.comparison()).saved!);
    await republish(review, form(['Deaths', 'Stroke', 'Bleeding', 'Falls']), ASK);
    for (const person of pair) await trial.add(person, 'Falls', 6);
    assert.deepEqual(await approve(review), counts(1, 0, 0));
    assert.deepEqual(await trial.results(), ['Bleeding|Drug|5', 'Falls|Drug|6', 'Stroke|Drug|3']);
    await verified(review);
  });

test('an arm that only a removed outcome refers to can be deleted', async () => {
  const trial = await Trial.create(1),
    { review } = trial;
  const ada = await trial.extract();
  await trial.delete(ada, 'Stroke');
  await approve(review);
  await republish(review, form(['Stroke']), KEEP);
  await trial.delete(ada, 'Drug');
  assert.deepEqual(await approve(review), counts(1, 0, 0));
  assert.deepEqual(await trial.results(), []);
  await verified(review);
});

test('a deleted question’s final numbers count until the question that replaces it is answered', async () => {
  const trial = await Trial.create(1),
    { review } = trial;
  const ada = await trial.extract();
  await approve(review);
  const questions = form(['Deaths', 'Stroke']).map((each) =>
    each.id === 'participants' ? { ...each, id: 'analysed' } : each,
  );
  await republish(review, questions, ASK);
  const { answers }: Schemas['SessionView'] = await body(ada.get(review.session()));
  const { path } = answers.find(({ value }) => value === 10)!;
  await body(trial.send(ada, [{ question: 'analysed', path, value: 90, baseRevision: null }]));
  assert.deepEqual(await approve(review), counts(1, 0, 0));
  const effects = cells(await exported(review, 'effects.csv'), 'outcome', 'n1i', 'n2i');
  assert.deepEqual(effects.sort(), ['Deaths|90|100', 'Stroke|100|100']);
  await verified(review);
});

for (const group of ['result', 'time', 'outcome'])
  test(`rows of the deleted group “${group}” count until the group that replaces it has their outcome`, async () => {
    const trial = await Trial.create(1),
      { review } = trial;
    const ada = await trial.extract();
    await approve(review);
    const isInside = (id?: string): boolean =>
      id !== undefined && (id === group || isInside(QUESTIONS.find((each) => each.id === id)!.unit));
    const renamed = (id: string) => (id !== 'country' && isInside(id) ? `${id}2` : id);
    const { answers }: Schemas['SessionView'] = await body(ada.get(review.session()));
    const questions = form(['Deaths', 'Stroke']).map((each) => ({
      ...each,
      id: renamed(each.id),
      unit: each.unit && renamed(each.unit),
    }));
    await republish(review, questions, ASK);
    const deaths = answers.find(({ value }) => value === 'Deaths')!.path![0]!.element;
    const ids = new Map(answers.flatMap(({ path = [] }) => path.map(({ element }) => [element, randomUUID()])));
    const again = answers
      .filter(({ question, path }) => path?.[0]?.element === deaths && isInside(question))
      .map(({ question, path, value }) => ({
        question: renamed(question),
        path: path!.map((step) =>
          isInside(step.question) ? { question: renamed(step.question), element: ids.get(step.element) } : step,
        ),
        value: value === 10 ? 11 : value,
        baseRevision: null,
      }));
    await body(trial.send(ada, again));
    assert.deepEqual(await approve(review), counts(1, 0, 0));
    assert.deepEqual(cells(await exported(review, 'effects.csv'), 'ai').sort(), ['11', '3']);
    assert.deepEqual(cells(await exported(review, 'left-out.csv'), 'reason'), ['noJudgement']);
    await verified(review);
  });

test('a file adds to a form that has removed items, but not for a successor', async () => {
  const trial = await Trial.create(),
    { review } = trial;
  const [ada, ben] = [await trial.extract(), await trial.extract()];
  await approve(review);
  await republish(review, form(['Stroke'], [{ id: 'funded', label: 'funded', kind: 'boolean' }]), ASK);
  const dee = await trial.succeed(ben);
  const external = await External.ofForm(review);
  const load = (person: Caller) =>
    external.load(['studyId,funded', `${review.studies[0]},yes`], `reviewer=${person.id}`);
  assert.match((await load(dee)).refusals![0]!.message!, /cannot answer for a successor/);
  assert.equal((await load(ada)).omissions, undefined);
  assert.equal((await external.adopt()).status, 'succeeded');
  await body(trial.send(dee, flatten({ funded: true })));
  assert.deepEqual(await approve(review), counts(1, 0, 0));
  assert.deepEqual(await trial.results(), ['Deaths|Drug|10', 'Stroke|Drug|3']);
  await verified(review);
});

test('a table that is entered again under an arm that the reconciler renamed disputes nothing', async () => {
  const trial = await Trial.create(),
    { review } = trial;
  await trial.extract({ drug: 'ASA' });
  const ben = await trial.extract({ drug: 'Aspirin' });
  await trial.settle({ arm: 'Aspirin 75 mg' }, (rows) => {
    const id = (name: string) => rows.find(({ values }) => values[0]!.value === name)!.path![0]!.element;
    return [{ instance: id('Aspirin'), sameAs: id('ASA') }];
  });
  await trial.delete(ben, 'Stroke', flatten(tables(trial.arms.get(ben)!, 'Stroke', 3)));
  assert.doesNotMatch(await exported(review, 'effects.csv'), /disputed/);
  assert.deepEqual(await approve(review), counts(1, 0, 0));
  await verified(review);
});

test('a requested review cannot replace a successor’s', async () => {
  const trial = await Trial.create(),
    { review } = trial;
  const [, ben] = [await trial.extract(), await trial.extract()];
  await approve(review);
  await republish(review, form(['Deaths', 'Stroke', 'Bleeding']), ASK);
  const dee = await trial.succeed(ben);
  const { generation } = (await start(review.admin, taskPath(review))).bases;
  const request = { generation, candidate: 'A', message: 'See table 2.' };
  assert.equal((await review.admin.post(`${taskPath(review)}/task/request-review`, request)).json.reason, 'admission');
  assert.deepEqual(await trial.todo(dee), ['additions']);
});

test('a successor’s answers go with a merge, and return with the split', async () => {
  const trial = await Trial.create(),
    { review } = trial;
  const [ada, ben] = [await trial.extract(), await trial.extract()];
  await review.addStudies([{ title: 'The same trial' }]);
  const [own, duplicate] = review.studies as [string, string];
  await republish(review, form(['Deaths', 'Stroke', 'Bleeding']), ASK);
  const dee = await trial.succeed(ben);
  await body(trial.send(dee, await trial.offered(dee), 'save'));
  for (const person of [ada, dee]) await trial.add(person, 'Bleeding', 5);
  for (const step of [() => merge(review, own, duplicate), () => split(review, own)]) {
    await step();
    assert.deepEqual(await approve(review), counts(1, 0, 0));
    assert.deepEqual(await trial.results(), ['Bleeding|Drug|5', 'Deaths|Drug|10', 'Stroke|Drug|3']);
    await verified(review);
  }
});
