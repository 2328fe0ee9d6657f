// Changes to a definition that could silently give a wrong number, and rounding.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { combined, unitChange, type Definition } from '../../web/src/pages/analyses/definition.js';
import { effectText } from '../../web/src/pages/analyses/wording.js';

const base: Definition = {
  name: 'Pain',
  formId: '',
  outcomes: ['Pain'],
  times: [''],
  measure: 'MD',
  unit: 'mm',
  better: 'lower',
};

test('another unit drops the factors, and each scale keeps its direction', () => {
  assert.deepEqual(
    unitChange(
      {
        ...base,
        scales: [
          { unit: 'cm', factor: '10' },
          { unit: 'KOOS', better: 'higher' },
        ],
      },
      'koos',
    ),
    { unit: 'koos', better: 'higher', scales: [{ unit: 'mm', better: 'lower' }] },
  );
});

test('a factor is not combined with a colleague’s other unit', () => {
  const mine = { ...base, scales: [{ unit: 'inches', factor: '25.4' }] };
  assert.deepEqual(combined(base, mine, { ...base, unit: 'cm', name: 'Theirs' }), { ...mine, name: 'Theirs' });
});

test('rounding hides neither a narrow interval nor a limit near zero', () => {
  const text = (estimate: string, lower: string, upper: string) => effectText({ estimate, interval: { lower, upper } });
  assert.equal(text('1.2e-3', '-4e-4', '0.0028'), '0.0012 (−0.0004 to 0.0028)');
  assert.equal(text('0.05', '0.003', '0.9'), '0.05 (0.003 to 0.90)');
  assert.equal(text('-1e-17', '-1', '1'), '0.00 (−1.00 to 1.00)');
});
