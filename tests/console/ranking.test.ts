// A review lead turns priority screening on, reads the stopping test, and closes and reopens screening.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Daemon } from '../http/support/daemon.js';
import { ranked, screenNext } from '../http/support/ranking.js';
import { Review } from '../http/support/review.js';
import { Screening } from '../http/support/screening.js';
import { audit, click, faults, launch, newProfile, picture, sees, skip, saveStage } from './browser.js';

test('screening stops by the test, and can be reopened; a broken chain is repaired', { skip }, async (t) => {
  const daemon = await Daemon.start({ 'console-directory': 'web/dist' }),
    browser = await launch();
  t.after(() => Promise.all([browser.close(), daemon.done()]));
  const review = await Review.create(daemon, 'Stroke'),
    ada = await review.member('reviewer');
  await review.addStudies(Array.from({ length: 30 }, (_, i) => ({ title: i < 8 ? `Stroke n${i}` : `Knee n${i}` })));
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  const page = await newProfile(browser);
  await page.goto(
    `${daemon.api}/app/#/projects/${review.project}/stages/${screening.stage}?token=${review.admin.token}`,
  );
  await page.getByRole('switch', { name: 'Likely inclusions first' }).check();
  await saveStage(page);
  await click(page, 'When to stop');
  await ranked(screening);
  for (let votes = 0; votes < 22; votes++)
    await screenNext(screening, ada, (study) => review.studies.indexOf(study) < 8);
  await ranked(screening);

  await sees(page, 'Keep screening');
  await page.getByLabel('Recall target').selectOption('80%');
  await sees(page, /recall is at least 80%, with 95% confidence.*saves you 8 studies, 26%/);
  await audit(page, 'stopping');
  await picture(page, 'stopping', 960);
  await click(page, 'Close screening');
  await sees(page, '8 studies were set aside without screening');
  await click(page, 'Reopen screening');
  await sees(page, 'Can you stop?');

  const unchained = await Review.ready(daemon, 1),
    abstracts = await Screening.add(unchained, { agreement: { mode: 'single' } });
  await abstracts.decide(await unchained.member('reviewer'), unchained.studies[0]!, 'exclude');
  const lead = await newProfile(browser);
  await lead.goto(
    `${daemon.api}/app/#/projects/${unchained.project}/stages/${unchained.stage}?token=${unchained.admin.token}`,
  );
  await sees(lead, 'may extract them in vain');
  await audit(lead, 'chain-repair');
  await click(lead, 'Take only included studies');
  await lead.getByText('may extract them in vain').waitFor({ state: 'detached' });
  assert.deepEqual(faults, []);
});
