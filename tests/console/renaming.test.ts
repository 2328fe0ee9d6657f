// What a person picks keeps its meaning through renames and links.
import assert from 'node:assert/strict';
import { pooled } from '../http/support/analyses.js';
import { counts, Meanings, type Listed } from '../http/support/meaning.js';
import { click, sees } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

const listed = (id: string, label: string): Listed => ({
  id,
  label,
  outcome: { type: 'events', event: { name: 'the event', is: 'unwanted' } },
});

story('an outcome that is ticked before two names are swapped is the one that is saved', async () => {
  const tables = [counts({ listed: 'a' }, 20, 40), counts({ listed: 'b' }, 60, 30)];
  const outcomes = [listed('a', 'Death'), listed('b', 'Stroke')];
  const made = await Meanings.of(daemon, outcomes, [{ arms: ['Drug', 'Placebo'], tables }]);
  await made.sortArms(['Drug'], ['Placebo']);
  const id = await made.analyse('Death', 'RR', { name: 'Harms' });
  const page = await open(made.review.admin, `/projects/${made.review.project}/analyses/${id}`);
  await click(page, 'Edit');
  await page.getByRole('checkbox', { name: /^Stroke/ }).check();
  await page.getByRole('checkbox', { name: /^Death/ }).uncheck();

  await made.list([listed('a', 'Stroke'), listed('b', 'Death')]);
  await click(page, 'Save and show the plot');
  await sees(page, '2.00');

  const { analysis, rows } = await pooled(made.review, id);
  assert.deepEqual([analysis.definition.outcomes, Number(rows[0]!.estimate)], [['Death'], 2]);
});

story('a study that a link has left out is put back with one click', async () => {
  const trial = (drug: number) => ({ arms: ['Drug', 'Placebo'], tables: [counts({ listed: 'a' }, drug, 40)] });
  const made = await Meanings.of(daemon, [listed('a', 'Death')], [trial(20), trial(10), trial(4)]);
  const [, other, excluded] = made.review.studies as [string, string, string];
  await made.sortArms(['Drug'], ['Placebo']);
  const id = await made.analyse('Death', 'RR', { exclusions: [{ studyId: excluded, reason: 'Fabricated' }] });
  await made.post(`studies/${excluded}/link`, { mainReportId: other });
  const page = await open(made.review.admin, `/projects/${made.review.project}/analyses/${id}`);
  await sees(page, 'linked or merged with a report');

  await click(page, 'Put back');
  await sees(page, '0.25');
  assert.equal((await pooled(made.review, id)).rows.length, 2);
});
