// Which numbers of a document get a comment.
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import type { Parts } from '../../web/src/pages/manuscript/word-file/parts.js';
import { blocksOf } from '../../web/src/pages/manuscript/word-file/text.js';
import { findStaleNumbers, type Mark } from '../../web/src/rules/document/match.js';
import { ownTextReader, type Printed } from '../../web/src/rules/document/own-text.js';
import { mentionsOf, unfoundChanges } from '../../web/src/rules/document/report.js';
import { DAY, DOWNLOAD, isIncomplete, sourceOf } from '../../web/src/rules/document/source.js';
import type { Result, Values } from '../../web/src/rules/document/values.js';

type Row = [name: string, kind: string, measure: string, numbers: number[], more?: Partial<Result>];

const valuesOf = (rows: Row[], [found, included]: number[]): Values => ({
  results: rows.map(([name, kind, measure, [estimate, lower, upper], more]) => ({
    ...{ id: name, name, kind, measure, estimate: estimate!, lower, upper, main: kind === 'total' },
    ...more,
  })),
  counts: [
    { id: 'database_results', name: 'Databases', unit: 'records', n: found! },
    { id: 'total_studies', name: 'Included', unit: 'studies', n: included! },
  ],
});

const BEFORE = valuesOf(
  [
    [
      'Falls',
      'total',
      'RR',
      [0.724, 0.581, 0.902],
      { studies: 9, allStudies: 11, participants: 2480, i2: 33.2, p: 0.031 },
    ],
    ['Lee 2020', 'study', 'RR', [0.724, 0.581, 0.902]],
    ['Falls, prediction', 'prediction', 'RR', [0.724, 0.412, 1.271]],
    ['Falls, difference', 'absolute', 'difference', [-55.2, -83.8, -19.6], { per: 1000 }],
    ['Falls, NNT', 'numberNeeded', 'NNT', [19, 12, 52]],
    ['Gait', 'total', 'MD', [-3.41, -5.62, -1.2], { studies: 4 }],
    ['Gait, low risk', 'total', 'MD', [-3.41, -5.62, -1.2]],
    ['Sleep', 'total', 'SMD', [0.31, 0.12, 0.5]],
  ],
  [2210, 14],
);
const AFTER = valuesOf(
  [
    [
      'Falls',
      'total',
      'RR',
      [0.813, 0.644, 1.026],
      { studies: 10, allStudies: 12, participants: 2731, i2: 40.1, p: 0.002 },
    ],
    ['Lee 2020', 'study', 'RR', [0.724, 0.581, 0.902]],
    ['Falls, prediction', 'prediction', 'RR', [0.813, 0.45, 1.47]],
    ['Falls, difference', 'absolute', 'difference', [-37.4, -71.2, 5.2], { per: 1000 }],
    ['Falls, NNT', 'numberNeeded', 'NNT', [27, 15, -193]],
    ['Gait', 'total', 'MD', [-2.9, -4.8, -1], { studies: 5 }],
    ['Gait, low risk', 'total', 'MD', [-3.41, -5.62, -1.2]],
  ],
  [2466, 15],
);

const nowOf = ({ subjects }: Mark) => [...new Set(subjects.map(({ now }) => now))].join(' or ');
const marksIn = (...paragraphs: string[]) => findStaleNumbers(paragraphs, BEFORE, AFTER).marks;
const FALLS = '0.81 (0.64 to 1.03)';

