// exports/values.json: the numbers of a review as flat lists.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { pooled } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { counts, Meanings, type Listed, type Table } from './support/meaning.js';
import { outsideResult } from './support/outside.js';
import { Rated } from './support/rated.js';
import { Published } from './support/versions.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

type Values = Schemas['ReviewValues'];
const valuesOf = ({ get }: Pick<Published, 'get'>, query = ''): Promise<Values> => get(`exports/values.json${query}`);
const ofKind = ({ results }: Values, kind: string) => results.filter((result) => result.kind === kind);
const countOf = ({ counts }: Values, id: string) => counts.find((count) => count.id === id);

test('a version and an earlier time keep their values after a change', async () => {
  const published = await Published.of(daemon, [30, 33, 36, 31, 32], { better: 'lower' });
  await Rated.of(published, { importantDifference: '5' });
  const source = { export: 'rows', analysisId: published.analysis };
  const estimate = { measure: 'Odds ratio', value: '0.7', lower: '0.5', upper: '0.9' };
  const { id } = await published.post('syntheses', { definition: { name: 'Network', outside: { source } } });
  const { data } = (await outsideResult(published.review, id)).outside!;
  const outside = {
    source: { ...source, dataId: data!.id, asOf: data!.asOf },
    estimate,
    method: 'We used R.',
    text: 'It agreed.',
  };
  await published.post(`syntheses/${id}`, { baseVersion: 1, definition: { name: 'Network', outside } });
  const version = await published.save('Submitted');
  const [first, fit] = [await valuesOf(published), (await pooled(published.review, published.analysis)).pooled!];
  const total = ofKind(first, 'total')[0]!;
  assert.deepEqual(
    [total.id, total.main, total.measure, total.estimate, total.lower, total.upper, total.i2, total.studies],
    [published.analysis, true, 'MD', fit.estimate, fit.interval.lower, fit.interval.upper, fit.i2, 5],
  );
  assert.deepEqual(
    ofKind(first, 'study').map((row) => row.estimate),
    ['-10', '-7', '-4', '-9', '-8'],
  );
  assert.equal(ofKind(first, 'prediction')[0]!.lower, fit.prediction!.lower);
  assert.deepEqual(
    ofKind(first, 'absolute').map(({ measure, estimate }) => [measure, estimate]),
    [
      ['comparator', '40'],
      ['difference', fit.estimate],
    ],
  );
  assert.equal(ofKind(first, 'outside')[0]!.upper, '0.9');
  assert.equal(first.conclusions[0]!.conclusion.certainty, 'high');
  assert.deepEqual([countOf(first, 'total_studies')!.unit, countOf(first, 'total_studies_ma')!.n], ['studies', 5]);

  await published.add(45);
  await published.redefine({ name: 'Renamed' });
  const later = await valuesOf(published);
  assert.deepEqual([ofKind(later, 'total')[0]!.studies, countOf(later, 'total_studies')!.n], [6, 6]);
  assert.deepEqual(
    first.results.filter(({ id, kind }) => kind !== 'model' && !later.results.some((each) => each.id === id)),
    [],
  );
  assert.deepEqual(await valuesOf(published, `?asOf=${first.asOf}`), first);
  assert.deepEqual({ ...(await valuesOf(published, `?version=${version}`)), asOf: first.asOf }, first);
});

test('a fragile total has the numbers of the other model, also in a version', async () => {
  const published = await Published.of(daemon, [25, 41]);
  const [other] = ofKind(await valuesOf(published, `?version=${await published.save('Fragile')}`), 'model');
  await published.redefine({ model: 'inverseVariance' });
  assert.equal(other!.upper, ofKind(await valuesOf(published), 'total')[0]!.upper);
});

test('sizes are given with and without rows that have no weight, and a renamed subgroup keeps its id', async () => {
  const death: Listed = {
    id: 'a',
    label: 'Death',
    outcome: { type: 'events', event: { name: 'death', is: 'unwanted' } },
  };
  const stroke = { ...death, id: 's', label: 'Stroke' };
  const trial = (...tables: Table[]) => ({ arms: ['Drug', 'Placebo'], tables });
  const both = trial(counts({ listed: 'a' }, 20, 30), counts({ listed: 's' }, 5, 20));
  const made = await Meanings.of(daemon, [death, stroke], [both, both, trial(counts({ listed: 'a' }, 0, 0))]);
  await made.sortArms(['Drug'], ['Placebo']);
  await made.analyse('Death', 'RR', { outcomes: ['Death', 'Stroke'], subgroupsWithin: 'outcome' });
  const { id: version } = await made.post('versions', { name: 'First' });
  await made.list([{ ...death, label: 'Mortality' }, stroke]);
  const [then, now] = [await valuesOf(made, `?version=${version}`), await valuesOf(made)];
  const renamed = ofKind(now, 'subgroup').find(({ name }) => name.endsWith(', Mortality'))!;
  const { studies, participants, events, allStudies, allParticipants, allEvents } = renamed;
  assert.deepEqual([studies, participants, events], [2, '400', '100']);
  assert.deepEqual([allStudies, allParticipants, allEvents], [3, '600', '100']);
  const ids = ({ results }: Values) => results.map(({ id }) => id).sort();
  assert.deepEqual(ids(then), [...new Set(ids(now))]);
});

test('a frozen report is recomputed, and other versions are refused', async () => {
  const published = await Published.of(daemon, [30, 33]);
  const { admin, path, project } = published.review;
  const { id } = await published.post('prisma/reports', { name: 'Frozen' });
  assert.equal(ofKind(await valuesOf(published, `?version=${id}`), 'total')[0]!.studies, 2);
  await admin.refused('NotFound', 'GET', `${path}/exports/values.json?version=${project}`);
  await admin.refused('Malformed', 'GET', `${path}/exports/values.json?version=${id}&asOf=2020-01-01`);
  assert.deepEqual((await valuesOf(published, '?asOf=2020-01-01')).results, []);
});
