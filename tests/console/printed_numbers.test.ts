// Selections in a PDF that would read as another number than the page prints.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cutNumber, markedText, type Runs } from '../../web/src/viewer/printed-numbers.js';

/** In `page`, `|` starts a run, and `«` and `»` enclose the selection. */
function selection(page: string): [Runs, number, number] {
  const offset = (at: number) => page.slice(0, at).replace(/[|«»]/g, '').length;
  const runStarts = new Set([0, ...[...page.matchAll(/\|/g)].map(({ index }) => offset(index))]);
  return [{ text: page.replace(/[|«»]/g, ''), runStarts }, offset(page.indexOf('«')), offset(page.indexOf('»'))];
}

test('digits in another font or size, and unknown signs, are kept apart from a number', () => {
  for (const [page, text] of [
    ['«1·2|3| |(3·9)»', '1·2^3 (3·9)'], ['«29|2,3»', '29^2,3'], ['«n = 40.|12»', 'n = 40.^12'], ['«2|0.5»', '2^0.5'],
    ['«\u0002|0.5»', '\ufffd0.5'], ['«\uf02d|.5»', '\ufffd.5'],
    ['«0|.|5»', '0.5'], ['«1|·|2»', '1·2'], ['«5| |629\n12»', '5 629\n12'], ['«−|0.5»', '−0.5'], ['«1·2»|3', '1·2'],
  ] as const) assert.equal(markedText(...selection(page)), text, page);
});

test('a selection that starts or ends inside a number names all of it', () => {
  for (const [page, whole] of [
    ['−«0»·5 (3·4)', '−0·5'], ['-«0.5 (3.4)»', '-0.5'], ['(–«0.5» to 1)', '–0.5'], ['−| |«0.5»', '− 0.5'], ['p .«45»', '.45'],
    ['12 «867»', '12 867'], ['«62/13»,598', '13,598'], ['«12»3', '123'], ['«0»|.|5', '0.5'], ['2|«0.5»', '2^0.5'], ['\u0002|«0.5»', '\ufffd0.5'],
  ] as const) assert.equal(cutNumber(...selection(page)), whole, page);
});

test('a whole number is selected beside a range, a column, a footnote mark or a full stop', () => {
  for (const page of ['18·0–«24·0»', '5| |«629»', '5\n«629»', '4/«123»', '«1·2»|3', '«40».|12', '«40». Then', '[9, «33»]', 'No.«5»', 'day-«28»', '«−0·5 (3·4)»'])
    assert.equal(cutNumber(...selection(page)), undefined, page);
});
