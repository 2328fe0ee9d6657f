// What a sheet's other columns describe, and rows that are no results. The totals are metafor's, by REML.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { External } from './support/adoption.js';
import type { Schemas } from './support/caller.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { describedImport } from './support/descriptions.js';
import { answerList } from './support/recipes.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { previewOf } from './support/sheet_files.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

type Result = Schemas['AnalysisResult'];
type Answers = Record<string, string>;

const LOWER = { direction: 'lower' };
const EFFECTS = { ...LOWER, repeats: 'effects' };

const imported = (text: string, answers: Answers, recipes?: Schemas['Recipe'][]) =>
  describedImport(daemon, text, answers, recipes);
const preview = (text: string, answers: Answers, recipes?: Schemas['Recipe'][]) =>
  previewOf(daemon, text, { answers: answerList(answers), recipes });
const rounded = (number: unknown) => Number(Number(number).toFixed(3));
const labels = ({ rows }: Result) => rows.map(({ label }) => label);
const openIds = ({ questions }: Schemas['ProjectImportReport']) =>
  questions.filter(({ open }) => open).map(({ id }) => id);
const reasons = ({ notTaken }: Schemas['ProjectImportReport']) => notTaken.map(({ reason }) => reason).join('\n');
const totalOf = ({ analyses }: Schemas['ProjectImportReport']) => rounded(analyses[0]!.totals[0]!.computed!.estimate);

function sizes({ rows, subgroups }: Result) {
  return Object.fromEntries(subgroups.map(({ name }) => [name, rows.filter((row) => row.subgroup === name).length]));
}

const SEXES = `Study,Experiment,Sex,m1i,sd1i,n1i,m2i,sd2i,n2i
Ek 2019,a,Male,10,2,8,15,3,8
Ek 2019,a,Male,11,2,8,13,3,8
Ek 2019,b,Not reported,14,2,6,16,3,6
Moe 2020,a,Female,9,2,5,18,3,5
Moe 2020,b,,12,2,9,19,3,9
Lund 2021,a,Male,11,2,8,14,3,8
`;

test('an experiment whose sex is not reported does not take that of another', async () => {
  const { question, edited } = await imported(SEXES, { ...EFFECTS, scales: 'MD', 'column:2': 'experiment' });
  const bySex = await edited({ subgroupQuestionId: question('Sex').id });
  assert.deepEqual(sizes(bySex), { Male: 3, Female: 1, 'Not stated': 2 });
});

const TASKS = `Study,Task,Hours,SMD,Variance
Lund 2020,verbal,2,0.10,0.038
Lund 2020,maths,6,0.52,0.021
Berg 2019,verbal,3,-0.09,0.022
Berg 2019,maths,9,0.34,0.052
Moe 2021,maths,5,0.85,0.058
Moe 2021,maths,5,0.35,0.035
Vik 2018,verbal,1,0.02,0.058
Dahl 2022,NR,4,0.40,0.055
Dahl 2022,verbal,,0.26,0.050
`;

test('each effect keeps its task, which labels its row, and only rows that are alike are numbered', async () => {
  const { first, analyses, question, admin, path } = await imported(TASKS, EFFECTS);
  assert.deepEqual(labels(first), [
    'Berg 2019, verbal',
    'Berg 2019, maths',
    'Dahl 2022, Task not stated',
    'Dahl 2022, verbal',
    'Lund 2020, verbal',
    'Lund 2020, maths',
    'Moe 2021, Effect 1',
    'Moe 2021, Effect 2',
    'Vik 2018',
  ]);
  assert.deepEqual(analyses[0]!.definition.times, ['Not specified']);
  assert.deepEqual(
    question('Task')
      .options!.map(({ label }) => label)
      .sort(),
    ['NR', 'Other', 'maths', 'verbal'],
  );
  const effects = parseRecords(
    (await admin.get(`${path}/forms/${analyses[0]!.definition.formId}/exports/effects.csv`)).text,
  );
  const ofLund = effects.filter(({ study }) => study === 'Lund 2020');
  assert.deepEqual(
    ofLund.map(({ description }) => description),
    ['verbal', 'maths'],
  );
  assert.equal(effects.length, 9);
  assert.match((await admin.get(`${path}/exports/manuscript.md`)).text, /^\| Lund 2020.*\| maths; verbal \|/m);
});

