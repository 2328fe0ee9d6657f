// A release stores each answer's head as a record of its own. This build moves it into a page when it is written.
import assert from 'node:assert/strict';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('the heads of a release guard shared answers before and after they move', {}, async ({ daemon }) => {
  const review = await Review.ready(daemon);
  const other = await review.addForm();
  const ada = await review.member('reviewer');
  const first = await body(ada.post(`${review.session()}/save`, review.body({ participants: 1, remarks: 'old' })));
  const [participants, remarks] = first.answers.map((answer: { revision: string }) => answer.revision);
  await upgrade(daemon);

  const saveOther = `${review.session(undefined, other.form)}/save`;
  const change = (baseVersion: string | null, question: string, value: string | number, baseRevision: string | null) =>
    review.body({}, { stage: other.stage, baseVersion, answers: [{ question, value, baseRevision }] });
  await ada.refused('StaleBase', 'POST', saveOther, { body: change(null, 'participants', 2, null) });
  const { versionId } = await body(ada.post(saveOther, change(null, 'participants', 2, participants)));
  await ada.refused('StaleBase', 'POST', saveOther, { body: change(versionId, 'participants', 3, participants) });
  await ada.refused('StaleBase', 'POST', saveOther, { body: change(versionId, 'remarks', 'new', null) });

  const { answers } = await body(ada.get(review.session()));
  const outdated = answers.filter((answer: { outdated?: boolean }) => answer.outdated);
  assert.deepEqual([outdated.length, outdated[0].current.value], [1, 2]);
  await body(ada.post(saveOther, change(versionId, 'remarks', 'new', remarks)));
  assert.equal((await verified(review))['revisions'], 4);
});