const CASES: [text: string, ...now: string[]][] = [
  ['RR 0·72 (95% CI 0·58–0·90)', FALLS],
  ['RR .72, CI95% [.58,.90]', FALLS],
  ['RR0.72 (0.58‒0.90)', FALLS],
  ['Falls\t0.72\t0.58 to 0.90', FALLS],
  ['Falls\t0.72\t0.58\t0.90', FALLS],
  ['Falls\t4\t1,328\t0.72 (0.58 to 0.90)\t73%\t', FALLS],
  ['Falls\t4\t1,328\t0.72\t0.58\t0.90\t', FALLS],
  ['Gait\t4\t2\t5.25 (3.41 to 7.12)\t'],
  ['Smith found an odds ratio of 0.7 (95% CI 0.6 to 0.9) in 9 cohorts.'],
  ['Falls were 28% higher (95% CI 10% to 42%).'],
  ['Falls rose by 28% (95% CI 10% to 42%).'],
  ['The ratio was 0.72 at 12 months (nine trials; 95% confidence interval [CI] 0.58 to 0.90).', FALLS, '10'],
  ['Controls fell more (RR 1.38, 95% CI 1.11 to 1.72).', '1.23 (0.97 to 1.55)'],
  ['Falls were 28% lower (95% CI 10% to 42%).', '19 (-3 to 36)'],
  ['It cut falls by 28% (RR 0.72, 0.58 to 0.90; 11 RCTs, n = 2 480; I2 = 33%).', '19', FALLS, '12', '2731', '40'],
  ['RR 0.81, 95% CI 0.64 to 1.03; 2,480 older adults', '2731'],
  ['The prediction interval ran from 0.41 to 1.27.', '0.45 to 1.47'],
  ['55 fewer per 1,000\n(84 fewer to 20 fewer)', '37 fewer (71 fewer to 5 more)'],
  ['NNTB 19 (12 to 52)', '27 NNTB (15 NNTB to 193 NNTH)'],
  ['MD -3.4 (-5.6 -1.2)', '-2.9 (-4.8 to -1.0) or unchanged'],
  ['3.4 TUG seconds lower (5.6 lower to 1.2 lower)', '2.9 lower (4.8 lower to 1.0 lower) or unchanged'],
  ['SMD 0.31 (0.12, 0.50)', 'none'],
  ['They stayed 28 (95% CI 10 to 42) days.'],
  ['We found 2,210 records, and included fourteen trials.', '2466', '15'],
  ['RR 0.81 (95% CI 0.64 to 1.03; 10 trials)'],
  ['RR 0.72 (95% CI 0.58 to 0.91)'],
  ['Without Lee 2020, the RR was 0.72 (95% CI 0.58 to 0.97).'],
  ['They found an OR of 0.72 (95% CI 0.58 to 0.97).'],
  ['Another review found RR 0.55 (95% CI 0.40 to 0.76). It included 14 trials.'],
  ['RR 0.81 (95% CI 0.64 to 1.03). Nine trials had a high risk of bias.'],
  ['Their median age was 19 (12 to 52), and they fell 1 (1 to 1) times.'],
  ['We excluded 14 studies. Fourteen studies included women. The previous review included 14 trials.'],
  ['It had 2480 participants, a 28% lower rate and an RR of 0.72.'],
  ['Falls – 0.72 (95% CI 0.58 to 0.90)', FALLS],
  ['Falls—0.81 (95% CI 0.64 to 1.03)'],
  ['MD - 2.9 (95% CI - 4.8 to - 1.0)'],
  ['Gait was 2.9 s lower (95% CI -4.8 to -1.0).'],
  ['It reduced the time by 2.9 s (95% CI -4.8 to -1.0).'],
  ['It reduced the time (MD 2.9, 95% CI -4.8 to -1.0).', '-2.9 (-4.8 to -1.0)'],
  ['OR 1.38 (95% CI 1.11 to 1.72)'],
  ['RR 0.81 (95% CI 0.64 to 1.03; P = 0.03)', 'below 0.01'],
  ['RR 0.81 (95% CI 0.64 to 1.03) at 9 months across trials'],
  ['RR 0.81 (95% CI 0.64 to 1.03), but nine trials had a high risk of bias.'],
  ['Of the 15 included trials, 14 trials were randomised.'],
  ['Of 10 trials, nine trials favoured exercise (RR 0.81, 95% CI 0.64 to 1.03).'],
  ['Ten trials reported falls (RR 0.81, 95% CI 0.64 to 1.03; 9 trials).', '10'],
];

