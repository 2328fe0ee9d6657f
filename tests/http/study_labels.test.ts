// A label that a saved version printed stays with its trial. test_study_label.c has the rule's cases.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { External } from './support/adoption.js';
import { pooled } from './support/analyses.js';
import { fileOf } from './support/bulk.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { cells, exported } from './support/results.js';
import { importFile } from './support/revman.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';
import { labels, Published } from './support/versions.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

async function addNamesake(published: Published, mean: number): Promise<string> {
  await published.review.addStudies([{ title: `Trial with a mean of ${mean}`, authors: 'Lund, A.', year: 2020 }]);
  return published.include(published.review.studies.at(-1)!, mean);
}

async function withNamesakes(): Promise<[Published, string, string]> {
  const published = await Published.of(daemon, [36]);
  return [published, await addNamesake(published, 31), await addNamesake(published, 32)];
}

const plotted = async ({ review, analysis }: Published) => labels((await pooled(review, analysis)).rows).slice(1);

test('an update gives the label of a dropped trial to no other', async () => {
  const [published, first, second] = await withNamesakes();
  const version = await published.save('Published');
  await published.post('update', { versionId: version });
  await published.exclude(first);
  const third = await addNamesake(published, 33);

  assert.deepEqual(await plotted(published), ['Lund 2020b', 'Lund 2020c']);
  const results = await exported(published.review, 'results.csv');
  assert.deepEqual([...new Set(cells(results, 'study', 'study_id'))].slice(1), [
    `Lund 2020b|${second}`,
    `Lund 2020c|${third}`,
  ]);
  const changes = await published.changes(version);
  assert.deepEqual(labels([...changes.dropped, ...changes.added]), ['Lund 2020a: Not randomised', 'Lund 2020c']);

  const { items }: Schemas['FlowStudyPage'] = await published.get('prisma/studies?count=dropped_studies');
  assert.deepEqual(
    items.map(({ label }) => label),
    ['Lund 2020a'],
  );
  assert.match(JSON.stringify((await published.get('prisma')).flow), /: Lund 2020a\./);

  await published.save('Update');
  await published.exclude(second);
  await addNamesake(published, 34);
  assert.deepEqual(await plotted(published), ['Lund 2020c', 'Lund 2020d']);
  await verified(published.review);
});

test('without a saved version, the letters follow the studies that are included now', async () => {
  const [published, first] = await withNamesakes();
  await published.exclude(first);
  assert.deepEqual(await plotted(published), ['Lund 2020']);
});

test('a study that is moved in does not get the label of an imported one', async () => {
  const imported = [
    'Study,Title,Outcome,Cases,N',
    'Lund 2020a,Walking after surgery,Falls,1,20',
    'Lund 2020b,Bed rest at home,Falls,2,20',
  ];
  const { review, get } = await importFile(daemon, imported.join('\n'));
  const { id, definition }: Schemas['Analysis'] = (await get('/analyses')).items[0];
  const external = await External.ofForm(review, definition.formId);
  const file = fileOf(
    'Study ID,Title,Authors,Year,DOI\nLund 2020b,Vitamins for children with asthma,"Lund, Z",2020,10.1000/new',
  );
  const added = await body(review.admin.finish(external.loadPath('importMissing=true', 'addSimilar=true'), file));
  assert.equal(added.counts.added, 1);
  assert.deepEqual(
    (await pooled(review, id)).studies.map(({ label }) => label),
    ['Lund 2020a', 'Lund 2020b', 'Lund 2020c'],
  );
});
