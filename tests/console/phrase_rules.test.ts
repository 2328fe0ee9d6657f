// The rating dialog's preview of a conclusion.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sentenceWith } from '../../web/src/pages/findings/phrases.js';

test('the preview of an association omits a comparator that is only the absence of the exposure', () => {
  const suggestion = {
    certainty: 'high',
    statement: 'Stored.',
    template: 'Pain: compared with {comparator}, {intervention} is associated with more {outcome}.',
    absenceTemplate: 'Pain: {intervention} is associated with more {outcome}.',
  } as const;
  const against = (comparator: string) => sentenceWith(suggestion, { outcome: '', intervention: 'gout', comparator });
  assert.equal(against(' No gout'), 'Pain: gout is associated with more [outcome].');
  assert.equal(against('health'), 'Pain: compared with health, gout is associated with more [outcome].');
  assert.equal(sentenceWith(suggestion), 'Stored.');
});
