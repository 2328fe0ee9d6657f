// A dismissal stores its finding's key, so no rename reopens it.
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { pooled } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { counts, Meanings } from './support/meaning.js';
import { withUnusableMedian } from './support/unusable.js';

const reason = 'Intended';

/** A review with one analysis, whose direction nobody has stated. */
async function withFinding(context: TestContext, options: Record<string, string> = {}) {
  const daemon = await Daemon.start(options);
  context.after(() => daemon.done());
  const study = { arms: ['Drug', 'Placebo'], tables: [counts({ listed: 'a' }, 20, 40)] };
  const made = await Meanings.of(daemon, [{ id: 'a', label: 'Death', outcome: { type: 'events' } }], [study]);
  await made.sortArms(['Drug'], ['Placebo']);
  const id = await made.analyse('Death', 'RR');
  const finding = async () =>
    ((await made.get('checks')) as Schemas['ReviewChecks']).findings.find(({ kind }) => kind === 'unclearDirection')!;
  async function rename(name: string) {
    const { version, definition } = (await pooled(made.review, id)).analysis;
    await made.post(`analyses/${id}`, { baseVersion: version, definition: { ...definition, name } });
  }
  return { made, finding, rename };
}

test('a dismissal outlasts the rename of its analysis', async (context) => {
  const { made, finding, rename } = await withFinding(context);
  const { id, key } = await finding();
  assert.equal(id, key);
  await made.post('checks/accept', { findingId: id, reason });
  await rename('Mortality');
  assert.match((await finding()).detail!, /^Mortality: /);
  assert.equal((await finding()).accepted?.reason, reason);
  await made.post('checks/reopen', { findingId: id });
  assert.equal((await finding()).accepted, undefined);
});

test('an open finding has its key as its id before the activation too', async (context) => {
  const { made, finding, rename } = await withFinding(context, { activation: 'hold' });
  const { id, key } = await finding();
  assert.equal(id, key);
  await made.post('checks/accept', { findingId: id, reason });
  await rename('Mortality');
  assert.deepEqual([(await finding()).id, (await finding()).accepted?.reason], [key, reason]);
});

test('a dismissal of unusable numbers covers only their fault and their arm', async (context) => {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const { made, finding } = await withUnusableMedian(daemon);
  const state = async () => [(await finding()).fact, (await finding()).accepted?.reason];
  await made.post('checks/accept', { findingId: (await finding()).id, reason });

  await made.renameArms(0, { Drug: 'Aspirin' });
  assert.deepEqual(await state(), ['Not converted in Aspirin: the median is outside its quartiles.', reason]);
  await made.correct(0, { median: { 10: '3' }, q3: { 9: '3' } });
  assert.deepEqual(await state(), ['Not converted in Aspirin: the quartiles or the range have no width.', undefined]);
  await made.correct(0, { median: { 8: '12' }, q3: { 3: '9' } });
  assert.deepEqual(await state(), ['Not converted in Placebo: the median is outside its quartiles.', undefined]);
});
