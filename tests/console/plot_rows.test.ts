// The brief rows of a long plot.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withBriefRows } from '../../web/src/rules/plot-rows.js';

const LABEL = '<g transform="translate(16 91)"><text x="0" y="13">Lund &lt;g&gt; 2020</text>\n</g>';
const CELLS =
  '<g data-part="effect"><rect x="721" y="88" width="125"/><text x="842">0.83 <tspan>&amp;</tspan> 1</text></g>\n' +
  '<text x="902">0.3%</text><circle r="10"><title>Low</title></circle>';
const POINT = '<g data-row="7"><title>Berg</title><circle r="3"/></g>';

test('a row of cells keeps its label and its text, and its original is set aside', () => {
  const { brief, wholeRows } = withBriefRows(`<svg><g data-row="4">${LABEL}${CELLS}</g><text>Total</text></svg>`);
  const cells = '<text x="721" y="88" dy="1em" fill="transparent"> 0.83 &amp; 1 0.3%</text>';
  assert.equal(brief, `<svg><g data-row="4" data-whole="0">${LABEL}${cells}</g><text>Total</text></svg>`);
  assert.deepEqual(wholeRows, [LABEL + CELLS]);
});

test('a row without cells stays, even before one that has them', () => {
  const { brief, wholeRows } = withBriefRows(`<svg>${POINT}<g data-row="0">${LABEL}${CELLS}</g>${POINT}</svg>`);
  assert.ok(brief.startsWith(`<svg>${POINT}<g data-row="0" data-whole="0">`));
  assert.ok(brief.endsWith(`</g>${POINT}</svg>`));
  assert.equal(wholeRows.length, 1);
});
