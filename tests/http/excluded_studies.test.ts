// With default settings, a study that screening excludes reaches no form and no total.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { idle } from './support/adoption.js';
import { Daemon } from './support/daemon.js';
import { BOTH, openForm, SECOND_ONLY } from './support/open_form.js';
import { posted, read, republish } from './support/publishing.js';
import { exported } from './support/results.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';
import { ASK } from './support/standing.js';

const SINGLE = { agreement: { mode: 'single' } } as const;

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

async function requirementOf(review: Review, members: object): Promise<string | undefined> {
  const { id } = await posted(review.admin, `${review.path}/stages`, { name: 'New', ...members });
  return (await read(review, `/stages/${id}`)).requiresInclude;
}

test('a new stage follows the last screening, unless it says otherwise', async () => {
  const review = await Review.ready(daemon);
  const formId = review.form;
  assert.equal(await requirementOf(review, { formId }), undefined);
  const abstracts = await Screening.add(review, SINGLE);
  const fullTexts = await Screening.add(review, SINGLE, { requiresInclude: abstracts.profile });

  assert.equal(await requirementOf(review, { formId }), fullTexts.profile);
  assert.equal(await requirementOf(review, {}), fullTexts.profile);
  assert.equal(await requirementOf(review, { requiresInclude: null }), fullTexts.profile);
  assert.equal(await requirementOf(review, { formId, clear: ['requiresInclude'] }), undefined);
  assert.equal(await requirementOf(review, { formId, requiresInclude: abstracts.profile }), abstracts.profile);
  assert.equal(await requirementOf(review, { formId, profileId: abstracts.profile }), undefined);
});

test('a new stage can clear only a requirement that it does not name', async () => {
  const review = await Review.ready(daemon);
  const { profile } = await Screening.add(review, SINGLE);
  const errorOf = async (members: object) =>
    (await review.admin.post(`${review.path}/stages`, { name: 'New', ...members })).json.errors[0].code;
  assert.equal(await errorOf({ clear: ['formId'] }), 'notClearable');
  assert.equal(await errorOf({ clear: ['requiresInclude'], requiresInclude: profile }), 'setAndCleared');
});

test('a change of other settings keeps the requirement', async () => {
  const review = await Review.ready(daemon);
  const { profile } = await Screening.add(review, SINGLE);
  const { id } = await posted(review.admin, `${review.path}/stages`, { name: 'Later' });
  const settings = { baseVersion: 1, formId: review.form };
  await body(review.admin.finish(`${review.path}/stages/${id}/settings`, { body: settings }));
  assert.equal((await read(review, `/stages/${id}`)).requiresInclude, profile);
});

test('a further screening follows the last one, and a second stage of a profile does not follow itself', async () => {
  const review = await Review.ready(daemon);
  const { profile: abstracts } = await Screening.add(review, SINGLE);
  const { id } = await posted(review.admin, `${review.path}/profiles`, { name: 'Full text', definition: SINGLE });
  assert.equal(await requirementOf(review, { name: 'Pilot', profileId: abstracts }), undefined);
  assert.equal(await requirementOf(review, { name: 'Full text', profileId: id }), abstracts);
  assert.equal(await requirementOf(review, { name: 'Data', formId: review.form }), id);
});

test('if the screening branches, a new stage must say which it follows', async () => {
  const review = await Review.ready(daemon);
  const { profile } = await Screening.add(review, SINGLE);
  await Screening.add(review, SINGLE);
  const stage = { name: 'New', formId: review.form };
  const { detail } = await review.admin.refused('Refused', 'POST', `${review.path}/stages`, { body: stage });
  assert.match(detail, /not in one order/);
  assert.equal(await requirementOf(review, { ...stage, requiresInclude: profile }), profile);
});

test('a form that takes every study loses an excluded one from all totals, and gets it back', async () => {
  const { review, ada, first, screening, totals } = await openForm(daemon);
  const included = await body(screening.decide(ada, first, 'include'));
  assert.deepEqual(await totals(), BOTH);

  const excluded = await body(screening.decide(ada, first, 'exclude', { baseDecision: included.decisionId }));
  assert.deepEqual(await totals(), SECOND_ONLY);
  assert.match(await exported(review, 'left-out.csv'), new RegExp(`notIncluded.*${first}`));
  assert.doesNotMatch(JSON.stringify(await read(review, '/checks')), /flowMismatch|still count/);

  await body(screening.decide(ada, first, 'include', { baseDecision: excluded.decisionId }));
  assert.deepEqual(await totals(), BOTH);
  assert.deepEqual(await totals(`asOf=${included.stamp}`), BOTH);
  assert.deepEqual(await totals(`asOf=${excluded.stamp}`), SECOND_ONLY);
});

test('Maybes alone include no study at a later screening, unless its profile says so', async () => {
  const review = await Review.create(daemon);
  const post = (path: string, request: object) => posted(review.admin, `${review.path}/${path}`, request);
  const declined = { agreement: { mode: 'single', unsureIsConflict: false } };
  await post('setup', { stages: [SINGLE, SINGLE, declined].map((profile, at) => ({ name: `${at}`, profile })) });
  const stages = async (): Promise<{ profileId: string }[]> => (await read(review, '/stages')).items;
  await post('stages', { name: '3', profile: SINGLE, requiresInclude: (await stages())[2]!.profileId });

  const profiles = await Promise.all((await stages()).map(({ profileId }) => read(review, `/profiles/${profileId}`)));
  const conflicts = profiles.map(({ definition }) => definition.agreement.unsureIsConflict === true);
  assert.deepEqual(conflicts, [false, true, false, true]);
});

