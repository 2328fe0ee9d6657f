// The server page and personal tokens.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { test } from 'node:test';
import { Caller } from '../../http/support/caller.js';
import { Daemon } from '../../http/support/daemon.js';
import { deleteProject, dump } from '../../http/support/dump.js';
import { upload } from '../../http/support/full_texts.js';
import { ctl, dataOf } from '../../http/support/integrity.js';
import { Review } from '../../http/support/review.js';
import { body } from '../../http/support/screening.js';
import { onMongoDB } from '../../http/support/upgrade.js';
import { audit, card, click, clickMore, faults, launch, MARKUP, newProfile, sees, skip } from '../browser.js';

test('a colleague uses a token, is signed out, returns by a recovery link and is disabled', { skip }, async (t) => {
  const daemon = await Daemon.start({ 'console-directory': 'web/dist', 'sign-in-url': 'loopback' }),
    browser = await launch();
  t.after(() => browser.close().then(() => daemon.done()));
  const control = (...words: string[]) => JSON.parse(ctl([...words, '--json', '--control', daemon.control]));
  const ada = await newProfile(browser),
    ben = await newProfile(browser),
    owner = control('sign-in-link');
  control('person', 'grant', owner.investigatorId, 'administrator');
  await ada.goto(owner.url);
  await click(ada, 'Sign in');
  await ben.goto(control('sign-in-link', '--new-account').url);
  await click(ben, 'Sign in');
  await click(ben, 'New project');
  await ben.getByLabel('Title of the review').fill('Asthma');
  await ben.getByLabel('Your name').fill(`Ben ${MARKUP}`);
  await click(ben, 'Create project');
  await ben.waitForURL(/projects/);

  await ben.goto(`${daemon.api}/app/#/account`);
  await click(ben, 'New token');
  await ben.getByLabel('Token name').fill(`R ${MARKUP}`);
  await audit(ben, 'token-form');
  await click(ben, 'Create token');
  const headers = { Authorization: `Bearer ${await ben.getByLabel('Your new token').inputValue()}` };
  assert.equal((await fetch(`${daemon.api}/v1/me`, { headers })).status, 200);
  for (const [language, program, flag] of [
    ['curl', 'sh', '-c'],
    ['R', 'Rscript', '-e'],
    ['Python', 'python3', '-c'],
  ] as const) {
    const line = await ben.getByLabel(`Line for ${language}`).inputValue(),
      env = { PATH: process.env['PATH'] };
    await t.test(language, { skip: spawnSync(program, ['--version']).error !== undefined && `needs ${program}` }, () =>
      assert.match(execFileSync(program, [flag, line], { env, encoding: 'utf8' }), /^{["']items["']: ?\[\]/),
    );
  }
  await audit(ben, 'tokens');
  await click(ben, 'Revoke');
  await ben.getByLabel('Your new token').waitFor({ state: 'detached' });
  assert.equal((await fetch(`${daemon.api}/v1/me`, { headers })).status, 401);
  await ben.goto(`${daemon.api}/app/#/server`);
  await sees(ben, 'This page is for');

  await click(ada, 'Server');
  const row = ada.getByRole('listitem').filter({ hasText: 'Ben' });
  await clickMore(row, 'Disallow new projects');
  await row.getByText(/^Allow new projects/).waitFor({ state: 'attached' });
  await clickMore(row, 'Sign out');
  await sees(row, 'Signed out');
  await clickMore(row, 'Recovery link');
  const laptop = await newProfile(browser);
  await laptop.goto(await ada.getByLabel('Recovery link for Ben').inputValue());
  await audit(ada, 'server');
  await click(laptop, `Sign in as Ben ${MARKUP}`);
  await sees(laptop, 'made a recovery link for your account');
  await sees(laptop, 'Asthma');

  await clickMore(row, 'Disable');
  await sees(row, 'No access since');
  await click(laptop, 'Asthma');
  await sees(laptop, 'This account is disabled');
  const cy = new Caller(daemon),
    external = ada.getByRole('listitem').filter({ hasText: 'Cy' });
  await cy.ask('PUT', '/v1/me', { body: { name: 'Cy' } });
  await ada.reload();
  await clickMore(external, 'Disable');
  await sees(external, 'No access since');
  await laptop.goto(`${daemon.api}/app/#/?token=${cy.token}`);
  await sees(laptop, 'This account is disabled');
  await clickMore(external, 'Enable');
  await sees(external, 'From an identity provider');
  await audit(ada, 'server-disabled');
  assert.deepEqual(faults, []);
});

test(
  'a failed backup and a lost full text are shown beside the last good backup',
  { skip: skip || onMongoDB },
  async (t) => {
    const daemon = await Daemon.start({ 'console-directory': 'web/dist', 'sign-in-url': 'loopback' }),
      browser = await launch();
    t.after(() => browser.close().then(() => daemon.done()));
    const control = ['--control', daemon.control],
      data = dataOf(daemon),
      review = await Review.ready(daemon);
    const ada = await newProfile(browser),
      owner = JSON.parse(ctl(['sign-in-link', '--json', ...control]));
    ctl(['person', 'grant', owner.investigatorId, 'administrator', ...control]);
    await body(upload(review, review.admin, review.studies[0]!, 'x'.repeat(1 << 20), 'name=paper.txt'));
    ctl(['backup', `${data}/good`, ...control]);
    await ada.goto(owner.url);
    await click(ada, 'Sign in');
    await click(ada, 'Server');
    await sees(ada, 'Last good backup');
    assert.equal(await ada.getByText(/failed|damaged/).count(), 0);

    const [lost] = readdirSync(`${data}/store/files`);
    rmSync(`${data}/store/files/${lost}`);
    ctl(['backup', `${data}/bad`, ...control]);
    await ada.reload();
    for (const text of [
      'Last good backup',
      'may share the damage',
      /The backup of .* failed/,
      '1 stored file is damaged or missing',
      lost!,
    ])
      await sees(ada, text);
    await audit(ada, 'server-damage');
    assert.deepEqual(faults, []);
  },
);

test('an administrator tells namesakes apart, and loads a complete copy for one of them', { skip }, async (t) => {
  const daemon = await Daemon.start({ 'console-directory': 'web/dist', 'sign-in-url': 'loopback' });
  const browser = await launch();
  t.after(() => browser.close().then(() => daemon.done()));
  const owner = JSON.parse(ctl(['sign-in-link', '--json', '--control', daemon.control]));
  ctl(['person', 'grant', owner.investigatorId, 'administrator', '--control', daemon.control]);
  const review = await Review.ready(daemon, 3);
  const namesakes = [new Caller(daemon), new Caller(daemon)] as const;
  for (const kim of namesakes) await body(kim.ask('PUT', '/v1/me', { body: { name: 'Kim Lee' } }));
  const members = [await review.member('reviewer'), await review.member('reviewer')];
  for (const jo of members) await body(jo.ask('PUT', '/v1/me', { body: { name: 'Jo Park' } }));
  const buffer = readFileSync(dump(review));
  const ada = await newProfile(browser);
  await ada.goto(owner.url);
  await click(ada, 'Sign in');
  await click(ada, 'Server');
  for (const { id } of namesakes)
    await sees(card(ada, 'People').getByRole('listitem').filter({ hasText: 'Kim Lee' }), `Account ${id.slice(0, 8)}`);

  const choose = (bytes: Buffer) =>
    ada
      .getByLabel('Complete copy')
      .setInputFiles({ name: 'a.evdump', mimeType: 'application/octet-stream', buffer: bytes });
  await choose(Buffer.from('TY  - JOUR'));
  await sees(ada, 'This is not a complete copy');
  await choose(buffer.subarray(0, -1));
  await sees(ada, 'cut short or damaged');
  await choose(buffer);
  await sees(ada, 'already exists here');
  deleteProject(review);
  await choose(buffer);
  await click(ada, 'Load the project');
  await sees(ada, 'or nobody could open it');
  for (const { id } of members) await sees(card(ada, 'Load a project'), `Jo Park (Member ${id.slice(0, 8)})`);
  const [stranger, lead] = namesakes;
  await card(ada, 'Load a project').getByLabel('Administrator').selectOption(lead.id);
  await audit(ada, 'server-load');
  await click(ada, 'Load the project');
  await sees(ada, 'is loaded. Its administrators');
  assert.equal((await body(lead.get(`${review.path}/studies`))).items.length, 3);
  assert.equal((await stranger.get(review.path)).status, 404);
  assert.deepEqual(faults, []);
});