for (const [text, ...now] of CASES)
  test(`${now.length} marks in ${JSON.stringify(text)}`, () => assert.deepEqual(marksIn(text).map(nowOf), now));

test('a result that is cited anywhere is recognised without an anchor', () => {
  const marks = marksIn('It had 2480 participants, a 28% lower rate and an RR of 0.72.', 'RR 0.81 (0.64 to 1.03)');
  assert.deepEqual(marks.map(nowOf), ['2731', '19', '0.81']);
});

test("another measure or another author's number is not a cited result", () => {
  const others = [
    'r = 0.72',
    'The waist-to-hip ratio was 0.72.',
    'The mean difference was 0.72.',
    'Li et al. had RR 0.72.',
  ];
  assert.deepEqual(marksIn(...others, 'RR 0.81 (0.64 to 1.03)'), []);
});

test("one result's old numbers may be another's present ones", () => {
  const total = (name: string, estimate: number): Row => [name, 'total', 'RR', [estimate, 0.4, 0.9]];
  const marksOf = (before: Row[], after: Row[]) =>
    findStaleNumbers(['RR 0.60 (0.40 to 0.90)'], valuesOf(before, []), valuesOf(after, [])).marks.map(nowOf);
  assert.deepEqual(marksOf([total('Old id', 0.6)], [total('New id', 0.6)]), []);
  assert.deepEqual(marksOf([total('A', 0.6), total('B', 0.7)], [total('A', 0.5), total('B', 0.6)]), [
    '0.50 (0.40 to 0.90) or unchanged',
  ]);
});

test("counts in a row's cells are no estimate", () => {
  const { unmatched } = findStaleNumbers(
    ['4\t1,328\t0.30 (0.08 to 1.15)\t', '4\t2\t5.25 (3.41 to 7.12)\t'],
    BEFORE,
    AFTER,
  );
  assert.deepEqual(
    unmatched.map(({ typed }) => typed),
    ['0.30 (0.08 to 1.15', '5.25 (3.41 to 7.12'],
  );
});

const sized = (name: string, estimate: number, studies: number, allStudies: number): Row => [
  name,
  'total',
  'RR',
  [estimate, 0.4, 0.9],
  { studies, allStudies, allParticipants: 10 * allStudies },
];

function commentOn(text: string, before: Row[], after: Row[]): string[] {
  const { marks } = findStaleNumbers([text], valuesOf(before, []), valuesOf(after, []));
  return mentionsOf(marks, () => false).flatMap(({ lines }) => lines);
}

function ownComment(text: string, before: Printed[], after: Printed[]): string[] {
  const none = valuesOf([], []);
  const { marks } = findStaleNumbers([text], none, none, ownTextReader(before, after));
  return mentionsOf(marks, () => before[0]!.drawn !== undefined).flatMap(({ lines }) => lines);
}

const printed = (name: string, ...texts: string[]): Printed => ({
  name,
  texts: texts.map((text, at) => ({ slot: `${name} ${at}`, text })),
});

test('a picture is marked if a number inside it has changed', () => {
  const text = 'Leave-one-out plot of falls.';
  const plot = (drawn: string) => [{ ...printed('Falls', text), drawn }];
  assert.deepEqual(ownComment(text, plot('Lee 0.61'), plot('Lee 0.64')), [
    'Replace this figure.',
    'Falls',
    'It has changed. Ignore this if you have already replaced it.',
  ]);
  assert.deepEqual(ownComment(text, plot('Lee 0.61'), plot('Li 0.61')), []);
});

test('pictures with one alternative text are told apart by their captions, and an upload by its bytes', () => {
  const plots = (drawn: string, uploaded: string): Printed[] => [
    { ...printed('Falls.', 'A plot.'), drawn },
    { ...printed('Pain.', 'A plot.'), drawn: '1' },
    { ...printed('Network.', 'Net'), drawn: '', uploaded },
  ];
  const passagesOf = ownTextReader(plots('1', 'a'), plots('2', 'b'));
  assert.deepEqual(
    [passagesOf('A plot.', 'Figure 2. Falls.'), passagesOf('A plot.', 'Figure 3. Pain.'), passagesOf('Net')].map(
      ({ length }) => length,
    ),
    [1, 0, 1],
  );
});

