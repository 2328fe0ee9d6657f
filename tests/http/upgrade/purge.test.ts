import { until } from '../locks/cluster.js';
import { asOperator } from '../support/caller.js';
import { assertInTables, assertPurged, deleteProject, erasePerson, reviewWithSecrets } from '../support/erasure.js';
import { onMongoDB, testUpgrade, upgrade } from '../support/upgrade.js';

testUpgrade(
  'what an earlier release erased is purged without a request',
  { from: ['0.3.0', '0.4.0'], skip: onMongoDB },
  async ({ daemon }) => {
    const review = await reviewWithSecrets(daemon);
    await erasePerson(review);
    deleteProject(review);
    assertInTables(daemon);
    await upgrade(daemon);
    await until(
      'the purge',
      async () => (await asOperator(daemon, 'GET', '/v1/operator/purge')).json.status === 'done',
    );
    assertPurged(daemon);
  },
);
