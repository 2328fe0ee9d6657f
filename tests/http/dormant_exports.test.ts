// Exports of work on studies that have left its stage.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { archive } from './support/archive.js';
import { Chain } from './support/chain.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { Extraction } from './support/extraction.js';
import type { Review } from './support/review.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

async function cells(review: Review, file: string, ...columns: string[]): Promise<string[]> {
  const reply = review.admin.get(`${review.path}/${file}`);
  await body(reply);
  return parseRecords((await reply).text)
    .map((row) => columns.map((column) => row[column]).join('|'))
    .sort();
}

test('screening tables give no result for a stage that the study has left', async () => {
  const chain = await Chain.ready(daemon, 5, 'dual'),
    { review, abstracts, fullText, ada, ben } = chain;
  const [, unretrieved, corrected, disputed, excluded] = review.studies as [string, string, string, string, string];
  for (const study of review.studies) {
    await chain.screen(study, 'include');
    await body(fullText.decide(ada, study, study === excluded ? 'exclude' : 'include'));
    await body(fullText.decide(ben, study, study === excluded || study === disputed ? 'exclude' : 'include'));
  }
  const results = (query = '') =>
    cells(
      review,
      `exports/screening.csv?idsOnly=true${query}`,
      `${abstracts.profile}/result`,
      `${fullText.profile}/result`,
    );
  const earlier = await results(),
    { asOf } = (await archive(review)).manifest.cut;
  assert.deepEqual(earlier, [
    'Included|Conflict',
    'Included|Excluded',
    'Included|Included',
    'Included|Included',
    'Included|Included',
  ]);

  const { retrieval } = await body(ada.get(`${review.path}/studies/${unretrieved}`));
  await body(
    ada.post(`${review.path}/studies/${unretrieved}/retrieval`, { status: 'notRetrieved', baseStatus: retrieval }),
  );
  for (const study of [corrected, disputed, excluded]) await chain.screen(study, 'exclude');
  assert.deepEqual(await results(), ['Excluded|', 'Excluded|', 'Excluded|', 'Included|', 'Included|Included']);
  assert.deepEqual(await results(`&asOf=${asOf}`), earlier);
  const outcomes = async () =>
    (await cells(review, 'exports/outcomes.csv', 'profile/id', 'result', 'resultOfVotes'))
      .filter((row) => row.startsWith(fullText.profile))
      .map((row) => row.slice(fullText.profile.length + 1));
  assert.deepEqual(await outcomes(), ['Included|Included', '|Conflict', '|Excluded', '|Included', '|Included']);
  assert.equal((await cells(review, 'exports/decisions.csv', 'decision')).length, 15);

  await chain.screen(corrected, 'include');
  assert.deepEqual(await results(), ['Excluded|', 'Excluded|', 'Included|', 'Included|Included', 'Included|Included']);
});

test('answers leave out a study that left the review, and review.zip keeps them apart', async () => {
  const made = await Extraction.done(daemon, 4),
    { review } = made,
    exports = `forms/${review.form}/exports`;
  const titles = async (query = '') => (await cells(review, `${exports}/answers.csv${query}`, 'study/title')).join('');
  const { asOf } = (await archive(review)).manifest.cut;
  await made.vote(1, 'exclude');
  await made.vote(2, 'exclude', made.fullTexts);
  await made.markNotRetrieved(3);
  assert.deepEqual([await titles(), await titles(`?asOf=${asOf}`)], ['00', '00112233']);
  const { studies, sessions, dormantSessions } = await body(
    review.admin.get(`${review.path}/${exports}/manifest.json`),
  );
  assert.deepEqual([studies, sessions, dormantSessions], [1, 2, 6]);
  const zip = await archive(review),
    earlier = await archive(review, '--as-of', asOf);
  assert.deepEqual(zip.cells('answers.csv', 'study/id'), [review.studies[0], review.studies[0]]);
  for (const [suffix, column] of [
    ['.csv', 'n'],
    ['-long.csv', 'answer/value'],
  ] as const) {
    const of = (from: typeof zip, name: string) => from.cells(name + suffix, 'study/id', 'reviewer/id', column);
    assert.deepEqual([...of(zip, 'answers'), ...of(zip, 'dormant')].sort(), of(earlier, 'answers'));
  }

  await made.vote(1, 'include');
  assert.equal(await titles(), '0011');
  const { version } = await body(review.admin.get(`${review.path}/stages/${review.stage}`));
  await body(
    review.admin.finish(`${review.path}/stages/${review.stage}/settings`, {
      body: { baseVersion: version, requiresInclude: made.abstracts.profile },
    }),
  );
  assert.equal(await titles(), '001122');
});

test('an earlier export knows the retrieval status that a merge or split gave', async () => {
  const made = await Extraction.done(daemon, 2),
    { review } = made,
    [primary, duplicate] = review.studies as [string, string];
  const titles = async (query = '') =>
    (await cells(review, `forms/${review.form}/exports/answers.csv${query}`, 'study/title')).join('');
  const cut = async () => `?asOf=${(await made.manifest()).cut!.asOf}`;
  await made.markNotRetrieved(0);
  await body(review.admin.finish(`${review.path}/studies/${duplicate}/merge`, { body: { into: primary } }));
  const merged = await cut(),
    whileMerged = await titles();
  assert.match(whileMerged, /^0+$/);
  await body(review.admin.finish(`${review.path}/studies/${duplicate}/split`, { body: {} }));
  const split = await cut();
  await body(
    review.admin.post(`${review.path}/studies/${primary}/retrieval`, {
      status: 'retrieved',
      baseStatus: 'notRetrieved',
    }),
  );
  assert.deepEqual([await titles(merged), await titles(split), await titles()], [whileMerged, '11', '0011']);
});