test('the table of studies says that some results lack a description, but not that a control does', async () => {
  const paperOf = async ({ admin, path }: Awaited<ReturnType<typeof imported>>) =>
    (await admin.get(`${path}/exports/manuscript.md`)).text;
  assert.match(
    await paperOf(await imported(TASKS.replace('NR', ''), EFFECTS)),
    /^\| Dahl 2022.*\| verbal; not recorded for some results \|/m,
  );
  const file = `Study,Sex,m1i,sd1i,n1i,m2i,sd2i,n2i
Ek 2019,Male,10,2,8,15,3,8
Ek 2019,Female,11,2,8,13,3,8
Moe 2020,Female,9,2,5,18,3,5
`;
  assert.match(await paperOf(await imported(file, { ...EFFECTS, scales: 'MD' })), /^\| Moe 2020.*\| Female \|/m);
});

test('rows without a result do not join their values, and fill no other row’s “not reported”', async () => {
  const file = `Study,Sex,SMD,Variance
Lund 2020,Male,,
Lund 2020,Female,,
Berg 2019,NR,0.2,0.03
Berg 2019,Female,,
Moe 2021,Male,0.3,0.05
Vik 2018,Male,0.1,0.05
Dahl 2022,Female,0.4,0.05
`;
  assert.match(reasons(await preview(file, LOWER)), /“Sex” is not taken: it differs between rows that have no result/);
  const { question, edited } = await imported(file, LOWER);
  assert.doesNotMatch(JSON.stringify(question('Sex')), /Male; Female/);
  assert.deepEqual(sizes(await edited({ subgroupQuestionId: question('Sex').id })), {
    Male: 2,
    Female: 1,
    'Not stated': 1,
  });
});

test('a description of each effect forms subgroups, restrictions and moderators', async () => {
  const { question, edited, only } = await imported(TASKS, EFFECTS);
  const byTask = await edited({ subgroupQuestionId: question('Task').id });
  assert.deepEqual(sizes(byTask), { verbal: 4, maths: 4, 'Not stated': 1 });
  assert.deepEqual(
    byTask.subgroups.slice(0, 2).map(({ pooled }) => rounded(pooled!.estimate)),
    [0.037, 0.488],
  );
  assert.equal(rounded((await edited(only('Task', 'maths'))).pooled!.estimate), 0.488);
  const { regression } = await edited({ moderators: [question('Hours').id] });
  assert.deepEqual([regression!.rowCount, rounded(regression!.coefficients[1]!.estimate)], [8, 0.082]);
});

test('a result without the answer of a restriction is a finding', async () => {
  const { edited, only } = await imported(TASKS, EFFECTS);
  const [restriction] = only('Task', 'verbal').restrictions!;
  const { studies } = await edited({ restrictions: [{ ...restriction!, unanswered: undefined }] });
  assert.deepEqual(
    studies.filter(({ needsAttention }) => needsAttention).map(({ label }) => label),
    ['Dahl 2022'],
  );
  assert.equal(studies.find(({ label }) => label === 'Moe 2021')!.reason, 'otherAnswer');
});

test('an empty cell repeats the value above only where no later row is ever filled, and a person is asked', async () => {
  const file = `Study,Country,SMD,Variance
Lund 2020,Norway,0.1,0.04
Lund 2020,,0.5,0.02
Berg 2019,Norway,0.2,0.03
Berg 2019,,0.3,0.05
`;
  const report = await preview(file, EFFECTS);
  assert.deepEqual([report.ready, openIds(report).includes('empty:Country')], [false, true]);
  assert.equal((await imported(file, EFFECTS)).question('Country').unit, undefined);
  const { question, edited } = await imported(file, { ...EFFECTS, 'empty:Country': 'missing' });
  assert.deepEqual(sizes(await edited({ subgroupQuestionId: question('Country').id })), { Norway: 2, 'Not stated': 2 });
});

test('the estimates of separate experiments share nobody', async () => {
  const file = `Study,Experiment,SMD,Variance
Lund 2020,1,0.10,0.038
Lund 2020,1,0.22,0.021
Lund 2020,2,0.65,0.030
Berg 2019,1,-0.09,0.022
Berg 2019,2,0.34,0.052
Moe 2021,1,0.35,0.035
`;
  const { first } = await imported(file, { ...EFFECTS, 'column:2': 'experiment' });
  assert.deepEqual(
    first.rows.map(({ sample }) => sample),
    [1, 2, 1, 1, 2, 1],
  );
  assert.equal(rounded(first.pooled!.estimate), 0.257);
});

