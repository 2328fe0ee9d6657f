// The manual stays short, and what names its pages from outside leads somewhere.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { anchorOf, exists, filesBelow, pagesBelow } from './pages.mjs';

const MOST_PAGES = 50;
const MOST_WORDS = 50000;
/** The OpenAPI files are made from sources that are read. */
const UNREAD = /^(docs\/|api\/openapi|tests\/fixtures\/|package-lock\.json$)/;
/** A page, with a section in one of three forms: `"Title" in PAGE`, `PAGE#anchor` or `PAGE, "Title"`. */
const REFERENCE = /(?:"([^"\\\n]+)\\?" in \S*?)?\b(docs\/[\w/-]+\.md)(?:#([\w-]+)|, "([^"\n]+)")?/g;

const text = (path) => readFileSync(path, 'utf8');

function referencesIn(source) {
  return [...source.matchAll(REFERENCE)].map(
    ([, before, page, anchor, after]) => `${page}#${anchor ?? anchorOf(before ?? after ?? '')}`,
  );
}

test('each page and section that a file outside the manual names exists', () => {
  const files = filesBelow('.').filter((path) => !UNREAD.test(path));
  const references = files.flatMap((path) => referencesIn(text(path)).map((target) => [path, target]));
  const broken = references.filter(([, target]) => !exists(target));
  assert.notEqual(references.length, 0);
  assert.deepEqual(broken, []);
});

test("each of the console's help topics is a section of the manual", () => {
  const [topics] = /^export const TOPICS[^]*?^};/m.exec(text('web/src/rules/guide.ts'));
  const targets = [...topics.matchAll(/^ {2}'?(?:(api|methods|operating)-)?([\w-]+)(#[\w-]+)?'?:/gm)].map(
    ([, section = 'guide', page, anchor = '']) => `docs/${section}/${page.replace(/^index$/, 'README')}.md${anchor}`,
  );
  const broken = targets.filter((target) => !exists(target));
  assert.notEqual(targets.length, 0);
  assert.deepEqual(broken, []);
});

for (const root of ['.', process.env.INSTALLED_DOCS]) {
  test(`the section that released alerting rules name exists below ${root}`, () => {
    assert.ok(exists(`${root}/docs/operating/operating.md#alerts`));
  });
}

test('the hand-written manual has at most 50 pages and 50,000 words', () => {
  const generated = text('.gitattributes');
  const pages = pagesBelow('docs').filter((page) => !generated.includes(`/${page} linguist-generated`));
  const words = pages.flatMap((page) => text(page).match(/\S+/g)).length;
  assert.ok(pages.length <= MOST_PAGES, `${pages.length} pages`);
  assert.ok(words <= MOST_WORDS, `${words} words`);
});
