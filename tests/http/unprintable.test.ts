// Control characters, bidirectional overrides and noncharacters stay out of file names and the files for a paper.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { download, pdf, upload } from './support/full_texts.js';
import { approve } from './support/gold.js';
import { dataOf } from './support/integrity.js';
import { posted } from './support/publishing.js';
import { complete, questions } from './support/results.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';

const PERSIAN = ['علی', 'زاده'].join('\u200C');
const NAME = `${PERSIAN}\u202E\u001B\uFFFFx`;
const UNPRINTABLE = /(?![\t\r\n])[\p{Cc}\p{Noncharacter_Code_Point}\u202A-\u202E\u2066-\u2069]/u;

let daemon: Daemon, review: Review;
before(async () => {
  daemon = await Daemon.start();
  review = await Review.create(daemon);
  const ada = await review.member('reviewer');
  const labelled = questions.map((question) => ({ ...question, label: `${question.label} ${NAME}` }));
  await review.addForm({ target: 1 }, labelled);
  await posted(review.admin, `${review.path}/forms/${review.form}/name`, { name: NAME });
  await review.addStudies([{ title: NAME, authors: `${NAME} A`, year: 2001 }]);
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  await body(screening.decide(ada, review.studies[0]!, 'include'));
  const instances = [
    { arm: NAME, control: false, n: 16, deaths: 1 },
    { arm: 'Placebo', control: true, n: 25, deaths: 2 },
  ];
  await complete(review, ada, review.studies[0]!, { blinding: 'a', overall: 'b', arm: { instances } });
  await approve(review);
});
after(() => daemon.done());

async function unzipped(route: string): Promise<Map<string, string>> {
  const zip = `${dataOf(daemon)}.zip`;
  const headers = { Authorization: `Bearer ${review.admin.token}` };
  const response = await fetch(`${daemon.api}${review.path}/exports/${route}`, { headers });
  writeFileSync(zip, Buffer.from(await response.arrayBuffer()));
  const unzip = (...words: string[]) => execFileSync('unzip', words, { env: { ...process.env, LC_ALL: 'C.UTF-8' } });
  const names = unzip('-Z1', zip).toString().trim().split('\n');
  return new Map(names.map((name) => [name, unzip('-p', zip, name).toString()]));
}

test('the names and text files of paper.zip are printable, and keep a Persian name', async () => {
  const files = await unzipped('paper.zip');
  assert.ok(files.get(`1 ${PERSIAN} x/for-R/effects.csv`)?.includes(`${PERSIAN}  x`));
  assert.ok(files.get('methods.txt')?.includes(`${PERSIAN}  x`));
  for (const [name, text] of files) {
    assert.doesNotMatch(name, UNPRINTABLE);
    if (!/\.(xlsx|ris)$/.test(name)) assert.doesNotMatch(text, UNPRINTABLE, name);
  }
});

test('review.zip and a raw table keep every character of an answer', async () => {
  const raw = await review.admin.get(`${review.path}/forms/${review.form}/exports/effects.csv?spreadsheet=raw`);
  assert.ok(raw.text.includes(NAME));
  assert.ok((await unzipped('review.zip')).get(`forms/${review.form}/gold-long.csv`)?.includes(NAME));
});

test('an override cannot disguise the extension of a full text', async () => {
  const name = encodeURIComponent('trial\u202Eexe.pdf');
  const file = await body(upload(review, review.admin, review.studies[0]!, pdf(), `name=${name}`));
  const { headers } = await download(review, file.id);
  assert.match(headers.get('Content-Disposition')!, /UTF-8''trialexe\.pdf$/);
  assert.ok([...(await unzipped('review.zip?files=true')).keys()].some((path) => path.endsWith('-trialexe.pdf')));
});
