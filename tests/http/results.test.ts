// The results table, the effect table and the risk-of-bias exports.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import type { Schemas } from './support/caller.js';
import { Chain } from './support/chain.js';
import { parseCsv, parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { Extraction } from './support/extraction.js';
import { approve, taskPath } from './support/gold.js';
import { ctl, dataOf } from './support/integrity.js';
import { merge, split } from './support/merging.js';
import { posted, republish } from './support/publishing.js';
import { CONTINUOUS, DICHOTOMOUS } from './support/released-templates.js';
import { cells, complete, exported, questions, type Tree } from './support/results.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const files = [
  'results.csv',
  'results-codebook.csv',
  'effects.csv',
  'left-out.csv',
  'risk-of-bias.csv',
  'risk-of-bias-traffic-light.svg',
  'risk-of-bias-summary.svg',
  'risk-of-bias-robvis.csv',
];
const trial = (treatment: Tree = {}, control: Tree = {}): Tree => ({
  blinding: 'a',
  overall: 'b',
  arm: {
    instances: [
      { arm: 'Aspirin', control: false, n: 16, deaths: 1, ...treatment },
      { arm: 'Placebo', control: true, n: 25, deaths: 2, ...control },
    ],
  },
});
const now = async (review: Review) => `?asOf=${JSON.parse(await exported(review, 'manifest.json')).cut.asOf}`;
const leftOut = async (review: Review, query = '') =>
  cells(await exported(review, 'left-out.csv', query), 'study', 'arm', 'reason');

/** One reviewer has extracted each study that has a tree, and it is approved. */
async function extracted(studies: [Schemas['StudyRow'], Tree?][], asked = questions): Promise<Review> {
  const review = await Review.create(daemon);
  await review.addForm({ target: 1 }, asked);
  const ada = await review.member('reviewer');
  for (const [row, tree] of studies) {
    await review.addStudies([row]);
    if (tree) await complete(review, ada, review.studies.at(-1)!, tree);
  }
  await approve(review);
  await posted(review.admin, `${review.path}/members`, { investigatorId: ada.id, roles: ['observer'] });
  return review;
}

function asAdmin(review: Review, ...words: string[]): string {
  const file = `${dataOf(daemon)}.token`;
  writeFileSync(file, review.admin.token, { mode: 0o600 });
  try {
    return ctl([
      'export',
      ...words,
      '--form',
      review.form,
      '--project',
      review.project,
      '--server',
      daemon.api,
      '--token-file',
      file,
    ]);
  } finally {
    rmSync(file);
  }
}

