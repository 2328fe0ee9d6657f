import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { FigureReading } from '../../web/src/components/figures/reading.js';
import { rowTarget } from '../../web/src/components/figures/row-target.js';
import { readTimes, seriesTarget } from '../../web/src/components/figures/series-target.js';
import { axisProblem, gives, readMark, roundedAt } from '../../web/src/rules/chart.js';
import { meanOfReadings } from '../../web/src/rules/figure-mean.js';
import { FormTree, type Answer, type Edit, type Question } from '../../web/src/rules/tree.js';

test('the cases of the daemon give the same numbers', () => {
  for (const { name, figure, value, rounded } of JSON.parse(readFileSync('tests/fixtures/charts.json', 'utf8'))) {
    assert.equal(axisProblem(figure) === undefined, rounded !== undefined, name);
    if (!rounded) continue;
    assert.ok(
      Math.abs(readMark(figure, figure.marks[0]) - value) < 1e-9 && gives(figure, figure.marks[0], rounded),
      name,
    );
    assert.equal(roundedAt(figure, figure.marks[0]), rounded, name);
  }
});

const at = (value: number, x = 3000) => ({ x, y: Math.round(6000 - 100 * value) });

/** A calibrated reading of a flat form, whose questions measure what their ids say. */
function started(kind: 'decimal' | 'series', ids: Question['measures'][], start = 0) {
  const questions = ids.map((id) => ({ id, label: id, kind, measures: id }) as Question),
    answers = new Map<string, Edit>();
  const form = {
    tree: new FormTree(questions, []),
    prepareUndo: (inverse: Edit[]) => (): void => form.apply(inverse),
    apply(edits: Edit[]) {
      for (const edit of edits) answers.set(edit.question, edit);
      form.tree = new FormTree(
        questions,
        [...answers.values()].filter((edit): edit is Answer => edit.value !== undefined),
      );
    },
  };
  const reading = new FigureReading(form, 'a'),
    click = (...values: number[]) => values.forEach((value) => reading.mark(1, at(value)));
  click(0, 50);
  reading.values.splice(0, 2, '0', '50');
  reading.startAt(() =>
    kind === 'series'
      ? seriesTarget(form.tree, form.tree.roots[0]!)
      : rowTarget(form.tree, [{ key: '', label: '', nodes: form.tree.roots }], questions[start]!),
  );
  return {
    form,
    reading,
    click,
    shown: () =>
      form.tree
        .inOrder()
        .map((answer) => form.tree.describe(answer))
        .join('|'),
  };
}

test('a mark that gives no sensible number fills nothing', () => {
  const { reading, click, shown } = started('decimal', ['mean', 'ciLower', 'ciUpper']);
  assert.throws(() => reading.chooseWhiskers('sd'), /no place for “SD”/);
  assert.throws(() => click(20), /Say what the whiskers show/);
  reading.chooseWhiskers('halfCi');
  assert.throws(() => click(40, 40), /no length/);
  assert.throws(() => click(0), /off the page/);
  reading.chooseWhiskers('ci');
  assert.throws(() => click(44, 45), /same side/);
  assert.equal(shown(), '40.0');
  click(37);
  assert.throws(() => click(10), /That was the last/);
  assert.equal(shown(), '40.0|37.0|44.0');
});

test('a typed mean stays when only its whisker is read, and keys never overwrite later typing', () => {
  const { form, reading, click, shown } = started('decimal', ['mean', 'sd'], 1);
  form.apply([{ question: 'mean', value: '20.123' }]);
  reading.chooseWhiskers('sd');
  click(20, 24);
  assert.equal(shown(), '20.123|4.0');
  form.apply([{ question: 'sd', value: '5' }]);
  for (const change of [() => reading.undo(), () => reading.move(at(25))]) assert.throws(change, /edited since/);
  assert.equal(shown(), '20.123|5');
});

test('a whisker starts at the mean as it was moved, and a short one is not rounded to nothing', () => {
  const { reading, click, shown } = started('decimal', ['mean', 'sd']);
  reading.chooseWhiskers('sd');
  click(20);
  reading.move(at(21));
  click(21.04);
  assert.equal(shown(), '21.0|0.04');
});

/** The axis goes from 0.2 to 5, and `logarithmic` gives the place of a value on it. */
function ratios() {
  const made = started('decimal', ['mean']);
  made.reading.values.splice(0, 2, '0.2', '5');
  made.reading.chooseWhiskers('none');
  return made;
}
const logarithmic = (value: number) => (50 * Math.log(value / 0.2)) / Math.log(25);

test('two ticks above 0 fill nothing until a third shows the scale', () => {
  for (const [third, expected] of [
    [logarithmic(1), '0.550'],
    [(50 * 0.8) / 4.8, '1.71'],
  ] as const) {
    const { reading, click, shown } = ratios();
    assert.match(reading.next.prompt, /Is the axis logarithmic/);
    click(third);
    assert.throws(() => click(logarithmic(0.55)), /value of the third tick/);
    reading.values[2] = '1';
    click(logarithmic(0.55));
    assert.equal(shown(), expected);
  }
});

