// Below a :has(), a selector whose subject has no class, id, attribute or element makes Chromium restyle the whole page
// at each change, with every span of a PDF's text.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { buildSync } from 'esbuild';

/** Splits at these characters, except inside brackets. */
function split(text: string, separators: string): string[] {
  const parts = [''];
  let depth = 0;
  for (const character of text) {
    depth += Number('(['.includes(character)) - Number(')]'.includes(character));
    if (depth === 0 && separators.includes(character)) parts.push('');
    else parts[parts.length - 1] += character;
  }
  return parts.filter(Boolean);
}

const compoundsOf = (selector: string) => split(selector, ' >+~');

function isNarrow(compound: string): boolean {
  if (/^[^*:]/.test(compound)) return true;
  return split(compound, ':').some((part) => {
    const [, alternatives] = /^(?:is|where)\((.*)\)$/.exec(part) ?? [];
    if (alternatives) return split(alternatives, ',').every((each) => isNarrow(compoundsOf(each).at(-1)!));
    return /[.#[]/.test(part.replace(/\(.*\)/, ''));
  });
}

/** `css` may nest its rules, and import from the console's app folder. */
function broadSelectorsOf(css: string): string[] {
  const stdin = { contents: css, loader: 'css', resolveDir: 'web/src/app' } as const;
  const built = buildSync({ stdin, bundle: true, minifyWhitespace: true, supported: { nesting: false }, write: false });
  const lists = built.outputFiles[0]!.text.match(/[^{};]+(?=\{)/g)!;
  return lists
    .flatMap((list) => split(list, ','))
    .filter((selector) => {
      const [subject, ...above] = compoundsOf(selector).reverse();
      return above.some((compound) => compound.includes(':has(')) && !isNarrow(subject!);
    });
}

test('no selector of the console has a broad subject below a :has()', () => {
  assert.deepEqual(broadSelectorsOf('@import "./style.css";'), []);
});

test('a broad subject is found however its rule is written', () => {
  const broad = [
    '.a { &:has(.b) .c > * { flex: none } }',
    '.a:has(> .b) { > :first-child:not(.b) { flex: none } }',
    '@media (width < 40rem) { .a:has(> :nth-child(4)) { > :nth-child(2) { flex: none } } }',
    '.a, .b:has(.c) { > :is(label, :hover) { flex: none } }',
  ];
  for (const css of broad) assert.equal(broadSelectorsOf(css).length, 1, css);
  const narrow = [
    '.a:has(.b) > :is(button, label) { flex: none }',
    '.a:has(.b) > label:first-child, .a:has(.b) > :hover.c { flex: none }',
    '.a > :first-child:has(~ .b), .a > * { flex: none }',
  ];
  for (const css of narrow) assert.deepEqual(broadSelectorsOf(css), [], css);
});