test('measures added to a form in use give every table and figure, with text kept as text', async () => {
  const point = (average: string) => ({ pain: [{ time: '4', average, error: '0.5' }] });
  const review = await extracted(
    [
      [{ title: 'One', authors: 'Zorn A', year: 2001 }, trial(point('-1.50'), point('2'))],
      [{ title: 'Two', authors: '=cmd|<i>, A', year: 1999 }, trial({ arm: '@Drug, "new"' })],
      [
        { title: 'Three', authors: 'Moss B', year: 2010 },
        { blinding: 'a', arm: trial({ deaths: 17 })['arm']! },
      ],
      [{ title: 'Four', authors: 'Hart C', year: 1977 }],
    ],
    questions.map((question) => ({ ...question, measures: undefined })),
  );
  const path = `${review.path}/forms/${review.form}/exports`,
    earlier = await now(review);
  assert.match(
    (await review.admin.refused('NotFound', 'GET', `${path}/effects.csv`)).detail,
    /measures events or a mean/,
  );
  assert.match(
    (await review.admin.refused('NotFound', 'GET', `${path}/risk-of-bias-summary.svg`)).detail,
    /risk-of-bias judgement/,
  );
  const results = await exported(review, 'results.csv');
  await republish(review, questions);
  assert.equal(await exported(review, 'results.csv'), results);
  await review.admin.refused('NotFound', 'GET', `${path}/effects.csv${earlier}`);

  assert.deepEqual(
    cells(results, 'study', 'gold_state', 'blinding', 'arm', 'n', 'series', 'series_time', 'series_average').sort(),
    [
      `'=cmd|<i> 1999|current|Low risk|'@Drug, "new"|16|||`,
      `'=cmd|<i> 1999|current|Low risk|Placebo|25|||`,
      'Moss 2010|current|Low risk|Aspirin|16|||',
      'Moss 2010|current|Low risk|Placebo|25|||',
      'Zorn 2001|current|Low risk|Aspirin|16|Pain|4|-1.50',
      'Zorn 2001|current|Low risk|Placebo|25|Pain|4|2',
    ],
  );
  assert.deepEqual(cells(await exported(review, 'results-codebook.csv'), 'column'), parseCsv(results)[0]);
  assert.deepEqual(
    parseCsv(await exported(review, 'effects.csv', '?spreadsheet=raw')).map((row) => row.slice(0, -1).join()),
    [
      'study,outcome,time,subgroup,treatment,control,type,ai,n1i,ci,n2i,m1i,sd1i,m2i,sd2i,sd_from_se,shared_control,control_comparisons',
      '=cmd|<i> 1999,Deaths,,,@Drug, "new",Placebo,dichotomous,1,16,2,25,,,,,,false,1',
      'Zorn 2001,Deaths,,,Aspirin,Placebo,dichotomous,1,16,2,25,,,,,,false,1',
      'Zorn 2001,Pain,4,,Aspirin,Placebo,continuous,,16,,25,-1.50,2,2,2.5,both,false,1',
    ],
  );
  assert.deepEqual(await leftOut(review), [
    'Hart 1977||noGold',
    'Moss 2010|Aspirin|tooManyEvents',
    'Moss 2010||noJudgement',
  ]);
  assert.equal(
    await exported(review, 'risk-of-bias.csv'),
    `Study,Blinding <b> & co,Overall\r\n'=cmd|<i> 1999,Low,High\r\nZorn 2001,Low,High\r\n`,
  );
  assert.match(
    await exported(review, 'risk-of-bias-traffic-light.svg'),
    />=cmd\|&lt;i&gt; 1999<.*<title>Low<.*<title>High<.*>Zorn 2001<.*D1: Blinding &lt;b&gt; &amp; co/s,
  );
  assert.match(
    await exported(review, 'risk-of-bias-traffic-light.svg?journal=true'),
    /^<svg [^>]*data-page="1" data-pages="1">.*Overall: High \(2\).*>Zorn 2001</s,
  );
  assert.match(
    await exported(review, 'risk-of-bias-summary.svg'),
    /<title>Low: 2<.*<title>High: 2<.*studies, unweighted \(n = 2\)/s,
  );

  for (const [at, verb] of [
    'results',
    'codebook',
    'effects',
    'left-out',
    'bias',
    'bias-lights',
    'bias-summary',
    'bias-robvis',
  ].entries())
    assert.equal(
      asAdmin(review, verb).replace(/evidencectl: .*out:\n +Hart 1977: .*\n +Moss 2010, Deaths, Aspirin: .*\n$/, ''),
      await exported(review, files[at]!),
    );
  const workbook = `${dataOf(daemon)}.xlsx`;
  await exported(review, 'results.xlsx');
  asAdmin(review, 'results', '-o', workbook);
  const sheet = execFileSync('unzip', ['-p', workbook, 'xl/worksheets/sheet1.xml'], { encoding: 'utf8' });
  rmSync(workbook);
  assert.deepEqual(
    [/<t>=cmd\|&lt;i&gt; 1999<\/t>/.test(sheet), /<v>-1.5<\/v>/.test(sheet), /<f>/.test(sheet)],
    [true, true, false],
  );
  await verified(review);
});

