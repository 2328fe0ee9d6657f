// The edits of a recipe, what Confirm accepts, and the choices that a corrected file keeps.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Recipe } from '@evidenced/client';
import { sendWithRecipes, type RecipeOptions } from '../../api/client/src/recipes.js';
import { assumptionsOf, incompleteRows, unusedNumbers } from '../../web/src/components/recipes/assumptions.js';
import { carriedOver, lostSkips, reused } from '../../web/src/components/recipes/carry-over.js';
import {
  blockersOf,
  canConfirm,
  confirm,
  isConfirmed,
  NO_CHOICES,
  requestOf,
  settle,
  withRecipes,
} from '../../web/src/components/recipes/choices.js';
import * as edit from '../../web/src/components/recipes/edits.js';
import { recipeProblem } from '../../web/src/components/recipes/problem.js';
import { recipeName } from '../../web/src/components/recipes/recipe-name.js';
import {
  openControls,
  columnIndex,
  columnLetter,
  hasOnlyFirstArm,
  lacksControl,
} from '../../web/src/components/recipes/recipe.js';
import type { Plot, Question, RecipeResult, Report, Table } from '../../web/src/components/recipes/report.js';
import { resultsOf, type Result } from '../../web/src/components/recipes/results.js';
import { shownCell } from '../../web/src/components/recipes/sheet.js';
import {
  firstWithRows,
  notPooled,
  struckRows,
  whyNoPlot,
  withoutShown,
} from '../../web/src/components/recipes/yield.js';

const sent = (recipe: Recipe): Recipe => JSON.parse(JSON.stringify(edit.tidied(recipe)));
/** A blank recipe whose columns, from A on, get these slots. */
const built = (slots: string) =>
  sent(
    slots
      .split(' ')
      .reduce((recipe, slot, at) => edit.assign(recipe, columnLetter(at), slot), edit.blankRecipe(undefined, [2])),
  );

const COUNTS: Recipe = {
  slots: { study: 'A', outcome: { text: 'Falls', fallback: true } },
  arms: [
    { arm: { text: 'Intervention' }, events: { column: 'B', lenient: true }, participants: 'C' },
    { arm: { text: 'Rest' }, events: 'D', participants: 'E' },
  ],
};

test('columns have the letters of a workbook', () => {
  assert.deepEqual([0, 25, 26, 199].map(columnLetter), ['A', 'Z', 'AA', 'GR']);
  assert.deepEqual(['A', 'Z', 'AA', 'GR'].map(columnIndex), [0, 25, 26, 199]);
});

test('a number goes to the arm that lacks it, in either order of the columns', () => {
  assert.deepEqual(edit.setControl(built('study mean sd participants mean sd participants'), 1).arms, [
    { mean: 'B', sd: 'C', participants: 'D' },
    { mean: 'E', sd: 'F', participants: 'G' },
  ]);
  assert.deepEqual(edit.setControl(built('study participants participants events events'), 1).arms, [
    { participants: 'B', events: 'D' },
    { participants: 'C', events: 'E' },
  ]);
});

test('arms that are filled in the order of their columns have no control until a person says', () => {
  const blank = edit.blankRecipe(undefined, [2]);
  assert.equal(lacksControl(built('study participants mean sd participants mean sd')), true);
  assert.equal(lacksControl(edit.setLayout(edit.setLayout(COUNTS, 'none'), 'beside')), true);
  assert.equal(lacksControl(edit.assign(blank, 'B', 'mean', 1)), false);
  assert.equal(lacksControl(edit.assign(COUNTS, 'F', 'events')), false);
  assert.equal(lacksControl(built('study estimate participants participants')), false);
});

test('in a copy, new columns replace those of each arm in turn', () => {
  const copy = edit.assign(edit.assign(COUNTS, 'F', 'events'), 'G', 'events');
  assert.deepEqual(
    copy.arms!.map((arm) => arm['events']),
    ['F', 'G'],
  );
});

