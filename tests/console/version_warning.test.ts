// The downloads of a version that keeps an error of its release. upgrade/versions.test.ts shows which versions do.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { markdownWithCorrection, withCorrection } from '../../web/src/components/manuscript/correction.js';
import type { Manuscript } from '../../web/src/components/manuscript/model.js';

const CORRECTION = 'A later release corrected an error.';
const methods = { id: 'methods', level: 1, title: 'Methods', blocks: [] };
const manuscript = { title: 'Review', sections: [methods] } as unknown as Manuscript;

test('a Word file begins with the correction, if there is one', () => {
  const [first, ...rest] = withCorrection(manuscript, CORRECTION).sections;
  assert.deepEqual([first!.title, first!.blocks[0]!.runs![0]!.text, rest], ['Correction', CORRECTION, [methods]]);
  assert.equal(withCorrection(manuscript), manuscript);
});

test('Markdown begins with the correction, if there is one', async () => {
  const saved = new Blob(['# Review\n']);
  assert.equal(await markdownWithCorrection(saved, CORRECTION).text(), `> ${CORRECTION}\n\n# Review\n`);
  assert.equal(markdownWithCorrection(saved), saved);
});
