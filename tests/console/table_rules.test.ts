// The pure rules of outcome tables.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compareTimes } from '../../web/src/components/answers/outcomes/outcome.js';
import { distribute } from '../../web/src/components/answers/table/paste.js';

/** What two rows of these columns hold after `text` is pasted into the first cell. `?` is a column that measures nothing. */
function pasted(measures: string, text: string): string {
  const columns = measures.split(' ').map((label): any => ({ label, measures: label === '?' ? undefined : label }));
  return distribute(text, [columns, columns], columns[0]).map(row => columns.map((_, at) => row.get(at) ?? '_').join('|')).join(' / ');
}
const MEAN = 'mean sd participants', EVENTS = 'events participants', ESTIMATE = 'estimate ciLower ciUpper se', MEDIAN = 'median q1 q3 minimum maximum';

test('text from a spreadsheet or a paper goes into the cells that it names', () => {
  for (const [columns, text, cells] of [
    ['? ?', '954\t412', '954|412'],
    ['? ?', '12.1 (3.4)', '12.1|3.4'],
    [EVENTS, '954\n412', '954|_ / 412|_'],
    [EVENTS, '27/138 (19.6%)', '27|138'],
    [EVENTS, '12 045', '12 045|_'],
    [MEAN, '62\t139\t411', '62|139|411'],
    [EVENTS, '27\t1 380', '27|1 380'],
    [MEAN, '1\t\t3\r\n\tNR\t6\r\n', '1||3 / |NR|6'],
    [MEAN, '−12·1 (3·4) 140', '−12·1|3·4|140'],
    [MEAN, '30.5 ± 7.5\t40', '30.5|7.5|40'],
    ['mean participants se', '30,5+/-7,5', '30,5|_|7,5'],
    [ESTIMATE, '0.75 (95% CI 0.61-0.92)', '0.75|0.61|0.92|_'],
    [ESTIMATE, '-0.3 [-0.5, -0.2]', '-0.3|-0.5|-0.2|_'],
    [ESTIMATE, '−0.3 (−0.5–−0.2)', '−0.3|−0.5|−0.2|_'],
    [MEDIAN, '5 (range 1 to 9)', '5|_|_|1|9'],
  ] as const) assert.equal(pasted(columns, text), cells, text);
});

test('text that does not fit, or has two readings, fills nothing', () => {
  for (const [columns, text, cause] of [
    [EVENTS, '954 412', /one number or several/],
    [MEAN, '62 139 411', /“62 139 411” can be one number or several. Type each/],
    [MEAN, '12 045 411', /one number or several/],
    [EVENTS, '27 (20)', /unclear which columns/],
    [EVENTS, '1\t2\t3', /needs 3 cells/],
    [EVENTS, '1\n2\n3', /has 3 rows/],
    [EVENTS, 'Aspirin\t2', /“Aspirin” is not a number/],
    [MEAN, '27/138', /unclear/],
    [MEAN, '12.1 (SE 3.4)', /unclear/],
    ['mean participants', '12 (3)', /unclear/],
    ['mean sd se', '12 ± 3', /unclear/],
    [MEDIAN, '5 (1-9)', /unclear/],
    [ESTIMATE, '-0.3 (-0.5 -0.2)', /not a number/],
  ] as const) assert.throws(() => pasted(columns, text), cause, text);
});

test('time points are shown in chronological order', () => {
  const times = ['Baseline', '48 h', 'week 4', '12 weeks', '6 months', '1 year', 'Discharge', 'Visit 2', 'Visit 10'];
  assert.deepEqual([...times].reverse().sort(compareTimes), times);
});
