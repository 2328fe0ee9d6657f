// A change of method, as the amendments, the changes since a version and the script report it.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { chooseMethods, confirm, redefine, restate } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { reviewOf } from './support/outcome-form.js';
import { markProtocol } from './support/protocol.js';
import { republish } from './support/publishing.js';
import type { Review } from './support/review.js';
import { body } from './support/screening.js';
import { TRIAL_QUESTIONS, trialWith } from './support/trials.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const CORRELATED = { threeLevel: true, experimentsApart: true, rowCorrelation: '0.5' };

const trial = (at: number) =>
  trialWith(
    { '8 weeks': [{ events: [2 + ((at * 17) % 37), 15 + at], n: 40 + 15 * at }] },
    { outcome: { format: 'events', direction: 'lower' }, study: { age: `${30 + 4 * at}` } },
  );

async function analysed(count = 10) {
  const review = await reviewOf(
    daemon,
    Array.from({ length: count }, (_, at) => trial(at)),
    TRIAL_QUESTIONS,
  );
  return { review, id: await confirm(review) };
}

const protocol = ({ admin, path }: Review): Promise<Schemas['Protocol']> => body(admin.get(`${path}/protocol`));
const amendments = async (review: Review) =>
  (await protocol(review)).amendments.map(({ summary, after }) => [summary.replace(/.* in its /, ''), after]);
const publish = ({ admin, path }: Review) => body(admin.post(`${path}/versions`, { name: 'Published' }));
const file = async ({ admin, path }: Review, id: string, name: string) =>
  (await admin.get(`${path}/analyses/${id}/exports/${name}`)).text;

test('the choice of REML for all analyses leaves correlated rows as they are', async () => {
  const { review, id } = await analysed(3);
  await redefine(review, id, CORRELATED);
  await markProtocol(review);
  await body(
    review.admin.post(`${review.path}/protocol/methods`, {
      methods: { version: 0, model: 'reml', regressionTest: true },
      changesAll: true,
    }),
  );
  const { items } = await body(review.admin.get(`${review.path}/analyses`));
  assert.equal(items[0].definition.rowCorrelation, '0.5');
  assert.deepEqual(await amendments(review), []);
});

test('an amendment names its moderators, also one that has left the form', async () => {
  const { review, id } = await analysed(3);
  const subgroups = [{ name: 'Young', to: '33' }];
  await redefine(review, id, {
    moderators: ['$year'],
    subgroupQuestionId: '$year',
    subgroups: [{ name: 'Early', to: '2000' }],
  });
  assert.deepEqual(await amendments(review), []);
  await publish(review);
  const { analysis } = await redefine(review, id, {
    moderators: ['age', '$year'],
    subgroupQuestionId: 'age',
    subgroups,
  });
  const lines =
    'Subgroups: by “Mean age”\nListed subgroups: Young: at most 33\nMeta-regression on: “Mean age”; “Year of publication”';
  assert.deepEqual(await amendments(review), [['subgroups and meta-regression.', lines]]);
  assert.deepEqual(
    analysis.definition.ids!.map(({ name }) => name),
    analysis.definition.outcomes,
  );
  await republish(review, TRIAL_QUESTIONS.filter((question) => question.id !== 'age') as Schemas['QuestionInput'][], {
    policy: { completed: 'keepCounted' },
  });
  assert.deepEqual(await amendments(review), [['subgroups and meta-regression.', lines]]);
});