test('an estimate takes its limits, also those chosen before it', () => {
  assert.deepEqual(built('study ciLower estimate ciUpper'), {
    rows: [2],
    slots: { study: 'A', ciLower: 'B', estimate: 'C', ciUpper: 'D' },
  });
});

test('a correlation takes its size, and has no arms', () => {
  assert.deepEqual(built('study participants correlation').slots, {
    study: 'A',
    participants: 'B',
    correlation: 'C',
  });
  assert.equal(built('study correlation participants').arms, undefined);
});

test('a column of arms gives each arm its own row', () => {
  assert.deepEqual(built('study arm events participants').arms, [{ arm: 'B', events: 'C', participants: 'D' }]);
  assert.deepEqual(built('study events participants arm').arms, [{ events: 'B', participants: 'C', arm: 'D' }]);
});

test('a column replaces the one in its slot, and other columns keep their marks', () => {
  assert.deepEqual(edit.assign(COUNTS, 'F', 'participants', 0).arms![0], { ...COUNTS.arms![0], participants: 'F' });
});

test('a column that moves to another arm keeps its marks, and leaves the first', () => {
  const [first, second] = edit.assign(COUNTS, 'B', 'events', 1).arms!;
  assert.equal(first!['events'], undefined);
  assert.deepEqual(second!['events'], { column: 'B', lenient: true });
});

test('one column can be the size of each arm', () => {
  assert.deepEqual(
    edit.assign(COUNTS, 'F', 'participants', 'each').arms!.map((arm) => arm['participants']),
    ['F', 'F'],
  );
});

test('a split is added to the outcome once, and can be taken back', () => {
  const split = edit.splitBy(edit.splitBy(COUNTS, 'F'), 'F');
  assert.deepEqual(split.slots!['outcome'], [{ text: 'Falls', fallback: true }, 'F']);
  assert.deepEqual(edit.replaceSplit(split, 'F'), COUNTS);
});

test('a condition is sent only once it has a value', () => {
  const begun = edit.keepBy(COUNTS, 'F');
  assert.equal(sent(begun).where, undefined);
  assert.deepEqual(sent(edit.setCondition(begun, 0, { column: 'F', not: [''] })).where, [{ column: 'F', not: [''] }]);
});

test('the control moves last, and loses a name that told its side', () => {
  assert.deepEqual(
    edit.setControl(COUNTS, 0).arms!.map((arm) => arm['arm']),
    [{ text: 'Rest' }, undefined],
  );
});

test('a further arm goes before the control, and no arm becomes the control unasked', () => {
  const three = edit.addArm(COUNTS);
  assert.equal(three.arms![2], COUNTS.arms![1]);
  assert.deepEqual(
    edit.removeArm(three, 2).arms!.map((arm) => arm['isControl']),
    [{ text: 'unknown' }, { text: 'unknown' }],
  );
});

test('a meaning replaces that of the same value in another case', () => {
  const coded = edit.setMeaning(edit.assign(COUNTS, 'F', 'exclusion'), 'F', 'exclusion', 'x', 'keep');
  assert.deepEqual(edit.setMeaning(coded, 'F', 'exclusion', 'X', 'leaveOut').slots!['exclusion'], {
    column: 'F',
    map: { X: 'leaveOut' },
  });
});

test('a compound cell puts its column in the slot of its value, until the column is released', () => {
  const compound = edit.setCompound(COUNTS, 'C', ['participants', 'events'], 0);
  assert.equal(compound.arms![0]!['events'], 'C');
  assert.deepEqual(sent(compound).cells, { C: ['participants', 'events'] });
  assert.equal(sent(edit.assign(compound, 'F', 'events', 0)).cells, undefined);
});

test('a copy has a name of its own, so that its results join no others', () => {
  const second = edit.copyOf(COUNTS, [COUNTS]);
  assert.deepEqual(second.slots!['outcome'], { text: 'Falls (2)' });
  assert.deepEqual(edit.copyOf(second, [COUNTS, second]).slots!['outcome'], { text: 'Falls (3)' });
});

