// Corrections on their way to the results: unsent, waiting for approval, or discarded.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { Extraction } from '../http/support/extraction.js';
import { approve } from '../http/support/gold.js';
import { body } from '../http/support/screening.js';
import { audit, click, sees, textbox, visit } from './browser.js';
import { daemon, open, story } from './stories.js';

const UNSENT = 'are only in this browser';

async function leaveFor(page: Page, name: string) {
  await page.getByRole('button', { name: 'Menu' }).click();
  await visit(page, name);
}

async function typeOfflineAndLeave(page: Page, value: string) {
  await textbox(page, 'Participants').waitFor();
  await page.route('**/v1/**', route => route.abort());
  await textbox(page, 'Participants').fill(value);
  await leaveFor(page, 'Studies');
  await sees(page, UNSENT);
  // Ends the last attempts, which would otherwise succeed once the connection is back.
  const url = page.url();
  await page.goto('about:blank');
  await page.unrouteAll();
  await page.goto(url);
}

for (const [route, noun] of [['extract', 'form'], ['reconcile', 'comparison']]) {
  story(`a correction that was left unsent in a ${noun} is announced until it is sent or discarded`, async () => {
    const made = await Extraction.done(daemon, 1), { review } = made, person = noun === 'form' ? made.pair[0] : review.admin;
    await approve(review);
    const page = await open(person, `/projects/${review.project}/${route}/${review.stage}/${review.studies[0]}`);
    await typeOfflineAndLeave(page, '44');
    await visit(page, 'Inbox');
    await sees(page, '0 (Extraction)');
    await audit(page, `unsent-${noun}`);
    await click(page, `Open the ${noun}`);
    await sees(page, 'Draft saved');
    const stored = await body(person.get(`${made.task(0)}/${noun === 'form' ? 'session/draft' : 'task'}`)), editor = page.url();
    assert.deepEqual([(stored.content ?? stored.draft).answers[0].value, await page.getByText(UNSENT).count()], [44, 0]);

    await typeOfflineAndLeave(page, '45');
    await click(page, 'Discard them');
    await page.getByText(UNSENT).waitFor({ state: 'detached' });
    await page.goto(editor);
    assert.equal(await textbox(page, 'Participants').inputValue(), '44');
  });
}
