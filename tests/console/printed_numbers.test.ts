// Selections in a PDF that would read as another number than the page prints.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { excerptOf } from '../../web/src/components/viewer/printed-numbers.js';
import type { Run } from '../../web/src/components/viewer/runs.js';

const WIDTHS: Record<string, number> = { ' ': 3, '→': 10, '⇒': 30 };
const SCRIPTS: Record<string, Partial<Run>> = { '↑': { size: 7, baseline: -4 }, '↓': { size: 7, baseline: 2 }, '⇑': { baseline: -4 }, '~': { size: 7 } };

/** `«` and `»` enclose the selection, and `|` starts a run. A run may start with a key of SCRIPTS, or `#` for a new tagged cell. `→` is a wide gap, and `⇒` wider than any space. */
function selected(page: string) {
  const plain = (marked: string) => marked.replace(/[|«»↑↓⇑~#]/g, '').replace(/[→⇒]/g, ' ');
  const runs: Run[] = [];
  let start = 0, left = 0, cell = 0;
  for (const part of page.replace(/[«»]/g, '').split('|')) {
    const text = plain(part), right = left + (WIDTHS[part] ?? 5 * text.length);
    if (part.startsWith('#')) cell++;
    if (text.trim()) runs.push({ start, text, left, right, size: 10, baseline: 0, cell, ...SCRIPTS[part.charAt(0)] });
    start += text.length;
    left = right;
  }
  const offset = (mark: string) => plain(page.slice(0, page.indexOf(mark))).length;
  return excerptOf({ text: plain(page), runs }, offset('«'), offset('»'));
}
const accepts = (texts: Record<string, string>) =>
  Object.entries(texts).forEach(([page, text]) => assert.deepEqual(selected(page), { text, numberProblem: undefined }, page));
const refuses = (cause: string, ...pages: string[]) =>
  pages.forEach(page => assert.ok(selected(page).numberProblem?.includes(cause), `${page}: ${selected(page).numberProblem}`));

test('raised digits and unknown signs are kept apart from a number in the text', () => {
  for (const [page, text] of [
    ['«1·2|↑3| |(3·9)»', '1·2^3 (3·9)'], ['«29|↑2|↑,|↑3»', '29^2,3'], ['«n = 40.|↑12»', 'n = 40.^12'], ['«2|0.5»', '2^0.5'], ['«10|↑−|↑3»', '10^−3'],
    ['«placebo|↑12»', 'placebo^12'], ['«HbA|↓1c»', 'HbA1c'], ['«\u0002|0.5»', '\ufffd0.5'], ['«\uf02d|.5»', '\ufffd.5'], ['«ﬁve 10²»', 'five 10²'],
  ] as const) assert.equal(selected(page).text, text, page);
});

test('raised or lowered digits are no number, wherever they stand', () => {
  refuses('raised or lowered', 'placebo|↑«12»', '«placebo|↑12»', 'placebo.| |↑«12»', 'placebo|↑12,| |↑«14»', 'placebo|↑12|↑–|↑«14»', 'placebo|⇑«12»',
    'placebo|↑«12| |40»', '↑«1»|Adjusted', '(3.9)|↑«2»', '«1·2|↑3»', '«40.|↑12»', 'FEV|↓«1»');
});

test('a selection that starts or ends inside a number names all of it', () => {
  for (const [page, whole] of [
    ['−«7»·5 (3·4)', '−7·5'], ['-«0.5 (3.4)»', '-0.5'], ['(–«0.5» to 1)', '–0.5'], ['−| |«0.5»', '− 0.5'], ['(– «0.5»', '– 0.5'], ['p .«45»', '.45'],
    ['«62/13»,598', '13,598'], ['«12»3', '123'], ['«0»|.|5', '0.5'], ['«7»|\u22c5|5', '7·5'], ['7 · «5»', '7 · 5'],
    ['\u2010«7»', '-7'], ['«1.2»e-3', '1.2e-3'], ['1’«234»', '1’234'], ['#5|#-«7»', '-7'],
    ['«3.1»×10|↑-4', '3.1×10'], ['«3.1» x 10⁻⁴', '3.1 x 10'], ['p <«0.001»', '<0.001'], ['«2»½', '2½'],
  ] as const) refuses(`Only a part of “${whole}”`, page);
});

test('a whole number is selected beside a range, a footnote mark or a full stop', () => {
  accepts({
    '18·0–«24·0»': '24·0', '18 – «24»': '24', '5\n«629»': '629', '4/«123»': '123', '«1·2»|↑3': '1·2', '«40».|↑12': '40', '«40». Then': '40', '[9, «33»]': '33',
    'No.«5»': '5', 'day-«28»': '28', '«−0·5 (3·4)»': '−0·5 (3·4)', 'placebo|↑12| |«140»': '140', '↑a|«12»': '12', 'Age| |~«62»': '62', 'Age|→|↑«62»': '62',
  });
});

test('the dash of a range or of an empty cell is no minus sign', () => {
  refuses('may not be a minus sign', '18«–65»', '0·61«–0·92»', 'day«-28»', '18« – 65»', '«–|→|15.7»', '«#–| |#15.7»', '«– 15.7»');
  accepts({ '3.1 «–0·92»': '–0·92', '#5|#«-7»': '-7', '«–|7»': '–7', 'to «-7»': '-7', '«3» × 10 mg': '3' });
});

test('the font may change at a sign or a decimal point', () => {
  accepts({ '«−|7|·|5»': '−7·5', '«−|7|\u22c5|5»': '−7·5', '«\u2012|7|\u2219|5»': '-7·5', '«2|.|5»': '2.5', '«7|⇑.|5»': '7.5', '«1|,|234»': '1,234' });
});

test('a glyph that may be a sign or a footnote mark is not guessed at', () => {
  refuses('font changes', '«2|0.5»', '2|«0.5»', '«2»|0.5', '«2|.5»', '«12.1|6|3»', '«40.|12»', '«7».|5', '«1,|234»');
  refuses('cannot be copied', '«\u0002|0.5»', '\u0002|«0.5»', '«\u0002| |0.5»', '\u0002| |«0.5»', '«7»|\uf0d7|5');
});

test('tagged cells and gaps wider than a space separate columns', () => {
  accepts({
    '«62|→|139|→|411»': '62\t139\t411', '«#62| |#139|#411»': '62\t139\t411', '62|→|«139»|→|411': '139', '#62| |#«139»|#411': '139',
    '«12.1|→|(3.4)»': '12.1 (3.4)', '«5|→|629\n12»': '5\t629\n12', '0 «139»': '139', '6.2 «139»': '139',
  });
});

test('any other space before three digits has two readings', () => {
  refuses('one number or several', '62 «139» 411', '12| |«867»', '«62 139,5|→|411»', 'of|→|12|→|«867»|→|adults');
});

test('an unknown sign outside the basic plane belongs to its number, and moves no offset', () => {
  refuses('cannot be copied', '\u{f002d}|«0.5»', '«\u{f002d}|0.5»', '\u{10002d}| |«.5»', '«7»|\u{f00d7}|5');
  assert.equal(selected('«\u{f002d}|0.5»').text, '\ufffd0.5');
  accepts({ '\u{f002d}|0.5 and «12»|↑3': '12' });
});

test('the dash of an empty cell never becomes the sign of the next cell', () => {
  refuses('may not be a minus sign', '12|⇒|«−|⇒|15.7»', '12|→|«−|→|15.7»', '#12| |«#–|#15.7»', '«#12| |#–|#15.7»', '12|⇒|«−|\n|15.7»', '12 «– 15.7»');
  accepts({ '12|⇒|–|⇒|«15.7»': '15.7', '–|⇒|«15.7»': '15.7', '#12| |#−|#«15.7»': '15.7', '12 – «15.7»': '15.7', '–|⇒|«–15.7»': '–15.7' });
});

test('a dash that may be a minus sign is not left behind', () => {
  refuses('may be a minus sign', '12|⇒|– «15.7»', '12|⇒|–| |«15.7»', '12|⇒|–|→|«15.7»', '12|⇒|−|⇒|«15.7»', '#12| |#- «15.7»',
    '#Change|#-«15.7»', '–20 to – «15.7»', '12 (3) –« 15.7»', 'was –|\n|«15.7»');
});

test('a number is taken without the full stop of its sentence', () => {
  accepts({ 'was «38.» Then': '38', '«−2·1.»': '−2·1', '«38.»|↑12': '38', '«4.6 (3.9).»': '4.6 (3.9)', '«It was 38.»': 'It was 38.', '«38.» 5': '38.' });
  accepts({ '«452,» and': '452', '«452;» or': '452' });
  refuses('Only a part of “1,204”', '«1,»204');
  refuses('Only a part of “38.5”', '«38.»5');
});
