// From typed text, or a selection in a PDF, to the cells of a table.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { readable, type Excerpt } from '../../web/src/rules/printed/excerpt.js';
import { amountOf } from '../../web/src/rules/printed/statements.js';
import { tokensOf } from '../../web/src/rules/printed/tokens.js';
import { readEntered } from '../../web/src/rules/spelt-numbers.js';
import { filled, filledAt, selection } from './printed.js';

type Case = [table: string, source: string | Excerpt, expected: string | RegExp, ...choices: string[]];

function check(...cases: Case[]) {
  const failures = cases.flatMap(([table, source, expected, ...choices]) => {
    const result = filled(table, source, ...choices);
    return (typeof expected === 'string' ? result === expected : expected.test(result))
      ? []
      : [`${typeof source === 'string' ? source : source.text} → ${result}`];
  });
  assert.deepEqual(failures, []);
}
const reads = (pages: Record<string, string>) =>
  check(...Object.entries(pages).map(([page, cells]): Case => ['? ? ?', page, cells]));
const gives = (expected: RegExp, ...pages: string[]) => check(...pages.map((page): Case => ['? ? ?', page, expected]));
const withSd = (page: string) => selection(page, 'Data are mean (SD).');

test('pasted and selected text has the numbers that the daemon finds in a quote', () => {
  const rows: { text: string; table?: string; numbers: string[]; absent?: string[] }[] = JSON.parse(
    readFileSync('tests/fixtures/printed-numbers.json', 'utf8'),
  );
  for (const { text, table, numbers, absent = [] } of rows) {
    const amounts = tokensOf(text)
      .filter(({ kind }) => kind === 'number')
      .flatMap((token) => (token.sign === 'doubtful' ? [-amountOf(token), amountOf(token)] : amountOf(token)));
    assert.ok(!absent.some((number) => amounts.includes(Number(number))), text);
    if (!table) assert.deepEqual(amounts, numbers.map(Number), text);
  }
  check(
    ...rows.flatMap(({ text, table, numbers }) =>
      table
        ? [text, withSd(`«${text}»`)].map((source): Case => [
            table,
            source,
            new RegExp(`^${numbers.join('( /)? ').replaceAll('.', '\\.')}$`),
          ])
        : [],
    ),
  );
});

test('a block from a spreadsheet keeps its cells', () =>
  check(
    ['? ?', '954\t412', '954 412'],
    ['? ?', '12.1 (3.4)', '12.1 3.4'],
    ['events', '954\n412', '954 / 412'],
    ['events', '12 045', '12 045'],
    ['events', '27\t1 380', '27 1 380'],
    ['sd', '1\t\t3\r\n\tNR\t6\r\n', '1  3 /  NR 6'],
    ['sd', '30.5 ± 7.5\t40', '30.5 7.5 40'],
    ['sd', '−12·1 (3·4) 140', '-12.1 3.4 140'],
    ['sd', '3 NR 40', '3 NR 40'],
    ['mean participants se', '30,5+/-7,5', '30.5 _ 7.5'],
    ['median', '5 (range 1 to 9)', '5 _ _ 1 9'],
    ['? ?', '58 (19%)', '58'],
    ['series', '1\t12.1 ± 3.4\n7\t−9 (2)', '1 12.1 3.4 / 7 -9 2'],
    ['series', '«Day 1\t12.1 ± 3.4\nDay 7\t−9 ± 2»', '1 12.1 3.4 / 7 -9 2'],
  ));

test('text that does not fit fills nothing', () =>
  check(
    ['events', '1\t2\t3', /needs 3 cells/],
    ['events', '1\n2\n3', /more rows/],
    ['events', 'Aspirin\t2', /“Aspirin” is not a number/],
    ['sd', '27/138', /no column/],
    ['sd', '12.1 (SE 3.4)', /no column for the SE/],
    ['sd', '12.1 ± 3.4 (SEM)', /no column for the SE/],
    ['mean participants', '12 (3)', /no column/],
    ['estimate', '±0.5 (0.1 to 0.9)', /does not belong/],
    ['sd', '58 (19%)', /no column for the percentage/],
    ['sd', '8 (7 to 9)', /no column/],
    ['events', '12 ± 3', /no column/],
    ['sd', '12.1 6 3.4', /takes a whole number/],
    ['sd', '12.1 (−3.4)', /cannot be negative/],
    ['sd', '12.1 (4 weeks)', /unclear what 4 is/],
    ['sd', '12.1 + 3.4', /unclear/],
    ['sd', '12.1–3.4', /is an interval/],
    ['estimate', '8·70 (–9·72 to –7·69)', /A sign may be missing/],
    ['mean=1 sd=2 >participants', '12 (3)', /Click that cell/],
    ['sd', withSd('«Week 12\t3.4 (1.2)»'), /unclear what 12 is/],
    ['sd', withSd('Age\t«3.4 (1.2)\tNA\t3.5 (1.1)»'), /empty cell/],
  ));

