// A release stores each revision as a record of its own. This build adds packed ones to the same session.
import assert from 'node:assert/strict';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('a session of a release takes new Saves and keeps its history', {}, async ({ daemon }) => {
  const review = await Review.ready(daemon),
    session = review.session();
  const ada = await review.member('reviewer'),
    ben = await review.member('reviewer');
  const first = await body(
    ada.post(`${session}/save`, review.body({ randomised: false, participants: 1, remarks: 'old' })),
  );
  const [randomised, participants, remarks] = first.answers.map((answer: { revision: string }) => answer.revision);
  const before = await ada.get(`${session}/versions/${first.versionId}`);
  await upgrade(daemon);

  const change = (baseVersion: string, value: number, baseRevision: string) =>
    review.body(
      {},
      {
        baseVersion,
        answers: [
          { question: 'participants', value, baseRevision },
          { question: 'remarks', value: 'old', baseRevision: remarks },
        ],
      },
    );
  const second = await body(ada.post(`${session}/save`, change(first.versionId, 2, participants)));
  const third = await body(ada.post(`${session}/complete`, change(second.versionId, 3, second.answers[0].revision)));

  const { answers } = (await ada.get(session)).json;
  assert.deepEqual(
    Object.fromEntries(answers.map((answer: any) => [answer.question, [answer.value, answer.revision]])),
    {
      randomised: [false, randomised],
      participants: [3, third.answers[0].revision],
      remarks: ['old', remarks],
    },
  );
  assert.deepEqual((await ada.get(`${session}/versions/${first.versionId}`)).json, before.json);
  const { changes } = (await ada.get(`${session}/versions/${second.versionId}/changes`)).json;
  assert.deepEqual(
    changes.map((one: any) => [one.question, one.before.value, one.after.value]),
    [['participants', 1, 2]],
  );

  await body(
    ben.post(
      `${session}/save`,
      review.body({ participants: 2 }, { exposures: [participants, second.answers[0].revision] }),
    ),
  );
  const { revisions, exposures } = await verified(review);
  assert.deepEqual({ revisions, exposures }, { revisions: 6, exposures: 2 });
});
