// Cached reports equal uncached ones after random changes of every kind. On MongoDB, two daemons make and read them.
// SEED chooses another run, and CACHE_ROUNDS a longer one.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { until } from './locks/cluster.js';
import { askForAdditions } from './support/additions.js';
import type { Caller } from './support/caller.js';
import { ChangingReview } from './support/changing_review.js';
import { Daemon } from './support/daemon.js';
import { importCsv } from './support/flow.js';
import { start, taskPath } from './support/gold.js';
import { settled } from './support/publishing.js';
import { generator } from './support/random.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';

const SEED = Number(process.env['SEED'] ?? 1);
const ROUNDS = Number(process.env['CACHE_ROUNDS'] ?? 1);
const MANUSCRIPT = 'exports/manuscript.json';
const TEXT = 'exports/manuscript-parts.json?withFigures=false';
const OVERVIEW = 'overview?complete=true';

const daemons: Daemon[] = [];

async function metric(name: string, of = daemons): Promise<number> {
  const pages = await Promise.all(of.map(async ({ admin }) => (await fetch(`${admin}/metrics`)).text()));
  return pages.reduce((sum, page) => sum + Number(new RegExp(`^evidenced_${name} (.+)$`, 'm').exec(page)![1]), 0);
}

before(async () => {
  daemons.push(await Daemon.start());
  if (daemons[0]!.store === 'embedded') return;
  daemons.push(await daemons[0]!.beside());
  await until('the second daemon', () => metric('may_write', daemons.slice(1)));
});
after(async () => {
  for (const daemon of daemons.reverse()) await daemon.done();
});

/** Without the time at which the checks or the flow were made. */
async function read({ review }: ChangingReview, reader: Caller, daemon: Daemon, report: string): Promise<string> {
  reader.moveTo(daemon);
  const { status, text } = await reader.get(`${review.path}/${report}`);
  assert.equal(status, 200, `${report}: ${text}`);
  return /^(checks|prisma(\?uncached.*)?$)/.test(report) ? text.replace(/"asOf":"[^"]*"/, '') : text;
}

const agreementsOf = ({ review, screening }: ChangingReview) => [
  `profiles/${screening.profile}/agreement`,
  `forms/${review.form}/agreement`,
];

const uncached = (report: string) => `${report}${report.includes('?') ? '&' : '?'}uncached=true`;

/** Compares again if a background job changed the report meanwhile. */
async function compare(made: ChangingReview, reader: Caller, report: string, after: string): Promise<void> {
  const expected = await read(made, reader, daemons[0]!, uncached(report));
  for (const daemon of daemons) {
    const served = await read(made, reader, daemon, report);
    if (served !== expected && expected !== (await read(made, reader, daemon, uncached(report))))
      return compare(made, reader, report, after);
    let at = 0;
    while (at < served.length && served[at] === expected[at]) at++;
    const near = (text: string) => text.slice(Math.max(at - 200, 0), at + 200);
    assert.equal(near(served), near(expected), `${report} after ${after}, seed ${SEED}`);
  }
}