test('text with two readings asks', () =>
  check(
    ['mean sd se', '12 ± 3', '12 _ 3', 'se'],
    ['median', '5 (1-9)', '5 _ _ 1 9', 'range'],
    ['estimate', '-0.3 (-0.5 -0.2)', '-0.3 -0.5 -0.2', 'minus'],
    ['sd', '62 139 411', '62 139 411', 'several'],
    ['sd', '12 045 411', '12045 411', 'several'],
    ['events', '954 412', '954412', 'one'],
    ['sd', '1,234 (56)', '1.234 56', 'decimal'],
    ['?', '62 «139» 411', '139', 'several'],
    ['?', '12| |«867»', '12867', 'one'],
    ['?', 'of|→|12|→|«867»|→|adults', '12867'],
  ));

test('raised digits and unknown signs are kept apart from a number in the text', () => {
  for (const [page, text] of [
    ['1·2|↑3| |(3·9)', '1·2^3 (3·9)'],
    ['29|↑2|↑,|↑3', '29^2,3'],
    ['n = 40.|↑12', 'n = 40.^12'],
    ['$2|0.5', '\ufffd0.5'],
    ['10|↑−|↑3', '10^−3'],
    ['placebo|↑12', 'placebo^12'],
    ['HbA|↓1c', 'HbA1c'],
    ['\u0002|0.5', '\ufffd0.5'],
    ['\u{f002d}|.5', '\ufffd.5'],
    ['ﬁve 10²', 'five 10²'],
    ['62|→|139|→|411', '62\t139\t411'],
    ['#62| |#139|#411', '62\t139\t411'],
  ] as const)
    assert.equal(readable(selection(`«${page}»`).text), text, page);
});

test('a number in words can be typed', () => {
  const read = (text: string) => readEntered('integer', text).number;
  assert.deepEqual(['two', ' Twelve ', 'zero', 'twenty-one', 'sixty five', 'One hundred and six', '1,200'].map(read), [
    '2',
    '12',
    '0',
    '21',
    '65',
    '106',
    '1200',
  ]);
  for (const text of ['none', 'two three', 'twenty twenty', 'two thousand', 'two weeks', 'minus two', '-two', 'tw'])
    assert.equal(read(text), undefined, text);
});

test('a selected number in words fills a cell, but not beside digits or as a part of another number', () => {
  reads({
    'There were «two» deaths': '2',
    '«Two patients» died': '2',
    'In all, twenty-«two» died': '22',
    '«One» hundred and six took part': '106',
    'In «one group, 12» died': '12',
  });
  gives(/no number/, '«two» thirds', '«two»-thirds', '«two» thousand', 'two thousand and «six»', '«one» and a half');
  gives(/no number/, '«someone»', 'two point «five»', '«two» point five', '«none» given');
  gives(/no number/, 'a «one-sided» test', '«no one» died', 'the «twenty-first» day', 'minus «two»');
  gives(/no number/, 'of-\n«ten»', '«three» hundredths', 'two–«three» weeks');
});

test('raised or lowered digits are no number, wherever they stand', () => {
  gives(
    /footnote mark|no number/,
    'placebo|↑«12»',
    '«placebo|↑12»',
    'placebo.| |↑«12»',
    'placebo|↑12,| |↑«14»',
    'placebo|↑12|↑–|↑«14»',
    'placebo|⇑«12»',
    '↑«1»|Adjusted',
    '(3.9)|↑«2»',
    'FEV|↓«1»',
  );
  gives(
    /not a plain number/,
    '«3.1»×10|↑-4',
    '«3.1» x 10⁻⁴',
    'p <«0.001»',
    '«2»½',
    '«10»|↑5',
    '«3» million',
    '«K0.5 (0.3)»',
    '«12Æ3»',
    '«l2 ± 3»',
  );
  reads({
    'placebo|↑«12| |40»': '40',
    '«1·2|↑3»': '1.2',
    '«40.|↑12»': '40',
    '↑a|«12»': '12',
    'Age| |▫«62»': '62',
    'Age|→|↑«62»': '62',
  });
});

