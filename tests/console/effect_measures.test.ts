// The table of measures, and the translation of a definition's flags.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { measureChange } from '../../web/src/pages/analyses/definition.js';
import { measuresOf } from '../../web/src/pages/protocol/planned-analysis.js';
import { hasUnit, measureOf, modelOf } from '../../web/src/rules/analysis.js';
import { EFFECT_MEASURES } from '../../web/src/rules/effect-measures.js';

test('a chosen measure is read back, whichever it replaces', () => {
  for (const before of EFFECT_MEASURES)
    for (const after of EFFECT_MEASURES)
      assert.equal(measureOf({ measure: 'RR', ...measureChange(before.id), ...measureChange(after.id) }), after);
});

test('a ratio of means that is stored on a mean difference has scales, but converts no units', () => {
  const definition = { measure: 'MD', ratioOfMeans: true } as const;
  assert.equal(hasUnit(definition), true);
  assert.equal(measureOf(definition).hasUnit, false);
});

test('flags select the model and its default', () => {
  assert.equal(modelOf({ measure: 'OR' }), 'reml');
  assert.equal(modelOf({ measure: 'OR', peto: true }), 'inverseVariance');
  assert.equal(modelOf({ measure: 'OR', peto: true, model: 'reml' }), 'reml');
  assert.equal(modelOf({ measure: 'OR', mantelHaenszelRandom: true }), 'mantelHaenszelRandom');
});

test('a planned outcome offers its usual measure first, and no variants', () => {
  assert.deepEqual(measuresOf({ form: 'f', label: 'Pain', type: 'events' }), ['RR', 'OR', 'RD']);
  assert.deepEqual(measuresOf({ form: 'f', label: 'Pain', type: 'estimate' }), [
    'HR',
    'RR',
    'OR',
    'RD',
    'IRR',
    'MD',
    'SMD',
  ]);
  assert.deepEqual(measuresOf({ form: 'f', label: 'Pain', type: 'rate' }), ['IRR']);
  assert.deepEqual(measuresOf({ form: 'f', label: 'Pain', type: 'incidence' }), ['rate']);
});
