// The rules behind a review lead's pages. Their stories are in full/.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { rayyanNames } from '../../web/src/leading/file-options.js';
import { remedyOf } from '../../web/src/leading/refusals.js';

test('a refusal leads to the first page that the user may open', () => {
  const pathFor = (refusal: Parameters<typeof remedyOf>[0], role: string) => remedyOf(refusal, (...roles) => roles.some(one => one === role))?.path;
  assert.equal(pathFor({ outcome: 'StageCompleted' }, 'admin'), 'stages');
  assert.equal(pathFor({ outcome: 'StageCompleted' }, 'reviewer'), 'changes');
  assert.equal(pathFor({ outcome: 'Refused', reason: 'enrolment' }, 'reviewer'), undefined);
  assert.equal(pathFor({ outcome: 'ValidationFailed', errors: [{ code: 'notAReconciler' }] }, 'admin'), 'team');
});

test('the reviewers of a Rayyan export are found in RIS and CSV', () => {
  assert.deepEqual(rayyanNames('RAYYAN-INCLUSION: {"Ada"=>"Included", "Ben B"=>"Maybe"}\nRAYYAN-INCLUSION: {""Ada""=>""Excluded""}'), ['Ada', 'Ben B']);
});
