// Correcting final answers: reasons, and which results are marked. The rule itself is in tests/unit.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { Amending } from './support/amending.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { cells, exported } from './support/results.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const at = (time: string, more = {}) => ({ name: `Pain at ${time}`, times: [time], window: undefined, ...more });
const differs = (names: string) => `goldOutdated: A reviewer’s later answer differs: ${names}.`;
const UNDISPUTED = 'goldOutdated: An extraction or the form has changed since the study was finalised.';

for (const [team, target] of [
  ['a team of one', 1],
  ['a pair', 2],
] as const) {
  test(`in ${team}, a changed answer marks the rows and changes no number`, async () => {
    const made = await Amending.of(daemon, target);
    const byAge = at('12 weeks', { name: 'By age', subgroupQuestionId: 'children' });
    const analyses = await made.analyse(at('8 weeks'), at('12 weeks'), byAge);
    const plots = () => Promise.all(analyses.map((id) => made.plotted(id)));

    await made.change('registration', 'NCT01234567');
    assert.equal((await made.gold()).state, 'outdated');
    assert.deepEqual(await plots(), ['disputed', 'disputed', 'disputed']);
    assert.deepEqual(await made.effects(), ['31?', '32?', '33', '34']);
    assert.deepEqual(await made.findings(), [differs('Registration')]);

    await made.change('children', true, false);
    await made.change('mean', '30', '31');
    assert.deepEqual(await plots(), ['disputed', 'disputed', 'disputed']);
    assert.deepEqual(await made.effects(), ['31?', '32?', '33', '34']);
    assert.deepEqual(cells(await exported(made.review, 'left-out.csv'), 'reason'), ['noJudgement', 'noJudgement']);
    assert.deepEqual(await made.findings(), [differs('In children; Registration; mean, Drug, Result, 8 weeks, Pain')]);
  });

  test(`in ${team}, a correction with a reason raises no finding, and the changes print the reason`, async () => {
    const made = await Amending.of(daemon, target);
    const [early] = (await made.analyse(at('8 weeks'), at('12 weeks'))) as [string];
    const version = await body(made.review.admin.post(`${made.review.path}/versions`, { name: 'Submitted' }));
    const corrections = async () => {
      const changes: Schemas['ReviewChanges'] = await made.get(`versions/${version.id}/changes`);
      return changes.corrections.map(({ after, reason }) => `${after?.value}: ${reason}`).sort();
    };

    await made.finalise({ from: '31', value: '13', reason: 'Swapped digits.' });
    assert.deepEqual(await made.findings(), []);
    assert.equal((await made.gold()).correctionReason, 'Swapped digits.');

    await made.change('registration', 'NCT01234567');
    assert.deepEqual(await corrections(), ['13: Swapped digits.']);
    await made.finalise({ from: '32', value: '23', reason: 'Table 2 has it.' });
    assert.deepEqual(await made.findings(), []);
    assert.deepEqual(await corrections(), ['13: Swapped digits.', '23: Table 2 has it.']);

    await made.change('mean', '13', '31');
    assert.equal(await made.plotted(early), 'plotted');
    assert.deepEqual(await made.findings(), [UNDISPUTED]);

    for (const reviewer of made.reviewers) await made.change('mean', '35', '32', reviewer);
    assert.deepEqual(await made.findings(), [differs('mean, Drug, Result, 12 weeks, Pain')]);
    await verified(made.review);
  });
}

test('of a renamed arm, only the corrected number is a correction', async () => {
  const made = await Amending.of(daemon, 1);
  await made.analyse(at('8 weeks'));
  const version = await body(made.review.admin.post(`${made.review.path}/versions`, { name: 'Submitted' }));
  await made.change('arm', 'Aspirin', 'Drug');
  await made.finalise({ from: '31', value: '13', reason: 'Swapped digits.' });
  const { corrections }: Schemas['ReviewChanges'] = await made.get(`versions/${version.id}/changes`);
  assert.deepEqual(
    corrections.map(({ arm, before, after }) => `${arm}: ${before?.value ?? 'none'} > ${after?.value ?? 'none'}`),
    ['Aspirin: 31 > 13'],
  );
});

test('a correction without a reason is a finding until it is finalised with one', async () => {
  const made = await Amending.of(daemon, 2);
  await made.finalise({ from: '31', value: '13' });
  assert.deepEqual(await made.findings(), ['goldDiffers']);
  await made.finalise({ from: 'no other', value: '', reason: 'Swapped digits.' });
  assert.deepEqual(await made.findings(), []);
});

test('the mark goes when the reviewer restores her answer, and a query marks the same rows', async () => {
  const made = await Amending.of(daemon, 2);
  const window = { from: '6 weeks', to: '14 weeks', preferred: '12 weeks' };
  const [analysis] = (await made.analyse({ times: [], window })) as [string];
  await made.change('mean', '30', '32');
  assert.equal(await made.plotted(analysis), 'disputed');
  await made.change('mean', '32', '30');
  assert.equal(await made.plotted(analysis), 'plotted');
  assert.deepEqual(await made.effects(), ['31', '32', '33', '34']);

  const { revision } = (await made.gold()).answers.find(({ value }) => value === '32')!;
  await body(made.review.admin.post(`${made.task}/queries`, { revision, message: 'Is this right?' }));
  assert.deepEqual(await made.effects(), ['31?', '32?', '33', '34']);
  assert.deepEqual(await made.findings(), ['goldQueried: Queried: mean, Drug, Result, 12 weeks, Pain.']);
  const { findings } = await body(made.review.admin.get(`${made.review.path}/checks`));
  assert.equal(findings.find(({ kind }: any) => kind === 'goldQueried').fact, 'Queried: mean, Drug, 12 weeks, Pain.');
});