test('a third tick that fits neither scale, or both, settles nothing', () => {
  const { reading, click } = ratios();
  click(logarithmic(1));
  reading.values[2] = '2';
  assert.throws(() => click(20), /fit neither/);
  reading.undo();
  click(49.5);
  reading.values[2] = '4.9';
  assert.throws(() => click(20), /fits both/);
});

test('the reviewer may state the scale, and is warned if a third tick contradicts it', () => {
  const { reading, click } = ratios();
  reading.statedScale = 'linear';
  assert.ok(reading.next.slot);
  reading.statedScale = undefined;
  click(logarithmic(1));
  reading.values[2] = '1';
  reading.statedScale = 'linear';
  assert.equal(reading.warning, 'The third tick fits a logarithmic axis.');
});

test('nothing is asked about an axis that reaches 0, or on which both scales agree', () => {
  for (const values of [
    ['0', '5'],
    ['-2', '5'],
    ['-5', '-2'],
    ['100', '105'],
  ]) {
    const { reading } = ratios();
    reading.values.splice(0, 2, ...values);
    assert.ok(reading.next.slot, values.join());
  }
});

test('a mark far outside the ticks gets a warning', () => {
  const { reading, click } = started('decimal', ['mean']);
  assert.equal(reading.warning, undefined);
  reading.chooseWhiskers('none');
  click(-30);
  assert.match(reading.warning!, /far outside/);
});

function series(times: string, ...values: number[]) {
  const made = started('series', ['se']);
  made.reading.chooseWhiskers('se');
  made.reading.setTimes(times);
  made.click(...values);
  return { ...made, answer: made.form.tree.answers[0]! };
}

test('a series keeps one mark for each number, through moves, skips and undoing', () => {
  const { form, reading, click, shown } = series('0, 7 14', 10, 12, 20);
  reading.move(at(21));
  reading.skip();
  click(30, 26);
  assert.equal(shown(), '0: 10.0 ± 2.0; 7: 21.0; 14: 30.0 ± 4.0');
  assert.deepEqual(
    form.tree.answers[0]!.quotes!.map(({ figure }) => figure!.marks.length),
    [5],
  );
  while (reading.isInUse) reading.undo();
  assert.deepEqual(form.tree.answers, []);
  for (const text of ['', '0,5 1,5', '1, 1', 'day 1']) assert.equal(readTimes(text), undefined);
});

test('a corrected axis fills the same marks in again, unless a number was edited', () => {
  const { form, reading, click, shown } = series('0 7 14', 10, 12, 20);
  reading.correctAxis();
  assert.throws(() => click(30), /Correct the axis/);
  reading.values[1] = '';
  assert.throws(() => reading.fillAgain(), /value of each tick/);
  assert.equal(shown(), '');
  reading.values[1] = '5';
  reading.fillAgain();
  assert.equal(shown(), '0: 1.00 ± 0.20; 7: 2.00');
  form.apply([{ ...form.tree.answers[0]!, notes: 'Panel B' }]);
  click(23);
  assert.throws(() => reading.correctAxis(), /edited since/);
  assert.equal(shown(), '0: 1.00 ± 0.20; 7: 2.00 ± 0.30');
});

test('the mean is offered only for intact readings of one place, within 1% of the axis', () => {
  const ticks = [
    { ...at(0), value: '0' },
    { ...at(50), value: '50' },
  ];
  const read = (value: number, mark = at(value), page = 1) => ({
    value: String(value),
    quotes: [{ sha256: 'a', page, text: 'x', figure: { ticks, logarithmic: false, marks: [mark] } }],
  });
  assert.deepEqual(meanOfReadings([read(20), read(20.5)]), {
    value: '20.25',
    notes: null,
    quotes: [...read(20).quotes, ...read(20.5).quotes],
  });
  for (const other of [
    read(20.51),
    read(20.1, at(30)),
    read(20.1, at(20.1, 7000)),
    read(20.1, at(20.1), 2),
    { value: '20.1' },
  ])
    assert.equal(meanOfReadings([read(20), other]), undefined);
  const mean = (...other: Parameters<typeof series>) =>
    meanOfReadings([series('0 7', 10, 12, 20).answer, series(...other).answer])?.value;
  assert.deepEqual(mean('0 7', 10.2, 12, 20), [
    { time: '0', average: '10.1', error: '1.9' },
    { time: '7', average: '20.0' },
  ]);
  for (const found of [
    mean('0 7', 10, 13, 20),
    mean('0 8', 10, 12, 20),
    mean('0 7', 10, 12, 20, 22),
    mean('0', 10, 12),
  ])
    assert.equal(found, undefined);
});
