// A result that Move in leaves out is stored as not taken, and is no sign of reporting bias.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { External } from './support/adoption.js';
import { pooled } from './support/analyses.js';
import { Daemon } from './support/daemon.js';
import { approve } from './support/gold.js';
import { summaryOf } from './support/grade.js';
import { Meanings, type Listed } from './support/meaning.js';
import { merge } from './support/merging.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const PAIN: Listed = { id: 'pain', label: 'Pain', outcome: { type: 'meanSd', direction: 'lower' } };
const SLEEP: Listed = { id: 'sleep', label: 'Sleep', outcome: { type: 'meanSd', direction: 'lower' } };
const HEADER = 'Study,Arm,Outcome,Time,Mean,SD,Median,Q1,Q3,n';
const ANSWERS = ['control=Placebo', 'direction=lower', 'design=parallel', 'unreadable=skip'];
const [MEANS, MEDIANS, UNREADABLE] = ['5,2,,,', ',,5,3,8', 'about five,2,,,'];

const rows = (study: string, outcome: string, numbers: string) =>
  ['Drug', 'Placebo'].map((arm) => `${study} 2020,${arm},${outcome},1 year,${numbers},40`);

/** The form has no question for a median. Each file is loaded into one stage, which is then adopted. */
async function movedIn(authors: string[], ...files: string[][]): Promise<Meanings> {
  const meanings = await Meanings.of(daemon, [PAIN, SLEEP], []);
  const { review, reviewer } = meanings;
  await review.addStudies(authors.map((author) => ({ title: `Trial of ${author}`, authors: author, year: 2020 })));
  const external = await External.ofForm(review);
  for (const file of files)
    await external.load([HEADER, ...file], `reviewer=${reviewer.id}`, ...ANSWERS.map((answer) => `answer=${answer}`));
  await external.adopt();
  return meanings;
}

async function analysePain(meanings: Meanings): Promise<string> {
  await approve(meanings.review);
  await meanings.sortArms(['Drug'], ['Placebo']);
  return meanings.analyse('Pain', 'MD');
}

const reasonsOf = async ({ review }: Meanings, analysis: string) =>
  (await pooled(review, analysis)).studies.map(({ label, reason }) => `${label}: ${reason ?? 'pooled'}`);

test('skipped medians and unreadable cells are not counted as not reported, also after a rename', async () => {
  const meanings = await movedIn(
    ['Ames', 'Berg', 'Cole', 'Dahl'],
    [
      ...rows('Ames', 'Pain', MEANS),
      ...rows('Berg', 'Pain', MEDIANS),
      ...[...rows('Cole', 'Pain', UNREADABLE), ...rows('Cole', 'Sleep', MEANS)],
      ...rows('Dahl', 'Sleep', MEANS),
    ],
  );
  const { review } = meanings;
  const pain = await analysePain(meanings);
  const expected = ['Ames 2020: pooled', 'Berg 2020: notTaken', 'Cole 2020: notTaken', 'Dahl 2020: notReported'];
  assert.deepEqual(await reasonsOf(meanings, pain), expected);
  const manuscript = await review.admin.get(`${review.path}/exports/manuscript.md`);
  assert.match(manuscript.text, /no result for the analysed outcome in 1 included study/);
  await meanings.post('grade-tables', { definition: (await summaryOf(review)).proposals[0]!.definition });
  const findings = JSON.stringify(await summaryOf(review));
  assert.match(findings, /without a result for this outcome: Dahl 2020\./);

  const sleep = await meanings.analyse('Sleep', 'MD');
  assert.equal((await reasonsOf(meanings, sleep))[1], 'Berg 2020: notReported');

  await meanings.list([{ ...PAIN, label: 'Pain at rest' }, SLEEP]);
  assert.deepEqual(await reasonsOf(meanings, pain), expected);
  await verified(review);
});

test('a second file that adds only skipped results is recorded, and a merge keeps the record', async () => {
  const meanings = await movedIn(
    ['Ames', 'Berg'],
    [...rows('Ames', 'Pain', MEANS), ...rows('Berg', 'Sleep', MEANS)],
    rows('Berg', 'Pain', MEDIANS),
  );
  const { review } = meanings;
  await review.addStudies([{ title: 'The full report', authors: 'Berg', year: 2021 }]);
  await merge(review, review.studies[1]!, review.studies[2]!);
  const pain = await analysePain(meanings);
  assert.deepEqual(await reasonsOf(meanings, pain), ['Ames 2020: pooled', 'Berg 2021: notTaken']);
  await verified(review);
});
