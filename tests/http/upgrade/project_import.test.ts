// A RevMan review that a release imported has an outcome for each analysis.
import assert from 'node:assert/strict';
import { estimatesOf, importFile, revManFile } from '../support/revman.js';
import { since, testUpgrade, upgrade } from '../support/upgrade.js';

testUpgrade(
  'a new trial under the name of another comparison’s outcome is a finding',
  { from: since('0.6.0') },
  async ({ daemon }) => {
    const file = revManFile([
      { drug: 'Aspirin', rows: { Aas: [10, 20] } },
      { drug: 'Heparin', rows: { Cole: [8, 10] } },
    ]);
    const { results, addTrial } = await importFile(daemon, file);
    await addTrial('Heparin', [4, 10]);
    await upgrade(daemon);
    const found = await results();
    assert.deepEqual(estimatesOf(found), [0.5, 0.8]);
    assert.deepEqual(
      found.map(({ studies }) => studies.filter(({ needsAttention }) => needsAttention).map(({ reason }) => reason)),
      [[], ['otherOutcome']],
    );
  },
);
