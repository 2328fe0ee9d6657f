import assert from 'node:assert/strict';
import { test } from 'node:test';
import { idle } from './support/adoption.js';
import { fileOf } from './support/bulk.js';
import { newKey, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { merge, read, split } from './support/merging.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';

test('the pool history says when and why a study entered and left', async (context) => {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const review = await Review.ready(daemon, 1),
    { admin, path } = review,
    a = review.studies[0]!,
    ada = await review.member('reviewer');
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  const history = async (stage: string, study: string): Promise<Schemas['PoolHistoryEntry'][]> =>
    (await read(review, `stages/${stage}/studies/${study}/pool-history`)).items;
  const causes = async (stage: string, study: string) =>
    (await history(stage, study)).map((entry) => `${entry.inPool ? '+' : '-'}${entry.cause}`);
  await idle(review);
  const { id } = await body(admin.finish(`${path}/imports`, fileOf('title\nImported\n')));
  const b = (await read(review, `operations/${id}/rows?result=added`)).items[0].studyId;
  await body(
    admin.finish(`${path}/stages/${review.stage}/settings`, {
      body: { baseVersion: 1, formId: review.form, requiresInclude: screening.profile },
    }),
  );
  const { decisionId } = await body(screening.decide(ada, b, 'include'));
  await body(screening.decide(ada, b, 'exclude', { baseDecision: decisionId }));
  assert.deepEqual(await causes(review.stage, b), ['+added', '-settings', '+screening', '-screening']);
  const [added, , included] = await history(review.stage, b);
  assert.deepEqual([added!.sourceId, included!.sourceId], [id, decisionId]);
  assert.ok((await admin.get(`${path}/exports/studies.csv`)).text.includes(`${added?.at},${id}`));

  await body(admin.post(`${screening.path}/batches`, { planVersion: 0, studies: [b] }));
  await merge(review, b, a);
  await split(review, b);
  await body(admin.post(`${path}/studies/${a}/remove`, { reason: 'Retracted' }));
  await body(
    admin.finish(`${screening.path}/settings`, {
      body: { baseVersion: 1, profileId: screening.profile, formId: review.form },
    }),
  );
  assert.deepEqual(await causes(screening.stage, a), ['+stageCreated', '-notInBatch', '+aliasAdded', '-removed']);
  assert.deepEqual(await causes(screening.stage, b), ['+added', '-merged', '+split', '+settings']);
  await admin.refused('NotFound', 'GET', `${screening.path}/studies/${newKey()}/pool-history`);
});
