// Two people screen without a third.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Daemon } from '../http/support/daemon.js';
import { read } from '../http/support/publishing.js';
import { Review } from '../http/support/review.js';
import { body, Screening } from '../http/support/screening.js';
import { card, click, faults, launch, newProfile, sees, skip, textbox, visit } from './browser.js';

test('a voter rewords a reason, records a consensus, overrules it and withdraws their vote', { skip }, async t => {
  const daemon = await Daemon.start({ 'console-directory': 'web/dist' }), browser = await launch();
  t.after(() => Promise.all([browser.close(), daemon.done()]));
  const review = await Review.ready(daemon), study = review.studies[0]!, page = await newProfile(browser);
  const screening = await Screening.add(review, { agreement: { mode: 'dual' }, exclusionReasons: [{ id: 'design', label: 'Design' }] });
  const ada = await review.member('admin', 'reviewer'), state = () => screening.read(review.admin, study);
  await body(screening.decide(ada, study, 'include'));
  await body(screening.decide(await review.member('reviewer'), study, 'exclude', { reason: 'design' }));
  await page.goto(`${daemon.api}/app/#/projects/${review.project}/work?token=${ada.token}`);

  await visit(page, 'Forms and criteria');
  const criteria = card(page, 'Criteria');
  await textbox(page, 'Exclusion reason 1').fill('Wrong design');
  await click(criteria, 'Add a reason');
  await textbox(page, 'Exclusion reason 2').fill('Animals');
  await criteria.getByLabel('Settle by consensus').check();
  await click(criteria, 'Preview the change');
  await click(criteria, 'Publish');
  await sees(criteria, 'Version 2');
  assert.deepEqual((await read(review, `/profiles/${screening.profile}`)).definition.exclusionReasons,
    [{ id: 'design', label: 'Wrong design' }, { id: 'v2-reason-2', label: 'Animals' }]);

  await visit(page, 'Conflicts');
  await click(page, 'Record our consensus');
  await click(page, 'Include I');
  await sees(page, 'No votes are in conflict');
  assert.equal((await state()).adjudication?.origin, 'consensus');

  await visit(page, 'Studies');
  await click(page, 'Study 0');
  await click(page, 'Overrule');
  await page.getByLabel('Why do you overrule it?').fill('It is a review');
  await click(page, 'Exclude E');
  await sees(card(page, 'Screening'), 'Excluded');
  assert.equal((await state()).adjudication?.overruleReason, 'It is a review');

  await click(page, 'Change');
  await click(page, 'Withdraw my vote');
  await sees(card(page, 'Screening'), '1 vote.');
  assert.deepEqual(faults, []);
});
