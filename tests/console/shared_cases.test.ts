// Rules that the daemon has too. tests/unit/domain/forms/test_shared_cases.c runs the same tables.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { readNumber } from '../../web/src/rules/numbers.js';
import { FormTree, type Value } from '../../web/src/rules/tree.js';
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
