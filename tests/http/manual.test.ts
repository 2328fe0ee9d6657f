// What the README and the guide say that a link or a download holds.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { Review } from './support/review.js';

/** The section that the README's link with this text leads to. */
function linkedSection(text: string): string {
  const [, page, anchor] = new RegExp(`\\[${text}\\]\\((.*?)#(.*?)\\)`).exec(readFileSync('README.md', 'utf8'))!;
  const anchorOf = (section: string) => section.split('\n')[0]!.toLowerCase().replaceAll(' ', '-');
  const sections = readFileSync(page!, 'utf8').split(/^## /m);
  return sections.find((section) => anchorOf(section) === anchor) ?? '';
}

test("the README's commands link to their requests", () => {
  assert.match(linkedSection('publishes a form'), /POST \S+\/publications/);
  assert.match(linkedSection('Save'), /\/save .*Idempotency-Key/);
  assert.match(linkedSection('Complete'), /post .*\/session\/complete/);
});

test("the guide says that the API's paper.zip has no PNG", async (context) => {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const review = await Review.ready(daemon);
  const { text } = await review.admin.get(`${review.path}/exports/paper.zip`);
  assert.deepEqual([text.includes('prisma.svg'), text.includes('prisma.png')], [true, false]);
  assert.match(readFileSync('docs/guide/manuscript.md', 'utf8'), /`evidencectl export paper` .* SVG only/);
});
