// What review.zip has beside the data sets, and what it says that it lacks.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { archive } from './support/archive.js';
import { Daemon } from './support/daemon.js';
import { pdf, upload } from './support/full_texts.js';
import { approve } from './support/gold.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

test('it has criteria, stages, shared tags, frozen flows and removed records, and counts what it withholds', async () => {
  const review = await Review.ready(daemon, 3),
    { admin, path } = review,
    ada = await review.member('reviewer');
  const screening = await Screening.add(review, { agreement: { mode: 'dual' }, criteria: 'Adults, "any" dose' });
  const [voted, removed] = review.studies as [string, string];
  await body(screening.decide(ada, voted, 'include'));
  for (const shared of [true, false])
    await body(ada.post(`${path}/studies/${voted}/tags`, { name: shared ? 'Pilot' : 'Mine', shared }));
  await body(admin.post(`${path}/studies/${removed}/remove`, { reason: 'Retracted' }));
  await body(admin.post(`${path}/prisma/reports`, { name: 'Submitted' }));
  const { cells } = await archive(review);
  assert.deepEqual(cells('criteria.csv', 'profileId', 'version', 'agreement', 'criteria'), [
    `${screening.profile}|1|dual|Adults, "any" dose`,
  ]);
  assert.deepEqual(cells('stages.csv', 'profileId', 'formId'), [`${screening.profile}|`, `|${review.form}`]);
  assert.deepEqual(cells('tags.csv', 'study/id', 'tag'), [`${voted}|Pilot`]);
  assert.deepEqual(cells('removed-references.csv', 'title'), ['Study 1']);
  assert.ok(cells('frozen-reports.csv', 'name', 'key', 'part', 'n').includes('Submitted|excluded_other||1'));

  const withheld = async (of = review, ...flags: string[]) =>
    (await archive(of, ...flags)).manifest.withheld.map(({ kind, count }: { kind: string; count?: number }) =>
      `${kind} ${count ?? ''}`.trim(),
    );
  assert.deepEqual(await withheld(), ['workOnRemovedStudies 1', 'files', 'unfinishedWork', 'history']);
  const blinded = Review.of(daemon, await review.member('admin', 'reviewer'), review.project);
  assert.deepEqual((await withheld(blinded, '--omit-hidden')).slice(0, 2), ['blindedVotes 1', 'blindedTags']);
  assert.deepEqual((await archive(blinded, '--omit-hidden')).cells('tags.csv', 'tag'), []);
});

test('paths keep any script, and the start and extension of a long name', async () => {
  const review = await Review.ready(daemon);
  for (const name of ['Иванов 2020?.pdf', `Smith${'я'.repeat(80)}.pdf`])
    await body(upload(review, review.admin, review.studies[0]!, pdf(), `name=${encodeURIComponent(name)}`));
  const names = async () =>
    (await archive(review, '--files'))
      .cells('files.csv', 'path')
      .map((path) => path.split('/')[2]!.slice(14))
      .sort();
  assert.deepEqual(await names(), [`Smith${'я'.repeat(45)}.pdf`, 'Иванов_2020_.pdf']);
  const response = await fetch(`${daemon.api}${review.path}/exports/review.zip?files=true`, {
    headers: { Authorization: `Bearer ${review.admin.token}` },
  });
  const zip = Buffer.from(await response.arrayBuffer()),
    header = zip.lastIndexOf('PK\x03\x04', zip.indexOf('Иванов'));
  assert.ok(zip.readUInt16LE(header + 6) & 0x800, 'the entry is flagged as UTF-8');
});

test('series and quotes are the same as their own exports, with or without rows, and have the counts of their gold', async () => {
  const review = await Review.create(daemon);
  await review.addForm({ target: 1 }, [
    { id: 'weight', label: 'Weight', kind: 'series' },
    { id: 'remarks', label: 'Remarks', kind: 'text' },
  ]);
  await review.addStudies([{ title: 'First' }, { title: 'Second' }]);
  const ada = await review.member('reviewer');
  const folder = `forms/${review.form}`;
  const rowCounts = async () => {
    const { versioned, manifest, cells } = await archive(review);
    const goldOf = (file: string) => manifest.files.find(({ name }: any) => name === `${folder}/${file}`).gold;
    for (const file of ['series.csv', 'quotes.csv']) {
      const own = `${review.path}/${folder}/exports/${file}?idsOnly=true`;
      assert.equal(versioned[`${folder}/${file}`], (await review.admin.get(own)).text);
      assert.equal(versioned[`${folder}/gold-${file}`], (await review.admin.get(`${own}&gold=true`)).text);
      assert.deepEqual(goldOf(`gold-${file}`), goldOf('gold.csv'));
    }
    return [goldOf('gold.csv').current, ...['series.csv', 'gold-series.csv'].map((file) => cells(file).length)];
  };
  await body(ada.post(`${review.session(review.studies[0])}/complete`, review.body({ remarks: 'None' })));
  await approve(review);
  assert.deepEqual(await rowCounts(), [1, 0, 0]);
  const weight = [{ time: '1', average: '20' }];
  await body(ada.post(`${review.session(review.studies[1])}/complete`, review.body({ weight })));
  assert.deepEqual(await rowCounts(), [1, 1, 0]);
  await approve(review);
  assert.deepEqual(await rowCounts(), [2, 1, 1]);
});

test('a table in which few studies have a row has them all, in order, over several pages', async () => {
  const review = await Review.ready(daemon, 130);
  const marked = review.studies.filter((_, at) => at % 10 !== 3);
  for (const study of marked)
    await body(review.admin.post(`${review.path}/studies/${study}/retrieval`, { status: 'notRetrieved' }));
  const { cells } = await archive(review);
  const expected = cells('studies.csv', 'study/id').filter((study) => marked.includes(study));
  assert.equal(expected.length, 117);
  assert.deepEqual(cells('retrieval.csv', 'study/id'), expected);
});
