// Edits of a grouping that could lose a colleague's work or group a statement silently.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { putIn, withoutTheme, withStatements } from '../../web/src/pages/analyses/themes/grouping.js';
import type { Grouping, Statement } from '../../web/src/pages/analyses/themes/grouping.js';

const GROUPING: Grouping = {
  formId: 'form',
  questionId: 'statement',
  themes: [
    { id: 'a', name: 'Cost' },
    { id: 'b', name: 'Trust' },
  ],
  statements: [
    { id: 'one', themeIds: ['a'] },
    { id: 'both', themeIds: ['a', 'b'] },
    { id: 'aside', themeIds: [] },
  ],
};
const statement = (id: string, members: Partial<Statement> = {}): Statement => ({
  ...{ id, answerId: id, study: { id: 'study', label: 'Ek 2020' }, text: id, quotes: [], grouped: false, themeIds: [] },
  ...members,
});
const assigned = ({ statements }: Grouping) => statements.map(({ id, themeIds }) => `${id}:${themeIds.join('+')}`);

test('a typed name finds its theme, and statements that are not shown keep theirs', () => {
  const one = statement('one', { themeIds: ['a'] });
  assert.deepEqual(assigned(putIn(GROUPING, [one], ' trust', false, 'c')), ['both:a+b', 'aside:', 'one:b']);
  assert.deepEqual(assigned(putIn(GROUPING, [one], 'Cost', true, 'c')), ['both:a+b', 'aside:', 'one:a']);
  assert.deepEqual(assigned(putIn(GROUPING, [one], 'Time', true, 'c')), ['both:a+b', 'aside:', 'one:a+c']);
});

test('the statements of a deleted theme are not set aside', () => {
  assert.deepEqual(assigned(withoutTheme(GROUPING, 'a')), ['both:b', 'aside:']);
});

test('a corrected statement replaces its earlier words', () => {
  const corrected = statement('new', { themeIds: ['b'], beforeCorrection: GROUPING.statements[0] });
  assert.deepEqual(assigned(withStatements(GROUPING, [corrected])), ['both:a+b', 'aside:', 'new:b']);
});
