import assert from 'node:assert/strict';
import { until } from '../locks/cluster.js';
import { Chain } from '../support/chain.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

const from = ['0.2.0'] as const;

testUpgrade(
  'a study that was extracted and then excluded upstream leaves pools and totals',
  { from },
  async ({ daemon }) => {
    const chain = await Chain.ready(daemon, 3),
      { review, ada, ben } = chain;
    const [extracted, begun, kept] = review.studies as [string, string, string];
    for (const study of [extracted, begun]) await chain.include(study);
    for (const reviewer of [ada, ben]) await chain.extract(reviewer, extracted, 'complete');
    await chain.extract(ada, begun, 'save');
    assert.equal((await chain.next(ben)).study, begun);
    for (const study of [extracted, begun]) await chain.screen(study, 'exclude');
    await chain.include(kept);
    assert.equal((await chain.progress()).studies, 3, 'the release has the fault');

    await upgrade(daemon);
    assert.deepEqual((await chain.progress()).extraction, { untouched: 1, inProgress: 0, ready: 0 });
    assert.deepEqual([(await chain.work(ada)).items, (await chain.work(ben)).claims], [[], []]);
    const { ready, belowTarget } = await chain.readiness();
    assert.deepEqual([ready, belowTarget], [true, 1]);
    await verified(review);
    assert.equal((await chain.next(ben)).study, kept);
    await chain.extract(ben, kept, 'complete');
    assert.equal((await chain.next(ben)).reason, 'needsOthers');

    await chain.screen(begun, 'include');
    await until('the recount', async () => (await chain.progress()).complete);
    assert.deepEqual((await chain.progress()).extraction, { untouched: 0, inProgress: 2, ready: 0 });
    assert.equal((await chain.next(ben)).study, begun);
    await verified(review);
  },
);

testUpgrade('a stored cycle keeps its studies, and verify warns about it', { from }, async ({ daemon }) => {
  const chain = await Chain.ready(daemon, 1),
    { review, abstracts, fullText } = chain;
  const set = (settings: object) => body(review.admin.finish(`${abstracts.path}/settings`, { body: settings }));
  await chain.include(review.studies[0]!);
  await set({ baseVersion: 1, requiresInclude: fullText.profile });
  await upgrade(daemon);
  assert.equal((await chain.progress()).studies, 1);
  await set({ baseVersion: 2, sessionTimeoutMinutes: 30 });
  assert.match(
    String((await verified(review))['warnings']),
    new RegExp(`${abstracts.stage} depends on its own profile`),
  );
  await set({ baseVersion: 3, clear: ['requiresInclude'] });
  assert.equal((await verified(review))['warnings'], undefined);
});
