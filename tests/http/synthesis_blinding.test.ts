// Counts, themes and appraisals, as a reconciler gets them who also reviews and has not yet handed in.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Schemas } from './support/caller.js';
import { by, options } from './support/counts.js';
import { Daemon } from './support/daemon.js';
import { choose, reconcile, taskPath } from './support/gold.js';
import { complete, type Tree } from './support/results.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const QUESTIONS: Schemas['QuestionInput'][] = [
  { id: 'design', label: 'Design', kind: 'choice', options: options('Trial', 'Cohort') },
  { id: 'finding', label: 'Finding', kind: 'text' },
  {
    ...{ id: 'sample', label: 'Sample', kind: 'choice', measures: 'biasDomain', toolId: 'own' },
    tool: { name: 'Our list', rates: 'quality' },
    options: [
      { id: 'yes', label: 'Yes', rating: { countsAs: 'low', points: 1 } },
      { id: 'no', label: 'No', rating: { countsAs: 'high' } },
    ],
  },
];
const FINAL = { design: 'trial', finding: 'Travel is costly', sample: 'yes' };
const OTHER = { design: 'cohort', finding: 'Nurses are trusted', sample: 'no' };
const IDS_AND_TIMES = /[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{32,}|\d{17,}|\d{4}-\d\d-\d\dT[\d:.]+Z/g;

/** The first study is final. Of the second, only Ben has handed in, and he answered `hidden`. */
async function reviewWith(hidden: Tree) {
  const review = await Review.blinded(daemon);
  await review.addForm({ target: 2 }, QUESTIONS);
  await review.addStudies(['Ames', 'Bell'].map((name) => ({ title: name, authors: `${name}, A.`, year: 2020 })));
  const [done, open] = review.studies as [string, string];
  const [ada, ben] = [await review.member('reviewer', 'reconciler'), await review.member('reviewer')];
  const cy = await review.member('reconciler');
  for (const person of [ada, ben]) await complete(review, person, done, FINAL);
  await reconcile(cy, taskPath(review, done), choose({}));
  await complete(review, ben, open, hidden);

  const formId = review.form;
  const store = async (kind: object) =>
    `syntheses/${(await body(ada.post(`${review.path}/syntheses`, { definition: { name: 'It', ...kind } }))).id}`;
  const counts = await store({ counts: { formId, ...by('design', 'sample', 'map') } });
  const themes = await store({ themes: { formId, questionId: 'finding', themes: [], statements: [] } });
  const outside = await store({ outside: { source: { export: 'results', formId } } });
  const appraisal = ['.csv', '-robvis.csv', '-traffic-light.svg', '-summary.svg'].map(
    (end) => `forms/${formId}/exports/risk-of-bias${end}`,
  );
  const paths = [
    ...['result', 'exports/table.csv', 'exports/figure.svg'].map((end) => `${counts}/${end}`),
    ...['result', 'exports/table.csv'].map((end) => `${themes}/${end}`),
    ...appraisal,
    ...[`${outside}/result`, `forms/${formId}/exports/left-out.csv`, 'checks'],
  ];
  async function read(path: string): Promise<string> {
    const { status, text } = await ada.get(`${review.path}/${path}`);
    assert.equal(status, 200, text);
    return text.replace(IDS_AND_TIMES, '*');
  }
  /** Each response's objects are sorted, because random ids order the studies of a finding. */
  async function seen(): Promise<string[]> {
    const texts = [];
    for (const path of paths) texts.push((await read(path)).split(/[{}]/).sort().join('\n'));
    return texts;
  }
  return { review, ada, cy, open, seen, tables: () => Promise.all([paths[1]!, paths[4]!, appraisal[0]!].map(read)) };
}

test('a colleague’s hidden answers change no count, theme or appraisal until they are final', async () => {
  const [same, other] = [await reviewWith(FINAL), await reviewWith(OTHER)];
  const { review, ada, cy, open, tables } = other;
  assert.match((await ada.get(`${taskPath(review, open)}/task`)).text, /blinded/);
  const expected = await same.seen();
  for (const [at, text] of (await other.seen()).entries()) assert.equal(text, expected[at]);
  for (const table of await tables()) assert.match(table, /^(?!.*Bell).*Ames 2020/s);

  await complete(review, ada, open, OTHER);
  await reconcile(cy, taskPath(review, open), choose({}));
  const [counts, themes, appraisal] = await tables();
  assert.match(counts!, /^Cohort,No,1,2,Bell 2020/m);
  assert.match(themes!, /Bell 2020,\*,Nurses are trusted/);
  assert.match(appraisal!, /^Bell 2020,No,0,1/m);
});
