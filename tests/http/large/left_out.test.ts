// A part that is too large is left out and named. The manuscript, paper.zip, the reader's page and a version remain.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { fileOf } from '../support/bulk.js';
import { Caller, type Schemas } from '../support/caller.js';
import { Daemon } from '../support/daemon.js';
import { deleteProject, dump, load } from '../support/dump.js';
import { times, word } from '../support/file_samples.js';
import { approve } from '../support/gold.js';
import { everywhere, findingsOfKind, leftOutOf } from '../support/left_out.js';
import { manuscriptOf, textOf } from '../support/manuscript.js';
import { reviewOf } from '../support/outcome-form.js';
import { NETWORK, outsideResult, paddedPng, png, uploadFigure, withFigure } from '../support/outside.js';
import { complete } from '../support/results.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { uploadRunFile } from '../support/scripts.js';
import { verified } from '../support/upgrade.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const MIB = 2 ** 20;

test('24 MiB of figures are shown, and one more is named everywhere until it fits', async () => {
  const review = await reviewOf(daemon, NETWORK);
  const shown = [];
  for (const [at, size] of [7, 7, 7, 3].entries())
    shown.push(await withFigure(review, `Shown ${at}`, paddedPng(size * MIB, at)));
  assert.deepEqual(await findingsOfKind(review, 'figureLeftOut'), []);

  const last = await withFigure(review, 'Last', png(2, 2));
  const reason = 'A manuscript shows at most 24 MiB of uploaded figures and tables.';
  assert.deepEqual(await leftOutOf(review), everywhere(`the figure of “Last”. ${reason}`));
  const findings = await findingsOfKind(review, 'figureLeftOut');
  assert.deepEqual(
    findings.map(({ analysisId, detail }) => [analysisId, detail]),
    [[last, `Last: ${reason} Replace some with smaller files.`]],
  );
  assert.equal((await outsideResult(review, last)).figurePages?.length, 1);

  await body(review.admin.post(`${review.path}/syntheses/${shown[0]}/delete`, { baseVersion: 2 }));
  assert.deepEqual(await findingsOfKind(review, 'figureLeftOut'), []);
  assert.match(textOf(await manuscriptOf(review), 'outside'), /^Last$/m);
});

test('the largest figure, and a wide one at 600 dpi, survive a dump', async () => {
  const review = await reviewOf(daemon, NETWORK);
  const ids = [
    await withFigure(review, 'Large', paddedPng(7 * MIB, 1)),
    await withFigure(review, 'Wide', png(7200, 4800)),
  ];
  const file = dump(review);
  deleteProject(review);
  load(daemon, file, 0, '--keep-members');
  await verified(review);
  for (const id of ids) assert.equal((await outsideResult(review, id)).figurePages?.length, 1);
});

/** Each study has about 0.9 MB of characteristics, and twice that in Markdown. */
async function wordy(studyCount: number): Promise<Review> {
  const ids = Array.from({ length: 45 }, (_, at) => `q${at}`);
  const review = await Review.create(daemon);
  await review.addForm(
    { target: 1 },
    ids.map((id) => ({ id, label: id, kind: 'text' })),
  );
  await review.addStudies(Array.from({ length: studyCount }, (_, at) => ({ title: `Study ${at}` })));
  const reviewer = await review.member('reviewer');
  const answers = Object.fromEntries(ids.map((id) => [id, '*'.repeat(20000)]));
  for (const study of review.studies) await complete(review, reviewer, study, answers);
  await approve(review);
  return review;
}

test('a table of characteristics that is too large for the manuscript, or only for a version, is left out', async () => {
  const review = await wordy(38);
  const table = 'the table “Characteristics of the included studies”.';
  assert.deepEqual(
    await leftOutOf(review),
    everywhere(
      `${table} A manuscript holds at most 32 MiB of tables, plots and text.`,
      'the references that only this table cites. The export of the included studies (included.ris) has them all.',
    ),
  );

  for (const study of review.studies.slice(0, 12))
    await body(review.admin.post(`${review.path}/studies/${study}/remove`, { reason: 'Too long' }));
  const shown = textOf(await manuscriptOf(review), 'characteristics');
  assert.equal(shown.match(/\*+/g)?.length, 26 * 45);
  const { id } = await body(review.admin.post(`${review.path}/versions`, { name: 'Shorter' }));
  const saved = await review.admin.get(`${review.path}/versions/${id}/manuscript.md`);
  assert.ok(saved.text.includes(`Left out: ${table} A version holds at most 64 MiB.`));
});

test('plots past the limit are left out, while their results stay and the checks warn', async () => {
  const COPIES = 70;
  const ada = new Caller(daemon, 'evidenced:create-project');
  const sheet = `Study,Outcome,logOR,SE\n${times(1000, (at) => `${word(at)} 2020,Death,0.${at % 7},0.3\n`)}`;
  const answers = encodeURIComponent(JSON.stringify([{ id: 'direction', value: 'lower' }]));
  const { id } = await body(ada.ask('POST', `/v1/project-imports?answers=${answers}`, fileOf(sheet)));
  const path = `/v1/projects/${id}`;
  const { definition } = (await body(ada.get(`${path}/analyses`))).items[0];
  for (let at = 1; at < COPIES; at++)
    await body(ada.post(`${path}/analyses`, { definition: { ...definition, name: `Copy ${at}` } }));

  const { text } = await ada.get(`${path}/exports/manuscript.md`);
  assert.match(text, /\} Death\\\. Forest plot of analysis 1\./);
  assert.match(text, new RegExp(`Left out: the figure “Copy ${COPIES - 1}\\. Forest plot of analysis ${COPIES}”`));
  assert.match(text, /# References/);
  const { findings }: Schemas['ReviewChecks'] = await body(ada.get(`${path}/checks`));
  assert.match(findings.find(({ kind }) => kind === 'reviewTooLarge')!.detail!, /too large for a manuscript/);
});

test('a project holds 2,000 uploads, and 256 MiB of them', async () => {
  for (const [most, size, reason] of [
    [2000, 100, /2000 uploaded figures/],
    [64, 4 * MIB, /bytes of uploaded figures/],
  ] as const) {
    const review = await reviewOf(daemon, []);
    for (let at = 0; at < most; at++) await body(uploadRunFile(review, 'scripts/a.R', `${at}`.padEnd(size)));
    const refused = await uploadFigure(review, png(2, 2));
    assert.match(refused.text, /SizeLimitExceeded/);
    assert.match(refused.text, reason);
    await body(uploadRunFile(review, 'scripts/a.R', '0'.padEnd(size)));
    await verified(review);
  }
});
