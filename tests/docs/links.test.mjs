// Relative links in Markdown lead to a file and, if they name one, a heading: in the checkout and in the installed documentation.
import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'node:test';

const UNSEARCHED = /^(\.|build$|dist$|node_modules$)/;

function pagesBelow(folder) {
  return readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !UNSEARCHED.test(name)).flatMap(entry => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? pagesBelow(path) : path.endsWith('.md') ? [path] : [];
  });
}

const prose = page => readFileSync(page, 'utf8').replace(/^```[^]*?^```/gm, '');

const anchors = page => [...prose(page).matchAll(/^#+ (.*)/gm)]
  .map(([, heading]) => heading.toLowerCase().replace(/[^\p{L}\p{N}_ -]/gu, '').replaceAll(' ', '-'));

function resolves(page, link) {
  const [path, anchor] = link.split('#'), target = path ? join(dirname(page), path) : page;
  return existsSync(target) && (!anchor || !target.endsWith('.md') || anchors(target).includes(anchor));
}

for (const root of ['.', process.env.INSTALLED_DOCS]) {
  test(`links below ${root} resolve`, () => {
    const links = pagesBelow(root).flatMap(page =>
      [...prose(page).replace(/`[^`\n]*`/g, '').matchAll(/\]\((?![a-z]+:)([^)\s]+)\)/g)].map(([, link]) => [page, link]));
    assert.notEqual(links.length, 0);
    assert.deepEqual(links.filter(([page, link]) => !resolves(page, link)), []);
  });
}
