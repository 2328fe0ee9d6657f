// What an export holds when the request has no optional parameter.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { archive } from './support/archive.js';
import { parseCsv, parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { Extraction } from './support/extraction.js';
import { approve, taskPath } from './support/gold.js';
import { dataOf } from './support/integrity.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

async function exported(review: Review, name: string): Promise<string> {
  const { status, text } = await review.admin.get(`${review.path}/exports/${name}`);
  assert.equal(status, 200, text);
  return text;
}

async function cells(review: Review, name: string, ...columns: string[]): Promise<string[]> {
  const rows = parseRecords(await exported(review, name));
  return rows.map((row) => columns.map((column) => row[column]).join('|')).sort();
}

async function worksheet(review: Review, name: string): Promise<string> {
  const headers = { Authorization: `Bearer ${review.admin.token}` };
  const response = await fetch(`${daemon.api}${review.path}/exports/${name}`, { headers });
  const file = `${dataOf(daemon)}/${name}`;
  writeFileSync(file, Buffer.from(await response.arrayBuffer()));
  return execFileSync('unzip', ['-p', file, 'xl/worksheets/sheet1.xml'], { encoding: 'utf8' });
}

test('a Maybe is told from an Include', async () => {
  const review = await Review.create(daemon);
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  await review.addStudies([{ title: 'Doubtful' }, { title: 'Clear' }]);
  const ada = await review.member('reviewer');
  await body(screening.decide(ada, review.studies[0]!, 'include', { unsure: true }));
  await body(screening.decide(ada, review.studies[1]!, 'include'));

  assert.deepEqual(await cells(review, 'decisions.csv', 'study/title', 'decision', 'unsure', 'exposureClass'), [
    'Clear|include|false|independent',
    'Doubtful|include|true|independent',
  ]);
  assert.deepEqual(await cells(review, 'outcomes.csv', 'study/title', 'includes', 'maybes'), [
    'Clear|1|0',
    'Doubtful|1|1',
  ]);
  assert.deepEqual((await archive(review)).cells('decisions.csv', 'unsure'), ['false', 'true']);
  const lastColumns = async (query: string) => parseCsv(await exported(review, `decisions.csv${query}`))[0]!.slice(-3);
  assert.deepEqual(await lastColumns(''), ['decidedAt', 'unsure', 'exposureClass']);
  assert.deepEqual(await lastColumns('?exposure=true'), ['decidedAt', 'exposureClass', 'unsure']);
  assert.deepEqual(await cells(review, 'decisions.csv?exposure=true', 'unsure', 'exposureClass'), [
    'false|independent',
    'true|independent',
  ]);
});

test('every list of references shows a retraction', async () => {
  const review = await Review.create(daemon);
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  await review.addStudies([{ title: 'Flawed', retraction: 'Notice of 2023' }, { title: 'Sound' }]);
  const ada = await review.member('reviewer');
  for (const study of review.studies) await body(screening.decide(ada, study, 'include'));

  for (const name of ['references', 'study-list']) {
    assert.deepEqual(await cells(review, `${name}.csv`, 'title', 'retraction'), ['Flawed|Notice of 2023', 'Sound|']);
    assert.match(await worksheet(review, `${name}.xlsx`), /Notice of 2023/);
  }
  for (const name of ['references', 'study-list', 'included-studies'])
    assert.match(await exported(review, `${name}.ris`), /retraction: Notice of 2023/);
  assert.deepEqual(await cells(review, 'included-studies.csv', 'Title', 'Retraction'), ['Flawed|Retracted.', 'Sound|']);
  assert.match(await worksheet(review, 'included-studies.xlsx'), /Retracted\./);
});

test('a flag whose columns are always there is accepted, and cannot remove them', async () => {
  const review = await Review.ready(daemon);
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  await body(screening.decide(await review.member('reviewer'), review.studies[0]!, 'include'));
  for (const [name, flag] of [
    ['decisions.csv', 'unsure'],
    ['decisions.csv', 'exposure'],
    ['references.csv', 'allFields'],
  ] as const) {
    assert.deepEqual(
      parseRecords(await exported(review, `${name}?${flag}=true`)),
      parseRecords(await exported(review, name)),
    );
    const { status, problem } = await review.admin.get(`${review.path}/exports/${name}?${flag}=false`);
    assert.equal(status, 400);
    assert.match(problem.detail, /is always there, because/);
  }
});

test('withdrawn final answers are in no gold export, now or as of a time when they were withdrawn', async () => {
  const made = await Extraction.done(daemon, 3);
  const { review } = made;
  const now = async () => `&asOf=${(await made.manifest()).cut!.asOf}`;
  await approve(review);
  const beforeWithdrawal = await now();
  await made.change(1, { n: 90 });
  await made.change(2);
  const afterWithdrawal = await now();
  await made.vote(0, 'exclude');

  assert.deepEqual(await made.states(), ['1 outdated']);
  assert.deepEqual(await made.states(afterWithdrawal), ['0 current', '1 outdated']);
  assert.deepEqual(await made.states(beforeWithdrawal), ['0 current', '1 current', '2 current']);
  for (const name of ['answers-long.csv', 'answers.ndjson']) {
    const file = await made.file(name);
    assert.deepEqual(
      review.studies.map((study) => file.includes(study)),
      [false, true, false],
    );
  }
  assert.deepEqual((await archive(review)).cells('gold.csv', 'study/id'), [review.studies[1]]);
  const { outdated, leftOut } = (await made.manifest()).gold!;
  assert.deepEqual([outdated, leftOut.excluded, leftOut.withdrawn], [1, 1, 1]);
  const shown = await Promise.all(
    [1, 2].map((at) => body(review.admin.get(`${taskPath(review, review.studies[at])}/gold`))),
  );
  assert.deepEqual(
    shown.map(({ state, withdrawn }) => [state, withdrawn]),
    [
      ['outdated', undefined],
      [undefined, true],
    ],
  );
});
