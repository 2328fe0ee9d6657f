// Numbers that were read from a figure: their quotes, the checks, the exports and an analysis.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { confirm } from './support/analyses.js';
import { Daemon } from './support/daemon.js';
import { approve } from './support/gold.js';
import { cells, exported, flatten } from './support/results.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const at = (value: number) => ({ x: 3000, y: 6000 - 100 * value });
const ticks = [
  { ...at(0), value: '0' },
  { ...at(50), value: '50' },
];
const quote = (marks: object[], more = {}) => ({
  sha256: 'a'.repeat(64),
  page: 2,
  text: 'Read from a figure: 21',
  figure: { ticks, logarithmic: false, marks, ...more },
});

/** `extract` gives its quotes to the treated arm's answers, by question. */
async function prepared() {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  await review.addForm({ target: 1 }, [
    { id: 'from_figure', label: 'From a figure?', kind: 'boolean' },
    { id: 'arm', label: 'Arm', kind: 'unit', measures: 'arm' },
    { id: 'control', label: 'Control', kind: 'boolean', unit: 'arm', measures: 'control' },
    { id: 'n', label: 'Size', kind: 'integer', unit: 'arm', measures: 'participants' },
    { id: 'dose', label: 'Dose', kind: 'decimal', unit: 'arm' },
    { id: 'pain', label: 'Pain', kind: 'series', unit: 'arm', measures: 'sd' },
  ]);
  async function extract(authors: string, quotes: Record<string, object[]>) {
    await review.addStudies([{ title: authors, authors, year: 2020 }]);
    const pain = [
      { time: '1', average: '20', error: '3' },
      { time: '7', average: '10', error: '2' },
    ];
    const arm = (name: string) =>
      flatten({ arm: { instances: [{ arm: name, control: name === 'Sham', n: 10, dose: '21', pain }] } });
    const answers = [...arm('Drug').map((answer) => ({ ...answer, quotes: quotes[answer.question] })), ...arm('Sham')];
    return ada.post(`${review.session(review.studies.at(-1))}/complete`, { ...review.body({}), answers });
  }
  return { review, extract };
}

test('a figure that gives no number is refused, with the cause', async () => {
  const { extract } = await prepared();
  const dose = [
    quote([]),
    quote([at(1)], { ticks: [ticks[0]] }),
    quote([at(1)], { logarithmic: true }),
    quote([at(1)], { baseline: [at(0), at(9)] }),
  ];
  const { errors } = (await extract('Abbott', { dose })).json;
  assert.deepEqual(
    errors.map(({ pointer, code }: Record<string, string>) => `${pointer!.split('quotes/')[1]} ${code}`),
    [
      '0/figure/marks empty',
      '1/figure/ticks unusableTicks',
      '2/figure/ticks unusableTicks',
      '3/figure/baseline unusableBaseline',
    ],
  );
});

test('checks, exports and analyses tell the marked numbers from the others', async () => {
  const { review, extract } = await prepared();
  const tables = (query = '') =>
    Promise.all(['effects', 'results', 'results-codebook'].map((name) => exported(review, `${name}.csv`, query)));
  await body(extract('Abbott', {}));
  await approve(review);
  const earlier = `?asOf=${JSON.parse(await exported(review, 'manifest.json')).cut.asOf}`,
    plain = await tables();
  assert.doesNotMatch(plain.join(), /from_figure[_12]/);

  const marks = [
    { ...at(20), time: '1' },
    { ...at(23), from: at(20), time: '1' },
    { ...at(10), time: '7' },
  ];
  await body(
    extract('Baker', {
      dose: [quote([at(12)])],
      pain: [quote(marks), { sha256: 'a'.repeat(64), page: 3, text: 'SD 2' }],
    }),
  );
  await approve(review);
  const [effects, results, codebook] = await tables();
  assert.deepEqual(cells(effects!, 'study', 'time', 'from_figure1', 'from_figure2'), [
    'Abbott 2020|1||',
    'Abbott 2020|7||',
    'Baker 2020|1|mean; sd|',
    'Baker 2020|7|mean|',
  ]);
  assert.deepEqual(cells(results!, 'from_figure_').filter(Boolean), [
    'series_average; series_error; dose',
    'series_average; dose',
  ]);
  assert.equal(cells(codebook!, 'column').join(), results!.split('\r\n')[0]);
  assert.deepEqual(await tables(earlier), plain);

  const { findings } = await body(review.admin.get(`${review.path}/checks`));
  assert.deepEqual(
    findings.flatMap(({ kind, detail }: Record<string, string>) => (kind === 'notInQuote' ? detail : [])),
    ['Dose, Drug: 21 (its marks give 12) is not in “Read from a figure: 21”'],
  );

  const id = await confirm(review, { times: ['1'] });
  const result = await body(review.admin.get(`${review.path}/analyses/${id}/result`));
  const { numbers } = result.rows[1].sources.find(({ arm }: { arm: string }) => arm === 'Drug');
  assert.deepEqual([numbers[0].quotes[0], numbers[1].quotes[0]], [quote([marks[0]!]), quote([marks[1]!])]);
  assert.match(result.forestSvg, /\^ Numbers were read from a figure/);
  assert.match(result.methods, /read from figures/);
  const data = await review.admin.get(`${review.path}/analyses/${id}/exports/rows.csv`);
  assert.deepEqual(cells(data.text, 'study', 'from_figure'), ['Abbott 2020|0', 'Baker 2020|1']);
  await verified(review);
});