test('a short row is ours if all its cells are', () => {
  const row = (value: string) => [printed('Values', 'tau2', value)];
  assert.deepEqual(ownComment('tau2\t0.06\t', row('0.06'), row('0.04')), ['Values', 'The manuscript now has “0.04”.']);
});

test('a row that the manuscript has lost gets one comment, unless it has only moved', () => {
  const row = (name: string, study: string) => printed(name, study, 'A randomised trial in adults', '40');
  const [lund, vik] = [row('Lund', 'Lund 2020'), row('Vik', 'Vik 2018')];
  const hers = 'Lund 2020\tA randomised trial in adults\t40\t';
  assert.deepEqual(ownComment(hers, [lund, vik], [vik]), ['Lund', 'The manuscript no longer says this.']);
  assert.deepEqual(ownComment(hers, [lund, vik], []), ['Lund', 'The manuscript no longer says this.']);
  assert.deepEqual(ownComment(hers, [lund, vik], [lund]), []);
  assert.deepEqual(ownComment(hers, [lund], [row('Elsewhere', 'Lund 2020')]), []);
  assert.deepEqual(ownComment(hers.replace('Lund', 'Berg'), [lund], []), []);
});

test("the manuscript's own cells and sentences need no label", () => {
  const row = (i2: string, p: string) => [printed('Children', 'In children under five', '6', i2, `p = ${p}`)];
  const [before, after] = [row('0%', '0.99'), row('12%', '0.42')];
  assert.deepEqual(ownComment('In children under five\t6\t0%\tp = 0.99\t', before, after), [
    'Children',
    'The manuscript now has “12%”.',
    'Children',
    'The manuscript now has “p = 0.42”.',
  ]);
  assert.equal(ownComment('In children under five\t6\t0%\tp = 0.42\t', before, after).length, 2);
  assert.deepEqual(ownComment('In adults\t6\t0%\tp = 0.99\t', before, after), []);

  const counts = (first: string) => [printed('Bias', 'Death from stroke at 12 weeks', first, '3')];
  assert.deepEqual(ownComment('Death from stroke at 12 weeks\t4\t3\t', counts('3'), counts('4')), []);

  const said = (text: string) => [printed('Falls', text)];
  const old = said('See Table 2 [3]. The variance within studies was 0.31 (Figure 4). It depended on 0.5 of them.');
  const hers = 'We say more. The variance within studies was 0.31 (Figure S9). It depended on 0.5 of them.';
  assert.deepEqual(ownComment(hers, old, said('See Table 3 [4]. The variance within studies was 0.20 (Figure 5).')), [
    'Falls',
    'The manuscript now has “The variance within studies was 0.20 (Figure 5)”.',
    'Falls',
    'The manuscript no longer says this.',
  ]);
});

test('a retyped test is found by its name, and a risk by the estimate beside it', () => {
  const at = (p: number, risk: number): Row[] => [
    ['A', 'total', 'RR', [0.6, 0.4, 0.9]],
    ['Asymmetry', 'test', 'peters', [1], { p }],
    ['Subgroups', 'test', 'subgroups', [1], { p: 0.44 }],
    ['Control', 'absolute', 'comparator', [risk], { per: 1000 }],
  ];
  const comment = (text: string) => commentOn(text, at(0.44, 130), at(0.03, 141));
  assert.deepEqual(comment("Peters' test gave P = 0.44."), ['Asymmetry', 'P: 0.44 is now 0.03.']);
  assert.deepEqual(comment('The test for interaction gave P = 0.44.'), []);
  assert.deepEqual(comment('RR 0.60 (0.40 to 0.90), from 130 per 1,000.'), ['Control', 'Risk: 130 is now 141.']);
  assert.deepEqual(comment('It affects 130 per 1,000.'), []);
});

