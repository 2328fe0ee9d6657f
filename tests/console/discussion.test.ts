// A study's discussion, from screening to the study's page.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dayText, waitText } from '../../web/src/rules/discussion.js';
import { authorYear } from '../../web/src/rules/format.js';
import type { Schemas } from '../http/support/caller.js';
import { choose, reconcile, taskPath } from '../http/support/gold.js';
import { settled } from '../http/support/publishing.js';
import { Review } from '../http/support/review.js';
import { body, Screening } from '../http/support/screening.js';
import { audit, click, MARKUP, sees, textbox } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

test('a contact waits until a reply to it stands', () => {
  const contact = { id: 'c', writtenAt: '2026-12-14T12:00:00Z' } as Schemas['MessageView'];
  const reply = { ...contact, id: 'r', contactId: 'c' };
  const now = Date.parse('2027-01-04T12:00:00Z');
  assert.equal(waitText(contact, [contact], now), 'No reply for 21 days');
  assert.equal(waitText(contact, [contact, reply], now), undefined);
  assert.equal(waitText(contact, [{ ...reply, removed: true }], Date.parse(contact.writtenAt)), 'No reply yet');
  assert.match(dayText(contact.writtenAt, now), /^1[345] Dec 2026$/);
});

test('a study is named by its first author and year', () => {
  for (const authors of ['Morwick, A.; Tarn, B.', 'Morwick AB, Tarn B', 'Morwick A. B.'])
    assert.equal(authorYear({ authors, year: 2022 }), 'Morwick 2022');
  assert.equal(authorYear({ authors: 'WHO' }), 'WHO');
});

story('a message from screening shows after the partner’s vote, beside contacts and queries', async () => {
  const review = await Review.create(daemon);
  const { admin, path } = review;
  await review.addForm({ target: 1 });
  const screening = await Screening.add(review, { agreement: { mode: 'dual' } });
  await settled(review);
  await review.addStudies([
    {
      title: 'A pharmacist-led action plan for adults with poorly controlled asthma: a randomised trial',
      authors: 'Morwick, A.; Tarn, B.',
      year: 2022,
      journal: 'Journal of Fictional Trials',
      abstract: 'We randomised 312 people aged 18 to 70 years to a written plan or to usual care. '.repeat(5),
    },
  ]);
  const study = review.studies[0]!;
  const [ada, ben] = [await review.member('admin', 'reviewer'), await review.member('reviewer')];
  await body(ben.ask('PUT', '/v1/me', { body: { name: 'Ben' } }));
  const project = `/projects/${review.project}`;
  const text = `It is called a pilot, but is randomised. ${MARKUP}`;

  const bens = await open(ben, `${project}/screen/${screening.stage}/${study}`);
  await sees(bens, 'We randomised');
  // The second time, the entries are loaded already.
  for (const typed of ['', text]) {
    await bens.keyboard.press('Escape');
    await bens.locator('dialog').waitFor({ state: 'detached' });
    await bens.keyboard.type(`d${typed}`);
    await sees(bens, 'There is nothing for you to read yet.');
    assert.equal(await textbox(bens, 'Write to the team').and(bens.locator(':focus')).inputValue(), typed);
  }
  await bens.getByRole('button', { name: 'Close the discussion' }).click();
  await click(bens, 'Keep editing');
  await click(bens, 'Send');
  await sees(bens.getByRole('log'), text);
  await audit(bens, 'discussion-screening');
  await click(bens, 'Close the discussion');

  const page = await open(ada, `${project}/studies/${study}`);
  await sees(page, 'There is nothing for you to read yet.');
  for (const person of [ada, ben]) await body(screening.decide(person, study, 'include'));
  await body(ben.post(`${review.session(study)}/complete`, review.body({ randomised: true })));
  const { answers } = await reconcile(admin, taskPath(review, study), choose({}));
  const query = { revision: answers[0]!.revision, message: 'The supplement says otherwise.' };
  await body(ben.post(`${taskPath(review, study)}/queries`, query));
  await page.goto(`${daemon.api}/app/#${project}/inbox`);
  await audit(page, 'discussion-inbox');
  await click(page, 'Open the discussion');
  await sees(page, text);
  await click(page, 'Log contact with authors');
  await textbox(page, 'What did you ask the authors?').fill('How were the envelopes kept?');
  await click(page, 'Log it');
  await sees(page, 'No reply yet');
  await audit(page, 'discussion-study');
  await click(page, 'Log a reply');
  await textbox(page, 'What did the authors reply?').fill('In a safe');
  await click(page, 'Log it');
  await page.getByText('No reply yet').waitFor({ state: 'detached' });
  const { messages } = await body(ada.get(`${path}/studies/${study}/discussion`));
  assert.deepEqual(
    messages.map(({ kind }: Schemas['MessageView']) => kind),
    ['message', 'contact', 'reply'],
  );

  await click(page, 'Correct it');
  await textbox(page, 'Your reply').fill('You are right');
  await click(page, 'Accept the query');
  await page.waitForURL(/reconcile/);
  await page.goto(`${daemon.api}/app/#${project}/inbox`);
  await sees(page, 'To correct: The supplement says otherwise.');
});
