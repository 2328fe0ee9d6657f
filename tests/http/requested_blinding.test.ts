// A lead of whom a review is requested, or who has yet to vote, learns nothing from the exports or the tag names.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { strFromU8, unzipSync } from 'fflate';
import { askForAdditions } from './support/additions.js';
import type { Caller, Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { start, taskPath } from './support/gold.js';
import { operate } from './support/merging.js';
import { republish, settled } from './support/publishing.js';
import { Review, questions } from './support/review.js';
import { Screening, body } from './support/screening.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const SECRET = 'Ruritania';
const FILES = ['answers.csv', 'answers.xlsx', 'answers.ndjson', 'review.zip'];

async function team() {
  const review = await Review.readyBlinded(daemon, 2);
  const { admin: lead, path } = review;
  await body(lead.post(`${path}/members`, { investigatorId: lead.id, roles: ['admin', 'reviewer'] }));
  const complete = (person: Caller, answers: Record<string, Schemas['AnswerValue']>, more = {}) =>
    body(person.post(`${review.session()}/complete`, review.body(answers, more)));
  return { review, lead, path, complete, ada: await review.member('reviewer'), ben: await review.member('reviewer') };
}

/** Which of the lead's exports hold the secret, which say that they lack answers, and the cut of the last. */
async function exportsOf(review: Review, asOf?: string) {
  const found = { showing: [] as string[], withholding: [] as string[], cut: '' };
  for (const name of FILES) {
    const folder = name === 'review.zip' ? review.path : `${review.path}/forms/${review.form}`;
    const response = await fetch(
      `${daemon.api}${folder}/exports/${name}?omitHidden=true${asOf ? `&asOf=${asOf}` : ''}`,
      {
        headers: { authorization: `Bearer ${review.admin.token}` },
      },
    );
    assert.equal(response.status, 200);
    const bytes = new Uint8Array(await response.arrayBuffer());
    const parts = /(xlsx|zip)$/.test(name) ? Object.values(unzipSync(bytes)) : [bytes];
    if (parts.some((part) => strFromU8(part).includes(SECRET))) found.showing.push(name);
    if (response.headers.get('withheld') === 'blindedAnswers') found.withholding.push(name);
    found.cut = response.headers.get('as-of')!;
  }
  return found;
}

async function expectHiddenUntil(review: Review, handIn: () => Promise<unknown>) {
  const hidden = await exportsOf(review);
  assert.deepEqual([hidden.showing, hidden.withholding], [[], FILES]);
  await handIn();
  const shown = await exportsOf(review);
  assert.deepEqual([shown.showing, shown.withholding], [FILES, []]);
  assert.deepEqual(await exportsOf(review, hidden.cut), hidden);
}

test('a successor’s exports lack a colleague’s additions until she hands in her own', async () => {
  const { review, lead, ada, ben, complete } = await team();
  const { versionId } = await complete(ada, { randomised: true });
  await complete(ben, { randomised: true });
  await askForAdditions(review);
  await operate(review, `members/${ben.id}/release`, { successorId: lead.id });
  await complete(ada, { country: SECRET }, { formVersion: 2, baseVersion: versionId });
  await expectHiddenUntil(review, () => complete(lead, { country: 'Unclear' }, { formVersion: 2 }));
});

test('a question that was added without asking is hidden once a later version asks for it', async () => {
  const { review, lead, ada, path, complete } = await team();
  const own = await complete(lead, { randomised: true });
  const { versionId, sessionId } = await complete(ada, { randomised: true });
  const added = (...ids: string[]) => [...questions, ...ids.map((id) => ({ id, label: id, kind: 'text' as const }))];
  const status = async () => (await lead.get(`${path}/sessions/${sessionId}`)).status;
  await republish(review, added('country'), { policy: { completed: 'keepCounted' } });
  const base = { stage: review.stage, draft: null, formVersion: 2, baseVersion: versionId };
  const upgraded = await body(ada.post(`${review.session()}/upgrade`, base));
  await complete(ada, { country: SECRET }, { formVersion: 2, baseVersion: upgraded.versionId });
  assert.equal(await status(), 200);

  await republish(review, added('country', 'city'), { policy: { completed: 'keepCounted', askAdditions: true } });
  assert.equal(await status(), 409);
  await expectHiddenUntil(review, () =>
    complete(lead, { country: 'Unclear' }, { formVersion: 3, baseVersion: own.versionId }),
  );
});

test('a third reviewer’s exports lack the first two reviews from the request until she hands in', async () => {
  const { review, lead, ada, ben, complete } = await team();
  const rita = await review.member('reconciler');
  await complete(ada, { randomised: true, remarks: SECRET });
  await complete(ben, { randomised: false });
  const earlier = await exportsOf(review);
  const { generation } = (await start(rita, taskPath(review))).bases;
  await body(rita.post(`${taskPath(review)}/task/request-review`, { generation, reviewerId: lead.id }));
  await expectHiddenUntil(review, () => complete(lead, { randomised: true }));
  assert.deepEqual(earlier.showing, FILES);
  assert.deepEqual(await exportsOf(review, earlier.cut), earlier);
});

test('a shared tag’s name is listed only once a study shows it', async () => {
  const { review, lead, ada, path } = await team();
  const screening = await Screening.add(review, { agreement: { mode: 'dual' } });
  await settled(review);
  const [first, second] = review.studies as [string, string];
  const names = async (person: Caller) =>
    (await body(person.get(`${path}/tags`))).tags.map(({ name }: Schemas['TagView']) => name);
  await body(ada.post(`${path}/studies/${first}/tags`, { name: 'Exclude: rats', shared: true }));
  await body(ada.post(`${path}/studies/${first}/tags`, { name: 'Private' }));
  await body(ada.post(`${path}/studies/${second}/tags`, { name: 'Include', shared: true }));
  await body(lead.post(`${path}/studies/${second}/tags`, { name: 'Mine' }));
  await body(screening.decide(ada, first, 'exclude'));
  assert.deepEqual(await names(lead), ['Mine']);
  assert.deepEqual(await names(await review.member('reconciler')), ['Exclude: rats', 'Include']);

  await body(screening.decide(lead, first, 'include'));
  assert.deepEqual(await names(lead), ['Exclude: rats', 'Mine']);
  await body(lead.post(`${path}/disclosures`, { wholeProject: true }));
  assert.deepEqual(await names(lead), ['Exclude: rats', 'Include', 'Mine']);
});
