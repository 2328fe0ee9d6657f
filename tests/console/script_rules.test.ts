// What a script's page makes of dropped files, changed cells and typed values.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { outputFiles } from '../../web/src/pages/analyses/scripts/output-files.js';
import { shortCells, withItem } from '../../web/src/pages/analyses/scripts/run.js';
import { blankValue, typedValue, valuesCsv } from '../../web/src/pages/analyses/scripts/typed-values.js';
import { parseRecords } from '../http/support/csv.js';

const dropped = (paths: string[], size = 1) =>
  paths.map((path) => ({ path, file: new File([new Uint8Array(size)], path.split('/').at(-1)!) }));
const pathsOf = (...paths: string[]) => outputFiles(dropped(paths)).map(({ path }) => path);

test('a run is the dropped output, or the output in the dropped folder', () => {
  assert.deepEqual(pathsOf('values.csv', 'read/rows.csv'), ['read/rows.csv', 'values.csv']);
  assert.deepEqual(pathsOf('analysis.R', 'data/rows.csv', 'output/read/rows.csv'), ['read/rows.csv']);
  assert.deepEqual(pathsOf('read/rows.csv', 'tables/e\u0301.csv', 'tables/~$é.csv'), ['read/rows.csv', 'tables/é.csv']);
});

test('what cannot be a run is refused before any upload', () => {
  assert.throws(() => pathsOf('analysis.R', 'data/rows.csv'), /no copy of the data/);
  assert.throws(() => pathsOf(...Array.from({ length: 61 }, (_, at) => `read/${at}.csv`)), /has 61 files/);
  assert.throws(
    () => outputFiles(dropped(['read/rows.csv'], 7 * 1024 * 1024 + 1)),
    /read\/rows.csv is larger than 7 MiB/,
  );
});

test('changed cells are shortened, but never look alike', () => {
  assert.deepEqual(shortCells('0.129211731', '0.902867712'), ['0.129', '0.903']);
  assert.deepEqual(shortCells('0.129211731', '0.129248'), ['0.12921', '0.12925']);
  assert.deepEqual(shortCells('0.1292117310001', '0.1292117310002'), ['0.1292117310001', '0.1292117310002']);
  assert.deepEqual(shortCells('', '20'), ['empty', '20']);
  assert.deepEqual(shortCells('Oral', 'IV'), ['Oral', 'IV']);
});

test('a new place keeps the caption', () => {
  const items = [{ kind: 'table', name: 'league', caption: 'Odds ratios' } as const];
  const { script } = withItem(
    { name: '', script: { inputs: [], items } },
    { kind: 'table', name: 'league', place: 'paper' },
  );
  assert.deepEqual(script!.items, [{ ...items[0], place: 'paper' }]);
});

test('a typed value keeps its text and its decimals', () => {
  const [{ term, estimate, digits }] = parseRecords(valuesCsv([{ ...blankValue('"A", or B'), estimate: '0.550' }])) as [
    Record<string, string>,
  ];
  assert.deepEqual([term, estimate, digits], ['"A", or B', '0.550', '3']);
});

test('limits with more decimals than their estimate are not rounded by an edit', () => {
  const numbers = { estimate: '2', lower: '1.35', upper: '3.2', estimateText: '2', limitsText: '1.35 to 3.2' };
  const typed = typedValue({ ...numbers, term: '', interval: '95% CI', text: '', place: 'paper' }, 'Death');
  const [row] = parseRecords(valuesCsv([typed])) as [Record<string, string>];
  assert.deepEqual([row['estimate'], row['conf.low'], row['conf.high'], row['digits']], ['2', '1.35', '3.2', '2']);
});
