// From the card before the first vote, through a pilot and its conflicts, to opening all records.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { proposedSetup, settingsOf } from '../../web/src/rules/stage-setup.js';
import { screenNext } from '../http/support/ranking.js';
import { Review } from '../http/support/review.js';
import { body, Screening } from '../http/support/screening.js';
import { audit, card, click, MARKUP, saveStage, sees } from './browser.js';
import { voteByKeys } from './keyboard.js';
import { open, setUpStories, story, daemon } from './stories.js';

setUpStories();

test('from 500 records, the order is proposed, and for a team the pilot', () => {
  assert.deepEqual(proposedSetup(499, 'pair'), { secondVotesFirst: true });
  assert.deepEqual(proposedSetup(500, 'team'), { secondVotesFirst: true, isRanked: true, opens: 'batch' });
  assert.deepEqual(proposedSetup(500, 'solo'), { secondVotesFirst: false, isRanked: true, opens: 'none' });
});

test('only changed settings are sent, and emptied ones are cleared', () => {
  assert.deepEqual(settingsOf({ name: 'Other', maxUnfinished: '5' }), { maxUnfinishedStudies: 5, clear: [] });
  assert.deepEqual(settingsOf({ isRanked: false, secondVotesFirst: false, maxUnfinished: '' }), {
    order: 'random',
    clear: ['secondVotesFirst', 'maxUnfinishedStudies'],
  });
});

story('a lead starts a pilot, resolves its conflicts by keys, and opens the rest', async () => {
  const review = await Review.create(daemon);
  const [ada, ben] = [await review.member('admin', 'reviewer'), await review.member('reviewer', 'reconciler')];
  await review.addStudies(Array.from({ length: 500 }, (_, i) => ({ title: `Trial n${i}`, abstract: 'In adults.' })));
  const screening = await Screening.add(review, {
    agreement: { mode: 'dual', consensus: true },
    criteria: `Trials in adults ${MARKUP}`,
    exclusionReasons: [{ id: 'children', label: 'Wrong population' }],
  });
  const page = await open(ada, `/projects/${review.project}/screening`);
  await sees(page, 'Ready to screen 500 records');
  await page.getByLabel('Begin with a pilot of').fill('3');
  await audit(page, 'start-screening');
  await click(page, 'Start the pilot');
  await sees(page, 'You have screened 0, 3 are left');
  const { order, secondVotesFirst } = await body(ada.get(screening.path));
  assert.deepEqual([order, secondVotesFirst], ['priority', true]);

  await screenNext(screening, ben, () => true);
  for (let votes = 0; votes < 2; votes++)
    await body(
      screening.decide(ben, (await screening.next(ben)).study!, 'exclude', { reason: 'children', notes: MARKUP }),
    );
  for (let votes = 0; votes < 3; votes++) {
    const name = await page.locator('article h2').innerText();
    await voteByKeys(page, 'i');
    await page.getByRole('heading', { name, exact: true }).waitFor({ state: 'detached' });
  }
  await click(page, 'Next: See how the pilot went');
  await sees(page, 'The pilot is done. Talk over its conflicts, then open the other 497 records.');
  await sees(page, '1 of 3 records got the same vote');
  await audit(page, 'stage-settings');

  await click(page, 'Resolve 2 conflicts');
  await sees(card(page, 'You'), 'Include');
  await page.getByRole('radio', { name: /Wrong population/, checked: true }).waitFor();
  await audit(page, 'conflicts');
  for (const [keys, left] of [
    ['1e', 1],
    ['u', 2],
    ['e', 1],
    ['i', 0],
  ] as const) {
    const shown = page.url();
    await voteByKeys(page, keys);
    await page.waitForURL((url) => url.href !== shown);
    await sees(page.locator('.side'), `${left} left`);
  }
  await sees(page.getByRole('group', { name: 'Conflicts' }), 'Wrong population');
  await click(page, 'Next: Open more studies');
  await page.getByLabel('Open all records').check();
  await sees(page, 'Saving opens 497 records.');
  await saveStage(page);
  assert.ok((await screening.next(ben)).study);
});
