// The n of an arm and the marks of an answer, which the previous release's console stored in notes.
import assert from 'node:assert/strict';
import { activate } from '../support/activation.js';
import { COPY, SIZE, SizedTrial, valuesOf, withOldNotes } from '../support/arm_sizes.js';
import { compatible, replace, testUpgrade, verified } from '../support/upgrade.js';

testUpgrade('marks survive going back, and a final arm has its chosen n', { from: compatible }, async ({ daemon }) => {
  const released = daemon.released!;
  const trial = await SizedTrial.of(daemon, 2);
  const ada = await trial.extract(withOldNotes(300));
  await trial.extract(withOldNotes(285));
  const deaths = async () => (await trial.session(ada)).answers.find(({ value }) => value === 30)!;

  await replace(daemon, null, { activation: 'hold' });
  const { question, path, revision: baseRevision } = await deaths();
  await trial.complete(ada, [{ question, path, value: 30, baseRevision, marks: { doubts: ['Which week?'] } }]);
  await trial.choose(285);

  await replace(daemon, released);
  assert.equal((await deaths()).notes, 'To check: Which week?');
  await verified(trial.review);
  assert.equal(await trial.ratio(), '0.53');

  await replace(daemon, null, { activation: 'hold' });
  await activate(daemon);
  assert.deepEqual((await deaths()).marks, { doubts: ['Which week?'] });
  await trial.publish({ policy: { completed: 'keepCounted' } });
  const { answers } = await trial.gold();
  assert.deepEqual(valuesOf(answers, SIZE), [285]);
  assert.deepEqual(answers.find(({ question, value }) => question === 'participants' && value === 285)!.marks, COPY);
  assert.equal(await trial.ratio(), '0.53');
  await verified(trial.review);
});