test('a study that is merged, split, removed or retracted is named, a queried one stays, and earlier exports stay as they were', async () => {
  const review = await extracted(
    ['Hip', 'Knee', 'Ankle', 'Wrist'].map((title, at) => [
      { title, authors: at < 2 ? 'Lee A' : `${title} B`, year: 2020 },
      trial({ deaths: at }),
    ]),
  );
  const all = (query: string) => Promise.all(files.map((name) => exported(review, name, query)));
  const effects = async () => cells(await exported(review, 'effects.csv'), 'study', 'ai');
  const [hip, knee, ankle, wrist] = review.studies as [string, string, string, string],
    earlier = await now(review),
    bytes = await all(earlier);
  assert.deepEqual(await effects(), ['Ankle 2020|2', 'Lee 2020a|0', 'Lee 2020b|1', 'Wrist 2020|3']);
  await merge(review, knee, hip);
  assert.deepEqual([await effects(), await leftOut(review)], [['Ankle 2020|2', 'Lee 2020|0', 'Wrist 2020|3'], []]);
  await split(review, knee);
  assert.deepEqual(await all(''), bytes);
  await review.addStudies([{ title: 'Elbow', authors: 'Wrist C', year: 2020 }]);
  await posted(review.admin, `${review.path}/studies/${knee}/remove`, { reason: 'Retracted paper' });
  const gold = (study: string) => body(review.admin.get(`${taskPath(review, study)}/gold`));
  await body(
    review.admin.post(`${taskPath(review, ankle)}/queries`, {
      revision: (await gold(ankle)).answers[0].revision,
      message: 'Sure?',
    }),
  );
  await body(
    review.admin.post(`${taskPath(review, wrist)}/gold/retract`, {
      baseGold: (await gold(wrist)).goldId,
      reason: 'Wrong paper',
    }),
  );
  assert.deepEqual(
    [await effects(), await leftOut(review)],
    [
      ['Ankle 2020|2', 'Lee 2020|0'],
      ['Lee 2020b||removed', 'Wrist 2020a||retracted', 'Wrist 2020b||noGold'],
    ],
  );
  assert.deepEqual(cells(await exported(review, 'risk-of-bias.csv'), 'Study'), ['Ankle 2020', 'Lee 2020']);
  assert.deepEqual(
    [...new Set(cells(await exported(review, 'results.csv'), 'study', 'gold_state'))],
    ['Ankle 2020|queried', 'Lee 2020|current'],
  );
  const methods = async () => (await review.admin.get(`${review.path}/exports/methods.txt`)).text;
  assert.match(await methods(), /reviewers? \(2 studies\).*no final answers yet \(n = 2\)/s);

  await republish(review, questions.slice(1), { policy: { completed: 'notCounted' } });
  assert.ok((await leftOut(review)).includes('Lee 2020||outdated'));
  assert.match(await methods(), /\n\[The form “.*” has no usable answers yet\.\] \[.*no final answers yet \(n = 4\)/s);
  assert.deepEqual(await all(earlier), bytes);
});

test('an outcome or time has one spelling in the effect table, so that selecting it finds every row', async () => {
  const arm = (name: string, outcome: string, time: string): Tree => ({
    arm: name,
    control: name === 'Placebo',
    n: 9,
    deaths: 1,
    outcome,
    time,
  });
  const review = await extracted(
    [
      [
        { title: 'A', authors: 'Ábel A' },
        { arm: { instances: [arm('High', 'Death', '4'), arm('Low', 'death ', '4.0'), arm('Placebo', 'DEATH', '4')] } },
      ],
      [
        { title: 'B', authors: 'Baker B' },
        { arm: { instances: [arm('Drug', 'death', '40'), arm('Placebo', 'death', '40')] } },
      ],
    ],
    [
      ...questions.slice(2),
      ...(['outcome', 'time'] as const).map(
        (id) => ({ id, label: id, kind: 'text', unit: 'arm', measures: id }) as const,
      ),
    ],
  );
  assert.deepEqual(cells(await exported(review, 'effects.csv'), 'study', 'outcome', 'time', 'treatment'), [
    'Ábel n.d.|Death|4|High',
    'Ábel n.d.|Death|4|Low',
    'Baker n.d.|Death|40|Drug',
  ]);
});

test('gold keeps its meaning when a measured question is replaced, or is left out', async () => {
  const asked: typeof questions = [
    ...DICHOTOMOUS.definition.questions,
    { id: 'size', label: 'Size', kind: 'integer', unit: 'arm', measures: 'participants' },
  ];
  const arm = (name: string, timePoint: string): Tree => ({
    arm: name,
    control: name === 'Placebo',
    size: 80,
    outcome: { instances: [{ outcome: 'Death', timePoint, events: 3, analysed: 50 }] },
  });
  const studies = ['week 4', 'week 52'].map((time, at): [Schemas['StudyRow'], Tree] => [
    { customId: `${at}` },
    { arm: { instances: [arm('Drug', 'week 4'), arm('Placebo', time)] } },
  ]);
  const state = async (review: Review) => [
    cells(await exported(review, 'effects.csv'), 'time', 'ai', 'n1i'),
    await leftOut(review),
  ];
  const replacing = (...ids: string[]) =>
    asked.map((question) => (ids.includes(question.id) ? { ...question, id: `${question.id}2` } : question));
  const unmeasured = asked.map((question) => ({ ...question, measures: undefined })),
    unclear = [[], ['0 n.d.||formChanged', '1 n.d.||formChanged']];
  const review = await extracted(studies, asked);
  await republish(review, [...replacing('analysed'), unmeasured.find(({ id }) => id === 'analysed')!]);
  assert.deepEqual(await state(review), unclear);
  const replaced = await extracted(studies, asked);
  await republish(replaced, replacing('analysed', 'timePoint', 'events'));
  assert.deepEqual(await state(replaced), [
    ['week 4|3|50'],
    ['1 n.d.|Drug|noControlResult', '1 n.d.|Placebo|notCompared'],
  ]);
  const neverMeasured = await extracted(studies, unmeasured);
  await republish(neverMeasured, replacing('analysed'));
  assert.deepEqual(await state(neverMeasured), unclear);
});

test('each list of arms in a form has its own control', async () => {
  const arms = (answers: (name: string, isControl: boolean) => Tree) => ({
    instances: [answers('Drug', false), answers('Placebo', true)],
  });
  const review = await extracted(
    [
      [
        { title: 'Both' },
        {
          arm: arms((arm, control) => ({
            arm,
            control,
            outcome: { instances: [{ outcome: 'Death', events: 1, analysed: 9 }] },
          })),
          group: arms((group, groupIsControl) => ({
            group,
            groupIsControl,
            measure: { instances: [{ measure: 'Pain', mean: '1', spread: 'sd', sd: '2', measured: 9 }] },
          })),
        },
      ],
    ],
    [DICHOTOMOUS, CONTINUOUS].flatMap(({ definition }) => definition.questions),
  );
  assert.deepEqual(
    [cells(await exported(review, 'effects.csv'), 'outcome', 'control'), await leftOut(review)],
    [['Death|Placebo', 'Pain|Placebo'], []],
  );
});

test('the table for robvis 0.3.0 ends in Overall and Weight, and has NA for what it cannot draw', async () => {
  const options = [
    { id: 'low', label: 'Low' },
    { id: 'none', label: 'No information' },
  ];
  const review = await extracted(
    [[{ customId: 'A' }, { D1: 'low', D2: 'none' }]],
    ['D1', 'D2'].map((id) => ({ id, label: id, kind: 'choice', options, measures: 'biasDomain' })),
  );
  assert.equal(
    await exported(review, 'risk-of-bias-robvis.csv'),
    'Study,D1,D2,Overall,Weight\r\nA n.d.,Low,NA,NA,1\r\n',
  );
});

test('an included study is named if it is removed, or if its main report is not retrieved', async () => {
  const chain = await Chain.ready(daemon, 4),
    { review } = chain,
    { admin, path } = review;
  const [main, report, included, unscreened] = review.studies as [string, string, string, string];
  for (const study of [main, report, included]) await chain.include(study);
  await body(admin.post(`${path}/studies/${report}/link`, { mainReportId: main }));
  const earlier = await now(review),
    named = async (query = '') => cells(await exported(review, 'left-out.csv', query), 'reason', 'study_id').sort();
  await body(admin.post(`${path}/studies/${main}/retrieval`, { status: 'notRetrieved' }));
  for (const study of [included, unscreened])
    await posted(admin, `${path}/studies/${study}/remove`, { reason: 'Retracted paper' });
  assert.deepEqual(await named(), [`mainReportNotIncluded|${report}`, `removed|${included}`]);
  assert.deepEqual(await named(earlier), [`noGold|${main}`, `noGold|${included}`].sort());
});

test('a corrected vote takes a study out of the results, and brings it back', async () => {
  const made = await Extraction.done(daemon, 2),
    { review } = made,
    studies = async () => cells(await exported(review, 'results.csv'), 'study', 'n');
  await approve(review);
  await made.vote(1, 'exclude');
  assert.deepEqual([await studies(), await leftOut(review)], [['0 n.d.|100'], ['1 n.d.||notIncluded']]);
  await made.vote(1, 'include');
  assert.deepEqual([await studies(), await leftOut(review)], [['0 n.d.|100', '1 n.d.|100'], []]);
});

test('labels span pages of studies, and a study spans pieces of the stream', async () => {
  const pain = Array.from({ length: 600 }, (_, time) => ({ time: `${time}`, average: '1', error: '1' })),
    arm = 'x'.repeat(900);
  const review = await extracted([
    [{ title: 'Long', authors: 'Lee A', year: 2020 }, trial({ arm, pain }, { arm: `${arm}y`, pain })],
    [{ title: 'Short', authors: 'Zorn A', year: 2020 }, trial()],
  ]);
  await review.addStudies(
    Array.from({ length: 120 }, (_, at) => ({ customId: `${at}`, authors: 'Lee A', year: 2020 })),
  );
  const results = await exported(review, 'results.csv'),
    effects = await exported(review, 'effects.csv');
  assert.ok(results.length > 2 ** 20 && effects.length > 2 ** 20);
  assert.deepEqual(
    [parseRecords(results).length, new Set(cells(results, 'study', 'arm', 'series_time')).size],
    [1202, 1202],
  );
  assert.deepEqual(cells(effects, 'study', 'time'), [
    'Lee 2020a|',
    ...pain.map(({ time }) => `Lee 2020a|${time}`),
    'Zorn 2020|',
  ]);
  assert.equal(new Set(await leftOut(review)).size, 120);
});
