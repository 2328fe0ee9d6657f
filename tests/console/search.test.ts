// A reviewer searches, and then tags, exports and screens the result.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Chain } from '../http/support/chain.js';
import { Daemon } from '../http/support/daemon.js';
import { body } from '../http/support/screening.js';
import { audit, click, download, faults, launch, MARKUP, newProfile, sees, skip } from './browser.js';

test('a search result is highlighted, tagged, exported and screened in turn', { skip }, async (t) => {
  const daemon = await Daemon.start({ 'console-directory': 'web/dist' }),
    browser = await launch();
  t.after(() => Promise.all([browser.close(), daemon.done()]));
  const chain = await Chain.ready(daemon, 1),
    { review, ben } = chain;
  const groups = ['adults', 'children', 'infants', ...Array.from({ length: 210 }, (_, n) => `rats, series ${n}`)];
  const { rows } = await review.addStudies(
    groups.map((group) => ({
      title: `Zinc for pneumonia in ${group}`,
      authors: 'Sørensen, B.; Lund, A.',
      year: 2020,
      journal: 'Lung Research',
      abstract: `Pneumonia remains a leading cause of admission to hospital in many countries. We randomised ${MARKUP} them to zinc or placebo.`,
    })),
  );
  await chain.screen(rows[1]!.studyId!, 'exclude');
  const page = await newProfile(browser),
    dialog = page.getByRole('dialog');
  const search = (query: string) =>
    page
      .getByRole('searchbox')
      .fill(query)
      .then(() => click(page, 'Search'));
  await page.goto(`${daemon.api}/app/#/projects/${review.project}/studies?token=${ben.token}`);
  await search('TITLE-ABS-KEY ( zinc ) AND NOT LANGUAGE ( german )');
  await sees(page, '214 studies have no language');
  await audit(page, 'search-warning');
  await search('zinc for pneumonia?');
  await sees(page, 'At character 19');
  await page.getByText('Search tips').click();
  await audit(page, 'search-error');
  await page.getByText('Search tips').click();
  await click(page, 'Find it as one phrase');
  await sees(page, /^213 studies$/);

  const list = /\/studies\?.*limit=500/;
  await page.route(list, (route) => route.fulfill({ json: { items: [], next: null, indexing: true } }));
  await click(page, 'Tag all');
  await sees(dialog, 'still being brought up to date');
  await page.unroute(list);
  await click(dialog, 'Try again');
  await dialog.locator('input[name=name]:focus').fill('Zinc trial');
  await audit(page, 'search-tag');
  await click(dialog, 'Apply to 213 studies');
  await sees(dialog, 'The tag is now on 213 studies.');
  await click(dialog, 'Close');
  await click(page, 'Export list');
  assert.equal((await download(page, dialog, 'CSV')).match(/,Zinc trial\r\n/g)?.length, 213);
  await click(dialog, 'Close');

  await search('title:zinc random* sorensen NOT rats');
  await sees(page, /^3 studies$/);
  await sees(page, 'in adults');
  assert.deepEqual(await page.locator('tr[data-index="0"] mark').allTextContents(), ['Zinc', 'randomised', 'Sørensen']);
  await audit(page, 'search-result');
  await click(page, 'Screen these');
  await sees(page, 'Hand-picked: 3 left');
  await audit(page, 'search-screening');
  await click(page, 'Include I');
  await sees(page, 'in infants');
  await click(page, 'Include I');
  await sees(page, 'Already decided, or taken by colleagues: 1 study.');
  await click(page, 'Undo U');
  await sees(page, 'in infants');
  const { items } = await body(ben.get(`${review.path}/studies?stage=${chain.abstracts.stage}&vote=include`));
  assert.deepEqual(
    items.map(({ id }: { id: string }) => id),
    [rows[0]!.studyId],
  );
  await click(page, 'Back to the list');
  await sees(page, /^3 studies$/);
  assert.deepEqual(faults, []);
});