test('a second stage of a profile takes what the first takes, unless it says otherwise', async () => {
  const review = await Review.ready(daemon);
  const { profile: abstracts } = await Screening.add(review, SINGLE);
  const { profile: profileId } = await Screening.add(review, SINGLE, { requiresInclude: abstracts });
  assert.equal(await requirementOf(review, { profileId }), abstracts);
  assert.equal(await requirementOf(review, { profileId, clear: ['requiresInclude'] }), undefined);

  const stage = { body: { name: 'New', profileId } };
  const { detail } = await review.admin.refused('Refused', 'POST', `${review.path}/stages`, stage);
  assert.match(detail, /do not all take the same studies/);
});

test('Maybes alone include no study at full text, also if the profiles were made before their stages', async () => {
  const review = await Review.ready(daemon);
  const abstracts = await Screening.add(review, SINGLE, { requiresInclude: undefined });
  const fullTexts = await Screening.add(review, SINGLE, { requiresInclude: undefined });
  const [ada, study] = [await review.member('reviewer'), review.studies[0]!];
  const afterMaybe = async (step: Screening) => {
    await body(step.decide(ada, study, 'include', { unsure: true }));
    return (await step.read(review.admin, study)).outcome!.finalResult;
  };
  assert.deepEqual([await afterMaybe(abstracts), await afterMaybe(fullTexts)], ['Included', 'Conflict']);

  const path = `/profiles/${fullTexts.profile}`;
  async function afterEdit(definition: object) {
    const { version: baseVersion } = await read(review, path);
    await posted(review.admin, `${review.path}${path}/draft`, { baseVersion, definition });
    return (await read(review, path)).draft.agreement.unsureIsConflict === true;
  }
  assert.equal(await afterEdit({ ...SINGLE, criteria: 'Adults' }), true);
  assert.equal(await afterEdit({ agreement: { mode: 'single', unsureIsConflict: false } }), false);
  assert.equal(await afterEdit(SINGLE), true); // as published, whatever an abandoned draft said
});

test('a project’s first profile follows another screening only once it says what Maybes do', async () => {
  const review = await Review.create(daemon);
  const post = (path: string, request: object) => posted(review.admin, `${review.path}/${path}`, request);
  const { id: profileId } = await post('profiles', { name: 'Full text', definition: SINGLE });
  await post(`profiles/${profileId}/publications`, { baseVersion: 1 });
  const { profile: abstracts } = await Screening.add(review, SINGLE);
  const stage = { body: { name: 'Full text', profileId } };
  const { detail } = await review.admin.refused('Refused', 'POST', `${review.path}/stages`, stage);
  assert.match(detail, /Maybes alone include a study/);

  const definition = { agreement: { mode: 'single', unsureIsConflict: true } };
  await post(`profiles/${profileId}/draft`, { baseVersion: 2, definition });
  await review.admin.refused('Refused', 'POST', `${review.path}/stages`, stage);
  await post(`profiles/${profileId}/publications`, { baseVersion: 3 });
  await idle(review);
  assert.equal(await requirementOf(review, { profileId }), abstracts);
});

test('a stage’s settings make its profile follow another screening only once it says what Maybes do', async () => {
  const review = await Review.create(daemon);
  const post = (path: string, request: object) => posted(review.admin, `${review.path}/${path}`, request);
  const { id: stage } = await post('stages', { name: 'Full text', profile: SINGLE });
  const { profileId } = await read(review, `/stages/${stage}`);
  const { profile: requiresInclude } = await Screening.add(review, SINGLE);
  const settings = { baseVersion: 1, requiresInclude };
  const { detail } = await review.admin.refused('Refused', 'POST', `${review.path}/stages/${stage}/settings`, {
    body: settings,
  });
  assert.match(detail, /Maybes alone include a study/);

  const definition = { agreement: { mode: 'single', unsureIsConflict: false } };
  await post(`profiles/${profileId}/draft`, { baseVersion: 1, definition });
  await post(`stages/${stage}/settings`, settings);
});

test('a session needs no additions while screening excludes its study', async () => {
  const { review, ada, first, screening } = await openForm(daemon);
  const { publishedVersionId } = await read(review, `/forms/${review.form}`);
  const { questions } = await read(review, `/forms/${review.form}/versions/${publishedVersionId}`);
  await republish(review, [...questions, { id: 'funder', label: 'Funder', kind: 'text' }], ASK);
  const needsAdditions = async () => Boolean((await body(ada.get(review.session(first)))).needsAdditions);
  assert.equal(await needsAdditions(), true);
  await body(screening.decide(ada, first, 'exclude'));
  assert.equal(await needsAdditions(), false);
});

test('a profile’s only first stage gives it up only once it says what Maybes do', async () => {
  const review = await Review.create(daemon);
  const { admin, path } = review;
  const post = (to: string, request: object) => posted(admin, `${path}/${to}`, request);
  const { id: first } = await post('stages', { name: 'Every study', profile: SINGLE });
  const { profileId } = await read(review, `/stages/${first}`);
  const { profile: other } = await Screening.add(review, SINGLE);
  await post('stages', { name: 'Full text', profileId, requiresInclude: other });
  const settings = { baseVersion: 1, profileId: other };
  for (const { detail } of [
    await admin.refused('Refused', 'DELETE', `${path}/stages/${first}`),
    await admin.refused('Refused', 'POST', `${path}/stages/${first}/settings`, { body: settings }),
  ])
    assert.match(detail, /present criteria, Maybes alone include a study/);

  const definition = { agreement: { mode: 'single', unsureIsConflict: false } };
  await post(`profiles/${profileId}/draft`, { baseVersion: 1, definition });
  await post(`stages/${first}/settings`, settings);
});
