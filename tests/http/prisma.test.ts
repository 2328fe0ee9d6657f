// The PRISMA 2020 flow.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { archive } from './support/archive.js';
import { newKey, type Schemas } from './support/caller.js';
import { parseCsv, parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { testData } from './support/data.js';
import { expectFlow, importCsv } from './support/flow.js';
import { metric } from './support/locks.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { stop, verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const single = { agreement: { mode: 'single' } } as const;
const search = (...numbers: number[]) => `pmid,title\n${numbers.map((n) => `${n},Study ${n}\n`).join('')}`;
const record = (review: Review, step: object) => review.admin.post(`${review.path}/prisma/steps`, step);

async function listed(review: Review, query: string): Promise<Schemas['FlowStudy'][]> {
  const items = [];
  for (let cursor: string | null = ''; cursor !== null;) {
    const page: Schemas['FlowStudyPage'] = await body(
      review.admin.get(`${review.path}/prisma/studies?limit=3&${query}${cursor && `&cursor=${cursor}`}`),
    );
    items.push(...page.items);
    cursor = page.next;
  }
  return items;
}

async function idsByNumber(review: Review): Promise<(n: number) => string> {
  const { items }: Schemas['StudyPage'] = await body(review.admin.get(`${review.path}/studies`));
  return (n) => items.find((study) => study.pmid === `${n}`)!.id;
}

test('a reused flow equals the counted one, and follows the writes of any daemon', async () => {
  const review = await Review.create(daemon),
    get = (path: string) => review.admin.get(`${review.path}/${path}`);
  await importCsv(review, search(1, 2));
  const counted: Schemas['FlowView'] = await body(get('prisma?diagram=true'));
  assert.deepEqual({ ...(await body(get('prisma'))), diagram: (await get('prisma.svg')).text }, counted);
  const cutOfChecks = async () => [...(await get('checks')).headers].filter(([name]) => /as-of|consistency/.test(name));
  const cut = await cutOfChecks();
  assert.equal(cut.length, 2);
  assert.deepEqual(await cutOfChecks(), cut);

  const writer = process.env['EVIDENCED_TEST_STORE'] === 'mongodb' ? await daemon.beside() : daemon;
  const response = await fetch(`${writer.api}${review.path}/prisma/steps`, {
    method: 'POST',
    body: JSON.stringify({ kind: 'duplicates', count: 5 }),
    headers: {
      Authorization: `Bearer ${review.admin.token}`,
      'Content-Type': 'application/json',
      'Idempotency-Key': newKey(),
    },
  });
  assert.ok(response.ok, await response.text());
  await expectFlow(review, { duplicates: 5 });
  if (writer === daemon) return;
  await stop(writer);
  while ((await metric([daemon], 'evidenced_instances')) > 1) await setTimeout(50);
  await expectFlow(review, { duplicates: 5 });
});

test('every record of a review in progress is counted and listed, and a frozen report outlasts later work', async () => {
  const review = await Review.create(daemon),
    { admin, path } = review,
    ada = await review.member('reviewer'),
    ben = await review.member('reviewer');
  await importCsv(review, search(1, 9), '?sourceType=website');
  await importCsv(review, search(1, 2, 3, 4, 5, 6, 6), '?source=Embase');
  await importCsv(review, search(6, 7), '?source=ICTRP&sourceType=register');
  const id = await idsByNumber(review),
    abstracts = await Screening.add(review, single);
  const exclusionReasons = [
    { id: 'p', label: 'Population' },
    { id: 'd', label: 'Design' },
  ];
  const texts = await Screening.add(
    review,
    { agreement: { mode: 'dual' }, exclusionReasons },
    { name: 'Full text', requiresInclude: abstracts.profile },
  );
  for (const n of [1, 2, 3, 4, 5, 6, 9]) await body(abstracts.decide(ada, id(n), n === 6 ? 'exclude' : 'include'));
  for (const [n, ...reasons] of [
    [1, '', ''],
    [9, '', ''],
    [2, 'd', 'p'],
    [3, '', 'p'],
  ] as const)
    for (const [i, reason] of reasons.entries())
      await body(texts.decide([ada, ben][i]!, id(n), reason ? 'exclude' : 'include', reason ? { reason } : {}));
  const retrieval = `${path}/studies/${id(4)}/retrieval`;
  await body(ada.post(retrieval, { status: 'notRetrieved' }));
  await ben.refused('StaleBase', 'POST', retrieval, { body: { status: 'retrieved' } });
  const report = `report=${(await body(admin.post(`${path}/prisma/reports`, { name: 'Draft' }))).id}`;
  const flow = await expectFlow(review, {
    'database_results/Embase': 7,
    'register_results/ICTRP': 2,
    website_results: 2,
    duplicates: 2,
    other_duplicate_records: 1,
    dbr_awaiting_screening: 1,
    records_excluded: 1,
    dbr_notretrieved_reports: 1,
    dbr_awaiting_assessment: 2,
    'dbr_excluded/Population': 1,
    other_included: 1,
    new_studies: 2,
  });
  assert.deepEqual([flow.complete, flow.profiles], [false, [abstracts.profile, texts.profile]]);
  const diagram = (await admin.get(`${path}/prisma.svg`)).text;
  assert.match(diagram, /Records awaiting screening \(n = 1\)[^]*Review in progress/);
  assert.match((await admin.get(`${path}/prisma.csv`)).text, /^dbr_awaiting_assessment,.*,2\r$/m);

  const [conflict] = await texts.conflicts();
  await body(
    admin.post(`${texts.path}/studies/${id(3)}/adjudication`, {
      profileVersion: 1,
      decision: 'exclude',
      reason: 'd',
      inputs: conflict!.outcome!.inputs,
    }),
  );
  await body(ben.post(retrieval, { status: 'retrieved', baseStatus: 'notRetrieved' }));
  assert.deepEqual(
    (await body(admin.get(`${path}/studies/${id(4)}/lifecycle`))).items.map((event: { kind: string }) => event.kind),
    ['retrieved', 'notRetrieved'],
  );
  await expectFlow(review, { 'dbr_excluded/Design': 1, dbr_notretrieved_reports: 0, dbr_awaiting_assessment: 2 });
  assert.deepEqual(await listed(review, 'count=dbr_excluded&part=Design'), [
    { studyId: id(3), title: 'Study 3', records: 1 },
  ]);

  assert.deepEqual(await expectFlow(review, {}, `?${report}`), flow);
  assert.equal((await admin.get(`${path}/prisma.svg?${report}`)).text, diagram);
  for (const { key, n } of flow.counts)
    assert.equal(
      (await listed(review, `${report}&count=${key}`)).reduce((sum, item) => sum + item.records, 0),
      n,
      key,
    );
  assert.equal(
    (await body(admin.get(`${path}/prisma/reports`))).items[0].digest,
    createHash('sha256').update(JSON.stringify(flow)).digest('hex'),
  );
  await admin.refused('NotFound', 'GET', `${path}/prisma?report=${newKey()}`);
  await verified(review);
});

test('merges, splits and removals move records between counts, and the flow adds up while they run', async () => {
  const review = await Review.create(daemon),
    { admin, path } = review,
    ada = await review.member('reviewer');
  await importCsv(review, search(1), '?sourceType=website');
  await importCsv(review, search(2, 3, 3));
  const id = await idsByNumber(review),
    screening = await Screening.add(review, single);
  await body(screening.decide(ada, id(3), 'include'));
  const original = await expectFlow(review, { duplicates: 1 });
  async function change(n: number, action: string, request = {}) {
    const operation = body(admin.finish(`${path}/studies/${id(n)}/${action}`, { body: request }));
    for (let read = 0; read < 3; read++)
      await expectFlow(review, { database_results: 3, website_results: 1, dbr_included: 1 });
    assert.equal((await operation).status, 'succeeded');
  }
  await change(3, 'merge', { into: id(2) });
  await change(2, 'merge', { into: id(1) });
  const { id: report } = await body(admin.post(`${path}/prisma/reports`, { name: 'Merged' }));
  await body(admin.post(`${path}/studies/${id(1)}/remove`, { reason: 'Retracted' }));
  await expectFlow(review, { duplicates: 2, excluded_other: 0, 'dbr_excluded/Retracted': 1, new_studies: 0 });
  await body(admin.post(`${path}/studies/${id(1)}/restore`, {}));
  for (const n of [2, 3]) await change(n, 'split');
  assert.deepEqual(await expectFlow(review, {}), original);
  await expectFlow(review, { duplicates: 2, other_duplicate_records: 1, dbr_included: 1 }, `?report=${report}`);
});

test('skipped rows count; dry runs, refused or undone imports and updates do not', async () => {
  const review = await Review.create(daemon),
    { admin, path } = review,
    file = 'pmid,year\n1,2020\n2,2020\n,2020\n';
  await importCsv(review, file, '?dryRun=true&skipRefused=true');
  await assert.rejects(importCsv(review, file), /ValidationFailed/);
  await expectFlow(review, { database_results: 0 });
  const first = await importCsv(review, file, '?skipRefused=true'),
    second = await importCsv(review, search(2), '?source=ICTRP');
  await importCsv(review, search(2, 3), '?sourceType=update');
  await expectFlow(review, { database_results: 5, duplicates: 1, excluded_other: 1 });
  const source = `${path}/imports/${second.id}/source`,
    change = { sourceType: 'register', baseVersion: 0 };
  await body(admin.post(source, change));
  await admin.refused('StaleBase', 'POST', source, { body: change });
  await body(admin.finish(`${path}/imports/${first.id}/undo`));
  await expectFlow(review, { database_results: 1, 'register_results/ICTRP': 1, duplicates: 0, excluded_other: 0 });
});

test('a file that is imported under two sources gets a warning, also in a dry run and in the flow', async () => {
  const review = await Review.create(daemon),
    { admin, path } = review,
    file = search(1, 2);
  const repeats = async (query: string, text = file) =>
    (await importCsv(review, text, query)).report!.repeats?.operationId;
  const undo = (id: string) => body(admin.finish(`${path}/imports/${id}/undo`));
  assert.equal(await repeats('?dryRun=true'), undefined);
  const first = await importCsv(review, file, '?source=Embase');
  assert.deepEqual(
    [first.report!.repeats, await repeats('?dryRun=true'), await repeats('?dryRun=true', search(1, 3))],
    [undefined, first.id, undefined],
  );
  const second = await importCsv(review, file, '?source=Medline');
  assert.match(second.report!.repeats!.sentence, /already imported/);
  assert.match((await expectFlow(review, { database_results: 4 })).warnings!.join(), /The import “Medline” repeats/);
  await undo(second.id);
  assert.deepEqual(
    [(await expectFlow(review, { database_results: 2 })).warnings, await repeats('?dryRun=true')],
    [undefined, first.id],
  );
  await undo(first.id);
  assert.equal(await repeats(''), undefined);
  writeFileSync(`${daemon.control}.csv`, file);
  writeFileSync(`${daemon.control}.token`, admin.token, { mode: 0o600 });
  const words = [
    'import',
    `${daemon.control}.csv`,
    '--dry-run',
    '--project',
    review.project,
    '--server',
    daemon.api,
    '--token-file',
    `${daemon.control}.token`,
  ];
  assert.match(
    spawnSync(`${process.env['EVIDENCED_BIN']}/evidencectl`, words, { encoding: 'utf8' }).stderr,
    /Warning: The same file was already imported/,
  );
});

test('a meta-analysis of more studies than are included is not complete, and review.zip has what the flow counts', async () => {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  await importCsv(review, search(1, 2, 2), '?source=ICTRP&sourceType=register');
  await importCsv(review, search(3), '?dryRun=true');
  const id = await idsByNumber(review),
    screening = await Screening.add(review, single);
  for (const n of [1, 2]) await body(screening.decide(ada, id(n), 'include'));
  await body(ada.post(`${review.path}/studies/${id(2)}/retrieval`, { status: 'notRetrieved' }));
  const step = await body(record(review, { kind: 'metaAnalysisStudies', count: 50 }));
  const { complete, warnings } = await expectFlow(review, { total_studies: 1, total_studies_ma: 50 });
  assert.deepEqual(
    [complete, warnings],
    [false, ['Total studies included in meta-analysis: 50 were entered, but the other numbers allow at most 1.']],
  );
  const correction = await body(record(review, { kind: 'metaAnalysisStudies', count: 1, supersedes: step.id }));
  assert.equal((await expectFlow(review, {})).complete, true);
  const { cells } = await archive(review);
  assert.deepEqual(cells('sources.csv', 'source', 'sourceType', 'status', 'added', 'matched'), [
    'ICTRP|register|succeeded|2|1',
  ]);
  assert.deepEqual(cells('retrieval.csv', 'study/id', 'retrieval'), [`${id(2)}|notRetrieved`]);
  assert.deepEqual(
    cells('external-steps.csv', 'kind', 'count', 'supersededBy'),
    ['metaAnalysisStudies|1|', `metaAnalysisStudies|50|${correction.id}`].sort(),
  );
});

test('of concurrent corrections of an external step one succeeds, and only it counts', async () => {
  const review = await Review.create(daemon),
    { id } = await body(record(review, { kind: 'duplicates', count: 100 }));
  const replies = await Promise.all(
    [0, 1, 2].map((i) => record(review, { kind: 'duplicates', count: 10 + i, supersedes: id })),
  );
  const winner = replies.findIndex((reply) => reply.status === 200);
  assert.deepEqual(
    replies.filter((_, i) => i !== winner).map((reply) => reply.problem.outcome),
    ['StaleBase', 'StaleBase'],
  );
  await expectFlow(review, { database_results: 10 + winner, duplicates: 10 + winner });
  const { items }: Schemas['ExternalStepPage'] = await body(review.admin.get(`${review.path}/prisma/steps`));
  assert.equal(items.find((step) => step.id === id)!.supersededBy, replies[winner]!.json.id);
  assert.equal((await record(review, { kind: 'duplicates', count: 1, supersedes: newKey() })).status, 404);
});

test('profiles without an order must be named; earlier and additional reports adjust the totals', async () => {
  const review = await Review.ready(daemon, 3),
    ada = await review.member('reviewer');
  const first = await Screening.add(review, single),
    second = await Screening.add(review, single, { name: 'Second' });
  for (const study of review.studies) await body(first.decide(ada, study, 'include'));
  for (const query of ['', `?screening=${newKey()}`])
    assert.equal(
      (await review.admin.refused('Malformed', 'GET', `${review.path}/prisma${query}`))['parameter'],
      'screening',
    );
  await expectFlow(review, { dbr_awaiting_assessment: 3 }, `?eligibility=${second.profile}`);
  for (const [kind, count] of Object.entries({ additionalReports: 1, previousStudies: 10, previousReports: 20 }))
    await body(record(review, { kind, count }));
  assert.ok(
    (await expectFlow(review, { new_studies: 2, total_studies: 12, total_reports: 23 }, `?screening=${first.profile}`))
      .complete,
  );
});

test('a reason stays text in the diagram and the table, and a long one is wrapped without loss', async () => {
  const review = await Review.create(daemon),
    long = '対象集団が異なる'.repeat(10);
  for (const [i, reason] of [long, '</text><script>&\u0001\uffff', '=SUM(1,2); "x"'].entries())
    await body(record(review, { kind: 'excluded', count: 1000 + i, reason }));
  const svg = (await review.admin.get(`${review.path}/prisma.svg`)).text,
    lines = [...svg.matchAll(/<text[^>]*>([^<]*)/g)].map((match) => match[1]!);
  assert.deepEqual(new Set(svg.match(/(?<=<)\w+/g)), new Set(['svg', 'title', 'rect', 'g', 'text', 'path']));
  assert.ok(lines.includes('&lt;/text&gt;&lt;script&gt;&amp;   (n = 1,001)'));
  assert.ok(lines.join('').includes(`${long} (n = 1,000)`) && !lines.some((line) => /\P{ASCII}{22}/u.test(line)));
  const rows = parseRecords((await review.admin.get(`${review.path}/prisma.csv`)).text);
  assert.match(
    rows.find((row) => row['data'] === 'dbr_excluded')!['n']!,
    /^’=SUM\(1 2\) ’x’, 1002; [^,;]+, 1001; [^,;]+, 1000$/,
  );
});

const { path: template, skip } = testData('prisma/PRISMA.csv');
test('the table has the columns and rows of the PRISMA2020 template', { skip }, async () => {
  const review = await Review.create(daemon);
  const shape = (text: string) =>
    parseCsv(`${text.trim().replace(/\r?\n/g, '\r\n')}\r\n`).map((row, i) =>
      i === 0 ? row : [row[0], row[1] || 'NA', row[2], row[4]],
    );
  assert.deepEqual(
    shape((await review.admin.get(`${review.path}/prisma.csv`)).text),
    shape(readFileSync(template, 'utf8')),
  );
});

test('evidencectl records sources, steps and retrieval, and writes each format', async () => {
  const review = await Review.create(daemon),
    file = `${daemon.control}.ctl`,
    { id } = await importCsv(review, search(1));
  writeFileSync(file, review.admin.token, { mode: 0o600 });
  const env = {
    ...process.env,
    EVIDENCED_SERVER: daemon.api,
    EVIDENCED_TOKEN_FILE: file,
    EVIDENCED_PROJECT: review.project,
  };
  const ctl = (words: string) =>
    execFileSync(`${process.env['EVIDENCED_BIN']}/evidencectl`, words.split(' '), {
      env,
      encoding: 'utf8',
      stdio: 'pipe',
    }).trim();
  const study = (await idsByNumber(review))(1);
  ctl(`prisma source ${id} --source-type register --source ICTRP`);
  ctl(`prisma record automation 7 --supersedes ${ctl('prisma record automation 70')}`);
  ctl(`retrieval sought --study ${study}`);
  ctl(`retrieval retrieved --study ${study} --base sought`);
  assert.equal((await body(review.admin.get(`${review.path}/studies/${study}`))).retrieval, 'retrieved');
  assert.match(ctl('prisma steps'), /automation +70/);
  const report = ctl('prisma freeze Final');
  assert.ok(ctl('prisma reports').includes(report));
  assert.match(ctl(`prisma studies register_results --part ICTRP --report ${report}`), /Study 1/);
  for (const [extension, content] of Object.entries({
    svg: /ICTRP \(n = 1\)/,
    csv: /^excluded_automatic,.*,7\r$/m,
    json: /"complete":false/,
  })) {
    ctl(`prisma -o ${file}.${extension}`);
    assert.match(readFileSync(`${file}.${extension}`, 'utf8'), content);
  }
  assert.throws(() => ctl(`prisma -o ${file}.png`), /must end in/);
});

test('review.zip has the retrieval of its own time', async () => {
  const review = await Review.ready(daemon, 1),
    study = review.studies[0]!;
  const mark = (request: object) => body(review.admin.post(`${review.path}/studies/${study}/retrieval`, request));
  const { stamp } = await mark({ status: 'notRetrieved' });
  await mark({ status: 'retrieved', baseStatus: 'notRetrieved' });
  const statuses = async (...flags: string[]) => (await archive(review, ...flags)).cells('retrieval.csv', 'retrieval');
  assert.deepEqual([await statuses('--as-of', `${stamp}`), await statuses()], [['notRetrieved'], ['retrieved']]);
});