test('a selection that starts or ends inside a number takes all of it', () =>
  reads({
    '−«7»·5 (3·4)': '-7.5',
    '-«0.5 (3.»4)': '-0.5 3.4',
    '(–«0.5» to 1)': '-0.5',
    '−| |«0.5»': '-0.5',
    '(– «0.5»': '-0.5',
    'p .«45»': '0.45',
    '«12»3': '123',
    '«0»|$.|5': '0.5',
    '«7»|$\u22c5|5': '7.5',
    '7 · «5»': '7.5',
    '\u2010«7»': '-7',
    '«1.2»e-3': '0.0012',
    '1’«234»': '1234',
    '#5|#-«7»': '-7',
    '«38.»5': '38.5',
    '«7|⇑.|5»': '7.5',
    '«2|$.|5»': '2.5',
    '12|⇒|– «15.7»': '-15.7',
    '#Change|#-«15.7»': '-15.7',
    '–20 to – «15.7»': '-15.7',
  }));

test('the dash of a range, a name or an empty cell is no minus sign', () =>
  reads({
    '18·0–«24·0»': '24.0',
    '(18 – «24»': '24',
    '18«–65»': '65',
    'day«-28»': '28',
    '5\n«629»': '629',
    '4/«123»': '123',
    '«40.» Then': '40',
    '[9, «33»]': '33',
    'No.«5»': '5',
    '12|⇒|–|⇒|«15.7»': '15.7',
    '#12| |«#−|#15.7»': '15.7',
    '–|⇒|«–15.7»': '-15.7',
    '«3» × 10 mg': '3',
    '6.2 «139»': '139',
    '62|→|«139»|→|411': '139',
  }));

test('a dash that may be a minus sign is asked about', () => {
  for (const page of [
    '«–|→|15.7»',
    '12|⇒|−|⇒|«15.7»',
    '12|⇒|«−\n15.7»',
    '12 «– 15.7»',
    '12 (3) –« 15.7»',
    'was –\n«15.7»',
    '(12 «–15.7»)',
  ])
    check(['?', page, '-15.7', 'minus'], ['?', page, '15.7', 'dash']);
});

test('a glyph that its font misnames is asked about once', () => {
  gives(
    /Which sign/,
    '«$2|0.5»',
    '!2|«0.5»',
    '$«2»|0.5',
    '«!2|.5»',
    '\u0002| |«0.5»',
    '«7»|\uf0d7|5',
    '\u{10002d}| |«.5»',
    '($)|«0.5»'.replace('(', '(|'),
    '$K|«0.5»',
    '$,|«0.5»',
  );
  reads({ '$n\t«40»': '40', '$n\n«40»': '40' });
  gives(/cannot be read/, '«40.|!12»', '«1,|!234»', '\ufffd0.5 (1)');
  check(
    ['sd', withSd('«12.1| |$6| |3.4\t13.1|$6|3.6»'), '12.1 3.4 / 13.1 3.6', '±'],
    ['sd', withSd('«12\t$6\t3»'), '12 3', '±'],
    ['sd', '«58.6»|$6|12.5', '58.6', '±'],
    ['sd', withSd('\u0003|«80.8| |\u0004| |0.8»'), '-80.8 0.8', '−', '±'],
    ['?', '451.7| |\u0004| |«80.5»', '80.5'],
    ['?', '«1|$6|5»', '165', '6'],
    ['estimate', '«2 (1|$e|3)»', '2 1 3', '−'],
    ['?', '(|\u0003| |1) 83| |\u0003| |«0.5»', /Which sign/],
    ['?', '«$w|12»', /cannot be read/, 'other'],
  );
});