const POLLUTANTS = `a,b,c,d,e
Lund 2020,Ozone,1.10,1.02,1.19
Lund 2020,Soot,1.40,1.20,1.63
Berg 2019,Ozone,1.06,0.96,1.17
Berg 2019,Soot,1.31,1.10,1.56
Moe 2021,Ozone,1.15,1.00,1.32
`;
const RATIOS: Schemas['Recipe']['slots'] = {
  study: 'A',
  measure: { text: 'HR' },
  estimate: 'C',
  ciLower: 'D',
  ciUpper: 'E',
};

for (const arms of [[{ arm: 'B' }, { arm: { text: 'Clean air' } }], [{ arm: 'B' }]])
  test(`a cohort's exposures against one comparator are two comparisons, with ${JSON.stringify(arms)}`, async () => {
    const report = await preview(POLLUTANTS, { comparator: 'Clean air' }, [{ slots: RATIOS, arms }]);
    assert.ok(report.ready, String(openIds(report)));
    const found = report.analyses.map(({ name, totals }) => [
      name.split(': ')[1],
      rounded(totals[0]!.computed!.estimate),
    ]);
    assert.deepEqual(found, [
      ['Ozone v Clean air', 1.095],
      ['Soot v Clean air', 1.36],
    ]);
  });

test('estimates that name one exposure in each study keep their total until a person parts them', async () => {
  const file = POLLUTANTS.replace(/Lund 2020,Soot.*\n|Berg 2019,Ozone.*\n/g, '');
  const recipes = [{ slots: RATIOS, arms: [{ arm: 'B' }] }];
  const report = await preview(file, {}, recipes);
  assert.deepEqual([report.ready, report.analyses.length, openIds(report).includes('arms')], [false, 1, true]);
  assert.equal((await preview(file, { arms: 'apart' }, recipes)).analyses.length, 2);
});

test('a risk of bias that every row of a study repeats is judged for the study', async () => {
  const file = `Study,Outcome,ai,n1i,ci,n2i,Randomisation,Overall risk of bias
Lund 2020,Falls,10,80,20,80,Low,Low
Lund 2020,Deaths,4,80,6,80,Low,Low
Berg 2019,Falls,12,60,15,61,High,High
`;
  const once = await imported(file, LOWER);
  assert.equal(once.question('Randomisation').unit, undefined);
  assert.deepEqual(
    once.first.rows.map(({ riskOfBias }) => riskOfBias),
    ['High', 'Low'],
  );
  const each = await imported(file.replace('6,80,Low,Low', '6,80,Low,High'), LOWER);
  assert.equal(each.question('Randomisation').unit, 'outcome');
});

test('a risk of bias that stands only on a study’s first row is asked about, and judged for the study', async () => {
  const file = `Study,Outcome,ai,n1i,ci,n2i,Randomisation,Overall risk of bias
Lund 2020,Falls,10,80,20,80,Low,Low
Lund 2020,Deaths,4,80,6,80,,
Berg 2019,Deaths,2,60,5,61,High,High
Berg 2019,Falls,12,60,15,61,,
`;
  assert.ok(openIds(await preview(file, LOWER)).includes('empty:Randomisation'));
  const once = await imported(file, LOWER);
  assert.deepEqual(
    once.first.rows.map(({ riskOfBias }) => riskOfBias),
    ['High', 'Low'],
  );
  const each = await imported(file, { ...LOWER, 'empty:Randomisation': 'missing' });
  assert.equal(each.question('Randomisation').unit, 'outcome');
  const alsoLater = await imported(file.replace('15,61,,', '15,61,High,High'), LOWER);
  assert.equal(alsoLater.question('Randomisation').unit, 'outcome');
});

test('a result on day 0 that is read as a baseline is named in the preview, and is a finding', async () => {
  const file = `Study,Outcome,Time,m1i,sd1i,n1i,m2i,sd2i,n2i
Lund 2020,Birth weight,Day 0,3400,400,50,3300,410,50
Berg 2019,Birth weight,Day 0,3450,420,40,3320,400,41
Moe 2021,Birth weight,Day 1,3380,390,30,3310,380,32
`;
  const answers = { direction: 'higher', scales: 'MD' };
  assert.match(
    reasons(await preview(file, answers)),
    /2 studies are imported, but not pooled.*“Day 0”, which is read as a baseline/,
  );
  const { first, edited } = await imported(file, answers);
  assert.equal(first.unclearNames!.filter(({ text }) => text.includes('“Day 0”')).length, 2);
  const listed = await edited({ times: ['Day 1', 'Day 0'] });
  assert.deepEqual([listed.rows.length, listed.unclearNames], [3, undefined]);
});

