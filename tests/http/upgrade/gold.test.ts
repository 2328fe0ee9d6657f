import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { approve, choose, reconcile, start, taskPath } from '../support/gold.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('extractions of a release become tasks and gold', { timeout: 120_000 }, async ({ daemon, context }) => {
  const review = await Review.ready(daemon, 2);
  for (const differs of [true, false]) {
    const person = await review.member('reviewer');
    for (const [at, study] of review.studies.entries())
      await body(person.post(`${review.session(study)}/complete`, review.body({ randomised: differs && at === 0 })));
  }
  const version = async () => (await body(review.admin.get(`${review.path}/studies/${review.studies[0]}`))).version,
    before = await version();
  await upgrade(daemon);
  while ((await body(review.admin.get(`${review.path}/forms/${review.form}/tasks`))).items.length < 2)
    context.signal.throwIfAborted();
  assert.equal(await version(), before);
  assert.deepEqual(await approve(review), { approved: 1, differing: 1, skipped: 0 });
  assert.equal(
    (await reconcile(review.admin, taskPath(review), choose({ randomised: true }))).answers[0]!.origin,
    'reconciled',
  );
  await verified(review);
});

testUpgrade(
  'over 256 namesakes keep their pairs in gold and in a started task, until it is started again',
  { from: ['0.4.0'] },
  async ({ daemon }) => {
    const WEEKS = 257,
      review = await Review.create(daemon),
      { admin } = review;
    await review.addForm({ target: 2 }, [
      { id: 'outcome', label: 'Outcome', kind: 'unit' },
      ...['week', 'mean'].map((id) => ({ id, label: id, kind: 'integer' as const, unit: 'outcome' })),
    ]);
    await review.addStudies([{ title: 'Daily pain' }]);
    for (const mean of [1, 2]) {
      const answers = Array.from({ length: WEEKS }, (_, week) => {
        const path = [{ question: 'outcome', element: randomUUID() }];
        return Object.entries({ outcome: 'Pain', week, mean }).map(([question, value]) => ({
          question,
          path,
          value,
          baseRevision: null,
        }));
      }).flat();
      await body((await review.member('reviewer')).post(`${review.session()}/complete`, review.body({}, { answers })));
    }
    const at = taskPath(review),
      first = await start(admin, at);
    const agreedWeeks = ({ view }: typeof first) =>
      view.rows.filter((row) => row.question === 'week' && row.agreed).length;
    const complete = ({ view, bases }: typeof first) =>
      body(
        admin.post(`${at}/task/complete`, {
          ...bases,
          resolution: {
            answers: view.rows
              .filter((row) => !row.agreed)
              .map(({ question, path, values }) => ({ question, path, value: values[0]!.value, baseRevision: null })),
          },
        }),
      );
    assert.ok(agreedWeeks(first) < WEEKS, 'the release pairs them wrongly');
    await complete(first);
    const started = await start(admin, at);
    await upgrade(daemon);
    await verified(review);
    assert.deepEqual((await body(admin.get(`${at}/task`))).rows, started.view.rows);
    await complete(started);
    await verified(review);
    const again = await start(admin, at);
    assert.equal(agreedWeeks(again), WEEKS);
    assert.ok(
      again.view.rows.some((row) => row.changed),
      'choices between wrongly paired values are asked again',
    );
    const means = again.view.rows
      .filter((row) => row.question === 'mean')
      .map(({ question, path }) => ({ question, path, value: 3, baseRevision: null }));
    await body(admin.post(`${at}/task/complete`, { ...again.bases, resolution: { answers: means } }));
    await verified(review);
  },
);