test('a refusal names the arm and the slot in the words of the screen', () => {
  assert.deepEqual(
    recipeProblem({ recipePath: 'recipes[0].arms[1]', explanation: '`events` needs `participants`.' }, [COUNTS]),
    {
      recipe: 0,
      sentence: 'Rest: Events needs n.',
    },
  );
  assert.equal(recipeProblem({}, [COUNTS]), undefined);
});

const doubt = (id: string, more: Partial<Question> = {}): Question => ({
  id,
  topic: 'other',
  text: id,
  options: [],
  open: true,
  doubt: true,
  answer: 'yes',
  proposal: 'yes',
  ...more,
});

function reportOf(outcomes: string[], questions: Question[], studyCount = 2): Report {
  const plots = outcomes.map((outcome) => ({ outcome, sentence: '' }));
  const analyses = outcomes.map((name) => ({ name, measure: 'RR', studyCount, totals: [] }));
  return { ready: true, tables: [], questions, plots, analyses };
}

test('Confirm accepts no doubt that lacks a proposal, changes the plot or chooses rows', () => {
  const doubts = [
    doubt('scales:Pain', { proposal: undefined }),
    doubt('column:3', { proposal: 'unit' }),
    doubt('twice:Lund'),
  ];
  const [pain] = resultsOf(reportOf(['Pain'], [...doubts, doubt('differences')]));
  assert.deepEqual(blockersOf(pain!), doubts);
  assert.deepEqual(confirm(NO_CHOICES, [pain!]).confirmed, {});
});

test('a shared doubt is answered when all its results are confirmed, and a result’s own at once', () => {
  const report = reportOf(['Pain', 'Sleep'], [doubt('differences'), doubt('scales:Pain'), doubt('scales:Sleep')]);
  const [pain, sleep] = resultsOf(report);
  const first = settle(confirm(NO_CHOICES, [pain!]), report);
  assert.deepEqual(requestOf(first).answers, { 'scales:Pain': 'yes' });
  assert.deepEqual([isConfirmed(first, pain!), isConfirmed(first, sleep!)], [true, false]);
  assert.equal(settle(first, report), first);
  assert.equal(requestOf(settle(confirm(first, [sleep!]), report)).answers['differences'], 'yes');
});

test('a confirmation covers neither other numbers nor a further result', () => {
  const report = reportOf(['Pain'], [doubt('differences')]);
  const confirmed = settle(confirm(NO_CHOICES, resultsOf(report)), report);
  assert.deepEqual(settle(confirmed, reportOf(['Pain'], [], 3)), { ...NO_CHOICES, settled: undefined });
  const reopened = settle(confirmed, reportOf(['Pain', 'Sleep'], []));
  assert.deepEqual(requestOf(settle(reopened, reportOf(['Pain', 'Sleep'], [doubt('differences')]))).answers, {});
});

test('the first edit keeps the answers that still hold, and one that the preview has not seen', () => {
  const previewed = { 'column:3': 'unit', 'direction:Pain': 'lower' };
  const report = { ...reportOf([], []), recipeAnswers: [{ id: 'direction:Pain', value: 'lower' }] };
  const choices = { ...NO_CHOICES, answers: { ...previewed, control: 'Rest', pair: 'arms' } };
  assert.deepEqual(withRecipes(choices, [COUNTS], report, previewed).answers, {
    'direction:Pain': 'lower',
    control: 'Rest',
  });
});

function tablesOf(...lines: string[]): Table[] {
  const rows = lines.map((line, at) => ({ number: at + 1, cells: line.split(',') }));
  return [{ name: '', layout: '', rowCount: rows.length - 1, columns: [], firstRow: 2, lastRow: rows.length, rows }];
}