test('the nearest heading says SD or SE, and doubt is asked about', () => {
  const table = (heading: string, label: string, note: string) =>
    `Table 1. Results\nOutcome\t${heading}\n${label}\t«12.1 ± 3.4»\n${note}`;
  const both = 'Ages are mean ± SD. Figures show the standard error.';
  for (const page of [
    table('Mean ± SEM', 'Pain', ''),
    table('Drug', 'Pain, mean ± SE', 'Others are mean ± SD.'),
    table('Drug', 'HR', 'Values are means ± s.e.m.'),
    'The mean (SE) was «12.1 (3.4)».',
  ])
    check(
      ['se', selection(page, both), '12.1 3.4'],
      ['sd', withSd(page), /seems to say SE/],
      ['sd', page, /no column for the SE/, 'se'],
    );
  const silent = table('Drug', 'Pain', 'Table 2. Mean ± SD');
  for (const methods of ['', both, 'Solomon SD, Petersen SE'])
    check(['sd', selection(silent, methods), 'asked: What is 3.4: SD or SE?']);
  check(['se', 'Age\t1 (2)\nMean (SD)\nTabelle 2. MW ± SEM\nGewicht\t«71,5 ± 2,4»', '71.5 2.4']);
  check(
    ['sd', withSd(silent), '12.1 3.4'],
    ['se', withSd(silent), /seems to say SD/],
    ['mean >sd', 'It was 12 (SEM «3.4»).', /seems to say SE/],
    ['sd', withSd(table('Drug', 'Pain', 'Values are mean ± 95% CI.')), /seems to say half/],
  );
});

test('headings tell medians, counts and intervals from means', () =>
  check(
    ['median', 'Age, median (IQR)\t«35 (30–47)»', '35 30 47'],
    ['median', 'Age, median (range)\t«35 (30–47)»', '35 _ _ 30 47'],
    ['ci', 'Age, mean (range)\t«35 (30–47)»', /seems to say range/],
    ['median', 'Age, mean (range)\t«35 (30–47)»', /seems to say mean/],
    ['sd', withSd('Age, median (IQR)\t«35 (17)»'), /seems to say interquartile/],
    ['sd', withSd('Men\t«34 (65.4)»\nData are n (%) or mean ± SD.'), /seems to say percentage/],
    ['events', 'Men, % (n)\t«65 (34)»', '34'],
    ['events', 'Age, mean (SD)\t«65 (12)»', /seems to say SD/],
    ['estimate', '2 (90% CI 1 to 3)', /^2 1 3 ! This is a 90% interval/],
    ['estimate', '–4·26 [–5·13 to 3·38]', /symmetric with −3·38/],
    ['estimate >ciLower ciUpper', '1 to 3', '_ 1 3'],
  ));

test('a percentage checks n and never gives it', () =>
  check(
    ['events participants=52', '34 (65.4)', '34'],
    ['events participants=53', '34 (65.4)', /^34 ! 34 of 53 is 64.2%/],
    ['events', '34/60 (65.4%)', /^34 60 ! /],
    ['events', '219 (69·7% [95% CI 63·6–73·8]) of 314', '219 314 ! 63·6 to 73·8 was left out.'],
    ['sd', 'Death\t«3 (10.7)»\nData are mean (SD) or n (%).', /^3 10.7 ! .*not a count/],
    ['sd', 'Age, mean (SD)\t«63 (10.7)»', '63 10.7'],
    ['events', 'Age, mean (SD)\t61 (9)\nDeath\t«34 (65.4)»', '34'],
    ['events', '«19%»', /is a percentage/],
    ['events', '«19»% died', /is a percentage/],
    ['events', 'Sex\tn\t%\nMen\t«34\t65»', '34'],
    ['events', '19% (n = 58)', /is a percentage/],
  ));

test('the counts of two categories are no fraction', () =>
  check(
    ['events', 'Diabetes (yes/no)\t«7/18»', '7 25'],
    ['events', 'Diabetes (no/yes)\t«7/18»', '18 25', 'second'],
    ['events', 'Sex (M/F)\t«7/18»', '7 25', 'first'],
    ['events', 'Group\tDrug (n=25)\nDiabetes\t«7/18»', '7 25', 'first'],
    ['events', 'Death, n/N\t«7/18»', '7 18'],
    ['events', 'Group\tDrug (n=18)\nNausea/vomiting\t«7/18»', '7 18'],
  ));

