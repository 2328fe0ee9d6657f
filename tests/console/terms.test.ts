// Which words are highlighted.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseTerms, termMatcher } from '../../web/src/rules/terms.js';

const CASES: [include: string, exclude: string, text: string, marked: string[]][] = [
  ['rat', '', 'Rat, ratio and (rat)', ['+Rat', '+rat']],
  ['random*', 'non randomi*ed', 'Randomly, or non-randomized', ['+Randomly', '-non-randomized']],
  ['*therapy', '', 'therapy, psychotherapy, therapyx', ['+therapy', '+psychotherapy']],
  ['a*a', '', 'a aa aba', ['+aa', '+aba']],
  ['double blind', '', 'double-blind, double\nblind, double. Blind', ['+double-blind', '+double\nblind']],
  ['St. John’s wort', '', "St. John's wort or St John's Wort", ["+St. John's wort", "+St John's Wort"]],
  [
    'meniere; fibrosis',
    '',
    '😀 Ménière, Me\u0301nie\u0300re, ﬁbrosis',
    ['+Ménière', '+Me\u0301nie\u0300re', '+ﬁbrosis'],
  ],
  ['case control', 'case', 'a case-control case', ['+case-control', '-case']],
  ['review', 'review', 'A review', ['-review']],
  ['随机', '', '一项随机对照试验', ['+随机']],
  ['*; (; .*; 1,25-D', '', 'Any (text) on 1,25-D', ['+1,25-D']],
];

for (const [include, exclude, text, marked] of CASES)
  test(`terms "${include}" and "${exclude}"`, () => {
    const matches = termMatcher({ include: parseTerms(include), exclude: parseTerms(exclude) })(text);
    assert.deepEqual(
      matches.map(({ start, end, kind }) => (kind === 'include' ? '+' : '-') + text.slice(start, end)),
      marked,
    );
  });