test('the authors can state that nothing was amended, until an amendment is recorded', async () => {
  const { review, id } = await analysed(3);
  const section = async () => textOf(await manuscriptOf(review), 'amendments');
  assert.match(await section(), /\[Say whether the protocol was amended/);
  await body(review.admin.post(`${review.path}/protocol`, { baseVersion: 0, statements: { noAmendments: true } }));
  assert.match(await section(), /^We made no amendments to the plan/);
  await publish(review);
  await redefine(review, id, { measure: 'RD', asymmetryTest: undefined });
  assert.match(await section(), /lists the amendments/);
  assert.doesNotMatch(await section(), /no amendments/);
});

test('a registration may have been amended although there was no protocol', async () => {
  const { review } = await analysed(3);
  const sectionAfter = async (statements: object) => {
    await restate(review, statements);
    return textOf(await manuscriptOf(review), 'amendments');
  };
  assert.match(await sectionAfter({ noProtocol: true }), /\[Say whether the protocol was amended/);
  assert.match(await sectionAfter({ noProtocol: true, notRegistered: true }), /There was no protocol to amend/);
});

test('leaving out another study is not a new reason for the first', async () => {
  const review = await reviewOf(daemon, [trial(0), trial(1), trial(2)], TRIAL_QUESTIONS);
  const [first, second] = (await body(review.admin.get(`${review.path}/studies`))).items;
  const id = await confirm(review, { exclusions: [{ studyId: first.id, reason: 'An outlier' }] });
  await publish(review);
  await redefine(review, id, { exclusions: [{ studyId: second.id, reason: 'Retracted' }] });
  assert.match(
    textOf(await manuscriptOf(review), 'amendments'),
    /Before:\nA study is left out: An outlier\nAfter:\nA study is left out: Retracted/,
  );
});

test('the changes since a version say what a change of method did', async () => {
  const { review, id } = await analysed();
  const version = (await body(review.admin.post(`${review.path}/versions`, { name: 'Published' }))).id;
  async function changes() {
    const { analyses }: Schemas['ReviewChanges'] = await body(
      review.admin.get(`${review.path}/versions/${version}/changes`),
    );
    const { status, steps } = analyses[0]!;
    return [status, ...steps.flatMap(({ kind, details = [] }) => [kind, ...details])]
      .join('\n')
      .replace(/\d[\d.]*\d|\d/g, '#')
      .replaceAll('p <', 'p =');
  }
  assert.equal(await changes(), 'unchanged');
  await chooseMethods(review, { ratioTest: 'egger' });
  assert.equal(
    await changes(),
    "changed\ndefinition\nThe test of asymmetry was Peters' test (p = #), and is now Egger's test (p = #).",
  );
  await chooseMethods(review, { ratioTest: 'peters' });
  await redefine(review, id, { moderators: ['age'] });
  assert.equal(
    await changes(),
    'changed\ndefinition\nThe meta-regression was not reported, and is now on “Mean age” (Q = #, p = #).',
  );
  await redefine(review, id, { moderators: undefined, model: 'derSimonianLaird' });
  assert.match(
    await changes(),
    /\(REML\), and is now .*Laird\)\.\nI² was #%, and is now #%\.\nThe prediction interval was # to #, and is now # to #\.$/,
  );
  await body(review.admin.post(`${review.path}/update`, { versionId: version }));
  assert.match(textOf(await manuscriptOf(review), 'changes'), /I² was \d+%, and is now/);
});

test('the script runs the tests of asymmetry that were chosen, and no others', async () => {
  const { review, id } = await analysed();
  const tests = async () =>
    (await file(review, id, 'metafor.R')).match(/regtest|Peters|ranktest|trimfill(?=\()|intercept <-/g);
  assert.deepEqual(await tests(), ['Peters']);
  await chooseMethods(review, { ratioTest: 'egger', beggTest: true, trimAndFill: 'L0' });
  assert.deepEqual(await tests(), ['regtest', 'intercept <-', 'ranktest', 'trimfill']);
  await chooseMethods(review, { trimAndFill: undefined });
  await redefine(review, id, { asymmetryTest: 'none' });
  assert.equal(await tests(), null);
});

test('the leave-one-out plot is in the order of its estimates, whatever the subgroups', async () => {
  const { review, id } = await analysed();
  const subgroups = [
    { name: 'Old', from: '43' },
    { name: 'Young', to: '42' },
  ];
  const { rows } = await redefine(review, id, { subgroupQuestionId: 'age', subgroups });
  const lines = [...(await file(review, id, 'leave-one-out.svg')).matchAll(/data-row="(\d+)"/g)];
  const estimates = lines.map(([, row]) => Number(rows[Number(row)]!.leaveOneOut!.estimate));
  assert.equal(estimates.length, 10);
  assert.deepEqual(
    estimates,
    [...estimates].sort((a, b) => a - b),
  );
});