test('every cached report equals an uncached one after each change', async () => {
  const random = generator(SEED);
  const made = await ChangingReview.of(daemons[0]!, random);
  await made.addSyntheses();
  const { review, pair } = made;
  const ofTeam = ['prisma', 'summary-of-findings', 'retractions', OVERVIEW, ...agreementsOf(made)];
  const cuts: string[] = [];

  async function compareAll(after: string): Promise<void> {
    const plot = `analyses/${made.analysis}/result`;
    const results = made.syntheses.map((id) => `syntheses/${id}/result`);
    const later = [made.run && `model-runs/${made.run}`, made.version && `versions/${made.version}/changes`];
    const ofAll = [...ofTeam, ...later.filter(Boolean)];
    for (const report of ['checks', MANUSCRIPT, plot, ...ofAll, ...results])
      await compare(made, review.admin, report, after);
    cuts.push((await review.admin.get(`${review.path}/${plot}`)).headers.get('as-of')!);
    const asOf = cuts[random(cuts.length)]!;
    const others = [
      'results-not-pooled',
      'analysis-proposals',
      'analysis-proposals?protocolApart=true',
      TEXT,
      `${plot}?asOf=${asOf}`,
      `${MANUSCRIPT}?asOf=${asOf}`,
      `prisma?asOf=${asOf}`,
    ];
    await compare(made, review.admin, others[random(others.length)]!, after);
    const drawn = [['checks', MANUSCRIPT, TEXT], results, [plot, ...others]].map((each) => each[random(each.length)]!);
    for (const report of [...drawn, ...ofAll]) await compare(made, pair[0], report, `${after}, for a blinded reviewer`);
    for (const person of [review.admin, ...pair]) person.moveTo(daemons[random(daemons.length)]!);
  }

  await compareAll('the start');
  for (let round = 0; round < ROUNDS; round++) {
    const left = Object.entries(made.changes);
    while (left.length > 0) {
      const [name, change] = left.splice(random(left.length), 1)[0]!;
      await made.restock();
      await change(() => compareAll(`a part of ${name}`));
      await compareAll(name);
    }
  }
  assert.ok((await metric('report_part_hits_total')) > (await metric('report_part_misses_total')));
});

test('a cached agreement does not show additions to a reviewer who owes them', async () => {
  const review = await Review.ready(daemons[0]!, 1);
  const team = await Promise.all([1, 2, 3].map(() => review.member('admin', 'reviewer')));
  const complete = (person: Caller, answers: Record<string, unknown>, bases = {}) =>
    body(person.post(`${review.session()}/complete`, review.body(answers, bases)));
  const bases = [];
  for (const person of team) {
    if (person === team[2]) {
      const reconciler = await review.member('reconciler');
      const { generation } = (await start(reconciler, taskPath(review))).bases;
      await body(reconciler.post(`${taskPath(review)}/task/request-review`, { generation, reviewerId: person.id }));
    }
    bases.push((await complete(person, { randomised: true })).versionId);
  }
  await askForAdditions(review);
  for (const at of [1, 2]) await complete(team[at]!, { country: 'Peru' }, { formVersion: 2, baseVersion: bases[at] });

  async function ratedAdditions(reader: Caller, query = ''): Promise<number> {
    const { questions } = await body(reader.get(`${review.path}/forms/${review.form}/agreement${query}`));
    return questions.at(-1).items;
  }
  assert.equal(await ratedAdditions(team[1]!), 1);
  assert.deepEqual([await ratedAdditions(team[0]!), await ratedAdditions(team[0]!, '?uncached=true')], [0, 0]);
});

test('the overview reuses the checks of a manuscript, unless that has other rules', async () => {
  const made = await ChangingReview.of(daemons[0]!, generator(SEED));
  const get = (report: string) => read(made, made.review.admin, daemons[0]!, report);

  async function runsChecksAfter(manuscript: string): Promise<boolean> {
    await made.changes['vote']!(async () => {});
    await get(manuscript);
    const earlier = await metric('report_part_hits_total');
    const served = await get(OVERVIEW);
    const hits = (await metric('report_part_hits_total')) - earlier;
    assert.equal(served, await get(uncached(OVERVIEW)));
    return hits > 0;
  }

  await get('checks');
  assert.equal(await runsChecksAfter(TEXT), false);
  assert.equal(await runsChecksAfter(`${TEXT}&screening=${made.screening.profile}`), true);
});

