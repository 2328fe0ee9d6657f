// A published scoping review, from its authors' unedited files. The expected numbers are in their Output/Article.docx.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { External } from '../support/adoption.js';
import { fileOf, summaryOf } from '../support/bulk.js';
import type { Schemas } from '../support/caller.js';
import { by, totalsOf } from '../support/counts.js';
import { parseCsv, parseRecords } from '../support/csv.js';
import { Daemon } from '../support/daemon.js';
import { approve } from '../support/gold.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { publishedFile } from './support.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const included = publishedFile('syndemics/general_characteristics.CSV');
const charted = publishedFile('syndemics/summary_quantitative.csv');

/** A charted row has only an author and a year, so its sample size picks it among namesakes. */
function pickOf({ row, candidateIds }: Schemas['BulkProblem'], studies: Schemas['StudyView'][]): string {
  const size = parseRecords(charted.read().toString())[row! - 2]!['sample_size'];
  const refids = parseRecords(included.read().toString())
    .filter((record) => record['sample_size'] === size)
    .map((record) => record['refid']);
  const fitting = studies.filter(({ id, customId }) => candidateIds!.includes(id) && refids.includes(customId!));
  assert.equal(fitting.length, 1, `row ${row}`);
  return `${row}=${fitting[0]!.id}`;
}

/** Each condition has a column, whose cells repeat its heading or are empty. */
async function chartConditions(review: Review, studies: Schemas['StudyView'][]): Promise<void> {
  const columns = parseCsv(charted.read().toString())[0]!.slice(10, 56);
  const options = columns.map((label, at) => ({ id: `c${at}`, label }));
  await review.addForm({ target: 1 }, [{ id: 'conditions', label: 'Conditions', kind: 'multichoice', options }]);
  const external = await External.ofForm(review);
  const mapping = [`reviewer=${review.admin.id}`, ...columns.map((name) => `column=${name}=question:conditions`)];
  const load = (parameter: string) =>
    summaryOf(review.admin.finish(external.loadPath(...mapping, parameter), fileOf(charted.read())));
  const picks = (await load('dryRun=true')).refusals!.map((refusal) => pickOf(refusal, studies));
  assert.equal((await load(`pick=${picks.join()}`)).changed, 100);
  await external.adopt();
  await approve(review);
}

async function count(review: Review, columns?: string): Promise<Schemas['CountResult']> {
  const definition = { name: 'Conditions', counts: { formId: review.form, ...by('conditions', columns) } };
  const { id } = await body(review.admin.post(`${review.path}/syntheses`, { definition }));
  return (await body(review.admin.get(`${review.path}/syntheses/${id}/result`))).counts;
}

test('syndemics: 115 studies, 46 conditions and 341 pairs', { skip: included.skip || charted.skip }, async () => {
  const review = await Review.create(daemon);
  const fields = 'map=main_author%3Dauthors&map=refid%3DcustomId';
  await body(review.admin.finish(`${review.path}/imports?${fields}`, fileOf(included.read())));
  const studies: Schemas['StudyView'][] = (await body(review.admin.get(`${review.path}/studies?limit=500`))).items;
  assert.equal(studies.length, 115);
  await chartConditions(review, studies);

  const { rows } = await count(review);
  assert.equal(rows!.categories.filter(({ missing, studyCount }) => !missing && studyCount > 0).length, 46);
  for (const total of ['depression 80', 'substance_use 48', 'IPV 47', 'CSA 37'])
    assert.ok(totalsOf(rows)!.includes(total), total);

  const { cells } = await count(review, 'conditions');
  const pairs = cells!.filter(({ row, column, studyCount }) => row < column! && studyCount > 0);
  assert.equal(pairs.length, 341);
  assert.equal(pairs.filter(({ studyCount }) => studyCount === 1).length, 156);
});
