// A dismissal stores its finding's key, so no rename reopens it. A project from before the activation keeps its old ids too.
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { pooled } from './support/analyses.js';
import { asOperator, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { counts, Meanings } from './support/meaning.js';
import { body } from './support/screening.js';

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
  return { daemon, made, finding, rename };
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

test('before the activation a dismissal is stored under the old id, and the key leads there', async (context) => {
  const { daemon, made, finding, rename } = await withFinding(context, { activation: 'hold' });
  const { id, key } = await finding();
  assert.notEqual(id, key);
  await made.post('checks/accept', { findingId: id, key, reason });
  await rename('Mortality');
  assert.deepEqual([(await finding()).id, (await finding()).accepted?.reason], [id, reason]);

  // This is all that the last release deletes.
  await made.post('checks/reopen', { findingId: id });
  const reopened = await finding();
  assert.deepEqual([reopened.key, reopened.accepted], [key, undefined]);

  await body(asOperator(daemon, 'POST', '/v1/operator/upgrade/activation'));
  assert.equal((await finding()).id, reopened.id, 'the activation changes no id');
  await made.post('checks/accept', { findingId: reopened.id, reason: 'By its old id' });
  assert.deepEqual([(await finding()).id, (await finding()).accepted?.reason], [reopened.id, 'By its old id']);
  await made.post('checks/reopen', { findingId: reopened.id });
  await made.post('checks/accept', { findingId: key, reason: 'By its key' });
  await rename('Deaths');
  assert.deepEqual([(await finding()).id, (await finding()).accepted?.reason], [key, 'By its key']);
});
