// A team that divided a shared control has sizes such as 7.5.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { approve } from './support/gold.js';
import { DIVIDED_CONTROL } from './support/recipes.js';
import { cells, complete, exported, outcomeTables } from './support/results.js';
import { Review } from './support/review.js';
import { importFile } from './support/revman.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

const ANSWERS = { direction: 'lower', scales: 'MD' };

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

async function questionsOf({ get, review }: Awaited<ReturnType<typeof importFile>>) {
  const { publishedVersionId } = await get(`/forms/${review.form}`);
  const version: Schemas['FormVersionView'] = await get(`/forms/${review.form}/versions/${publishedVersionId}`);
  return version.questions;
}

const sizeKind = (questions: { measures?: string; kind: string }[]) =>
  questions.find(({ measures }) => measures === 'participants')!.kind;

test('they are pooled, plotted and exported as they are', async () => {
  const imported = await importFile(daemon, DIVIDED_CONTROL, ANSWERS);
  const { review, results } = imported;
  const [result] = await results();
  const { estimate, interval } = result!.pooled!;
  assert.deepEqual(
    [estimate, interval.lower, interval.upper].map((number) => Number(number).toFixed(3)),
    ['-4.377', '-6.528', '-2.225'],
  );
  assert.equal(sizeKind(await questionsOf(imported)), 'decimal');
  assert.deepEqual(cells(await exported(review, 'effects.csv'), 'n2i'), ['8', '8', '7.5', '3.33']);
  const analysis = `/analyses/${(await imported.get('/analyses')).items[0].id}/exports`;
  const text = async (path: string) => (await review.admin.get(review.path + path)).text;
  for (const path of [`${analysis}/forest.svg`, `${analysis}/rows.csv`, `${analysis}/metafor.R`])
    assert.match(await text(path), /\b3\.33\b/, path);
  await verified(review);
});

test('the form has a whole n unless a result needs more', async () => {
  const whole = DIVIDED_CONTROL.replace('7.5', '7.0').replace('3.33', '3');
  assert.equal(sizeKind(await questionsOf(await importFile(daemon, whole, ANSWERS))), 'integer');
});

test('events of a fractional size are left out', async () => {
  const review = await Review.create(daemon);
  const { items } = await body(review.admin.get('/v1/form-templates'));
  const questions: Schemas['QuestionInput'][] = items.find(({ id }: { id: string }) => id === 'outcomes').questions;
  await review.addForm(
    { target: 1 },
    questions.map((each) => (each.measures === 'participants' ? { ...each, kind: 'decimal' } : each)),
  );
  await review.addStudies([{ title: 'A trial' }]);
  const tables = outcomeTables([
    [
      { outcome: 'Whole', format: 'events' },
      { events: 1, participants: '8' },
      { events: 2, participants: '7.0' },
    ],
    [
      { outcome: 'Divided', format: 'events' },
      { events: 1, participants: '8' },
      { events: 2, participants: '7.5' },
    ],
  ]);
  await complete(review, await review.member('reviewer'), review.studies[0]!, tables);
  await approve(review);
  assert.deepEqual(cells(await exported(review, 'effects.csv'), 'outcome'), ['Whole']);
  assert.ok(cells(await exported(review, 'left-out.csv'), 'outcome', 'reason').includes('Divided|outOfRange'));
});
