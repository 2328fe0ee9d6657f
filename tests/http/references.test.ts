// Retractions, publication types and attachments, from a file to the study and back.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { merge } from './support/merging.js';
import { importText, risOf, studiesOf } from './support/references.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const fixture = (name: string) => readFileSync(`tests/fixtures/references/${name}`, 'utf8');
const files: Record<string, object[]> = JSON.parse(fixture('../references.json'));

for (const [name, expected] of Object.entries(files))
  test(`${name} is read, and survives a RIS export`, async () => {
    const source = await Review.create(daemon),
      copy = await Review.create(daemon);
    await importText(source, fixture(name));
    await importText(copy, await risOf(source));
    for (const review of [source, copy]) {
      const read = (await studiesOf(review)).map((study, i) =>
        Object.fromEntries(Object.keys(expected[i] ?? study).map((key) => [key, study[key] ?? null])),
      );
      assert.deepEqual(read, expected);
    }
  });

test('the RIS export uses the standard tags', async () => {
  const review = await Review.create(daemon);
  await importText(review, fixture('endnote_files.ris'));
  const lines = (await risOf(review)).split('\r\n');
  for (const line of ['TY  - CHAP', 'PB  - Fjord', 'A2  - Dahl, Di', 'C7  - e17'])
    assert.ok(lines.includes(line), line);
});

test('a sole author with Jr is one author in a RIS export', async () => {
  const review = await Review.create(daemon);
  await importText(review, fixture('junior.ris'));
  assert.deepEqual((await risOf(review)).match(/^AU .*/gm), ['AU  - Lund Jr, Peter A']);
});

const TITLE = 'Honey for coughs in young children';
for (const title of [
  `RETRACTED: ${TITLE}`,
  `Retracted. ${TITLE}`,
  `RETRACTED ARTICLE: ${TITLE}`,
  `${TITLE}.[Retraction in Cough. 2022;3:9]`,
  `${TITLE} (Retracted article. See vol. 3, pg. 9, 2022)`,
])
  test(`"${title}" marks the study that it matches, until its import is undone`, async () => {
    const review = await Review.create(daemon);
    const marks = async () => (await studiesOf(review)).map((study) => [study['title'], study['retracted']]);
    await importText(review, `title,doi\n${TITLE},10.5555/honey\n`);
    const { id } = await importText(review, `title,doi\n"${title}",10.5555/honey\n`);
    assert.deepEqual(await marks(), [[TITLE, true]]);
    assert.equal((await body(review.admin.get(`${review.path}/missing-full-texts`))).items[0].retracted, true);
    await body(review.admin.ask('POST', `${review.path}/imports/${id}/undo`, { headers: { Prefer: 'wait=30' } }));
    assert.deepEqual(await marks(), [[TITLE, undefined]]);
  });

test('a retraction of a merged record marks the study that remains, until its import is undone', async () => {
  const review = await Review.create(daemon),
    marks = async () => (await studiesOf(review)).map((study) => study['retracted']);
  await review.addStudies([
    { title: TITLE, doi: '10.5555/honey' },
    { title: TITLE, pmid: '7' },
  ]);
  await merge(review, review.studies[0]!, review.studies[1]!);
  const { id } = await importText(review, `title,doi\nRETRACTED: ${TITLE},10.5555/honey\n`);
  assert.deepEqual(await marks(), [true]);
  await verified(review);
  await body(review.admin.finish(`${review.path}/imports/${id}/undo`));
  assert.deepEqual(await marks(), [undefined]);
  await verified(review);
});

test('conference records under one DOI stay apart if one has a subtitle', async () => {
  const review = await Review.create(daemon);
  await importText(
    review,
    [TITLE, `${TITLE}: quality of life`]
      .map((title) => `TY  - CONF\nTI  - ${title}\nDO  - 10.5555/meeting\nER  - \n`)
      .join(''),
  );
  assert.equal((await studiesOf(review)).length, 2);
});

test('a retracted duplicate marks the study that it is merged with', async () => {
  const review = await Review.create(daemon),
    rest = `${TITLE},Lund A; Moe B,2020,Cough,3,11-19`;
  await importText(review, `title,authors,year,journal,volume,pages,doi\n${rest},10.5555/honey\nRETRACTED: ${rest},\n`);
  await body(
    review.admin.ask('POST', `${review.path}/duplicates/find`, {
      text: '{}',
      headers: { 'Content-Type': 'application/json', Prefer: 'wait=30' },
    }),
  );
  assert.deepEqual(
    (await studiesOf(review)).map((study) => study['retracted']),
    [true],
  );
});
