// "Not specified" stands for a missing time. Anywhere else it is a name like any other.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pooled } from './support/analyses.js';
import { Daemon } from './support/daemon.js';
import { counts, Meanings } from './support/meaning.js';

test('a result is shown without its unstated time, but with a scale that is called the same', async (context) => {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const table = { ...counts({ listed: 'a', scale: 'Not specified' }, 20, 40), time: 'Not specified' };
  const outcomes = [{ id: 'a', label: 'Death', outcome: { type: 'events' } }] as const;
  const made = await Meanings.of(daemon, [...outcomes], [{ arms: ['Drug', 'Placebo'], tables: [table] }]);
  await made.sortArms(['Drug'], ['Placebo']);
  const id = await made.analyse('Death', 'RR', { times: ['Not specified'] });
  const { result, shownAs } = (await pooled(made.review, id)).rows[0]!.sources![0]!;
  assert.equal(result, 'Death, Not specified, events, Not specified');
  assert.equal(shownAs, 'Death, events, Not specified');
});
