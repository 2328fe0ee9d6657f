// From the card before the first vote, through a pilot and its conflicts, to opening all records.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { proposedSetup, settingsOf } from '../../../web/src/rules/stage-setup.js';
import { until } from '../../http/locks/cluster.js';
import { find } from '../../http/support/merging.js';
import { ranked, screenNext } from '../../http/support/ranking.js';
import { Review } from '../../http/support/review.js';
import { importFile, revManFile, WITH_EXCLUSION } from '../../http/support/revman.js';
import { body, Screening } from '../../http/support/screening.js';
import { audit, card, click, MARKUP, saveStage, sees } from '../browser.js';
import { voteByKeys } from '../keyboard.js';
import { open, setUpStories, story, daemon } from '../stories.js';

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

story('imported studies are neither records to screen nor votes of the team', async () => {
  const { review, get } = await importFile(daemon, revManFile(WITH_EXCLUSION));
  await review.addStudies([{ title: 'A new trial' }, { title: 'Another one' }]);
  const { id } = (await get('/stages')).items.find(({ name }: { name: string }) => name === 'Title and abstract');
  await until('the new records to be counted', async () => (await get(`/stages/${id}/progress`)).studies === 6);
  const page = await open(review.admin, `/projects/${review.project}/screening`);
  await sees(page, 'Ready to screen 2 records');
  assert.equal(await page.getByText('Your team has begun.').count(), 0);
});

story('a lead starts a pilot, resolves its conflicts by keys, and opens the rest', async () => {
  const review = await Review.create(daemon);
  const [ada, ben] = [await review.member('admin', 'reviewer'), await review.member('reviewer', 'reconciler')];
  await review.addStudies(Array.from({ length: 500 }, (_, i) => ({ title: `Trial n${i}`, abstract: 'In adults.' })));
  const screening = await Screening.add(review, {
    agreement: { mode: 'dual', consensus: true },
    criteria: `Trials in adults ${MARKUP}\n${'Only randomised trials count. '.repeat(20)}`,
    exclusionReasons: [{ id: 'children', label: 'Wrong population' }],
  });
  const bens = await open(ben, `/projects/${review.project}/next/${screening.stage}`);
  const vote = async (on: Page) => {
    const name = await on.locator('article h2').innerText();
    await voteByKeys(on, 'i');
    await on.getByRole('heading', { name, exact: true }).waitFor({ state: 'detached' });
  };
  const claims = async () => (await body(ada.get(`${screening.path}/claims`))).items.length;
  await vote(bens);
  await sees(bens, 'You have screened 1,');
  await until('three studies loaded ahead', async () => (await claims()) === 4);
  const page = await open(ada, `/projects/${review.project}/screening`);
  await sees(page, 'Ready to screen 500 records');
  await sees(page, 'Your team has begun.');
  await page.getByLabel('Begin with a pilot of').fill('3');
  await audit(page, 'start-screening');
  await click(page, 'Start the pilot');
  await sees(page, 'You have screened 0, 3 are left');
  const { order, secondVotesFirst } = await body(ada.get(screening.path));
  assert.deepEqual([order, secondVotesFirst], ['priority', true]);

  // Ben finishes the study on his screen, and then gets only the pilot's.
  const [{ studies: pilot }] = (await body(ada.get(`${screening.path}/pool-ledger`))).items;
  await vote(bens);
  const titles = pilot.map((study: string) => `n${review.studies.indexOf(study)}`);
  await bens.getByRole('heading', { name: new RegExp(` (${titles.join('|')})$`) }).waitFor();
  await bens.context().close();
  const notices = async () => (await body(ben.get(`${review.path}/inbox`))).items;
  await until('the notice of the pilot', async () => (await notices()).length > 0);
  assert.equal((await notices()).length, 1);
  for (const [at, study] of pilot.entries()) {
    const message = { kind: 'message', stageId: screening.stage, text: 'I read it as children.' };
    await body(ben.post(`${review.path}/studies/${study}/discussion`, message));
    const baseDecision = (await body(ben.get(`${review.path}/studies/${study}/profiles/${screening.profile}`))).own?.id;
    const more = { baseDecision, ...(at > 0 && { reason: 'children', notes: MARKUP }) };
    await body(screening.decide(ben, study, at > 0 ? 'exclude' : 'include', more));
  }
  for (let votes = 0; votes < 3; votes++) await vote(page);
  await click(page, 'Next: See how the pilot went');
  await sees(page, 'The pilot is done. Talk over its conflicts, then open the other 497 records.');
  await sees(page, '1 of 3 records got the same vote');
  await audit(page, 'stage-settings');

  await click(page, 'Resolve 2 conflicts');
  await sees(card(page, 'You'), 'Include');
  await page.getByRole('radio', { name: /Wrong population/, checked: true }).waitFor();
  await sees(page.getByRole('log'), 'I read it as children.');
  await page.keyboard.type('dSo do I');
  const wide = page.viewportSize()!;
  await page.setViewportSize({ width: 800, height: wide.height });
  await page.evaluate(() => new Promise(requestAnimationFrame));
  await page.setViewportSize(wide);
  await page.getByRole('textbox', { name: 'Write to the team' }).focus();
  await page.keyboard.press('Control+Enter');
  await sees(page.getByRole('log'), 'So do I');
  await page.keyboard.press('Escape');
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
  await click(page, 'Back to the overview');
  await sees(page, 'The pilot is done: 497 studies still to open');
  await click(page, 'Open more studies');
  await page.getByLabel('Open all records').check();
  await sees(page, 'Saving opens 497 records.');
  await saveStage(page);
  assert.ok((await screening.next(ben)).study);
  await page.goto(`${daemon.api}/app/#/projects/${review.project}/studies/${pilot[1]}`);
  await sees(page, 'By consensus.');
});

story('the start card names the pairs that are not checked', async () => {
  const review = await Review.create(daemon);
  await review.addStudies([{ title: 'Walking' }, { title: 'Walking' }]);
  await find(review);
  const { stage } = await Screening.add(review, { agreement: { mode: 'dual' } });
  const page = await open(review.admin, `/projects/${review.project}/start-screening/${stage}`);
  await sees(page, '1 pair may be duplicates');
  await click(page, 'Check the pairs');
  await sees(page, '1 pair left');
});

story('a lead is told when she can stop', async () => {
  const review = await Review.create(daemon);
  const ada = await review.member('admin', 'reviewer');
  await review.addStudies(Array.from({ length: 200 }, (_, i) => ({ title: i < 40 ? `Stroke n${i}` : `Knee n${i}` })));
  const screening = await Screening.add(review, { agreement: { mode: 'single' } }, { order: 'priority' });
  while (!(await ranked(screening)).stopping?.canStop)
    await screenNext(screening, ada, (study) => review.studies.indexOf(study) < 40);
  const page = await open(ada, `/projects/${review.project}`);
  await sees(page.locator('.todo'), /The stopping test passes: you can leave \d+ stud/);
  await audit(page, 'can-stop-overview');
  await click(page, 'Screen studies');
  await sees(page.locator('.desk'), 'The stopping test passes');
  await audit(page, 'can-stop');
  await click(page, 'See the test');
  await sees(page, 'Can you stop?');
});
