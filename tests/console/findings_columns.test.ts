// Where the eight columns of a summary of findings go on the screen.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  headingsOf,
  levelsOf,
  notesOf,
  resultsOf,
  sizeOf,
  spreadOf,
  termsOf,
} from '../../web/src/rules/findings-columns.js';

type Row = Parameters<typeof levelsOf>[0];

/** `lines` are by column. */
function rowOf(lines: Record<number, string[]>, members: object = {}): Row {
  const cells = Array.from({ length: 8 }, (_, at) => ({ lines: lines[at] ?? ['–'], marks: at === 5 ? ['b'] : [] }));
  return { cells, effects: [], studyCount: 0, ...members } as unknown as Row;
}

const columns = ['', '', 'Effect', 'Range', 'Frequency', 'Difference'];
const COMPARISON = { definition: { comparatorId: 'placebo', rows: [] }, columns, footnotes: [] };
const SINGLE_GROUPS = { ...COMPARISON, definition: { rows: [] } };

test('each assumed risk gets its pair of bars and its difference, on one scale', () => {
  const effect = (comparator: string, estimate: string, text?: string) => ({
    per: 1000,
    comparator,
    intervention: { estimate },
    numberNeeded: text && { text },
  });
  const row = rowOf(
    {
      2: ['RR 0.50', '(0.4 to 0.6)'],
      3: ['Low: 100', 'High: 400'],
      4: ['Low: 50', '(40 to 60)', 'High: 200', '(160 to 240)'],
      5: ['Low: 50 fewer', '(60 to 40)', 'NNTB 20', 'High: 200 fewer', '(240 to 160)'],
    },
    { measure: 'risk ratio', effects: [effect('100', '50', 'NNTB 20'), effect('400', '200')] },
  );
  assert.deepEqual(
    levelsOf(row).map(({ side, text, share }) => `${side} ${text} ${share}`),
    ['comparator Low: 100 0.25', 'intervention Low: 50 0.125', 'comparator High: 400 1', 'intervention High: 200 0.5'],
  );
  assert.deepEqual(resultsOf(row, COMPARISON), {
    results: [
      ['Low: 50 fewer', '(60 to 40)', 'NNTB 20'],
      ['High: 200 fewer', '(240 to 160)'],
    ],
    pooled: 'RR 0.50 (0.4 to 0.6)',
  });
});

test('a mean has no bar, and its difference is given once', () => {
  const row = rowOf(
    { 2: ['MD −3', '(−4 to −2)'], 3: ['40 mm'], 5: ['3 lower', '(4 to 2)'] },
    { measure: 'mean difference' },
  );
  assert.deepEqual(levelsOf(row), [{ side: 'comparator', text: '40 mm' }]);
  assert.equal(resultsOf(row, COMPARISON).pooled, undefined);
});

test('without a difference, the pooled effect is the result and names the column', () => {
  const row = rowOf({ 2: ['HR 0.8', '(0.7 to 0.9)'] });
  assert.deepEqual(resultsOf(row, COMPARISON), { results: [['HR 0.8', '(0.7 to 0.9)']] });
  assert.equal(headingsOf({ ...COMPARISON, rows: [row] })[2], 'Effect');
  assert.deepEqual(resultsOf(rowOf({}), COMPARISON), { results: [] });
});

test('the prediction interval of a prevalence is not shown as a difference', () => {
  const row = rowOf({ 2: ['8%', '(6 to 10)'], 3: ['2% to 20%'], 5: ['1% to 30%'] });
  assert.deepEqual(resultsOf(row, SINGLE_GROUPS), { results: [['8%', '(6 to 10)']] });
  assert.deepEqual(spreadOf(row, SINGLE_GROUPS), [
    ['Range', '2% to 20%'],
    ['Difference', '1% to 30%'],
  ]);
});

test('a row names its size as far as that is known, and has only its own notes', () => {
  assert.equal(
    sizeOf(rowOf({ 1: ['At least 90', '(2 studies)'] }, { participants: 90 }), 'rats'),
    'At least 90 rats (2 studies)',
  );
  assert.equal(sizeOf(rowOf({ 1: ['Not stated', '(2 studies)'] }, { studyCount: 2 }), 'rats'), '2 studies');
  const footnotes = [
    { mark: 'a', text: 'Of another row.' },
    { mark: 'b', text: 'Of this row.' },
  ];
  assert.deepEqual(notesOf(rowOf({}), { footnotes }), ['Of this row.']);
});

test('a number needed to harm is explained only where an interval reaches one', () => {
  const termsWith = (numberNeeded?: object) => termsOf({ rows: [rowOf({}, { effects: [{ numberNeeded }] })] });
  assert.deepEqual(termsWith(), []);
  assert.deepEqual(termsWith({ estimate: '13', best: '9' }), ['NNTB']);
  assert.deepEqual(termsWith({ estimate: '13', best: '9', worst: '-80' }), ['NNTB', 'NNTH']);
});
