// A finding's key changes when the finding is about something else, even if its kind, study and counts are the same.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { redefine } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { counts, Meanings } from './support/meaning.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const reviewOf = (arms: string[]) =>
  Meanings.of(
    daemon,
    [{ id: 'a', label: 'Death', outcome: { type: 'events' } }],
    [{ arms, tables: [counts({ listed: 'a' }, ...arms.map((_, at) => 20 + at))] }],
  );

async function keyOf(made: Meanings, wanted: string): Promise<string> {
  const { findings }: Schemas['ReviewChecks'] = await made.get('checks');
  return findings.find(({ kind, cause }) => kind === wanted || cause === wanted)!.key!;
}

test('a mixed comparison is about its arms, whatever their names', async () => {
  const made = await reviewOf(['Drug 1 mg', 'Drug 2 mg', 'Sham', 'Placebo']);
  const key = await keyOf(made, 'mixedComparison');
  await made.renameArms(0, { Sham: 'Acupuncture' });
  assert.equal(await keyOf(made, 'mixedComparison'), key);
});

test('a stale choice is about the chosen result', async () => {
  const made = await reviewOf(['Drug', 'Placebo']);
  await made.sortArms(['Drug'], ['Placebo']);
  const id = await made.analyse('Death', 'RR');
  async function keyAfterChoosing(result: string) {
    await redefine(made.review, id, { choices: [{ studyId: made.review.studies[0], results: [result] }] });
    return keyOf(made, 'staleChoice');
  }
  assert.notEqual(await keyAfterChoosing('One'), await keyAfterChoosing('Another'));
});