test("another review's estimate does not silence the sentence before it", () => {
  const marks = marksIn('RR 0.81 (0.64 to 1.03)', 'We found an RR of 0.72. Li found RR 0.55 (95% CI 0.40 to 0.76).');
  assert.deepEqual(marks.map(nowOf), ['0.81']);
});

test('a minus in the font Symbol is a minus', () => {
  const text = { localName: 't', textContent: '\uF02D1.24' };
  const paragraph = { localName: 'p', firstElementChild: { localName: 'r', firstElementChild: text } };
  assert.equal(blocksOf({ root: () => paragraph, related: () => undefined } as unknown as Parts)[0]!.text, '−1.24');
});

test('a count names each analysis that has the same total', () => {
  const same = sized('B', 0.6, 7, 7);
  assert.deepEqual(
    commentOn('RR 0.60 (0.40 to 0.90; 7 trials)', [sized('A', 0.6, 7, 7), same], [sized('A', 0.6, 6, 6), same]),
    ['A; or B', 'For A, Studies: 7 is now 6.', 'For B, Studies: 7 has not changed.'],
  );
});

test('an old count that equals another present count is stale, unless its estimate was updated', () => {
  const comment = (estimate: string) =>
    commentOn(`In 12 studies, RR ${estimate} (0.40 to 0.90)`, [sized('A', 0.6, 12, 13)], [sized('A', 0.5, 11, 12)]);
  assert.ok(comment('0.60').includes('Studies: 12 is now 11.'));
  assert.deepEqual(comment('0.50'), []);
});

test('new numbers keep her percent signs, separators and decimal points', () => {
  const marks = marksIn(
    '28% less likely (95% CI 10% to 42%; 2,480 people)',
    'RR 0·72 (0·58–0·90; n = 2 480; I² = 33%)',
  );
  assert.deepEqual(
    mentionsOf(marks, () => false).flatMap(({ lines }) => lines.filter((line) => line.includes('is now'))),
    [
      '28% less likely (95% CI 10% to 42%) is now 19% (−3% to 36%).',
      'Participants: 2,480 is now 2,731.',
      '0·72 (0·58–0·90) is now 0·81 (0·64 to 1·03).',
      'Participants: 2 480 is now 2 731.',
      'I²: 33% is now 40%.',
    ],
  );
});

test("her choice of what she wrote from outranks the file's time", () => {
  const saved = [
    { id: 'second', asOf: 'June' },
    { id: 'first', asOf: 'May' },
  ];
  assert.equal(sourceOf('first', 'July', saved), 'first');
  assert.equal(sourceOf(DAY, 'July', saved), DAY);
  assert.equal(sourceOf(undefined, 'July', saved), DOWNLOAD);
  assert.equal(sourceOf(undefined, 'May', saved), 'first');
  assert.equal(sourceOf(DOWNLOAD, undefined, saved), 'second');
});

test('a row is read in one pass, with tabs after its cells and line feeds inside them', { timeout: 20_000 }, () => {
  const element = (localName: string, children: object[], textContent = '') => {
    children.forEach((child, at) => Object.assign(child, { nextElementSibling: children[at + 1] }));
    return { localName, firstElementChild: children[0], textContent };
  };
  const paragraph = (text: string) => element('p', [element('r', [element('t', [], text)])]);
  const empty = Array.from({ length: 300_000 }, () => element('tc', []));
  const row = element('tr', [element('tc', ['a', '', 'b'].map(paragraph)), element('tc', [paragraph('c')]), ...empty]);
  const [block] = blocksOf({ root: () => row, related: () => undefined } as unknown as Parts);
  assert.equal(block!.text, `a\n\nb\tc\t${'\t'.repeat(empty.length)}`);
});