test('a recipe follows its columns and its skipped row into the corrected file', () => {
  const recipe: Recipe = { rows: [2, 3], slots: { study: 'A', estimate: 'B', se: 'C' }, skip: [3] };
  const choices = { ...NO_CHOICES, recipes: [recipe], answers: { 'column:4': 'ignore', direction: 'lower' } };
  const before = tablesOf('Study,g,SE', 'Lund,1,2', 'Berg,3,4');
  const carried = carriedOver(choices, before, tablesOf('Study,Place,g,SE', 'Lund,x,1,2', 'Moe,x,5,6', 'Berg,x,3,4'))!;
  assert.deepEqual(sent(carried.recipes![0]!), {
    rows: [2, 4],
    slots: { study: 'A', estimate: 'C', se: 'D' },
    skip: [4],
  });
  assert.deepEqual(carried.answers, { direction: 'lower' });
  assert.equal(carriedOver(choices, before, tablesOf('Study,g,SD', 'Lund,1,2')), undefined);
});

test('an edit drops a pool that the slots no longer give', () => {
  const poolOf = (recipe: Recipe) => edit.edited({ ...COUNTS, pool: 'OR' }, () => ({ ...recipe, pool: 'OR' })).pool;
  const estimates = built('study estimate se');
  assert.equal(poolOf(COUNTS), 'OR');
  assert.equal(poolOf(built('study mean mean')), undefined);
  assert.equal(poolOf(edit.setLayout(COUNTS, 'none')), undefined);
  assert.equal(poolOf(edit.setText(estimates, 'measure', 'logOR')), 'OR');
  assert.equal(poolOf(edit.setText(estimates, 'measure', 'SMD')), undefined);
});

test('one group is offered only while no other arm has a number', () => {
  assert.equal(hasOnlyFirstArm(built('study events participants')), true);
  assert.equal(hasOnlyFirstArm(built('study events participants participants')), false);
  assert.equal(hasOnlyFirstArm(built('study participants')), false);
});

test('a long number is shown with six digits, and keeps its size', () => {
  const long = ['3.885731163000000E-2', '-0.30000000000000004', '1.23456789e-9', '12345678.91'];
  assert.deepEqual(long.map(shownCell), ['0.0388573', '-0.3', '1.23457e-9', '12345679']);
  const whole = ['1.50', '31234567', '10.1136/bmj.1234567', '0.000012', '1.2345678e999', ''];
  assert.deepEqual(whole.map(shownCell), whole);
});

test('a column that several recipes list is on the card once', () => {
  const differing = (...texts: string[]) => ({
    outcome: 'Pain',
    heading: 'Site',
    questionId: 'column:4',
    values: texts.map((text) => ({ text, rowCount: 1 })),
    otherRowCount: 0,
  });
  const [pain] = resultsOf({ ...reportOf(['Pain'], []), differences: [differing('a', 'b'), differing('b', 'c')] });
  assert.deepEqual(
    pain!.differences.map(({ values }) => values.map(({ text, rowCount }) => `${text} ${rowCount}`)),
    [['a 1', 'b 2', 'c 1']],
  );
});

const yielded = (more: Partial<RecipeResult> = {}): RecipeResult => ({
  table: 0,
  outcomes: ['Pain'],
  taken: 0,
  filtered: 0,
  incomplete: 0,
  continued: 0,
  leftOut: [],
  firstRows: [],
  ...more,
});

test('the screen opens on the first recipe that has rows', () => {
  assert.equal(firstWithRows({ ...reportOf([], []), recipeResults: [yielded(), yielded({ taken: 2 })] }), 1);
  assert.equal(firstWithRows({ ...reportOf([], []), recipeResults: [yielded()] }), 0);
});

