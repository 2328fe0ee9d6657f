// Reviewers on several daemons compete for one pool. EVIDENCED_DRAIN_STUDIES sets its size.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { newKey, type Caller, type Schemas } from '../support/caller.js';
import { Daemon } from '../support/daemon.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { onMongoDB, verified } from '../support/upgrade.js';

const studies = Number(process.env['EVIDENCED_DRAIN_STUDIES'] ?? 500);

async function post(caller: Caller, path: string, request: object) {
  for (const key = newKey(); ; await setTimeout(1000)) {
    const reply = await caller.post(path, request, key);
    if (!reply.problem.retryable) return body(Promise.resolve(reply));
  }
}

test(
  `32 reviewers on three daemons fill exactly two slots on each of ${studies} studies`,
  { skip: !onMongoDB && 'needs MongoDB' },
  async (context) => {
    const first = await Daemon.start(),
      daemons = [first];
    context.after(() => Promise.all(daemons.map((daemon) => daemon.done())));
    const review = await Review.create(first);
    await review.addForm({ target: 2 });
    for (let start = 0; start < studies; start += 500)
      await post(review.admin, `${review.path}/studies/batch`, {
        studies: Array.from({ length: Math.min(500, studies - start) }, (_, i) => ({ doi: `10.1000/${start + i}` })),
      });
    const reviewers: Caller[] = [];
    while (reviewers.length < 32) reviewers.push(await review.member('reviewer'));
    daemons.push(await first.beside(), await first.beside());

    let claims = 0,
      slots = 0;
    await Promise.all(
      reviewers.map(async (reviewer, i) => {
        reviewer.moveTo(daemons[i % 3]!);
        for (;;) {
          const { study, reason } = await post(reviewer, `${review.path}/stages/${review.stage}/next`, {});
          if (reason === 'searching') continue;
          if (study === null) return;
          claims++;
          await post(reviewer, `${review.session(study)}/complete`, review.body({ randomised: false }));
        }
      }),
    );

    for (let cursor: string | null = ''; cursor !== null;) {
      const page: Schemas['StudyPage'] = await body(
        review.admin.get(`${review.path}/studies?limit=500${cursor && `&cursor=${cursor}`}`),
      );
      for (const { forms, presence } of page.items) {
        assert.deepEqual([forms[0]?.completed, presence], [2, undefined]);
        slots += forms[0]!.places;
      }
      cursor = page.next;
    }
    assert.deepEqual([claims, slots, (await verified(review))['sessions']], [2 * studies, 2 * studies, 2 * studies]);
  },
);
