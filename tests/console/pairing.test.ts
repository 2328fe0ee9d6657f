// "Same as" in a comparison whose study has final answers: the console's rule against the daemon.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { Differences } from '../../web/src/pages/conflicts/differences.js';
import { choose, openKeys, type Resolution, type Row } from '../../web/src/rules/resolution.js';
import { keyOf, type Question } from '../../web/src/rules/tree.js';
import { GROUPS, Trial, twoTimes } from '../http/support/corrections.js';
import { Daemon } from '../http/support/daemon.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

/** All say 30 and 40. The final answers have `corrected` in place of 30, and then the group gets these names. */
async function renamedAfterCorrection(names: string[], corrected: number | undefined): Promise<Trial> {
  const trial = await Trial.extracted(
    daemon,
    names.map(() => twoTimes('Pain', 30)),
    GROUPS,
  );
  const row = (await trial.open()).rows.find(({ values }) => values[0]!.value === 30)!;
  assert.deepEqual(await trial.send('complete', choose({ answers: [] }, row, corrected)), []);
  for (const [who, name] of names.entries()) if (name !== 'Aspirin') await trial.enter(who, { 'arm=1': name });
  return trial;
}

async function current(trial: Trial): Promise<{ rows: Row[]; resolution: Resolution }> {
  const { rows, draft, saved, inputEtag } = await trial.open();
  return { rows, resolution: { answers: [], ...(draft ?? saved), inputEtag } };
}

/** One click. Each pair is written "name=name". */
async function pairArms(trial: Trial, pairs: string[]): Promise<void> {
  const { rows, resolution } = await current(trial);
  const armOf = (name: string) =>
    rows.find(({ question, values }) => question === 'arm' && values.some(({ value }) => value === name))!;
  const differences = new Differences(GROUPS as Question[], rows, trial.reviewers.length);
  const final = new Set((await trial.gold()).answers.map(keyOf));
  const arms = pairs.map((pair) => pair.split('=').map(armOf) as [Row, Row]);
  assert.deepEqual(await trial.send('draft', differences.pairAll(resolution, arms, final)), []);
}

/** Keeps every choice that the comparison asks about again. */
async function finalise(trial: Trial): Promise<void> {
  const { rows, resolution } = await current(trial);
  const confirmed = [...resolution.answers, ...(resolution.withdrawn ?? [])].map(({ question, path }) => ({
    question,
    path,
  }));
  assert.deepEqual([...openKeys(rows, { ...resolution, confirmed })], []);
  assert.deepEqual(await trial.send('complete', { ...resolution, confirmed }), []);
}

for (const clicks of [
  [['Aspirin=ASA', 'Drug=ASA']],
  [['Drug=ASA', 'Aspirin=ASA']],
  [['Drug=ASA'], ['Aspirin=ASA']],
  [['Drug=ASA'], ['ASA=Aspirin']],
  [['Aspirin=ASA'], ['ASA=Drug']],
])
  test(`three names become one group that keeps its correction: ${clicks.join(', then ')}`, async () => {
    const trial = await renamedAfterCorrection(['Aspirin', 'ASA', 'Drug'], 33);
    for (const pairs of clicks) await pairArms(trial, pairs);
    await finalise(trial);
    assert.deepEqual(await trial.published('n'), [33, 40]);
    assert.equal((await trial.published('arm')).length, 1);
  });

for (const pair of ['Aspirin=ASA', 'ASA=Aspirin'])
  test(`a number that was removed from the final answers stays removed: ${pair}`, async () => {
    const trial = await renamedAfterCorrection(['Aspirin', 'ASA'], undefined);
    await pairArms(trial, [pair]);
    await finalise(trial);
    assert.deepEqual(await trial.published('n'), [40]);
  });
