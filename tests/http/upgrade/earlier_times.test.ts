// Results and exports as of each publication are those that the release gave at that time.
import assert from 'node:assert/strict';
import { assertKeepsCells } from '../support/added_columns.js';
import { confirm, pooled } from '../support/analyses.js';
import type { Caller, Schemas } from '../support/caller.js';
import { approve, choose, reconcile, taskPath } from '../support/gold.js';
import { counts, Meanings, type Listed } from '../support/meaning.js';
import { republish } from '../support/publishing.js';
import { complete, exported } from '../support/results.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { since, testUpgrade, upgrade, verified } from '../support/upgrade.js';

const now = async (review: Review): Promise<string> =>
  JSON.parse(await exported(review, 'manifest.json', '?gold=true')).cut.asOf;

const numbersOf = ({ rows, pooled: total }: Schemas['AnalysisResult']) => ({
  rows: rows.map(({ studyId, estimate, interval, weight }) => [studyId, estimate, interval, weight]),
  total: [total?.estimate, total?.interval],
});

const questions: Schemas['QuestionInput'][] = [
  { id: 'arm', label: 'Arms', kind: 'unit', measures: 'arm' },
  { id: 'control', label: 'Control?', kind: 'boolean', unit: 'arm', measures: 'control' },
  { id: 'n', label: 'Size', kind: 'integer', unit: 'arm', measures: 'participants' },
  { id: 'deaths', label: 'Deaths', kind: 'integer', unit: 'arm', measures: 'events' },
];

const trial = (deaths: number) => ({
  arm: {
    instances: [
      { arm: 'Drug', control: false, n: 100, deaths },
      { arm: 'Placebo', control: true, n: 100, deaths: 40 },
    ],
  },
});

/** The reviewer corrects a number of the first study, and the lead publishes it. */
async function correct(review: Review, reviewer: Caller, from: number, to: number): Promise<void> {
  const { versionId, answers } = await body(reviewer.get(review.session()));
  const { question, path, revision } = answers.find(({ value }: { value: unknown }) => value === from);
  const changes = { baseVersion: versionId, answers: [{ question, path, value: to, baseRevision: revision }] };
  await body(reviewer.post(`${review.session()}/complete`, review.body({}, changes)));
  await reconcile(review.admin, taskPath(review), choose({}));
}

testUpgrade(
  'exports and a plot as of every publication stay as they were',
  { from: since('0.2.0'), fromEach: true, timeout: 120_000 },
  async ({ daemon, release }) => {
    const hasMeasures = since('0.3.0').includes(release);
    const asked = hasMeasures ? questions : questions.map((question) => ({ ...question, measures: undefined }));
    const tables = ['answers.csv?gold=true&', 'answers-long.csv?gold=true&', ...(hasMeasures ? ['effects.csv?'] : [])];
    const review = await Review.create(daemon);
    await review.addForm({ target: 1 }, asked);
    const reviewer = await review.member('reviewer');
    async function publishTrial(deaths: number, formVersion = 1): Promise<void> {
      await review.addStudies([{ title: `Trial ${deaths}`, authors: 'Berg A', year: 2000 + deaths }]);
      await complete(review, reviewer, review.studies.at(-1)!, trial(deaths), formVersion);
      await approve(review);
    }
    await publishTrial(20);
    const analysis = since('0.5.0').includes(release) ? await confirm(review) : undefined;
    const read = async (asOf: string) => ({
      asOf,
      files: await Promise.all(tables.map((table) => exported(review, `${table}asOf=${asOf}`))),
      plot: analysis && numbersOf(await pooled(review, analysis, `?asOf=${asOf}`)),
    });
    const publications = [
      () => publishTrial(10),
      () => correct(review, reviewer, 20, 25),
      () =>
        republish(review, [...asked, { id: 'funded', label: 'Funded?', kind: 'boolean' }], {
          policy: { completed: 'keepCounted' },
        }),
      () => publishTrial(30, 2),
    ];
    const history = [await read(await now(review))];
    for (const publish of publications) {
      await publish();
      history.push(await read(await now(review)));
    }
    assert.equal(new Set(history.map(({ files }) => files[0])).size, history.length);

    await upgrade(daemon);
    await publishTrial(35, 2);
    for (const { asOf, files, plot } of history) {
      const today = await read(asOf);
      for (const [at, file] of files.entries()) assertKeepsCells(today.files[at]!, file);
      assert.deepEqual(today.plot, plot);
    }
    await verified(review);
  },
);

const outcome = (label: string): Listed => ({ id: 'death', label, outcome: { type: 'events' } });
const reporting = (named: Parameters<typeof counts>[0], events: number) => ({
  arms: ['Drug', 'Placebo'],
  tables: [counts(named, events, 40)],
});

testUpgrade(
  'a typed name joins a renamed outcome from the rename on, and a renamed arm keeps its intervention',
  { from: ['0.7.0'], timeout: 120_000 },
  async ({ daemon }) => {
    const typed = { outcome: 'Mortality', format: 'events' };
    const made = await Meanings.of(
      daemon,
      [outcome('Death')],
      [reporting({ listed: 'death' }, 20), reporting(typed, 10)],
    );
    const { review } = made;
    await made.sortArms(['Drug'], ['Placebo']);
    const analysis = await made.analyse('Death', 'RR');
    const estimates = async (query = '') =>
      (await pooled(review, analysis, query)).rows.map(({ estimate }) => Number(estimate)).sort();
    const beforeRename = await now(review);
    await made.list([outcome('Mortality')]);
    assert.deepEqual([await estimates(`?asOf=${beforeRename}`), await estimates()], [[0.5], [0.25, 0.5]]);
    await made.renameFinalArm(0, 'Drug', 'Drug 10 mg');

    await upgrade(daemon);
    assert.deepEqual([await estimates(`?asOf=${beforeRename}`), await estimates()], [[0.5], [0.25, 0.5]]);
    await verified(review);
  },
);