test('a recipe that is sent twice gives its rows once', async () => {
  const slots = { study: 'A', measure: { text: 'SMD' }, estimate: 'D', variance: 'E' };
  const recipe: Schemas['Recipe'] = { slots, repeats: 'effects' };
  const twice = await preview(TASKS, LOWER, [recipe, { ...recipe, where: [{ column: 'B', is: ['maths'] }] }, recipe]);
  assert.deepEqual([twice.counts.results, totalOf(twice)], [9, totalOf(await preview(TASKS, LOWER, [recipe]))]);
  assert.match(reasons(twice), /Recipe 2 reads the same cells as recipe 1, from row 3 on.*\nRecipe 3 /);
});

test('an answer that an earlier import may have joined is a finding where an analysis uses it', async () => {
  const file = `Study,Task,SMD,Variance
Lund 2020,verbal; maths,0.10,0.038
Lund 2020,verbal; maths,0.52,0.021
Berg 2019,verbal,-0.09,0.022
Vik 2018,verbal,0.02,0.058
`;
  const { first, question, edited } = await imported(file, EFFECTS);
  assert.equal(first.unclearNames, undefined);
  const { unclearNames } = await edited({ subgroupQuestionId: question('Task').id });
  assert.match(unclearNames![0]!.text, /“verbal; maths” to “Task”.*import the file again/);
});

test('one empty unit is no second scale', async () => {
  const file = `Study,Unit,m1i,sd1i,n1i,m2i,sd2i,n2i
Lund 2020,kg,70,9,30,74,10,31
Berg 2019,,68,8,25,73,9,24
Moe 2021,kg,72,11,40,73,10,42
`;
  const { questions } = await preview(file, LOWER);
  assert.equal(questions.find(({ id }) => id.startsWith('scales'))!.proposal, 'MD');
  for (const answers of [LOWER, { ...LOWER, scales: 'MD' }]) {
    const { first } = await imported(file, answers);
    assert.deepEqual(
      [first.rows.length, first.analysis.definition.unit, rounded(first.pooled!.estimate)],
      [3, 'kg', -3.26],
    );
  }
});

test('limits that belong to another estimate are a doubt', async () => {
  const file = `a,b,c,d,e,f,g
Lund 2020,2.00,1.50,1.60,2.50,1.00,2.25
Berg 2019,1.80,1.40,1.35,2.40,0.98,2.00
Moe 2021,1.60,1.30,1.28,2.00,1.00,1.69
`;
  const doubts = async (slots: object) => {
    const report = await preview(file, {}, [{ slots: { ...RATIOS, ...slots } }]);
    const ids = openIds(report).filter((id) => id.startsWith('intervals'));
    assert.equal(report.ready, ids.length === 0);
    return ids;
  };
  assert.equal((await doubts({})).length, 1);
  assert.deepEqual(await doubts({ ciLower: 'F', ciUpper: 'G' }), []);
});

test('one trial under two names is a doubt if its counts are large', async () => {
  const file = (row: string) => `Study,ai,n1i,ci,n2i\nLund 2020,17,200,32,150\nBerg 2019,${row}\nWALK 2019,${row}\n`;
  const large = await preview(file('24,140,41,150'), LOWER);
  assert.deepEqual([large.ready, openIds(large)], [false, ['twice:WALK 2019']]);
  assert.equal((await preview(file('24,140,41,150'), { ...LOWER, twice: 'skip' })).analyses[0]!.studyCount, 2);
  assert.deepEqual(openIds(await preview(file('2,20,4,20'), LOWER)), []);
});

test('the row of a reference category is no result', async () => {
  const file = `Study,Drinking,RR,Lower,Upper
Lund 2020,None,1,,
Lund 2020,Daily,1.10,1.02,1.19
Berg 2019,None,1.00,1,1
Berg 2019,Daily,1.06,0.96,1.17
Moe 2021,Daily,1.15,1.00,1.32
`;
  const report = await preview(file, { ...LOWER, 'column:2': 'characteristic' });
  assert.deepEqual([openIds(report), totalOf(report)], [[], 1.095]);
  assert.equal(reasons(report).match(/is a reference category/g)!.length, 2);
});

test('the preview names a trial that lacks the row of its control', async () => {
  const file = 'Study,Arm,Events,N\nLund 2020,Drug,30,214\nLund 2020,Placebo,50,179\nEide 2022,Drug,27,167\n';
  assert.match(reasons(await preview(file, LOWER)), /Eide 2022 is imported, but not pooled.*only for the arm “Drug”/);
});

test('the preview says that diagnostic counts are pooled elsewhere', async () => {
  const said = reasons(await preview('Study,TP,FP,FN,TN\nLund 2020,40,10,5,120\nBerg 2019,35,9,8,101\n', {}));
  assert.match(said, /sensitivity and specificity are not pooled here/);
  assert.doesNotMatch(said, /control/);
});

