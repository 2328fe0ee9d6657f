// Rules that the daemon has too. tests/unit/domain/forms/test_shared_cases.c runs the same tables.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { countsAs } from '../../web/src/rules/appraisal.js';
import { likelyControls, namesControl, suggestsControl } from '../../web/src/rules/control-name.js';
import { EFFECT_MEASURES } from '../../web/src/rules/effect-measures.js';
import { effectFormat, effectValueText } from '../../web/src/rules/effect-text.js';
import { valuesAgree } from '../../web/src/rules/equality.js';
import { foldName } from '../../web/src/rules/folding.js';
import { followUpOf } from '../../web/src/rules/follow-up.js';
import { withoutMarkup } from '../../web/src/rules/markup.js';
import { wordsOf } from '../../web/src/rules/terms.js';
import { readNumber } from '../../web/src/rules/numbers.js';
import { FormTree, type Question, type Value } from '../../web/src/rules/tree.js';
import { placeOf } from '../http/support/corrections.js';

const table = (name: string) => JSON.parse(readFileSync(`tests/fixtures/${name}.json`, 'utf8'));

test('numbers are read as in the daemon', () => {
  for (const row of table('numbers'))
    for (const kind of ['decimal', 'integer'] as const) {
      const { number, choices, problem } = readNumber(kind, row.text);
      assert.equal(number ?? (choices ? 'ambiguous' : 'invalid'), row[kind], `${kind} ${row.text}`);
      assert.equal(problem === undefined, number !== undefined);
    }
  assert.deepEqual(readNumber('decimal', '-1,234').choices, ['-1234', '-1.234']);
});

test('conditions apply as in the daemon', () => {
  const { questions, cases } = table('conditions');
  for (const row of cases) {
    const answers = Object.entries<Value>(row.answers).map(([path, value]) => ({ ...placeOf(path), value }));
    assert.equal(new FormTree(questions, answers).asks(placeOf(row.path)), row.asked, JSON.stringify(row));
  }
});

test('time points are read as in the daemon', () => {
  for (const [name, kind, length] of table('follow-up')) assert.deepEqual(followUpOf(name), { kind, length }, name);
});

test('an arm becomes the control unasked as in the daemon', () => {
  for (const [name, context] of table('controls'))
    assert.equal(namesControl(name), ['plotLabel', 'armName'].includes(context), name);
});

test('every arm that the daemon takes for the control is proposed as one', () => {
  for (const [name, context] of table('controls'))
    assert.equal(suggestsControl(name), ['plotLabel', 'armName', 'proposal'].includes(context), name);
});

test('a name that the daemon takes for the control rules out those that only suggest one', () => {
  for (const [name, context] of table('controls').filter(([, context]: string[]) => /plotLabel|armName/.test(context!)))
    assert.deepEqual(likelyControls(['Active comparator', 'CBT + treatment as usual', name]), [name], context);
  assert.deepEqual(likelyControls(['Drug', 'Matching placebo']), ['Matching placebo']);
});

test('effects are rounded as in the daemon', () => {
  for (const [name, rows, value, expected] of table('effects')) {
    const measure = EFFECT_MEASURES.find((each) => each.name === name)!;
    const intervals = rows.map(([lower, upper]: string[]) => ({ lower, upper }));
    assert.equal(effectValueText(effectFormat(measure, intervals), Number(value)), expected);
  }
});

test('answers agree as in the daemon', () => {
  for (const [kind, a, b, agree] of table('equality'))
    assert.equal(valuesAgree({ kind } as Question, a, b ?? undefined), agree, JSON.stringify([a, b]));
});

test('texts are read as in the daemon', () => {
  const { names, words, markup, judgements } = table('text');
  for (const [text, expected] of names) assert.equal(foldName(text), expected);
  for (const [text, expected] of words)
    assert.equal(
      wordsOf(text)
        .map((word) => word.folded)
        .join(' '),
      expected,
    );
  // The daemon strips only titles, which are one line.
  for (const [text, expected] of markup) assert.equal(withoutMarkup(text).replaceAll('\n', ' '), expected);
  for (const [label, expected] of judgements)
    assert.equal(countsAs({ label })?.toLowerCase() ?? '', expected.replace(' ', '').toLowerCase());
});