test('an open question strikes out no row, but a condition does', () => {
  const own = yielded({ leftOut: [2, 3].map((row) => ({ row, reason: 'filtered' })) });
  const recipeResults = [own, yielded({ outcomes: ['Sleep'] })];
  function struck(id: string) {
    const report = {
      ...reportOf([], [doubt(id, { doubt: false })]),
      tables: tablesOf('Site', 'a', 'b'),
      recipeResults,
    };
    return [...struckRows(report, { where: [{ column: 'A', is: ['A'] }] }, own)];
  }
  assert.deepEqual(['repeats', 'measure:Pain'].map(struck), [[3], [3]]);
  assert.deepEqual(['direction:Pain', 'measure:Sleep'].map(struck), [
    [2, 3],
    [2, 3],
  ]);
});

test('a result without a plot has the daemon’s reason once, or else that of its rows', () => {
  const report = { ...reportOf([], []), recipes: [COUNTS], recipeResults: [yielded({ incomplete: 2 })] };
  const notTaken = [
    { where: 'Row 2', reason: 'No result.' },
    { where: 'Pain', reason: 'No SE.' },
  ];
  const [pain] = resultsOf(report);
  assert.deepEqual(notPooled({ ...report, notTaken }, pain!), ['No SE.']);
  assert.deepEqual(whyNoPlot({ ...report, notTaken }, [0], pain), []);
  assert.deepEqual(withoutShown({ ...report, notTaken, notTakenCount: 2 }, [pain!]), {
    notTaken: [notTaken[0]],
    notTakenCount: 1,
  });
  assert.deepEqual(whyNoPlot({ ...report, obstacle: 'Too large.' }, [0], pain), []);
  assert.deepEqual(whyNoPlot({ ...report, recipes: [built('study mean')] }, [0]), [
    'No column is chosen for the SD or SE.',
  ]);
  assert.deepEqual(whyNoPlot(report, [0], pain), ['A name or a number that a result needs is missing in 2 rows.']);
  assert.deepEqual(whyNoPlot({ ...report, recipeResults: [yielded({ filtered: 2 })] }, [0]), [
    'The recipe leaves out every row.',
  ]);
});

test('recipes of one outcome are told apart by the heading of their value', () => {
  const tables = [{ ...tablesOf()[0]!, columns: [{ letter: 'B', heading: 'Fell', meaning: '', examples: [] }] }];
  assert.equal(recipeName(COUNTS, [COUNTS], tables), 'Falls');
  assert.equal(recipeName(COUNTS, [COUNTS, { ...COUNTS }], tables), 'Falls, from Fell');
});

const KEPT: Recipe = {
  slots: { study: 'A', estimate: 'B', se: 'C' },
  skip: [3],
  madeFor: { A: 'Study', B: 'g', C: 'SE', 3: 'Berg' },
};

test('a skipped row that was corrected is named', () => {
  const [before, after] = [
    tablesOf('Study,g,SE', 'Lund,1,2', 'Berg,3,4'),
    tablesOf('Study,g,SE', 'Lund,1,2', 'Berg,3,5'),
  ];
  assert.deepEqual(lostSkips({ ...NO_CHOICES, recipes: [KEPT] }, before, after), ['row 3 (Berg)']);
  assert.deepEqual(lostSkips({ ...NO_CHOICES, recipes: [KEPT] }, before, before), []);
});

test('choices are not carried over to a file with a further block of the same headings', () => {
  const recipes = [{ slots: { study: 'A', estimate: 'B', se: 'C' } }];
  const before = tablesOf('Study,g,SE,g,SE', 'Lund,1,2,3,4');
  assert.ok(carriedOver({ ...NO_CHOICES, recipes }, before, before));
  const after = tablesOf('Study,g,SE,g,SE,g,SE', 'Lund,5,6,1,2,3,4');
  assert.equal(carriedOver({ ...NO_CHOICES, recipes }, before, after), undefined);
});

test('a baseline keeps the arms of its recipe', () => {
  const arms = [
    { arm: { text: 'Intervention' }, participants: 'B', mean: 'F' },
    { arm: { text: 'Control' }, participants: 'C', mean: 'G' },
  ];
  const baseline = edit.assign(edit.assign(edit.baselineOf({ slots: { study: 'A' }, arms }), 'D', 'mean'), 'E', 'mean');
  assert.deepEqual(baseline.arms, [
    { ...arms[0], mean: 'D' },
    { ...arms[1], mean: 'E' },
  ]);
});

