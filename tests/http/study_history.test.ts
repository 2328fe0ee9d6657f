import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Schemas } from './support/caller.js';
import { Trial } from './support/corrections.js';
import { Daemon } from './support/daemon.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => void (daemon = await Daemon.start()));
after(() => daemon.done());

test('a study lists the bulk updates that changed it, and no dry run, refusal or unchanged row', async () => {
  const review = await Review.ready(daemon, 2),
    {
      admin,
      path,
      studies: [a, b],
    } = review,
    reader = await review.member('reviewer');
  const update = (rows: string, query = '') =>
    body(
      admin.finish(`${path}/bulk-updates${query}`, {
        text: `studyId,year\n${rows}\n`,
        headers: { 'Content-Type': 'text/csv' },
      }),
    );
  const { id } = await update(`${a},2001`);
  await update(`${a},2002`, '?dryRun=true');
  await update(`${a},2003\n${b},never`);
  await update(`${a},2001\n${b},2004`);
  await body(admin.finish(`${path}/bulk-updates/${id}/undo`));
  const { items }: Schemas['StudyBulkUpdatePage'] = await body(reader.get(`${path}/studies/${a}/bulk-updates`));
  assert.deepEqual(
    items.map(({ actorId, undoes, fields }) => [actorId, undoes, fields]),
    [
      [admin.id, id, ['year']],
      [admin.id, undefined, ['year']],
    ],
  );
});

test('a retraction leads to the earlier gold, for those who may read gold', async () => {
  const trial = await Trial.extracted(daemon, [{ total: 40 }, { total: 40 }]),
    latest = `${trial.path}/gold?orRetraction=true`;
  await trial.send('complete', { answers: [] });
  const { goldId } = await trial.gold();
  await body(trial.review.admin.post(`${trial.path}/gold/retract`, { baseGold: goldId, reason: 'Wrong paper' }));
  const { previousId, retractionReason } = await body(trial.reviewers[0]!.get(latest));
  assert.deepEqual([previousId, retractionReason], [goldId, 'Wrong paper']);
  await (await trial.review.member('reviewer')).refused('Refused', 'GET', latest);
});
