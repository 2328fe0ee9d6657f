// Work on a search result: its hits, tagging all of it, and its export.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { until } from './locks/cluster.js';
import { newKey, type Caller } from './support/caller.js';
import { Chain } from './support/chain.js';
import { Daemon } from './support/daemon.js';
import { merge } from './support/merging.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const file = (review: Review, type: string, filters: Record<string, string>) =>
  `${review.path}/exports/study-list.${type}?${new URLSearchParams(filters)}`;

/** The last cell of each row, by study. */
async function exported(
  review: Review,
  caller: Caller,
  filters: Record<string, string>,
): Promise<Record<string, string>> {
  const [header, ...rows] = (await caller.get(file(review, 'csv', filters))).text
    .trimEnd()
    .split('\r\n')
    .map((row) => row.split(','));
  assert.equal(header!.at(-1), 'tags');
  assert.equal(new Set(rows.map(([id]) => id)).size, rows.length);
  return Object.fromEntries(rows.map((row) => [row[0], row.at(-1)]));
}

test('an export holds every match straight after an import, and as many as the list counts', async () => {
  const review = await Review.create(daemon),
    { admin } = review;
  await review.addStudies(
    Array.from({ length: 330 }, (_, n) => ({
      title: `𠮷 Œdema ${n} in ${n % 3 ? 'people' : 'rats'}`,
      customId: `ref${n}`,
      year: 1700 + n,
    })),
  );
  const totals = { 'oedema NOT rats': 220, '': 330, 'year:>=2020': 10, ref7: 1, absent: 0 };
  for (const [query, total] of Object.entries(totals))
    assert.equal(Object.keys(await exported(review, admin, { query })).length, total, query);
  const page = (query: string) =>
    body(admin.get(`${review.path}/studies?details=true&limit=1&query=${encodeURIComponent(query)}`));
  await until('the index is complete', async () => !(await page('')).indexing);
  for (const [query, total] of Object.entries(totals)) assert.equal((await page(query)).total, total, query);
  assert.deepEqual((await page('oed* NOT rats')).items[0].hits, [{ field: 'title', start: 3, end: 8 }]);
  assert.match(
    (await admin.refused('Malformed', 'GET', file(review, 'csv', { query: 'a adj3 b' }))).detail!,
    /character 3/,
  );
  await admin.refused('NotFound', 'GET', file(review, 'csv', { stage: newKey() }));
  assert.equal((await admin.get(file(review, 'xlsx', { query: 'rats' }))).status, 200);
});

test('many studies are tagged at once, and an export shows only the tags that the caller sees', async () => {
  const { review, abstracts, ada, ben } = await Chain.ready(daemon, 3);
  const [first, second, merged] = review.studies as [string, string, string];
  const tag = (request: object) => body(ada.post(`${review.path}/tags`, request));
  await tag({ studyIds: [first, merged], name: '=Mine' });
  await merge(review, merged, second);
  assert.equal((await tag({ studyIds: [first, first, merged, newKey()], name: 'Ours', shared: true })).skipped, 2);
  assert.deepEqual(await exported(review, ada, { tag: '=mine' }), { [first]: "'=Mine;Ours", [second]: "'=Mine" });
  assert.deepEqual(await exported(review, review.admin, {}), { [first]: 'Ours', [second]: '' });
  assert.deepEqual(await exported(review, ben, {}), { [first]: '', [second]: '' });
  assert.deepEqual(await exported(review, ben, { tag: 'Ours' }), {});
  await ben.refused('Refused', 'GET', file(review, 'csv', { stage: abstracts.stage, outcome: 'Included' }));
  assert.match((await ada.get(file(review, 'ris', { tag: 'Ours' }))).text, /^LB {2}- =Mine;Ours\r\nER/m);
  await ada.refused('ValidationFailed', 'POST', `${review.path}/tags`, { body: { studyIds: [first], name: ' ' } });
  await tag({ studyIds: [first, second], name: '=Mine', remove: true });
  assert.deepEqual((await body(ada.get(`${review.path}/tags`))).tags, [{ name: 'Ours', shared: true, own: true }]);
  await verified(review);
});

test('evidencectl counts and exports matches, and says that `search` has no operators', async () => {
  const review = await Review.create(daemon),
    token = `${daemon.control}.token`;
  await review.addStudies([{ title: 'Aspirin in rats' }, { title: 'Aspirin in people' }]);
  await until(
    'the index is complete',
    async () => !(await body(review.admin.get(`${review.path}/studies?query=`))).indexing,
  );
  writeFileSync(token, String(review.admin.token), { mode: 0o600 });
  const run = (...words: string[]) =>
    spawnSync(
      `${process.env['EVIDENCED_BIN'] ?? 'build/test'}/evidencectl`,
      [...words, '--server', daemon.api, '--token-file', token, '--project', review.project],
      { encoding: 'utf8' },
    );
  const found = run('study', 'find', '--query', 'aspirin NOT rats');
  assert.match(found.stdout + found.stderr, /in people\n.*Matches: 1\./);
  assert.deepEqual(run('export', 'matches', '--ris', '--query', 'NOT rats').stdout.match(/^TI.*/gm), [
    'TI  - Aspirin in people',
  ]);
  assert.match(run('study', 'find', '--query', 'a (b').stderr, /At character 3/);
  assert.match(run('search', 'aspirin NOT rats').stderr, /no operators/);
});