test('n follows the events of one group', () => {
  const recipe = edit.assign(
    edit.assign({ slots: { study: 'A' }, arms: [{}, {}] }, 'B', 'events', 'row'),
    'C',
    'participants',
  );
  assert.equal(recipe.slots!['participants'], 'C');
});

test('a recipe and its baseline are asked for their control together', () => {
  const isControl = { text: 'unknown' };
  const arms = ['B', 'C'].map((mean) => ({ mean, participants: 'D', isControl }));
  const recipe = { slots: { study: 'A', outcome: { text: 'Pain' } }, arms };
  const other = { ...recipe, slots: { study: 'A', outcome: { text: 'Sleep' } } };
  assert.deepEqual(openControls([recipe, other, edit.baselineOf(recipe)]), [[0, 2], [1]]);
});

test('a kept recipe follows its headings and its skipped study where they are unique, and is to be confirmed', () => {
  function reusedFor(...lines: string[]) {
    const columns = lines[0]!
      .split(',')
      .map((heading, at) => ({ letter: columnLetter(at), heading, meaning: '', examples: [] }));
    return reused([KEPT], { differences: 'describe', 'column:4': 'ignore', direction: 'lower' }, [
      { ...tablesOf(...lines)[0]!, columns },
    ]);
  }
  const moved = reusedFor('Study,Place,g,SE', 'Lund,x,1,2', 'Moe,x,5,6', 'Berg,x,3,4');
  assert.deepEqual(sent(moved.recipes![0]!), {
    slots: { study: 'A', estimate: 'C', se: 'D' },
    skip: [4],
    madeFor: { 4: 'Berg' },
  });
  assert.deepEqual(moved.answers, { direction: 'lower' });
  assert.deepEqual(reusedFor('Study,SE,g,SE').recipes, [KEPT]);
  const [pain] = resultsOf(reportOf(['Pain'], []));
  assert.deepEqual([isConfirmed(moved, pain!), isConfirmed(confirm(moved, [pain!]), pain!)], [false, true]);
});

test('an edit forgets what the recipe was made for, as far as it changes that', () => {
  assert.deepEqual(edit.edited(KEPT, (now) => edit.assign(now, 'D', 'se')).madeFor, {
    A: 'Study',
    B: 'g',
    3: 'Berg',
  });
  assert.equal(edit.edited(KEPT, (now) => edit.moveToSheet(now, 'Other', [2])).madeFor, undefined);
});

test('the answers go in the address, unless there are recipes or the caller asks for the body', async () => {
  async function linesSent(options: RecipeOptions) {
    const lines: (string | undefined)[] = [];
    await sendWithRecipes(options, [], async (line) => {
      lines.push(line);
    });
    return lines;
  }
  assert.deepEqual(await linesSent({}), [undefined]);
  assert.deepEqual(await linesSent({ answersInBody: true }), ['{"answers":[]}']);
  assert.deepEqual(await linesSent({ recipes: [{}] }), ['{"recipes":[{}],"answers":[]}']);
});

test('a card states what its recipes and its analysis take for granted', () => {
  const said = (recipe: Recipe, plot: Partial<Plot> = {}) =>
    assumptionsOf(
      { recipes: [recipe, recipe] } as Report,
      { recipes: [0, 1], plots: [plot, plot].map((each) => ({ ...each, analysis: { measure: 'SMD' } })) } as Result,
    );
  const means = { arms: [{ mean: 'B' }, { mean: 'C' }] };
  assert.match(said(means).join('|'), /^The arms count as different[^|]*$/);
  assert.match(
    said(means, { conversions: { changeCorrelation: '0.7' } }).join('|'),
    /^Changes are calculated.* 0\.7\.\|Each SMD[^|]*$/,
  );
  assert.match(
    said({ slots: { estimate: 'B' } }, { rowCorrelation: '0.8' }).join('|'),
    /^Estimates.*calculated from n\.\|The effects.* 0\.8\.$/,
  );
  assert.deepEqual(said({ slots: { mean: 'B' } }), []);
  assert.match(said({ slots: { direction: 'B' } }, { better: 'lower' })[0]!, /reversed, so that lower is better/);
  assert.deepEqual(said(COUNTS, { modelNote: 'REML.' }), ['REML.']);
});

