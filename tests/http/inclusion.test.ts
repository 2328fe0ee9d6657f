// Who is in the review: PRISMA, the methods and the stages say the same, and no study leaves unnoticed.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { until } from './locks/cluster.js';
import type { Schemas } from './support/caller.js';
import { Chain } from './support/chain.js';
import { Daemon } from './support/daemon.js';
import { expectFlow } from './support/flow.js';
import { merge, operate, read } from './support/merging.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const methods = async ({ admin, path }: Review) => (await admin.get(`${path}/exports/methods.txt`)).text;

test('the flow has no warning about an excluded study that a form takes, because no result has it', async () => {
  const chain = await Chain.ready(daemon, 1),
    { review, abstracts, fullText, ada } = chain,
    study = review.studies[0]!;
  await chain.screen(study, 'include');
  await body(fullText.decide(ada, study, 'exclude'));
  assert.equal((await expectFlow(review, { dbr_excluded: 1 })).warnings, undefined);
  await operate(review, `stages/${review.stage}/settings`, { baseVersion: 2, requiresInclude: abstracts.profile });
  assert.equal((await expectFlow(review, { dbr_excluded: 1 })).warnings, undefined);
});

test('Maybes alone can be a conflict, which is no disagreement', async () => {
  const review = await Review.ready(daemon, 2),
    [ada, ben] = [await review.member('reviewer'), await review.member('reviewer')];
  const screening = await Screening.add(review, { agreement: { mode: 'dual', unsureIsConflict: true } });
  for (const [i, study] of review.studies.entries()) {
    await body(screening.decide(ada, study, 'include', { unsure: true }));
    await body(screening.decide(ben, study, 'include', { unsure: i === 0 }));
  }
  await expectFlow(review, { new_studies: 1, dbr_awaiting_screening: 1 });
  await body(screening.adjudicate(review.admin, (await screening.conflicts())[0]!, 'include'));
  await expectFlow(review, { new_studies: 2 });
  assert.match(await methods(review), /were the same\)\. A further decision settled other doubts.*\(1 record\)\.\n/);
  await verified(review);
});

test('finished work leaves a completed stage only with an audit entry and a notice', async () => {
  const chain = await Chain.ready(daemon, 2),
    { review, ada } = chain,
    [done, idle] = review.studies as [string, string];
  for (const study of review.studies) await chain.include(study);
  await chain.extract(ada, done, 'complete');
  await operate(review, `stages/${review.stage}/complete`);
  await ada.refused('StageCompleted', 'POST', `${review.path}/studies/${done}/retrieval`, {
    body: { status: 'notRetrieved' },
  });
  await review.admin.refused('StageCompleted', 'POST', `${review.path}/studies/${done}/link`, {
    body: { mainReportId: idle },
  });
  await body(ada.post(`${review.path}/studies/${idle}/retrieval`, { status: 'notRetrieved' }));
  await chain.screen(done, 'exclude');
  assert.equal((await read(review, 'audit-log')).items[0].command, 'Decide');
  const notice = await until('the notice', async () =>
    ((await read(review, 'inbox')).items as Schemas['NoticeView'][]).find((item) => item.departure),
  );
  assert.deepEqual([notice.subjectId, notice.studyId], [review.stage, done]);
  const { title } = await read(review, `studies/${done}`),
    { name } = await read(review, `stages/${review.stage}`);
  assert.equal(notice.message, `“${title}” has left the completed stage “${name}”, so its results have changed`);
  await verified(review);
});

test('an update counts a report that was not retrieved before and is excluded now', async () => {
  const chain = await Chain.ready(daemon, 2),
    { review, fullText, ada } = chain,
    found = review.studies[0]!;
  for (const study of review.studies) {
    await chain.screen(study, 'include');
    await body(ada.post(`${review.path}/studies/${study}/retrieval`, { status: 'notRetrieved' }));
  }
  const { id } = await body(review.admin.post(`${review.path}/prisma/reports`, { name: 'First' }));
  await body(
    ada.post(`${review.path}/studies/${found}/retrieval`, { status: 'retrieved', baseStatus: 'notRetrieved' }),
  );
  await body(fullText.decide(ada, found, 'exclude'));
  await expectFlow(review, { database_results: 1, dbr_excluded: 1, dbr_notretrieved_reports: 0 }, `?previous=${id}`);
});

test('the methods count removed studies as the flow does, and no merge as a disagreement', async () => {
  const chain = await Chain.ready(daemon, 4),
    { review, abstracts, ben } = chain;
  const [assessed, unassessed, primary, duplicate] = review.studies as [string, string, string, string];
  await chain.include(assessed);
  for (const study of [unassessed, primary]) await chain.screen(study, 'include');
  for (const study of [assessed, unassessed])
    await body(review.admin.post(`${review.path}/studies/${study}/remove`, { reason: 'Authors\' "error"' }));
  await body(abstracts.decide(ben, duplicate, 'exclude'));
  await merge(review, duplicate, primary);
  await body(abstracts.adjudicate(review.admin, (await abstracts.conflicts())[0]!, 'exclude'));
  await expectFlow(review, { records_screened: 3, dbr_assessed: 2 });
  const text = await methods(review);
  assert.match(text, /screened by one reviewer \(2 records\) and by two reviewers \(1 record\)/);
  assert.match(text, /assessed by one reviewer \(1 report\)\. .*removed before a decision \(1 report\)/);
  assert.doesNotMatch(text, /Disagreements|kappa/);
  assert.match((await review.admin.get(`${review.path}/prisma.csv`)).text, /Authors’ ’error’, 2/);
});
