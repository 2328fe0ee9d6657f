// ValidateAnswers gives the errors that Complete gives.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Caller, Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { Review } from './support/review.js';

const CASES: [string, Record<string, Schemas['AnswerValue']>, string[]][] = [
  ['a complete form', { randomised: true, blinding: 'double' }, []],
  ['an empty form', {}, ['required']],
  ['an answer that is not asked', { randomised: false, blinding: 'double' }, ['notApplicable']],
  ['a removed question', { randomised: true, colour: 'red' }, ['unknownQuestion']],
  ['invalid numbers', { randomised: true, participants: 0, dose: '5 mg' }, ['belowMin', 'notADecimal']],
];

let daemon: Daemon, review: Review, ada: Caller, path: string;
before(async () => {
  daemon = await Daemon.start();
  review = await Review.ready(daemon, CASES.length);
  ada = await review.member('reviewer');
  path = `${review.path}/forms/${review.form}/validation`;
});
after(() => daemon.done());

const codesOf = (response: { json: any }): string[] =>
  (response.json.errors ?? []).map(({ code }: Schemas['ValidationError']) => code);

for (const [at, [name, values, codes]] of CASES.entries())
  test(`the validation of ${name} is that of Complete, and stores nothing`, async () => {
    const session = review.session(review.studies[at]);
    const request = review.body(values);
    const validated = await ada.post(path, { formVersion: 1, answers: request.answers });
    assert.deepEqual(codesOf(validated), codes);
    await ada.refused('NotFound', 'GET', session);
    const completed = await ada.post(`${session}/complete`, request);
    assert.deepEqual([validated.status, validated.json.errors], [completed.status, completed.json.errors]);
  });

test('an answer that is given twice is refused', async () => {
  const { answers } = review.body({ randomised: true });
  const response = await ada.post(path, { formVersion: 1, answers: [...answers, ...answers] });
  assert.deepEqual(codesOf(response), ['repeatedPlace']);
});

test('only Complete says that nothing was saved', async () => {
  const validated = await ada.post(path, { formVersion: 1, answers: [] });
  assert.equal(validated.json.detail, 'Some values are not valid.');
  assert.equal(validated.json.advice, 'See `errors` for details.');
  const completed = await ada.post(`${review.session(review.studies[1])}/complete`, review.body({}));
  assert.match(completed.json.detail, /^Nothing was saved/);
});

test('an unpublished version is not found', async () => {
  await ada.refused('NotFound', 'POST', path, { body: { formVersion: 2, answers: [] } });
});
