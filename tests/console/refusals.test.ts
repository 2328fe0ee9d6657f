// No refusal reaches a page in the API's own words.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { Failure } from '../../web/src/api/failure.js';
import { sentenceOf, stageOf, UNUSABLE } from '../../web/src/api/refusals.js';

test('a refusal is worded by its outcome and cause, whatever its detail says', () => {
  const detail = 'Twas brillig.';
  assert.equal(new Failure({ outcome: 'Malformed', cause: 'apiMisuse', detail }).message, UNUSABLE);
  assert.equal(new Failure({ outcome: 'Malformed', detail }).message, detail);
  assert.equal(new Failure({ outcome: 'Unauthenticated', detail }).message, sentenceOf('Unauthenticated'));
  assert.equal(new Failure({ outcome: 'Unauthenticated', cause: 'accountDisabled', detail }).message, detail);
});

test('a remedy opens the stage that refused', () => {
  const stages = [
    { id: 's1', status: 'Active' as const },
    { id: 's2', status: 'Completed' as const },
    { id: 's3', status: 'Completed' as const },
  ];
  assert.equal(stageOf({ outcome: 'StageCompleted' }, stages, '#/extract/s3/x'), 's3');
  assert.equal(stageOf({ outcome: 'StageCompleted' }, stages, '#/screen/s1/x'), 's2');
  assert.equal(stageOf({ outcome: 'StudyBusy' }, stages, '#/screen/s1/x'), 's1');
  assert.equal(stageOf({ outcome: 'StudyBusy' }, stages, '#/studies/x'), undefined);
});

for (const file of ['error_codes.def', 'outcome.def'])
  test(`every sentence of ${file} is shown without the name of a member`, () => {
    const rows = readFileSync(`include/evidenced/domain/${file}`, 'utf8').matchAll(
      /^EVD_\w+\(\w+,\s+"(\w+)",[^]*?"((?:[^"\\\n]|\\.)*)"\)$/gm,
    );
    const shown = [...rows].map(([, code, message]) => sentenceOf(code) ?? message!);
    assert.ok(shown.length > 50);
    assert.deepEqual(
      shown.filter((text) => /`|\b[a-z]+[A-Z]|\w_\w/.test(text)),
      [],
    );
  });
