// Queries on an imported file's headings, types and languages, and pasted references.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { fileOf } from './support/bulk.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { merge } from './support/merging.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';

const MEDLINE = `PMID- 11111111
TI  - To walk or not to walk? A trial (n = 40).
AU  - Lund A
DP  - 2020 Mar
LA  - eng
PT  - Randomized Controlled Trial
MH  - Adult
MH  - Hip Fractures/*surgery

PMID- 22222222
TI  - Sleep and shift work.
LA  - ger
PT  - Review
MH  - Young Adult
OT  - adult nurses
`;

let daemon: Daemon, review: Review;
before(async () => {
  daemon = await Daemon.start();
  review = await Review.create(daemon);
  await body(review.admin.finish(`${review.path}/imports`, fileOf(MEDLINE)));
});
after(() => daemon.done());

const urlOf = (query: string, route = 'studies') => `${review.path}/${route}?query=${encodeURIComponent(query)}`;
const find = (query: string): Promise<Schemas['StudyPage']> => body(review.admin.get(urlOf(query)));

test('headings are apart from keywords, and a page says how many studies lack a field', async () => {
  const cases = [
    ['adult[tiab]', '22222222', 'a matching keyword'],
    ['Adult/ and Hip Fractures/', '11111111', 'no subject headings'],
    ['review[pt]', '22222222', 'no publication type'],
    ['language:english', '11111111', 'no language'],
  ] as const;
  for (const [query, pmid] of cases) {
    const { items, warnings } = await find(query);
    assert.deepEqual([items.map((study) => study.pmid), warnings], [[pmid], undefined], query);
  }
  await review.addStudies([{ title: 'Falls', keywords: 'Adult; falls' }]);
  for (const [query, , warning] of cases)
    assert.match(String((await find(query)).warnings), new RegExp(`1 study has ${warning}`));
  const { total, warnings } = await find('adult');
  assert.deepEqual([total, warnings], [3, undefined]);
});

test('a pasted title or reference finds its study, in the list and in its export', async () => {
  const title = 'To walk or not to walk? A trial (n = 40)';
  for (const text of [title, `Lund A. ${title}. Age Ageing. 2020;49(2):1-5.`]) {
    const { items, warnings } = await find(text);
    assert.deepEqual([items.map((study) => study.pmid), warnings?.length], [['11111111'], 1]);
    assert.deepEqual((await review.admin.get(urlOf(text, 'exports/study-list.csv'))).text.match(/,(1{8}|2{8}),/g), [
      ',11111111,',
    ]);
  }
  await review.admin.refused('Malformed', 'GET', urlOf(title.replace('40', '41')));
});

test('a page names what may have been meant as a field', async () => {
  for (const [query, word] of [
    ['XX stroke', 'XX'],
    ['Stroke SU rats', 'SU'],
    ['hip AND Study design: trial', 'design:'],
  ] as const)
    assert.deepEqual((await find(query)).warnings, [`“${word}” was searched as a word, not as a field.`]);
  for (const query of ['"CT scan"', 'CT scan[ti]', 'head CT scan'])
    assert.equal((await find(query)).warnings, undefined, query);
  assert.match(String((await find('Age Ageing[ta]')).warnings), /abbreviation/);
});

test('a page counts the studies whose matched or merged record may have the heading or type', async () => {
  const own = await Review.create(daemon);
  const add = (rows: string) =>
    body(own.admin.finish(`${own.path}/imports`, fileOf(`Title,PMID,Index Keywords,Document Type\n${rows}\n`)));
  const page = (query: string): Promise<Schemas['StudyPage']> =>
    body(own.admin.get(`${own.path}/studies?query=${encodeURIComponent(query)}`));
  await add('Honey,1,human,Article\nMilk,2,human,Article\nCream,3,Humans,Letter\nTea,4,,');
  await add('Honey,1,Humans,Letter\nTea,4,human,Article');
  for (const query of ['Humans/', 'letter[pt]'])
    assert.match(String((await page(query)).warnings), /1 study has had a duplicate/);
  assert.equal((await page('human/')).warnings, undefined);
  await merge(own, (await page('cream')).items[0]!.id, (await page('milk')).items[0]!.id);
  assert.match(String((await page('Humans/')).warnings), /2 studies have had a duplicate/);
});

test('a pasted title that many studies share is exported whole, and the list warns', async () => {
  const title = 'To run or not to run? A reply (n = 2)',
    many = await Review.create(daemon);
  const rows = Array.from({ length: 120 }, (_, i) => `${title},10.1000/run${i}\n`);
  await body(many.admin.finish(`${many.path}/imports`, fileOf(`title,doi\n${rows.join('')}`)));
  const read = async (path: string) =>
    (await many.admin.get(`${many.path}/${path}?query=${encodeURIComponent(title)}`)).text;
  assert.match(await read('studies'), /the list may lack some/);
  assert.equal((await read('exports/study-list.csv')).match(/10\.1000\/run/g)?.length, 120);
});
