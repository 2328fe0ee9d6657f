// One command sets who reviews in several stages.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, before, test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { posted, read, settled } from './support/publishing.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

/** Abstracts, full texts and extraction, each for one person. */
async function solo() {
  const review = await Review.ready(daemon, 1, { target: 1, importedSuffices: true });
  const abstracts = await Screening.add(review, { agreement: { mode: 'single' }, criteria: 'Trials' });
  const fullTexts = await Screening.add(review, { agreement: { mode: 'single', unsureIsConflict: true } });
  await settled(review);
  const stages = [abstracts.stage, fullTexts.stage, review.stage];
  const request = { stages, reviewers: 2, consensus: true };
  const profileOf = ({ profile }: Screening) => read(review, `/profiles/${profile}`);
  return { review, abstracts, fullTexts, request, profileOf, path: `${review.path}/team-size` };
}

test('all stages change, keep their other settings, and count their work by the new rule', async () => {
  const { review, abstracts, fullTexts, request, profileOf, path } = await solo();
  const ada = await review.member('reviewer');
  const study = review.studies[0]!;
  await body(abstracts.decide(ada, study, 'include'));
  await body(ada.post(`${review.session()}/complete`, review.body({ randomised: false })));

  assert.equal((await posted(review.admin, path, request)).status, 'succeeded');
  assert.equal((await profileOf(abstracts)).definition.criteria, 'Trials');
  const { agreement } = (await profileOf(fullTexts)).definition;
  assert.deepEqual(agreement, { mode: 'dual', consensus: true, unsureIsConflict: true });
  const { capacity, consensus } = await read(review, `/forms/${review.form}`);
  assert.deepEqual([capacity.target, capacity.importedSuffices, consensus], [2, true, true]);
  assert.deepEqual((await read(review, '/fences')).items, []);
  assert.equal((await abstracts.read(review.admin, study)).outcome!.finalResult, 'Pending');
  assert.equal((await read(review, `/studies/${study}`)).forms[0].ready, false);
  await verified(review);
});

test('a repeat publishes nothing, and neither does a stage that is named twice', async () => {
  const { review, abstracts, request, profileOf, path } = await solo();
  await posted(review.admin, path, { ...request, stages: [...request.stages, ...request.stages] });
  await posted(review.admin, path, request);
  assert.equal((await profileOf(abstracts)).publishedVersion, 2);
  assert.equal((await read(review, `/stages/${review.stage}`)).settingsVersion, 2);
  await verified(review);
});

test('a draft gets the new size, and its other changes stay unpublished', async () => {
  const { review, abstracts, request, profileOf, path } = await solo();
  const { version: baseVersion, definition } = await profileOf(abstracts);
  const edit = { baseVersion, definition: { ...definition, criteria: 'Cohorts' } };
  await posted(review.admin, `${review.path}/profiles/${abstracts.profile}/draft`, edit);
  await posted(review.admin, path, request);
  const profile = await profileOf(abstracts);
  assert.deepEqual([profile.definition.criteria, profile.definition.agreement.mode], ['Trials', 'dual']);
  assert.deepEqual([profile.draft.criteria, profile.draft.agreement.mode], ['Cohorts', 'dual']);
});

test('if one stage cannot change, none does', async () => {
  const { review, abstracts, fullTexts, request, profileOf, path } = await solo();
  const refusal = async (more: object) => (await review.admin.post(path, { ...request, ...more })).json.outcome;
  assert.equal(await refusal({ stages: [] }), 'ValidationFailed');
  assert.equal(await refusal({ stages: [abstracts.stage, randomUUID()] }), 'NotFound');
  assert.equal(await refusal({ reviewers: 3 }), 'Malformed');
  await posted(review.admin, `${fullTexts.path}/complete`, { force: true });
  assert.equal(await refusal({}), 'StageCompleted');
  assert.equal((await profileOf(abstracts)).publishedVersion, 1);
  assert.equal((await read(review, `/forms/${review.form}`)).capacity.target, 1);
});
