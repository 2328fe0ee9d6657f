// How a client that sends no optional header knows that a download is whole.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';

const MIB = 1 << 20;
const STUDIES = 120;
let daemon: Daemon;
let review: Review;

before(async () => {
  daemon = await Daemon.start();
  review = await Review.create(daemon);
  await review.addForm({ target: 1 }, [{ id: 'notes', label: 'Notes', kind: 'text', maxLength: 20_000 }]);
  const long = 'word '.repeat(3000);
  await review.addStudies(Array.from({ length: STUDIES }, (_, at) => ({ title: `Trial ${at}`, abstract: long })));
  const ada = await review.member('reviewer');
  for (const study of review.studies.slice(0, 80))
    await body(ada.post(`${review.session(study)}/complete`, review.body({ notes: long })));
});
after(() => daemon.done());

async function download(name: string, headers: Record<string, string> = {}) {
  const response = await fetch(`${daemon.api}${review.path}/${name}`, {
    headers: { Authorization: `Bearer ${review.admin.token}`, ...headers },
  });
  assert.equal(response.status, 200, name);
  return { headers: response.headers, bytes: Buffer.from(await response.arrayBuffer()) };
}

test('a large file of text is sent with its length', async () => {
  const ofForm = ['answers.csv', 'answers.ndjson'].map((name) => `forms/${review.form}/exports/${name}`);
  for (const name of ['exports/references.csv', 'exports/references.ris', 'exports/study-list.csv', ...ofForm]) {
    const { headers, bytes } = await download(name);
    assert.ok(bytes.length > MIB, name);
    assert.equal(headers.get('content-length'), `${bytes.length}`, name);
    assert.equal(headers.get('body-length'), `${bytes.length}`, name);
  }
  assert.equal(parseRecords((await download('exports/references.csv')).bytes.toString()).length, STUDIES);
});

test('so is a small one, a figure and a workbook', async () => {
  for (const name of ['exports/studies.csv', 'missing-full-texts.ris', 'prisma.svg', 'exports/references.xlsx']) {
    const { headers, bytes } = await download(name);
    assert.equal(headers.get('body-length'), `${bytes.length}`, name);
  }
});

test('an archive gets an end mark on request, and so does a table', async () => {
  for (const name of ['exports/review.zip', 'exports/references.csv']) {
    const { bytes } = await download(name, { Prefer: 'end-mark' });
    const size = `${bytes.length - 32}`.padStart(16, '0');
    assert.equal(bytes.subarray(-32).toString(), `\nevidenced-end ${size}\n`);
  }
});
