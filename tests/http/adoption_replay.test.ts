// Half of a published review from the SYNERGY dataset is adopted, and the rest is screened here, with its authors' labels.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { External } from './support/adoption.js';
import { fileOf } from './support/bulk.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { testData } from './support/data.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { verified } from './support/upgrade.js';

const { path: file, skip } = testData('synergy/Jeyaraman_2020.csv');

test('Jeyaraman_2020 ends with 96 included after a move half-way', { skip }, async (context) => {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const review = await Review.create(daemon),
    { admin, path } = review,
    text = readFileSync(file, 'utf8'),
    records = parseRecords(text);
  const screening = await Screening.add(review, { agreement: { mode: 'single' } }, { source: 'external' });
  const { id } = await body(admin.finish(`${path}/imports?skipRefused=true`, fileOf(text)));

  const rows = new Map<string, Record<string, string>>(); // a study is included if any of its rows is
  for (const result of ['added', 'matched'])
    for (let cursor: string | null = ''; cursor !== null;) {
      const page = await body(
        admin.get(`${path}/operations/${id}/rows?result=${result}&limit=500${cursor && `&cursor=${cursor}`}`),
      );
      for (const { studyId, place } of page.items)
        if (studyId && rows.get(studyId)?.['label_included'] !== '1') rows.set(studyId, records[place - 2]!);
      cursor = page.next;
    }
  const half = [...rows.values()]
    .filter((_, i) => i % 2 === 0)
    .map((row) =>
      Object.values(row)
        .map((cell) => `"${cell}"`)
        .join(),
    );
  const reviewers = await Promise.all([1, 2, 3, 4].map(() => review.member('reviewer'))),
    external = new External(review, screening.stage);
  await external.load([Object.keys(records[0]!).join(), ...half], `reviewer=${reviewers[0]!.id}`);
  assert.equal((await external.adopt()).decisions, 588);

  let votes = 0;
  await Promise.all(
    reviewers.map(async (reviewer) => {
      for (let next; (next = await screening.next(reviewer)).study !== null || next.reason === 'searching';) {
        if (next.study === null) continue;
        await body(
          screening.decide(
            reviewer,
            next.study,
            rows.get(next.study)!['label_included'] === '1' ? 'include' : 'exclude',
          ),
        );
        votes++;
      }
    }),
  );
  const results: string[] = [];
  for (let cursor: string | null = ''; cursor !== null;) {
    const page = await body(admin.get(`${path}/studies?limit=500${cursor && `&cursor=${cursor}`}`));
    for (const study of page.items) results.push(study.screening[0].outcome.finalResult);
    cursor = page.next;
  }
  assert.deepEqual([votes, results.length, results.filter((result) => result === 'Included').length], [587, 1175, 96]);
  await verified(review);
});