test('a mention has one comment, which says what changed', () => {
  const marks = marksIn(
    '(RR 0.72, 95% CI 0.58 to 0.90; 9 trials)',
    'MD 3.41 (5.62 to 1.20)',
    'SMD 0.31 (0.12 to 0.50)',
  );
  assert.deepEqual(
    mentionsOf(marks, (paragraph) => paragraph === 2).map(({ lines }) => lines),
    [
      [
        'Falls',
        '0.72, 95% CI 0.58 to 0.90 is now 0.81 (0.64 to 1.03).',
        'The interval now includes no effect. Check the words around it.',
        'Studies: 9 is now 10.',
      ],
      [
        'Gait; or Gait, low risk',
        '3.41 (5.62 to 1.20) matches no result. Do you mean this one? It is now −2.90 (−4.80 to −1.00), or is now −3.41 (−5.62 to −1.20).',
      ],
      ['Replace this figure.', 'Sleep', '0.31 (0.12 to 0.50) is no longer in the review.'],
    ],
  );
});

test('a comment quotes the word that is the sign of the last limit', () => {
  const marks = marksIn('55 fewer per 1,000 (84 fewer to 20 fewer)', '5.5% fewer (8.4% fewer to 2.0% fewer)');
  assert.deepEqual(
    mentionsOf(marks, () => false).map(({ lines }) => lines[1]),
    [
      '55 fewer per 1,000 (84 fewer to 20 fewer) is now 37 fewer (71 fewer to 5 more).',
      '5.5% fewer (8.4% fewer to 2.0% fewer) is now 3.7% fewer (7.1% fewer to 0.5% more).',
    ],
  );
});

test("a version that lacks other models' results offers no near miss", () => {
  const text = 'A common-effect model gave 0.81 (95% CI 0.64 to 1.07).';
  const foundIn = (softwareVersion: string) => {
    const before = { ...BEFORE, isIncomplete: isIncomplete({ softwareVersion }) };
    const { marks, unmatched } = findStaleNumbers([text, 'RR 0.72 (0.58 to 0.90)'], before, AFTER);
    return [marks.map(({ state }) => state), unmatched.length];
  };
  assert.deepEqual(foundIn('0.8.0'), [['moved'], 1]);
  assert.deepEqual(foundIn('0.9.0'), [['nearMiss', 'moved'], 0]);
});

test('foreign estimates and uncited changes are listed', () => {
  const text = 'Of 2210 records. RR 0.72 (0.58 to 0.90), but HR 0.55 (0.40 to 0.76).';
  const { unmatched, cited } = findStaleNumbers([text], BEFORE, AFTER);
  assert.deepEqual(
    unmatched.map(({ typed }) => typed),
    ['0.55 (0.40 to 0.76'],
  );
  const main = unfoundChanges(BEFORE, AFTER, cited).filter(({ isMain }) => isMain);
  assert.deepEqual(
    main.map(({ name, now }) => `${name}: ${now}`),
    ['Gait: −2.90 (−4.80 to −1.00)', 'Sleep: None', 'Included: 15'],
  );
});

const LABELLED = `${process.env['EVIDENCED_TEST_DATA']}/document`;

test('the model-labelled sentences get their marks, and no others', { skip: !existsSync(LABELLED) }, (t) => {
  const { before, after } = JSON.parse(readFileSync(`${LABELLED}/values.json`, 'utf8'));
  const keyOf = (line: number, { paragraph, start, end, state }: Mark, now: string) =>
    `line ${line + 1}, ${paragraph}:${start}-${end} ${state} ${now}`;
  const [expected, found] = [new Set<string>(), new Set<string>()];
  for (const [line, json] of readFileSync(`${LABELLED}/sentences.jsonl`, 'utf8').trim().split('\n').entries()) {
    const { paragraphs, marks } = JSON.parse(json);
    for (const mark of marks) expected.add(keyOf(line, mark, mark.now));
    for (const mark of findStaleNumbers(paragraphs, before, after).marks) found.add(keyOf(line, mark, nowOf(mark)));
  }
  const missed = [...expected].filter((key) => !found.has(key));
  t.diagnostic(`${expected.size - missed.length} of ${expected.size} found; missed: ${missed.join('; ')}`);
  assert.deepEqual(
    [...found].filter((key) => !expected.has(key)),
    [],
  );
  assert.ok(expected.size - missed.length >= 55);
});