test('a report computes only the parts that a change touched', async () => {
  const made = await ChangingReview.of(daemons[0]!, generator(SEED));
  const none = async () => {};

  async function lookups(report: string) {
    const names = ['report_cache_hits_total', 'report_part_hits_total', 'report_part_misses_total'];
    const earlier = await Promise.all(names.map((name) => metric(name)));
    await read(made, made.review.admin, daemons[0]!, report);
    const [results, hits, misses] = await Promise.all(
      names.map(async (name, at) => (await metric(name)) - earlier[at]!),
    );
    return { results, hits, misses };
  }

  const COPIES = 3; // of the studies, their citations and their votes
  const SUMMARIES = 4; // of each trial: for the analyses, the results not pooled, the checks and the characteristics
  const MATCHES = 1; // the doubtful ones of a batch of citations
  const ANALYSES = 3; // the one that is written, their checks, and what they pool
  const RATINGS = 2; // the checks make the summary of findings, and the manuscript finds it
  const parts = COPIES + MATCHES + 4 * SUMMARIES + ANALYSES + RATINGS;
  assert.deepEqual(await lookups(uncached(MANUSCRIPT)), { results: 0, hits: 0, misses: 0 });
  await lookups(MANUSCRIPT);
  await made.changes['vote']!(none);
  assert.deepEqual(await lookups(MANUSCRIPT), { results: 0, hits: parts, misses: 0 });
  await made.changes['correction']!(none);
  // Reconciled gold is also compared with its candidates.
  assert.deepEqual(await lookups(MANUSCRIPT), {
    results: 0,
    hits: parts - SUMMARIES - ANALYSES - 1,
    misses: SUMMARIES + ANALYSES + 1 + 1,
  });
  assert.ok((await metric('report_cache_bytes')) > 0);

  await made.addSyntheses();
  const reports = [MANUSCRIPT, 'prisma', OVERVIEW, ...agreementsOf(made)];
  for (const report of reports) await lookups(report);
  for (const report of reports) {
    await made.changes['vote']!(none);
    const { results, hits, misses } = await lookups(report);
    assert.deepEqual({ results, misses }, { results: 0, misses: 0 }, report);
    assert.ok(hits! > 0, report);
  }
});

test('a version saved from cached parts equals one saved after a restart', async (t) => {
  const daemon = await Daemon.start({ store: 'embedded' });
  t.after(() => daemon.done());
  const made = await ChangingReview.of(daemon, generator(SEED));
  await made.addSyntheses();
  const { admin, path } = made.review;
  const hits = () => metric('report_part_hits_total', [daemon]);

  async function save(name: string): Promise<string> {
    const { id } = await body(admin.post(`${path}/versions`, { name }));
    const { text } = await admin.get(`${path}/versions/${id}/manuscript.md`);
    return text.replaceAll(name, '');
  }

  for (const change of ['correction', 'renamedArm', 'retraction', 'rating', 'namesake']) {
    await read(made, admin, daemon, MANUSCRIPT);
    await made.changes[change]!(async () => {});
  }
  const earlier = await hits();
  const warm = await save('Warm');
  assert.ok((await hits()) > earlier);
  await daemon.kill();
  await daemon.restart();
  admin.moveTo(daemon);
  assert.equal(await save('Cold'), warm);
});

test("the preview of a large import's undo follows another import, and that one's undo", async () => {
  const made = await ChangingReview.of(daemons[0]!, generator(SEED));
  const { review } = made;
  const rows = Array.from({ length: 120 }, (_, n) => `Cohort ${n} of the register,10.2000/${n}\n`);
  const preview = `imports/${(await importCsv(review, `title,doi\n${rows.join('')}`)).id}/undo-preview`;

  async function counts(): Promise<number[]> {
    await settled(review);
    for (const reader of [review.admin, made.pair[0]]) await compare(made, reader, preview, 'an import or its undo');
    const { removed, matchedSince } = JSON.parse(await read(made, review.admin, daemons[0]!, preview));
    return [removed, matchedSince];
  }

  assert.deepEqual(await counts(), [120, 0]);
  const { id } = await importCsv(review, `title,doi\n${rows[0]}${rows[1]}`);
  assert.deepEqual(await counts(), [118, 2]);
  await body(review.admin.finish(`${review.path}/imports/${id}/undo`));
  assert.deepEqual(await counts(), [120, 0]);
});