test('the headings of columns place several results', () =>
  check(
    ['sd', 'Outcome\tA\tB\nPain\t«12.1\t15.2»', '15.2 / 12.1', '2', 'Placebo', 'Drug'],
    ['sd', 'Outcome\tn\tMean\tSD\nPain\t«40\t12.1\t3.4»', '12.1 3.4 40'],
    ['sd', withSd('Outcome\tPlacebo\tDrug\tP\nPain\t«1 (2)\t3 (4)\t0.04»'), '3 4 / 1 2'],
    ['sd', withSd('It was «1 (2) with placebo and 3 (4)» with the drug.'), '3 4 / 1 2'],
    ['sd', withSd('Outcome\tControl\tActive\nPain\t«1 (2)\t3 (4)»'), 'asked: Which arm is “Control”?'],
    ['sd', withSd('Outcome\tBaseline\tWeek 4\nPain\t«1 (2)\t3 (4)»'), '3 4', 'None', 'Not specified'],
    ['sd', withSd('Arm\tn\tPain\nOutcomes that were measured at the last visit\nA\t«40\t1 (2)»'), '1 2 40'],
    ['sd', withSd('Arm\tDose\tPain\nA\t«40\t1 (2)»'), '1 2', 'no'],
    ['sd', '#Mean| |#SD| |#n\n#«12.1| |#13| |#40»', '12.1 13 40'],
    ['sd', withSd('A\t«1 (2)\t5 (6)\nB 10 mg\t3 (4)»\t7 (8)'), '1 2 / 3 4', 'Drug', 'Placebo'],
  ));

test('a heading may shorten an arm’s name, and headings that name no arm are asked about', () => {
  const placed = (headings: string, ...arms: string[]) =>
    filledAt({ times: [''], arms }, 'sd', withSd(`Outcome\t${headings}\nAge\t«62 (1)\t63 (2)»`));
  assert.equal(placed('0−3 (n = 884)\t4−5 (n = 3895)', '4-5 goals', '0-3 goals'), '63 2 / 62 1');
  assert.equal(placed('Aspirin\tHeparin', 'Aspirin 75 mg', 'Low-dose heparin'), '62 1 / 63 2');
  assert.equal(placed('Total\tPartial', 'Partial replacement', 'Total replacement'), 'asked: Which arm is “Total”?');
  assert.equal(placed('UFH\tASA', 'Aspirin', 'Heparin'), 'asked: Which arm is “UFH”?');
  assert.equal(placed('ASA\tControl', 'Aspirin', 'Placebo'), '62 1 / 63 2');
});

test('a result or an n of another arm gets a warning', () => {
  const spanned = (cells: string) => withSd(`Outcome\tDrug\t \tPlacebo\nScale\tn\tScore\tn\tScore\nPain\t${cells}`);
  check(
    ['events', 'Outcome\tDrug\tPlacebo\nDeath\t3/40\t«7/41»', /^7 41 ! .* 7 does not seem to belong to “Drug”/],
    ['events', 'Arm\tDeath\nPlacebo\t«7/41»', /Check the arm/],
    ['events', 'Outcome\tAll\tDrug\nDeath\t«10/81»\t3/40', /Check the arm/],
    ['events', 'Outcome\tDrug\tPlacebo\nDeath\t«3/40»\t7/41', '3 40'],
    ['events', 'Outcome\tActive\tPlacebo\nGuessed placebo\t«3/40»\t7/41', '3 40'],
    ['events', 'Outcome\tPlacebo\tDrug\nFalls\t«212\t187»', '187 / 212'],
    ['events', 'Outcome\tStaff (n=88)\tA (n=25)\tB (n=63)\nAsthma\t«9»\t3\t6', /Check the arm/],
    ['sd', spanned('«44\t1.5 (2)»\t51\t3.5 (4)'), '1.5 2 44'],
    ['sd', spanned('44\t1.5 (2)\t51\t«3.5 (4)»'), /Check the arm/],
    ['sd', spanned('44\t«1.5 (2)\t51»\t3.5 (4)'), /n = 51 may belong to the neighbouring/],
    ['sd', 'Gain\t«52.3\t57.8\t1.42»', /do not fit/],
    ['sd', 'Gain\t«11.1\t13.3»', /^asked: Where do these numbers belong/],
  );
});

