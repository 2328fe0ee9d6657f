// From the list on the server page to a lead's results without the retracted trial.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { until } from '../../http/locks/cluster.js';
import type { Schemas } from '../../http/support/caller.js';
import { Daemon } from '../../http/support/daemon.js';
import { ctl } from '../../http/support/integrity.js';
import { loadRetractions, retractionFile } from '../../http/support/retractions.js';
import { Published } from '../../http/support/versions.js';
import { attach, audit, card, click, faults, launch, MARKUP, newProfile, sees, skip } from '../browser.js';

test('a server administrator loads the list, and a lead sees what it changes', { skip }, async (t) => {
  const daemon = await Daemon.start({ 'console-directory': 'web/dist', 'sign-in-url': 'loopback' }),
    browser = await launch();
  t.after(() => browser.close().then(() => daemon.done()));
  const control = (...words: string[]) => JSON.parse(ctl([...words, '--json', '--control', daemon.control]));
  const published = await Published.of(daemon, [30, 40, 39], { model: 'inverseVariance' }),
    { project, admin } = published.review;
  await published.save(`Published ${MARKUP}`);
  const lead = await newProfile(browser);
  await lead.goto(`${daemon.api}/app/#/projects/${project}/retractions?token=${admin.token}`);
  await sees(lead, 'This server has no list of retractions');

  const ada = await newProfile(browser),
    owner = control('sign-in-link'),
    file = retractionFile([{ doi: `10.1000/${project}.0` }, {}]);
  control('person', 'grant', owner.investigatorId, 'administrator');
  await ada.goto(owner.url);
  await click(ada, 'Sign in');
  await click(ada, 'Server');
  await sees(ada, 'No list is loaded');
  const list = card(ada, 'Retractions');
  await attach(list, 'cut.csv', file.slice(0, -9));
  await click(ada, 'Load the list');
  await sees(ada, 'The file ends in the middle of row 3');
  await attach(list, 'retraction_watch.csv', file);
  await click(ada, 'Load the list');
  await sees(ada, 'Loaded: 1 new notice, 0 changed.');
  await sees(ada, 'The list has 2 notices');
  await audit(ada, 'server-retractions');

  await until('the notice', async () =>
    (await published.get('inbox')).items.some(({ retraction }: Schemas['NoticeView']) => retraction),
  );
  await lead.goto(`${daemon.api}/app/#/projects/${project}/inbox`);
  await click(lead.getByRole('listitem').filter({ hasText: 'has been retracted' }), 'Open');
  await sees(lead, 'Author0 2000: retracted');
  await sees(lead, `In “Published ${MARKUP}”`);
  assert.match(await lead.getByRole('row').nth(1).innerText(), /−3\.67 .*−0\.50 /s);
  await audit(lead, 'retractions');
  assert.deepEqual(faults.splice(0), []);
});

test('a lead confirms a match by title, and sees the result without both retracted trials', { skip }, async (t) => {
  const daemon = await Daemon.start({ 'console-directory': 'web/dist' }),
    browser = await launch();
  t.after(() => browser.close().then(() => daemon.done()));
  const published = await Published.of(daemon, [30, 32, 39], { model: 'inverseVariance' }),
    { project, admin, studies } = published.review;
  const title = 'Honey for coughs in young children';
  await published.post(`studies/${studies[1]}/correction`, { metadataVersion: 0, set: { title }, clear: ['doi'] });
  await loadRetractions(daemon, retractionFile([{ doi: `10.1000/${project}.0` }, { title, doi: '10.5555/honey' }]));
  await until('the match', async () => (await published.get('retractions')).matches !== undefined);

  const lead = await newProfile(browser);
  await lead.goto(`${daemon.api}/app/#/projects/${project}/retractions?token=${admin.token}`);
  await sees(lead, 'The retracted paper with this title: Anna Lund, Cough');
  await audit(lead, 'retraction-match');
  await click(lead, 'Yes, mark it as retracted');
  await sees(lead, 'Left out: Author0 2000, Author1 2001.');
  assert.match(await lead.getByRole('row').nth(1).innerText(), /−6\.33 .*−1\.00 .*now includes 0/s);
  await audit(lead, 'retractions-together');
  await lead.getByRole('row').nth(1).getByRole('link').click();
  await sees(lead, 'Without both studies with a retracted report (Author0 2000 and Author1 2001)');
  assert.deepEqual(faults.splice(0), []);
});
