// A review moves from a laptop to a server. Ada and Ben have accounts there, and Cy has none.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Caller } from '../../http/support/caller.js';
import { Daemon } from '../../http/support/daemon.js';
import { dump, load } from '../../http/support/dump.js';
import { ctl } from '../../http/support/integrity.js';
import { Review } from '../../http/support/review.js';
import { body, Screening } from '../../http/support/screening.js';
import { Tab } from '../../http/support/tab.js';
import { audit, card, click, clickMore, faults, launch, MARKUP, newProfile, sees, skip, textbox } from '../browser.js';
import { fillCredentials } from '../joining.js';

async function named(person: Caller, name: string): Promise<Caller> {
  await body(person.ask('PUT', '/v1/me', { body: { name } }));
  return person;
}

test('after a move, everybody continues their own work and nobody votes twice', { skip }, async (t) => {
  const laptop = await Daemon.start(),
    server = await Daemon.start({ 'console-directory': 'web/dist', 'sign-in-url': 'loopback' }),
    browser = await launch();
  t.after(() => browser.close().then(() => Promise.all([laptop.done(), server.done()])));
  const review = await Review.ready(laptop, 2),
    [disputed, halfDone] = review.studies as [string, string];
  const screening = await Screening.add(review, { agreement: { mode: 'dual', consensus: true } });
  const oldAda = await named(review.admin, 'Ada'),
    oldBen = await named(await review.member('reviewer', 'reconciler'), 'Ben');
  const oldCy = await named(await review.member('reviewer'), `Cy ${MARKUP}`);
  for (const study of [disputed, halfDone]) await body(screening.decide(oldBen, study, 'include'));
  await body(screening.decide(oldCy, disputed, 'exclude'));
  await new Tab(review, oldCy).put({ participants: 41 });

  const owner = JSON.parse(ctl(['sign-in-link', '--json', '--control', server.control])),
    bensAccount = await named(new Caller(server), 'Benjamin');
  load(server, dump(review), 0, '--keep-members', '--member', `${oldAda.id}=${owner.investigatorId}`);
  const project = `${server.api}/app/#/projects/${review.project}`;
  const ada = await newProfile(browser),
    ben = await newProfile(browser),
    cy = await newProfile(browser);
  await ada.goto(owner.url);
  await click(ada, 'Sign in');
  await click(ada, 'A review');
  await click(ada, 'Invite them to continue');
  const row = (text: string) => card(ada, 'Members').getByRole('listitem').filter({ hasText: text });
  await sees(row('Ben'), 'No account linked');
  await sees(ada, 'Who is the link for?');
  assert.equal(await ada.getByRole('button', { name: 'Create a link' }).count(), 0);
  assert.deepEqual(
    await row('linked by the operator').locator('.popup button').allTextContents(),
    ['Change roles'],
    'her own row',
  );
  await ada.getByLabel('Ben, to continue their work').check();
  await click(ada, 'Create a link');
  const bensLink = await ada.getByLabel('Send it to Ben only').inputValue(),
    inProject = ['--project', review.project, '--control', server.control];
  const cysLink = server.api + ctl(['invitation', 'create', 'reviewer', '--member', oldCy.id, ...inProject]).trim();
  await ada.getByLabel('never worked on this review').check();
  await ada.getByLabel('Invitation link').waitFor({ state: 'detached' });
  await audit(ada, 'move-team');

  const dee = await named(new Caller(server), 'Dee');
  ctl(['member', 'set', dee.id, 'observer', ...inProject]);
  await ada.reload();
  await clickMore(row('Dee'), 'Change roles');
  await row('Dee').getByLabel('Reviewer', { exact: true }).check();
  await ada.getByRole('button', { name: 'Save roles' }).click();
  await sees(ada.getByRole('alertdialog'), 'votes would count twice');

  await ben.goto(`${bensLink}?token=${bensAccount.token}`);
  await sees(ben, 'You continue the work of Ben.');
  await click(ben, 'Join the project');
  await sees(ben, 'is waiting for confirmation');
  await ben.goto(bensLink);
  await click(ben, 'See your request');
  await sees(ben, 'is waiting for confirmation');
  await ben.goto(`${server.api}/app/#/`);
  await ben.reload();
  await sees(ben, bensAccount.id);
  await audit(ben, 'move-waiting');
  const outsider = JSON.parse(ctl(['sign-in-link', '--new-account', '--json', '--control', server.control])),
    eve = await newProfile(browser);
  for (const { investigatorId } of [owner, outsider])
    ctl(['person', 'grant', investigatorId, 'administrator', '--control', server.control]);
  await ada.reload();
  await sees(row('Ben'), 'Waiting for confirmation');
  await audit(ada, 'move-team-waiting');
  await click(ada, 'Server 1');
  await sees(ada, 'another server administrator must confirm');
  await audit(ada, 'move-server-insider');
  await ada.goBack();
  await eve.goto(outsider.url);
  await click(eve, 'Sign in');
  await click(eve, 'Server 1');
  await sees(eve, 'Benjamin asks to continue the work of Ben');
  await audit(eve, 'move-server');
  await eve.setViewportSize({ width: 375, height: 700 });
  assert.ok(
    await eve.locator('header a').evaluateAll((links) => links.every((link) => link.scrollWidth <= link.clientWidth)),
    'no link is cut',
  );
  await click(eve, 'Confirm');
  await sees(eve, 'Benjamin now continues the work of Ben');
  await click(ben, 'Check again');
  await click(ben, 'A review');
  await ben.goto(`${project}/next/${screening.stage}`);
  await sees(ben, 'Nothing to review');
  await ben.goto(`${project}/conflicts`);
  await sees(card(ben, 'You'), 'Include');

  await cy.goto(cysLink);
  assert.equal(await cy.getByLabel('Your name').inputValue(), `Cy ${MARKUP}`);
  await fillCredentials(cy, 'cy');
  await audit(cy, 'move-join');
  await click(cy, 'Join the project');
  await sees(cy.getByRole('banner'), 'A review');
  await cy.goto(`${project}/extract/${review.stage}/${disputed}`);
  assert.equal(await textbox(cy, 'How many took part?').inputValue(), '41');

  await ada.reload();
  await sees(row('Benjamin'), 'Account linked by an invitation');
  await ada.getByRole('button', { name: 'Create a link' }).waitFor();
  assert.equal(await ada.getByText('No account linked').count(), 0);
  assert.match(ctl(['person', 'disable', oldBen.id, '--control', server.control], 4), /linked account/);
  ctl(['person', 'disable', bensAccount.id, '--control', server.control]);
  assert.equal((await bensAccount.get(review.path)).status, 401);
  await ada.reload();
  await sees(row('Benjamin'), 'Account disabled');
  assert.deepEqual(faults, []);
});