test('a column of P values is left out', () =>
  check(
    ['estimate', 'Outcome\tHR\tP Value\nDeath\t«0.74 (0.65–0.85)\t<0.001»', '0.74 0.65 0.85'],
    ['sd', 'Outcome\tMean\tSD\tp\nPain\t«5\t0.4\t0.03»', '5 0.4'],
    ['?', 'Outcome\tP\nPain\t«0.03»', '0.03'],
    ['sd', 'Outcome\tMean\tSD\nPain\t«5\t<0.1»', /not a plain number/],
  ));

test('a doubtful type of estimate, spread or sign does not pass silently', () =>
  check(
    ['estimate=HR ciLower ciUpper', 'OR 2.5 (1.2 to 5.3)', /say OR, and the form has HR/],
    ['estimate=HR', 'The hazard ratio was «2.5».', '2.5'],
    ['mean >sd', 'It was 12.1 ± «3.4».', /SD or SE/],
    ['mean >sd', withSd('It was 12.1 ± «3.4».'), '_ 3.4'],
    ['estimate', '-1.6 (95% CI -2.9-0.3)', /symmetric with −0.3/],
  ));

test('text from another PDF viewer keeps its results together and loses no sign', () =>
  check(
    ['sd', '12.1 ±\n3.4', '12.1 3.4'],
    ['sd', '12.1\r\n(3.4)\r\n15.2\r\n± 4.1', '12.1 3.4 / 15.2 4.1'],
    ['events', '27 of\n138', '27 138'],
    ['sd', '1\n-2', '1 / -2'],
    ['estimate', '−2.7 (95% CI −4.4 to\n−1.0)', '-2.7 -4.4 -1.0'],
    ['sd', '\u000380.8 \u0004 0.8', /cannot be read/],
    ['sd', '\uf02d5 (2)', /cannot be read/],
    ['sd', '58 6 12', /store ± as 6/],
  ));

test('no fill drops a sign or a digit, wherever the selection starts and ends', () => {
  let state = 20240607,
    fills = 0;
  const below = (limit: number) => (state = (state * 48271) % 0x7fffffff) % limit,
    pick = <T>(...items: T[]) => items[below(items.length)]!;
  const RUNS = 2000;
  for (let run = 0; run < RUNS; run++) {
    const minus = pick('−', '-', '–', '− ', '– ', '\u2010', '|$2|', '|\u0003|', '|$−| |'),
      point = pick('.', '·', '|$.|', '|$\u22c5|'),
      places = below(4);
    const [centre, width] = [below(4000) - 2000, 11 + below(900)],
      hasBounds = pick(true, false);
    const numbers = (hasBounds ? [centre, centre - width, centre + width] : [centre, width]).map((amount) =>
      (amount / 10 ** places).toFixed(places),
    );
    const gaps = hasBounds
      ? [pick(' (', ' [', '; 95% CI, ', ' kg (95% CI ', '\n('), pick(' to ', ', ', '–', ' – ', '; ', ' to\n')]
      : [pick(' ± ', '±', ' (', '* (SD ', '|↑12| |(', '| |$6| |', '|$6|', ' +/- ')];
    const printed = numbers.map((number) => number.replace('.', () => point).replace('-', () => minus));
    const first = below(numbers.length),
      last = first + below(numbers.length - first);
    // The selection holds at least one digit of its first and of its last number.
    const digitsOf = (text: string, from: number) =>
      [...text.matchAll(/(?<!\$)\d/g)].map(({ index }) => index).filter((index) => index >= from);
    const insert = (at: number, offset: number, mark: string) =>
      (printed[at] = printed[at]!.slice(0, offset) + mark + printed[at]!.slice(offset));
    insert(first, pick(0, ...digitsOf(printed[first]!, 0)), '«');
    insert(last, pick(...digitsOf(printed[last]!, printed[last]!.indexOf('«'))) + 1, '»');
    const page =
      pick('Pain\t', '40\t', 'a change of ', '(') +
      printed.map((text, at) => text + (gaps[at] ?? '')).join('') +
      pick(')', '.', '\t123', ' kg', ')|↑7');
    const choices: string[] = [];
    let result;
    while ((result = filled('? ? ?', page, ...choices)).startsWith('asked: Which sign'))
      choices.push(hasBounds || result.includes('“□') ? '−' : '±');
    if (/^asked|^refused/.test(result)) continue;
    assert.equal(result, numbers.slice(first, last + 1).join(' '), JSON.stringify(page));
    fills++;
  }
  assert.ok(fills > 0.8 * RUNS, `only ${fills} fills`);
});
