import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { until } from '../locks/cluster.js';
import { asOperator } from '../support/caller.js';
import { assertInTables, assertPurged, deleteProject, erasePerson, reviewWithSecrets } from '../support/erasure.js';
import { ctl, dataOf } from '../support/integrity.js';
import { leadsToAsk } from '../support/review.js';
import { onMongoDB, stop, testUpgrade, upgrade } from '../support/upgrade.js';

testUpgrade(
  'what an earlier release erased is purged without a request',
  { from: ['0.3.0', '0.4.0'], skip: onMongoDB },
  async ({ daemon }) => {
    const review = await reviewWithSecrets(daemon);
    leadsToAsk.delete(daemon); // she will be erased
    await erasePerson(review);
    deleteProject(review);
    await stop(daemon);
    assertInTables(daemon);
    await upgrade(daemon);
    await until(
      'the purge',
      async () => (await asOperator(daemon, 'GET', '/v1/operator/purge')).json.status === 'done',
    );
    assertPurged(daemon, `${dataOf(daemon)}/store`);
    assert.ok(existsSync(`${dataOf(daemon)}/upgrade-checkpoint`), 'an old erasure spares the checkpoint');
    ctl(['store', 'purge', '--control', daemon.control]);
    assertPurged(daemon);
  },
);
