// The record of results that Move in did not take, on a store that the previous release also writes.
import assert from 'node:assert/strict';
import { External } from '../support/adoption.js';
import { pooled } from '../support/analyses.js';
import { approve } from '../support/gold.js';
import { Meanings } from '../support/meaning.js';
import { compatible, replace, testUpgrade, upgrade, verified } from '../support/upgrade.js';

const FILE = [
  'Study,Arm,Outcome,Time,Median,Q1,Q3,n',
  'Berg 2020,Drug,Pain,1 year,5,3,8,40',
  'Berg 2020,Placebo,Pain,1 year,6,3,8,40',
];
const ANSWERS = ['control=Placebo', 'direction=lower', 'design=parallel', 'unreadable=skip'];

for (const adopter of ['this build', 'the release'])
  testUpgrade(`skipped medians are loaded, and adopted by ${adopter}`, { from: compatible }, async ({ daemon }) => {
    const released = daemon.released;
    await upgrade(daemon);
    const meanings = await Meanings.of(daemon, [{ id: 'pain', label: 'Pain', outcome: { type: 'meanSd' } }], []);
    const { review, reviewer } = meanings;
    await review.addStudies([{ title: 'A trial', authors: 'Berg', year: 2020 }]);
    const external = await External.ofForm(review);
    await external.load(FILE, `reviewer=${reviewer.id}`, ...ANSWERS.map((answer) => `answer=${answer}`));

    if (adopter === 'this build') await external.adopt();
    await replace(daemon, released);
    if (adopter === 'the release') await external.adopt();
    await approve(review);
    await meanings.sortArms(['Drug'], ['Placebo']);
    const analysis = await meanings.analyse('Pain', 'MD');
    await verified(review);

    await upgrade(daemon);
    const [study] = (await pooled(review, analysis)).studies;
    assert.equal(study!.reason, 'notTaken');
    await verified(review);
  });
