// The console takes the daemon's word for which corrected rows need no confirmation.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openKeys } from '../../web/src/rules/resolution.js';
import { keyOf } from '../../web/src/rules/tree.js';
import { Trial } from '../http/support/corrections.js';
import { Daemon } from '../http/support/daemon.js';
import { choose } from '../http/support/gold.js';

test('a choice that all now agree with is not open, however they spell the number', async (context) => {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const trial = await Trial.extracted(daemon, [
    { total: 40, dose: '1' },
    { total: 44, dose: '2' },
  ]);
  await trial.send('save', choose({ total: 40, dose: '3' }));
  for (const who of [0, 1]) await trial.enter(who, { total: 45, dose: '3.0' });
  const { rows, saved } = await trial.open();
  assert.deepEqual([...openKeys(rows, saved!)], [keyOf({ question: 'total' })]);
});