test('times that an earlier release numbered are pooled as before', async () => {
  const file = `Study,Time,SMD,Variance
Lund 2020,Effect 1,0.52,0.021
Berg 2019,Effect 1,0.34,0.052
Moe 2021,Effect 1,0.85,0.058
Moe 2021,Effect 2,0.35,0.035
`;
  const { first, analyses } = await imported(file, EFFECTS);
  assert.deepEqual(analyses[0]!.definition.times, ['Effect 1', 'Effect 2']);
  assert.deepEqual(labels(first), ['Berg 2019', 'Lund 2020', 'Moe 2021, Effect 1', 'Moe 2021, Effect 2']);
  const { edited, only } = await imported(TASKS, EFFECTS);
  assert.equal(first.pooled!.estimate, (await edited(only('Task', 'maths'))).pooled!.estimate);
});

test('doses that a description of each result parts can divide their control', async () => {
  const file = `Study,Outcome,Arm,Route,Mean,SD,N
Lund 2020,Pain,Drug 5 mg,Oral,4,2,20
Lund 2020,Pain,Drug 10 mg,Injected,3,2,20
Lund 2020,Pain,Placebo,,6,2,40
Berg 2019,Pain,Drug 5 mg,Oral,5,2,30
Berg 2019,Pain,Placebo,,6,2,30
Berg 2019,Sleep,Drug 5 mg,Injected,7,1,30
Berg 2019,Sleep,Placebo,,6,1,30
`;
  const { question, edited } = await imported(file, { ...LOWER, scales: 'MD' });
  const { id: subgroupQuestionId, unit } = question('Route');
  const whole = await edited({ subgroupQuestionId });
  assert.deepEqual([unit, sizes(whole), whole.pooled], ['result', { Oral: 2, Injected: 1 }, undefined]);
  assert.deepEqual(
    whole.studies.filter(({ needsAttention }) => needsAttention),
    [],
  );
  const divided = await edited({ subgroupQuestionId, sharedControl: 'divided' });
  assert.deepEqual(divided.rows.map(({ comparator }) => comparator!.n).sort(), ['20', '20', '30']);
  const combined = await edited({ subgroupQuestionId, sharedControl: 'combined' });
  assert.equal(combined.pooled!.estimate, (await edited({})).pooled!.estimate);
});

test('a load meets the imported effects, and takes no value that the form asks once and the rows differ in', async () => {
  const lines = TASKS.trim()
    .split('\n')
    .map((line, at) => `${line},${at === 0 ? 'Country' : 'Norway'}`);
  const { admin, path, analyses, first } = await imported(lines.join('\n'), EFFECTS);
  const review = Review.of(daemon, admin, path.split('/').at(-1)!);
  const external = await External.ofForm(review, analyses[0]!.definition.formId);
  const options = [
    `reviewer=${admin.id}`,
    'answer=direction=lower',
    'answer=repeats=effects',
    'answer=outcome=Unnamed outcome',
  ];
  const differing = await external.load(lines.with(2, lines[2]!.replace('Norway', 'Chile')), ...options, 'dryRun=true');
  assert.match(JSON.stringify(differing), /“Country” is not taken: it differs between the study’s rows/);
  const session = `${path}/studies/${first.rows[0]!.studyId}/forms/${analyses[0]!.definition.formId}/session`;
  const countAnswers = async () => (await body(admin.get(session))).answers.length;
  const before = await countAnswers();
  assert.equal((await external.load(lines, ...options)).refusals, undefined);
  await external.adopt();
  assert.equal(await countAnswers(), before);
});

test('descriptions for which a study has no room are listed, and the file is imported', async () => {
  const columns = Array.from({ length: 30 }, (_, at) => at + 1);
  const rows = Array.from(
    { length: 400 },
    (_, at) => `Lund 2020,0.${at},0.04,${columns.map((each) => `v${(at + each) % 3}`)}`,
  );
  const report = await preview([`Study,SMD,Variance,${columns.map((each) => `Qx${each}`)}`, ...rows].join('\n'), {
    ...EFFECTS,
    differences: 'describe',
  });
  assert.deepEqual([report.ready, report.obstacle, report.counts.results], [true, undefined, 400]);
  const lost = report.notTaken.filter(({ reason }) => reason.includes('only 10,000 answers')).map(({ where }) => where);
  assert.deepEqual([lost.includes('Qx10'), lost.includes('Qx30')], [false, true]);
});
