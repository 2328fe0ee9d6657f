// Which answers Finalise asks a reason for, and which quotes they lose.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { correctionsOf, withoutStaleQuotes } from '../../web/src/rules/corrections.js';
import { withPresentNames } from '../../web/src/rules/present-names.js';
import { choose, finalAnswers, type Row } from '../../web/src/rules/resolution.js';
import { FormTree, type Question } from '../../web/src/rules/tree.js';

const QUESTIONS = [{ id: 'sd', label: 'SD', kind: 'decimal' }] as Question[];
const SD = { question: 'sd' };
const quote = (text: string) => ({ sha256: 'a'.repeat(64), page: 1, text });
const OLD = quote('1.18 (SE 0.11; SD 0.9)');
const agreed: Row[] = [{ ...SD, agreed: true, values: [{ candidate: 'A', value: '0.11', quotes: [OLD] }] }];

function published(value: string, correctedIn?: string) {
  const answers = [{ ...SD, value, revision: 'r', origin: 'reconciled' as const, correctedIn }];
  return { answers, tree: new FormTree(QUESTIONS, answers) };
}

function finalise(value: string | undefined, gold: ReturnType<typeof published> | null, quotes = [OLD]) {
  const resolution = choose({ answers: [] }, SD, value, null, quotes);
  const corrections = correctionsOf(new FormTree(QUESTIONS, finalAnswers(agreed, resolution)), agreed, gold);
  return {
    asked: corrections.map(({ before, after }) => `${before} > ${after}`),
    quotes: withoutStaleQuotes(resolution, corrections).answers[0]?.quotes,
  };
}

test('a reason is asked for a changed final answer, and once for overruling the reviewers', () => {
  assert.deepEqual(finalise('0.110', null).asked, []);
  assert.deepEqual(finalise('0.88', null).asked, ['0.11 > 0.88']);
  assert.deepEqual(finalise('0.88', published('0.88')).asked, ['0.11 > 0.88']);
  assert.deepEqual(finalise('0.88', published('0.88', 'snapshot')).asked, []);
  assert.deepEqual(finalise('0.11', published('0.88', 'snapshot')).asked, ['0.88 > 0.11']);
  assert.deepEqual(finalise(undefined, published('0.11')).asked, ['0.11 > undefined']);
});

test('a corrected number loses only an inherited quote that does not show it', () => {
  const added = quote('The SD is in the supplement');
  assert.deepEqual(finalise('0.88', null).quotes, []);
  assert.deepEqual(finalise('0.9', null).quotes, [OLD]);
  assert.deepEqual(finalise('0.88', null, [OLD, added]).quotes, [added]);
  assert.deepEqual(finalise('0.11', published('0.88')).quotes, [OLD]);
});

test('removed answers are listed in the order of the form', () => {
  const questions = [{ id: 'mean', label: 'Mean', kind: 'decimal' }, ...QUESTIONS] as Question[];
  const answers = ['sd', 'mean'].map((question) => ({ ...published('1').answers[0]!, question }));
  const corrections = correctionsOf(new FormTree(questions, []), [], {
    answers,
    tree: new FormTree(questions, answers),
  });
  assert.deepEqual(
    corrections.map(({ label }) => label),
    ['Mean', 'SD'],
  );
});

test('an outcome that was added is no new name of one that was removed', () => {
  const form = (id: string) =>
    [
      { id: 'outcome', label: 'Outcome', kind: 'unit' },
      {
        id: 'listed',
        label: 'Listed',
        kind: 'choice',
        unit: 'outcome',
        measures: 'listedOutcome',
        options: [{ id, label: id, outcome: { type: 'events' } }],
      },
    ] as Question[];
  const table = (name: string) =>
    ['outcome', 'listed'].map((question) => ({
      ...published(name).answers[0]!,
      question,
      path: [{ question: 'outcome', element: name }],
    }));
  const final = { answers: table('Stroke'), tree: new FormTree(form('Stroke'), table('Stroke')) };
  assert.deepEqual(correctionsOf(new FormTree(form('Bleeding'), table('Bleeding')), [], final), []);
});

test('a result without a time is named without one', () => {
  const questions = [
    { id: 'time', label: 'Time', kind: 'unit', measures: 'time' },
    { ...QUESTIONS[0], unit: 'time' },
  ] as Question[];
  const path = [{ question: 'time', element: 'a' }];
  const labelAt = (value: string) =>
    new FormTree(questions, [{ question: 'time', path, value }]).fullLabel({ ...SD, path });
  assert.deepEqual(['1 year', 'Not specified'].map(labelAt), ['SD (1 year)', 'SD']);
});

test('a result is named by its outcome as the review lists it now', () => {
  const path = [{ question: 'outcome', element: 'a' }];
  function labelAs(label: string) {
    const options = [{ id: 'os', label, outcome: { type: 'meanSd' } }];
    const questions = [
      { id: 'outcome', label: 'Outcome', kind: 'unit' },
      { id: 'listed', label: 'Listed as', kind: 'choice', unit: 'outcome', measures: 'listedOutcome', options },
      { ...QUESTIONS[0], unit: 'outcome' },
    ] as Question[];
    const answers = [
      { question: 'outcome', path, value: 'OS' },
      { question: 'listed', path, value: 'os' },
    ];
    return new FormTree(questions, answers).fullLabel({ ...SD, path });
  }
  assert.deepEqual(['OS', 'Overall survival'].map(labelAs), ['SD (OS)', 'SD (Overall survival: OS)']);
});

test('a correction names a renamed outcome as it is called now, and its new name is no correction', () => {
  const path = [{ question: 'outcome', element: 'o' }];
  const options = [{ id: 'a', label: 'Death', outcome: { type: 'meanSd' } }];
  const asked = [
    { id: 'outcome', label: 'Outcome', kind: 'unit' },
    { id: 'listed', label: 'Listed as', kind: 'choice', unit: 'outcome', measures: 'listedOutcome', options },
    { ...QUESTIONS[0], unit: 'outcome' },
  ] as Question[];
  const answersOf = (name: string, sd: string) =>
    Object.entries({ outcome: name, listed: 'a', sd }).map(([question, value]) => ({ question, path, value }));
  const names = answersOf('Death', '1').map((answer) => ({ ...answer, name: 'Mortality' }));
  const questions = withPresentNames(asked, names.slice(0, 2));
  const answers = answersOf('Death', '1').map((answer) => ({
    ...answer,
    revision: 'r',
    origin: 'reconciled' as const,
  }));
  for (const name of ['Death', 'Mortality']) {
    const tree = new FormTree(questions, answersOf(name, '2'));
    const corrections = correctionsOf(tree, [], { answers, tree: new FormTree(questions, answers) });
    assert.deepEqual(
      corrections.map(({ label }) => label),
      ['SD (Mortality)'],
    );
  }
});

test('the place of an answer lacks an unstated time, but no other name', () => {
  const questions = [
    { id: 'outcome', label: 'Outcome', kind: 'unit', measures: 'outcome' },
    { id: 'time', label: 'Time', kind: 'unit', measures: 'time', unit: 'outcome' },
    { ...QUESTIONS[0], unit: 'time' },
  ] as Question[];
  const path = ['outcome', 'time'].map((question) => ({ question, element: question }));
  const names = path.map(({ question }, at) => ({ question, path: path.slice(0, at + 1), value: 'Not specified' }));
  assert.equal(new FormTree(questions, names).placeName({ ...SD, path }), 'Not specified');
});
