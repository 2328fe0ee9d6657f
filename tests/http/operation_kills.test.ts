// Each kind of definition change, with the daemon killed after each of its commits in turn.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { expireDaemons, leaseDatabase } from './support/mongodb.js';
import { edit, posted, read, settled, summary } from './support/publishing.js';
import { questions, Review } from './support/review.js';
import { onMongoDB, verified } from './support/upgrade.js';

type Change = { path: string; body?: object; check: (operation: any) => unknown };

const changes: Record<string, (review: Review, round: number) => Change | Promise<Change>> = {
  publication: async (review, round) => ({
    path: `/forms/${review.form}/publications`,
    body: { baseVersion: await edit(review, [...questions, { id: `q${round}`, label: 'Q', kind: 'text' }]) },
    check: async () => assert.equal((await summary(review)).evaluatedUnder.formSeq, round + 1),
  }),
  preview: (review) => ({
    path: `/forms/${review.form}/previews`,
    check: ({ result }) => assert.equal(result.impact.completed, 1),
  }),
  settings: (review, round) => ({
    path: `/stages/${review.stage}/settings`,
    body: { baseVersion: round, capacity: { target: 1 + (round % 2) }, force: true },
    check: async () => assert.equal((await summary(review)).ready, round % 2 === 0),
  }),
  completion: (review) => ({
    path: `/stages/${review.stage}/complete`,
    body: {},
    check: () =>
      posted(review.admin, `${review.path}/stages/${review.stage}/reopen`, {
        reason: 'Only a completed stage reopens',
      }),
  }),
};

for (const [name, prepare] of Object.entries(changes))
  test(`${name} finishes after a kill at any step`, async (context) => {
    const store = onMongoDB ? leaseDatabase() : 'embedded';
    const daemon = await Daemon.start({ store }),
      review = await Review.ready(daemon);
    context.after(() => daemon.done());
    await posted(await review.member('reviewer'), `${review.session()}/complete`, review.body({ randomised: false }));
    let round = 1;
    for (let killed = true; killed; round++) {
      const { path, body, check } = await prepare(review, round);
      await daemon.kill();
      if (onMongoDB) await expireDaemons(store);
      await daemon.restart({ EVIDENCED_CRASH_AT: `commit-known:${round}` });
      killed = await review.admin
        .post(review.path + path, body)
        .then(() => settled(review))
        .then(
          () => false,
          () => true,
        );
      await daemon.kill();
      if (onMongoDB) await expireDaemons(store);
      await daemon.restart();
      const operation = await settled(review);
      assert.deepEqual([operation.status, (await read(review, '/fences')).items], ['succeeded', []]);
      await check(operation);
    }
    assert.ok(round > 3, 'it was killed between steps');
    await verified(review);
  });
