// What a recipe plans for its analysis. The totals are metafor's and clubSandwich's, and the studies are invented.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { Caller } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { answerList, withLine } from './support/recipes.js';
import { importFile } from './support/revman.js';
import { body } from './support/screening.js';
import { contentOf, previewOf } from './support/sheet_files.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const FILE = `a,b,c,d,e,f,g
Lund 2020,12.1,3.1,10,15.2,3.3,10
Lund 2020,30.5,8.2,10,33.0,7.9,10
Lund 2020,7.7,2.0,10,10.9,2.4,10
Berg 2019,22.0,5.5,12,21.1,5.1,11
Berg 2019,4.1,1.2,12,4.6,1.4,11
Moe 2021,8.8,2.6,9,14.0,2.9,9
Vik 2018,51.0,9.0,15,55.5,9.8,14
Aas 2017,2.2,0.9,8,3.4,1.0,8
Aas 2017,18.3,4.4,8,19.0,4.1,8
Eide 2016,6.0,1.5,20,6.2,1.6,20
`;
const arms = [
  { mean: 'B', sd: 'C', participants: 'D' },
  { mean: 'E', sd: 'F', participants: 'G' },
];

async function preview(recipe: object, file = FILE) {
  const recipes = [{ slots: { study: 'A', outcome: { text: 'Anxiety' } }, arms, ...recipe }];
  const report = await previewOf(daemon, file, {
    recipes,
    answers: [
      { id: 'direction', value: 'lower' },
      { id: 'baselines', value: 'final' },
    ],
  });
  assert.ok(report.ready, JSON.stringify(report.obstacle ?? report.questions.filter(({ open }) => open)));
  assert.equal(report.analyses.length, 1);
  const { estimate, lower, upper } = report.analyses[0]!.totals[0]!.computed!;
  return { report, total: [estimate, lower, upper].map((number) => Number(Number(number).toFixed(3))) };
}

test('effects are pooled in three levels, and their participants count once', async () => {
  const { report, total } = await preview({ pool: 'SMD', repeats: 'effects' });
  assert.deepEqual(total, [-0.569, -1.088, -0.051]);
  assert.deepEqual([report.analyses[0]!.name, report.analyses[0]!.studyCount, report.notTaken], ['Anxiety', 6, []]);
  const headed = FILE.replace(/.*/, 'Study,m1i,sd1i,n1i,m2i,sd2i,n2i');
  const imported = await importFile(daemon, headed, {
    repeats: 'effects',
    direction: 'lower',
    scales: 'SMD',
    outcome: 'Anxiety',
  });
  const [result] = await imported.results();
  assert.equal(result!.pooled!.participants, '146');
  // Only a row's label has its number, and no title or sentence takes that for a time.
  assert.equal(result!.rows[1]!.label, 'Aas 2017, Effect 2');
  assert.doesNotMatch(JSON.stringify(await imported.get('/exports/manuscript.json')), /(?<!\d{4}, )Effect \d/);
});

test('an analysis can have over 1,000 rows, and a study over 200', async () => {
  const rows = Array.from(
    { length: 1000 },
    (_, at) => `${at < 210 ? 'Lund 2020' : `Holm ${1900 + (at % 79)}`},${10 + (at % 7)},3,10,15,${3 + at / 100},10\n`,
  );
  const { report } = await preview({ pool: 'SMD', repeats: 'effects' }, FILE + rows.join(''));
  assert.deepEqual([report.recipeResults![0]!.taken, report.analyses[0]!.studyCount], [1010, 85]);
  assert.match(report.plots![0]!.sentence, /1,?010 effect sizes/);
});

test('means are pooled as their ratio, also where the sheet has its logarithm', async () => {
  assert.deepEqual((await preview({ pool: 'ROM', repeats: 'first' })).total, [0.84, 0.717, 0.983]);
  const slots = { study: 'A', estimate: 'B', variance: 'C', measure: { text: 'logROM' } };
  const { report, total } = await preview({ slots, arms: [] }, 'a,b,c\nLund 2020,0.2,0.02\nBerg 2019,0.2,0.02\n');
  assert.deepEqual([report.analyses[0]!.ratioOfMeans, total], [true, [1.221, 1.004, 1.486]]);
});

test('effects leave out the baseline, however it is written', async () => {
  const file =
    'a,b,c,d,e,f,g,h\nLund 2020,9,2,9,9,2,9,pre\nLund 2020,5,2,9,8,2,9,6 weeks\nBerg 2019,6,2,9,9,2,9,6 weeks\n';
  const { total } = await preview({ slots: { study: 'A', time: 'H' }, pool: 'MD', repeats: 'effects' }, file);
  assert.equal(total[0], -3);
});

test("an answer under an outcome's former name holds when the recipes are sent back", async () => {
  const file = contentOf('two-estimates-on-two-sheets.xlsx');
  const answers = ['our', 'published'].map((name) => ({ id: `direction:${name}`, value: 'lower' }));
  const { ready, recipes, recipeAnswers } = await previewOf(daemon, file, { answers });
  assert.deepEqual([ready, (await previewOf(daemon, file, { recipes, answers: recipeAnswers })).ready], [true, true]);
});

const rowsOf = (...rows: string[]) => ['a,b,c,d,e,f,g,h,i,j,k,l', ...rows].join('\n');
const ofPain = (slots: object = {}) => ({ study: 'A', outcome: { text: 'Pain' }, ...slots });
const direction = { column: 'H', map: { l: 'lower', h: 'higher' } };

async function totalsOf(file: string, recipes: object[], answers: Record<string, string> = {}) {
  const report = await previewOf(daemon, file, { recipes, answers: answerList(answers) });
  const totals = report.analyses.map(({ measure, studyCount, totals: [total] }) => [
    measure,
    studyCount,
    Number(Number(total?.computed?.estimate).toFixed(3)),
  ]);
  return { report, totals };
}

test('a scale that runs against most others is reversed, also in the first row', async () => {
  const file = rowsOf('Lund 2020,4,2,50,5,2,50,l', 'Berg 2019,7,2,50,6,2,50,h', 'Moe 2021,9,2,50,8,2,50,h');
  const { totals } = await totalsOf(file, [{ slots: ofPain({ direction }), arms, pool: 'SMD' }]);
  assert.deepEqual(totals, [['SMD', 3, 0.496]]);
});

test('counts join the SMD of their outcome, each by its own direction', async () => {
  const file = rowsOf('Lund 2020,,,50,,,50,l,10,20', 'Berg 2019,7,2,50,6,2,50,h', 'Moe 2021,,,50,,,50,h,20,10');
  const counts = [
    { events: 'I', participants: 'D' },
    { events: 'J', participants: 'G' },
  ];
  const ofCounts = { slots: ofPain({ direction }), arms: counts, pool: 'SMD' };
  const both = await totalsOf(file, [ofCounts, { ...ofCounts, arms }]);
  assert.deepEqual(both.totals, [['SMD', 3, 0.521]]);
  assert.deepEqual(both.report.plots![0]!.conversions, { otherMeasures: true });
  const alone = await totalsOf(file, [{ ...ofCounts, slots: ofPain(), skip: [4] }], { direction: 'none' });
  assert.deepEqual(alone.totals, [['SMD', 1, -0.541]]);
  const unpooled = await totalsOf(file, [ofCounts, { slots: ofCounts.slots, arms }], { scales: 'MD' });
  assert.deepEqual(unpooled.totals, both.totals);
  const apart = await totalsOf(file, [ofCounts, { ...ofCounts, arms, pool: 'MD' }]);
  assert.deepEqual(
    apart.totals.map(([measure, studyCount]) => [measure, studyCount]),
    [
      ['SMD', 3],
      ['MD', 1],
    ],
  );
  const tied = await totalsOf(file.replace('\n', '\nVik 2018,,,50,,,50,,20,10\n'), [ofCounts]);
  assert.deepEqual([tied.totals[0]![1], Math.abs(Number(tied.totals[0]![2]))], [2, 0.541]);
  const empty = await totalsOf(`${file}\nMoe 2021,,,50,,,50,h,0,0`, [{ ...ofCounts, repeats: 'effects' }]);
  assert.match(JSON.stringify(empty.report.notTaken), /but not pooled: 1. One is of Moe 2021. Not used/);
});

test('changes are calculated once a person says so, and never from the baseline of a repeated row', async () => {
  const before = [
    { mean: 'I', sd: 'J', participants: 'D' },
    { mean: 'K', sd: 'L', participants: 'G' },
  ];
  const recipes = [
    { slots: ofPain(), arms, pool: 'MD', repeats: 'effects' },
    { slots: ofPain({ score: { text: 'baseline' } }), arms: before, pool: 'MD', repeats: 'effects' },
  ];
  const file = rowsOf('Lund 2020,4,2,50,5,2,50,,9,2,7,2', 'Berg 2019,4,3,50,5,3,50,,8,3,6,3');
  const asked = await totalsOf(file, recipes, { direction: 'lower' });
  assert.deepEqual(asked.totals, [['MD', 2, -1]]);
  assert.ok(asked.report.questions.find(({ id }) => id === 'baselines:Pain')!.open);
  const answers = { direction: 'lower', baselines: 'change' };
  assert.deepEqual((await totalsOf(file, recipes, answers)).totals, [['MD', 2, -3]]);
  const asSmd = recipes.map((recipe) => ({ ...recipe, pool: 'SMD' }));
  const shifted = rowsOf('Berg 2019,4,3,50,5,3,50', 'Berg 2019,24,3,40,27,3,40,,30,3,20,3');
  for (const repeats of ['arms', 'studies', 'first']) {
    const { totals } = await totalsOf(
      shifted,
      asSmd.map((recipe) => ({ ...recipe, repeats })),
      answers,
    );
    assert.ok(
      totals.every(([, studyCount]) => studyCount === 0),
      repeats,
    );
  }
  const reported = [{ ...asSmd[0], slots: ofPain({ score: { text: 'change' } }) }, asSmd[1]!];
  assert.equal((await totalsOf(file, reported, answers)).totals[0]![1], 2);
});

test('each of a study’s effects takes the baseline of its own row', async () => {
  const before = [
    { mean: 'I', sd: 'J', participants: 'D' },
    { mean: 'K', sd: 'L', participants: 'G' },
  ];
  const settings = { pool: 'MD', repeats: 'effects' };
  const final = { slots: ofPain(), arms, ...settings };
  const baseline = { slots: ofPain({ score: { text: 'baseline' } }), arms: before, ...settings };
  const answers = { direction: 'lower', baselines: 'change' };
  const file = rowsOf('Lund 2020,4,2,50,5,2,50,,9,2,7,2', 'Lund 2020,24,3,50,27,3,50,,30,3,30,3');
  assert.deepEqual((await totalsOf(file, [baseline, final], answers)).totals, [['MD', 1, -3]]);

  const asSmd = [final, baseline].map((recipe) => ({ ...recipe, pool: 'SMD' }));
  const gap = rowsOf('Lund 2020,24,3,50,27,3,50', 'Lund 2020,4,2,50,5,2,50,,9,2,7,2');
  const { totals, report } = await totalsOf(gap, asSmd, answers);
  assert.deepEqual(totals, [['SMD', 1, -1.488]]);
  assert.match(report.notTaken.at(-1)!.reason, /not pooled: 1\. One is of Lund 2020.*Effect 1.* See row 2\.$/);

  const twoFinals = [...asSmd, { ...asSmd[0], arms: arms.map((arm) => ({ ...arm, mean: arm.sd })) }];
  assert.equal((await totalsOf(file, twoFinals, answers)).totals[0]![1], 0);
});

test('each treatment is compared with each control once a person says so', async () => {
  const file = rowsOf(
    'Lund 2020,Yoga,4,2,50',
    'Lund 2020,Walk,3,2,50',
    'Lund 2020,Control,5,2,50',
    'Lund 2020,Control diary,7,2,50',
  );
  const recipes = [
    { slots: ofPain(), arms: [{ arm: 'B', mean: 'C', sd: 'D', participants: 'E' }], pool: 'MD', repeats: 'effects' },
  ];
  const answers = { direction: 'lower', arms: 'together', 'arm:Control diary': 'Control' };
  const combined = await totalsOf(file, recipes, answers);
  assert.ok(combined.report.questions.find(({ id }) => id === 'controls:Pain')!.open);
  assert.match(combined.report.plots![0]!.sentence, /from 2 effect sizes/);
  const { report, totals } = await totalsOf(file, recipes, { ...answers, controls: 'each' });
  assert.deepEqual([totals, report.notTaken], [[['MD', 1, -2.5]], []]);
  assert.match(report.plots![0]!.sentence, /from 4 effect sizes/);

  const withBaselines = rowsOf(
    'Lund 2020,Yoga,4,2,50,10,2',
    'Lund 2020,Control,5,2,50,9,2',
    'Lund 2020,Control diary,7,2,50,20,2',
  );
  const before = [{ arm: 'B', mean: 'F', sd: 'G', participants: 'E' }];
  const both = [...recipes, { ...recipes[0], slots: ofPain({ score: { text: 'baseline' } }), arms: before }];
  const changes = await totalsOf(withBaselines, both, { ...answers, controls: 'each', baselines: 'change' });
  assert.deepEqual(changes.totals, [['MD', 1, 2.5]]);
});

test('a variance that is 0 or negative is named with its rows', async () => {
  const recipe = {
    slots: ofPain({ estimate: 'B', variance: 'C', measure: { text: 'SMD' } }),
    arms: [{ participants: 'D' }, { participants: 'E' }],
  };
  const file = rowsOf('Lund 2020,0.5,0.1,20,20', 'Berg 2019,2,0,20,20', 'Moe 2021,3,-0.1,20,20');
  const { report, totals } = await totalsOf(file, [recipe], { direction: 'lower' });
  assert.deepEqual(totals, [['SMD', 1, 0.5]]);
  assert.deepEqual(report.notTaken.slice(0, 2), [
    { where: 'Pain', reason: 'Rows that cannot be pooled, because the variance in “c” is 0: 1 (row 3).' },
    { where: 'Pain', reason: 'Rows that cannot be pooled, because the variance in “c” is negative: 1 (row 4).' },
  ]);
});

test('a total outside the range of its rows has a warning', async () => {
  const rows = ['Lund', 'Berg', 'Moe'].flatMap((name) => [`${name} 2020,1,0.01`, `${name} 2020,1.1,1`]);
  const slots = ofPain({ estimate: 'B', variance: 'C', measure: { text: 'MD' } });
  const { report } = await totalsOf(rowsOf(...rows), [{ slots, repeats: 'effects' }], { direction: 'lower' });
  assert.match(report.plots![0]!.warning!, /outside the range of its rows/);
});

test('more times than an analysis holds stop the import', async () => {
  const rows = Array.from({ length: 501 }, (_, at) => `Lund ${2000 + (at % 6)},${at},2,50,5,2,50,${at + 1} weeks`);
  const { report } = await totalsOf(rowsOf(...rows), [{ slots: ofPain({ time: 'H' }), arms, repeats: 'effects' }]);
  assert.match(report.obstacle!, /“Pain” has more than 500 times/);
});

const LONG = [{ arm: 'B', mean: 'C', sd: 'D', participants: 'E' }];

test('the effects of further controls add no times', async () => {
  const rows = Array.from({ length: 260 }, (_, at) =>
    ['Yoga,4', 'Control,5', 'Control diary,7'].map(
      (arm) => `Lund ${2000 + (at % 4)},${arm}.${at},2,50,${at + 1} weeks`,
    ),
  );
  const recipes = [{ slots: ofPain({ time: 'F' }), arms: LONG, pool: 'MD', repeats: 'effects' }];
  const answers = { direction: 'lower', arms: 'together', 'arm:Control diary': 'Control', controls: 'each' };
  const { report } = await totalsOf(rowsOf(...rows.flat()), recipes, answers);
  assert.match(report.plots![0]!.sentence, /520 effect sizes/);
});

test('the answer about other studies’ controls leaves a study its only treatment', async () => {
  const file = rowsOf(
    'Lund 2020,Yoga,4,2,50',
    'Lund 2020,Control diary,6,2,50',
    'Lund 2020,Control call,6,2,50',
    'Berg 2019,Rest,6,2,50',
    'Berg 2019,Yoga,4,2,50',
  );
  const answers = {
    direction: 'lower',
    arms: 'together',
    'arm:Control diary': 'Control',
    'arm:Control call': 'Control',
    control: '(first)',
  };
  assert.deepEqual((await totalsOf(file, [{ slots: ofPain(), arms: LONG }], answers)).totals, [['MD', 2, -2]]);
});

test('an estimate in an arm’s row does not become a comparison of that arm alone', async () => {
  const file = rowsOf('Lund 2020,Yoga,4,2,50,-0.5,0.2', 'Lund 2020,Control,5,2,50,-0.5,0.2');
  const recipes = [{ slots: ofPain({ estimate: 'F', se: 'G', measure: { text: 'SMD' } }), arms: LONG }];
  assert.deepEqual((await totalsOf(file, recipes, { direction: 'lower', both: 'estimates' })).totals, [['MD', 1, -1]]);
});

test('an answer that nothing asked for is named', async () => {
  const answers = {
    direction: 'lower',
    'direction:Pian': 'higher',
    'column:8': 'ignore',
    kind: 'intervention',
    contorl: 'x',
  };
  const { report } = await totalsOf(rowsOf('Lund 2020,4,2,50,5,2,50,x'), [{ slots: ofPain(), arms }], answers);
  assert.deepEqual(report.unusedAnswers, ['direction:Pian', 'contorl']);
});

test('only rows that no recipe takes are listed', async () => {
  const file = rowsOf('Lund 2020,4,2,50,5,2,50,a', 'Berg 2019,4,2,50,6,2,50,b', 'Moe 2021,4,2,50,7,2,50,c');
  const recipes = ['a', 'b'].map((kept) => ({ slots: ofPain(), arms, where: [{ column: 'H', is: [kept] }] }));
  const { report } = await totalsOf(file, recipes, { direction: 'lower' });
  assert.deepEqual(report.notTaken, [{ where: 'The file', reason: 'Rows that no recipe takes: 1, from row 4 on.' }]);
});

test('arms that are pooled with the controls are the study’s controls', async () => {
  const file = rowsOf('Lund 2020,Yoga,4,2,50', 'Lund 2020,Control diary,5,2,50', 'Lund 2020,Control call,7,2,50');
  const recipes = [{ slots: ofPain(), arms: [{ arm: 'B', mean: 'C', sd: 'D', participants: 'E' }] }];
  const answers = {
    direction: 'lower',
    arms: 'together',
    'arm:Control diary': 'Control',
    'arm:Control call': 'Control',
  };
  const { report, totals } = await totalsOf(file, recipes, answers);
  assert.deepEqual([report.ready, totals], [true, [['MD', 1, -2]]]);
});

test('an estimate in a recipe is never passed over unasked', async () => {
  const file = rowsOf('Lund 2020,4,2,50,5,2,50,0.7,0.1');
  const slots = ofPain({ estimate: 'H', variance: 'I' });
  const answers = { direction: 'lower', measure: 'SMD' };
  for (const recipe of [{ slots, arms }, { slots: { ...slots, ...arms[0] } }]) {
    const { report } = await totalsOf(file, [recipe], answers);
    assert.ok(report.questions.find(({ id }) => id === 'both:Pain')!.open);
    assert.deepEqual((await totalsOf(file, [recipe], { ...answers, both: 'estimates' })).totals, [['SMD', 1, 0.7]]);
  }
});

test('a full list of omissions still says what a plot lacks', async () => {
  const empty = Array.from({ length: 1100 }, () => 'Lund 2020,,,,,,,x');
  const file = rowsOf('Lund 2020,4,2,50,5,2,50', 'Berg 2019,4,,50,5,,50', ...empty, 'Moe 2021,4,2,50,,,');
  const { report } = await totalsOf(file, [{ slots: ofPain(), arms, pool: 'MD' }], { direction: 'lower' });
  assert.ok(report.notTaken.some(({ reason }) => reason.startsWith('Berg 2019 is imported, but not pooled')));
});

test('the project does not ask for the better side of an outcome that has none', async () => {
  const file = 'Study,Outcome,n.e,mean.e,sd.e,n.c,mean.c,sd.c\nLund 2020,Pain,50,6,4,50,8,4\n';
  for (const direction of ['neither', 'none']) {
    const admin = new Caller(daemon, 'evidenced:create-project');
    const { id } = await body(
      admin.ask('POST', '/v1/project-imports', withLine({ answers: answerList({ direction }) }, file)),
    );
    const [analysis] = (await body(admin.get(`/v1/projects/${id}/analyses`))).items;
    const result = await body(admin.get(`/v1/projects/${id}/analyses/${analysis.id}/result`));
    assert.deepEqual([Boolean(result.lacksDirection), result.better], [direction === 'none', undefined]);
  }
});

test('a study is not missed in one plot for having the measure of another', async () => {
  const slots = ofPain({ measure: 'B', estimate: 'C', ciLower: 'D', ciUpper: 'E' });
  const { report, totals } = await totalsOf(rowsOf('Lund 2020,HR,2,1,4', 'Berg 2019,OR,2,1,4'), [{ slots }], {
    direction: 'lower',
  });
  assert.deepEqual([totals.length, report.notTaken], [2, []]);
});

test('a second control is proposed for the controls, and waits for an answer', async () => {
  const file = rowsOf('Lund 2020,Yoga,4,2,50', 'Lund 2020,Control,5,2,50', 'Lund 2020,Control diary,6,2,50');
  const recipes = [{ slots: ofPain(), arms: [{ arm: 'B', mean: 'C', sd: 'D', participants: 'E' }] }];
  const answers = { direction: 'lower', arms: 'together' };
  const { report } = await totalsOf(file, recipes, answers);
  const { id, open, proposal } = report.questions.find((each) => each.id === 'arm:Control diary')!;
  assert.deepEqual([open, proposal], [true, 'Control']);
  const joined = await totalsOf(file, recipes, { ...answers, [id]: proposal! });
  assert.deepEqual([joined.totals, joined.report.plots![0]!.combinedRows], [[['MD', 1, -1.5]], ['Lund 2020']]);
});

test('a plot explains a negative weight', async () => {
  const file = 'Study,SMD,SE\nLund 2020,0.2,0.1\nLund 2020,0.21,1\nBerg 2019,0.22,0.2\nMoe 2021,0.18,0.3\n';
  const [result] = await (await importFile(daemon, file, { repeats: 'effects', direction: 'lower' })).results();
  assert.match(
    result!.forestSvg!.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' '),
    /−\d+\.\d%.*has a negative weight where/,
  );
});
