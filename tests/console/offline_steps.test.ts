// Steps that are taken while the server cannot be reached.
import assert from 'node:assert/strict';
import { until } from '../http/locks/cluster.js';
import { Extraction } from '../http/support/extraction.js';
import { asksBeforeClosing, audit, click, failRequests, sees, textbox } from './browser.js';
import { daemon, open, story } from './stories.js';

async function ownVoteOffline() {
  const made = await Extraction.done(daemon, 1), { review, abstracts, pair: [ada] } = made, study = review.studies[0]!;
  const page = await open(ada, `/projects/${review.project}/screen/${abstracts.stage}/${study}`);
  await sees(page, 'A new vote replaces it');
  const decision = async () => (await abstracts.read(ada, study)).own?.decision;
  return { made, page, decision, reconnect: await failRequests(page, '/decision') };
}

story('a changed vote takes no further edit while it waits, and survives a reload', async () => {
  const { page, decision } = await ownVoteOffline();
  await click(page, 'Exclude E');
  await sees(page, '1 vote is waiting for the server');
  for (const control of [textbox(page, 'Note'), page.getByRole('button', { name: 'Withdraw my vote' })]) assert.equal(await control.isDisabled(), true);
  await page.reload();
  await until('the vote is sent', async () => await decision() === 'exclude');
});

story('another step asks before the tab closes, and reports its failure on a later page', async () => {
  const { made, page, decision, reconnect } = await ownVoteOffline();
  await click(page, 'Withdraw my vote');
  await sees(page, 'Your last step is waiting for the server');
  assert.equal(await asksBeforeClosing(page), true);
  await page.goto(page.url().replace(/screen.*/, 'inbox'));
  await made.vote(0, 'exclude');
  await reconnect();
  await sees(page, 'has not confirmed your step');
  await audit(page, 'failed-step');
  assert.deepEqual([await asksBeforeClosing(page), await decision()], [false, 'exclude']);
  await click(page, 'Check that page');
  await sees(page, 'A new vote replaces it');
  assert.equal(await page.getByText('has not confirmed').count(), 0);
});

for (const [route, button, next] of [['extract', 'Complete', 'Nothing to review'], ['reconcile', 'Publish', 'No extractions are waiting']] as const)
  story(`${button} asks before the tab closes until the server has it`, async () => {
    const { review, pair } = await Extraction.done(daemon, 1);
    const page = await open(route === 'extract' ? pair[0] : review.admin, `/projects/${review.project}/${route}/${review.stage}/${review.studies[0]}`);
    await textbox(page, 'Participants').fill('44');
    await sees(page, 'Draft saved');
    const reconnect = await failRequests(page, '/v1/');
    await click(page, button);
    await sees(page, 'Your last step is waiting for the server');
    assert.equal(await asksBeforeClosing(page), true);
    await reconnect();
    await sees(page, next);
    assert.equal(await asksBeforeClosing(page), false);
  });
