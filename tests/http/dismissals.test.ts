// A dismissal stores its finding's key, so no rename reopens it.
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { pooled } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { counts, Meanings } from './support/meaning.js';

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
