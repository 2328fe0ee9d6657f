// The protocol's gaps, and which of its edits count.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { localMinute, markTime } from '../../web/src/rules/protocol-history.js';
import { outlineOf, registrationOf, scopeOf } from '../../web/src/rules/protocol-outline.js';
import { elementFields, typedIn } from '../../web/src/rules/protocol.js';

type Sources = Parameters<typeof outlineOf>[0];

function gapsOf(protocol: object, others: Partial<Sources> = { analyses: [] }) {
  const whole = { version: 1, statements: {}, searches: [], amendments: [], ...protocol };
  const outline = outlineOf({ protocol: whole, profiles: [], forms: [], ...others });
  return Object.fromEntries(outline.map(({ id, gaps }) => [id, gaps]));
}

test('an empty protocol has a gap for each thing that the paper needs', () => {
  assert.deepEqual(gapsOf({}, { analyses: [], profiles: [{ definition: null }] }), {
    question: 2,
    criteria: 1,
    outcomes: 1,
    searches: 1,
    methods: 0,
    registration: 2,
    declarations: 5,
    amendments: 1,
  });
});

test('each outcome without a meaning, undescribed search and unexplained amendment is a gap', () => {
  const outcomes = [
    { label: 'Death', outcome: { type: 'events' } },
    { label: 'Pain', outcome: { type: 'meanSd', direction: 'lower' } },
  ] as Sources['forms'][0]['outcomes'];
  const searches = [{ details: { searchedOn: '2020-03-01', strategy: 'zinc' } }, { details: { strategy: 'zinc' } }];
  const forms = [{ form: 'f', question: 'q', outcomes }];
  const gaps = gapsOf({ searches, amendments: [{ reason: 'Why' }, {}] }, { analyses: [], forms });
  assert.deepEqual([gaps['outcomes'], gaps['searches'], gaps['amendments']], [1, 1, 1]);
});

test('a scoping review and a blinded reader get only their sections', () => {
  const scoping = Object.keys(gapsOf({ statements: { kind: 'scoping' } }));
  assert.deepEqual(scoping, ['question', 'criteria', 'searches', 'registration', 'declarations', 'amendments']);
  assert.deepEqual(Object.keys(gapsOf({}, {})), ['question', 'criteria', 'outcomes', 'registration', 'declarations']);
});

test('a statement that is given in part has a text and a gap', () => {
  const [registration] = registrationOf({ registry: 'PROSPERO' });
  assert.deepEqual([registration!.text, registration!.gap], ['PROSPERO', 'Add the number']);
  const scope = scopeOf({ subjects: 'other', subjectsName: 'eyes' });
  assert.deepEqual([scope.text, scope.gap], ['A review in eyes', 'State the kind of question']);
});

test('a field that was only opened, or belongs to another passage, is not sent', () => {
  const comparator = { seen: '', value: 'Placebo' };
  const edits = { population: { seen: 'Adults', value: 'Adults' }, funding: { seen: '', value: 'None' }, comparator };
  assert.deepEqual(typedIn(edits, elementFields({})), { comparator });
});

test('amendments are a gap without a mark, and while a statement or a list awaits its confirmation', () => {
  const gaps = (protocol: object) => gapsOf(protocol)['amendments'];
  assert.equal(gaps({ registeredAt: '2026-03-01T10:00:00.000Z', needsConfirmation: true }), 0);
  assert.equal(gaps({ statements: { noAmendments: true } }), 0);
  assert.equal(gaps({ statements: { noAmendments: true }, needsConfirmation: true }), 1);
  assert.equal(gaps({ amendments: [{ reason: 'Why' }], needsConfirmation: true }), 1);
});

test('a mark covers the whole of its minute, and the present minute means now', () => {
  const now = new Date(2026, 2, 1, 10, 30, 15);
  assert.equal(localMinute(now), '2026-03-01T10:30');
  assert.equal(markTime('2026-03-01T10:30', now), undefined);
  assert.equal(markTime('2026-03-01T10:29', now), new Date(2026, 2, 1, 10, 29, 59, 999).toISOString());
});