test('a card names the numbers that no recipe uses, and of many those beside the used ones', () => {
  const unused = (recipes: Recipe[], ...lines: string[]) =>
    unusedNumbers({ recipes, tables: tablesOf(...lines) } as Report, [0]);
  const recipes = [{ slots: { study: 'A', estimate: 'C' } }, { slots: { study: 'A', estimate: 'D' } }];
  assert.deepEqual(unused(recipes, 'Who,per,g,h,Place,Age', 'Lund,5,1,2,Oslo,40 (3)'), {
    named: ['per', 'Age'],
    more: [],
  });
  const wide = Array.from({ length: 14 }, (_, at) => `v${at}`);
  assert.deepEqual(unused([{ slots: { estimate: 'N' } }], wide.join(), wide.map(() => 1).join()).more, ['v0']);
});

test('a result without a plot cannot be confirmed, and holds up no doubt that it shares', () => {
  const report = reportOf(['Pain', 'Sleep'], [doubt('differences')]);
  report.analyses![1]!.studyCount = 0;
  const [pain, sleep] = resultsOf(report);
  assert.deepEqual([canConfirm(NO_CHOICES, pain!), canConfirm(NO_CHOICES, sleep!)], [true, false]);
  assert.deepEqual(requestOf(settle(confirm(NO_CHOICES, [pain!]), report)).answers, { differences: 'yes' });
});

test('a baseline keeps the outcome, the arms and their sizes', () => {
  const arms = [
    { arm: { text: 'Yoga' }, mean: 'B', sd: 'C', participants: 'D' },
    { mean: 'E', sd: 'F', participants: 'G' },
  ];
  assert.deepEqual(sent(edit.baselineOf({ slots: { study: 'A', outcome: 'H', estimate: 'I' }, arms })), {
    slots: { study: 'A', outcome: 'H', score: { text: 'baseline' } },
    arms: [{ arm: { text: 'Yoga' }, participants: 'D' }, { participants: 'G' }],
  });
});

test('the limits of an arm that loses its mean go to the estimate', () => {
  const recipe = { slots: { study: 'A', estimate: 'C' }, arms: [{ mean: 'B', ciLower: 'D', ciUpper: 'E' }] };
  assert.deepEqual(sent(edit.edited(recipe, (now) => edit.describe(now, 'B'))), {
    slots: { study: 'A', estimate: 'C', ciLower: 'D', ciUpper: 'E' },
  });
});

test('a card names the rows of which none of its recipes gets a result', () => {
  const lacking = (...rows: number[]) => yielded({ leftOut: rows.map((row) => ({ row, reason: 'incomplete' })) });
  const report = { recipeResults: [lacking(3, 4), lacking(2, 4)] } as Report;
  assert.equal(incompleteRows(report, [0, 1]), 'Rows without a complete result: 4.');
});

test('a variance goes to the estimate once each arm has a spread', () => {
  const arms = [
    { mean: 'B', variance: 'C' },
    { mean: 'D', variance: 'E' },
  ];
  assert.deepEqual(sent(edit.assign({ slots: { estimate: 'F' }, arms }, 'G', 'variance')), {
    slots: { estimate: 'F', variance: 'G' },
    arms,
  });
  assert.deepEqual(
    edit.assign({ slots: { estimate: 'F' }, arms: [arms[0]!, { mean: 'D' }] }, 'E', 'variance').arms,
    arms,
  );
});
