// An outcome that is listed later may be one that a colleague had already typed, and its answers were then readable.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Caller } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { reconcile, start, taskPath } from './support/gold.js';
import { QUESTIONS } from './support/outcome-form.js';
import { read, republish } from './support/publishing.js';
import { flatten } from './support/results.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

type Outcome = { outcome: string; listed?: string };

const listing = (...outcomes: string[]) =>
  QUESTIONS.map((question) =>
    question.id === 'listed'
      ? { ...question, options: outcomes.map((id) => ({ id, label: id, outcome: { type: 'events' as const } })) }
      : question,
  );

async function complete(review: Review, person: Caller, outcome: Outcome) {
  const baseVersion = (await person.get(review.session())).json.versionId ?? null;
  const { publishedVersion: formVersion } = await read(review, `/forms/${review.form}`);
  const answers = flatten({ outcome: { instances: [outcome] } });
  await body(person.post(`${review.session()}/complete`, review.body({}, { answers, formVersion, baseVersion })));
}

async function finalise(review: Review) {
  const { rows } = (await start(review.admin, taskPath(review))).view;
  const answers = rows
    .filter(({ agreed }) => !agreed)
    .map(({ question, path, values }) => ({ question, path, value: values[0]!.value, baseRevision: null }));
  await reconcile(review.admin, taskPath(review), { answers });
}

/** Ada, who may compare, and Ben each extract one outcome. Pain is then listed, and both add it. */
async function methodsAfter(ofAda: Outcome, ofBen: Outcome) {
  const review = await Review.create(daemon);
  const [ada, ben] = [await review.member('reviewer', 'reconciler'), await review.member('reviewer')];
  await review.addForm({ target: 2 }, listing('Deaths', 'Stroke'));
  await review.addStudies([{ title: 'A trial' }]);
  await complete(review, ada, ofAda);
  await complete(review, ben, ofBen);
  await republish(review, listing('Deaths', 'Stroke', 'Pain'), {
    policy: { completed: 'keepCounted', askAdditions: true },
  });
  for (const person of [ada, ben]) await complete(review, person, { outcome: 'Pain', listed: 'Pain' });
  await finalise(review);
  return (await review.admin.get(`${review.path}/exports/methods.txt`)).text;
}

const INDEPENDENT = /The reviewers worked independently/;

test('a colleague’s typed outcome is a source, even if both had as many outcomes', async () => {
  const methods = await methodsAfter({ outcome: 'Sleep' }, { outcome: 'Pain score' });
  assert.doesNotMatch(methods, INDEPENDENT);
  assert.match(methods, /whether a reviewer had seen a colleague's answers/);
});

test('an outcome that both had typed is no source', async () => {
  assert.match(await methodsAfter({ outcome: 'Sleep' }, { outcome: 'sleep' }), INDEPENDENT);
});

test('nor is one from the list, whatever it is called', async () => {
  const ofBen = { outcome: 'Mortality', listed: 'Deaths' };
  assert.match(await methodsAfter({ outcome: 'Deaths', listed: 'Deaths' }, ofBen), INDEPENDENT);
});
