// Saving a version, updating it, and the changes since. versions_random.test.ts checks the steps' numbers.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { strFromU8, unzipSync } from 'fflate';
import { pooled, proposed } from './support/analyses.js';
import { Caller, newKey, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { deleteProject, dump, load } from './support/dump.js';
import { expectFlow, importCsv } from './support/flow.js';
import { judgement, seen, summaryOf } from './support/grade.js';
import { ctl, dataOf } from './support/integrity.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { merge, operate } from './support/merging.js';
import { cells } from './support/results.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';
import { labels, Published, QUOTE, stepsOf } from './support/versions.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const NONE = '00000000-0000-0000-0000-000000000000';
const FIXED = { model: 'inverseVariance' };
const sha256 = (text: string) => createHash('sha256').update(text).digest('hex');

test('a study of the previous version that is screened again is not called no longer included', async () => {
  const published = await Published.of(daemon, [43, 37], FIXED);
  const { review, reviewer, fullTexts, get, post } = published;
  await post('update', { versionId: await published.save('Published') });
  const baseDecision = (await fullTexts.read(reviewer, review.studies[0]!)).own!.id;
  await body(
    reviewer.post(`${review.path}/stages/${fullTexts.stage}/studies/${review.studies[0]}/decision/withdraw`, {
      baseDecision,
    }),
  );
  const { findings }: Schemas['ReviewChecks'] = await get('checks');
  const details = findings.map(({ detail }) => detail).join(' ');
  assert.match(details, /Awaiting a new decision: Author0 2000\./);
  assert.doesNotMatch(details, /no longer included/i);
});

test('an update keeps the published count, names the trial that left, and shows both estimates', async () => {
  const published = await Published.of(daemon, [43, 37, 36, 38, 37, 36, 35, 38, 37, 36, 37, 34], FIXED);
  const { review, get, post, text } = published;
  const stages = [published.abstracts.stage, published.fullTexts.stage, review.stage];
  for (const stage of stages) await operate(review, `stages/${stage}/complete`);
  const version = await published.save('Published');

  const { reopenedStageIds } = await post('update', { versionId: version });
  assert.deepEqual(reopenedStageIds.sort(), stages.sort());
  assert.equal((await get('update')).version.name, 'Published');
  const added = await published.add(33);
  await published.exclude(review.studies[0]!);

  const counts = { previous_studies: 12, 'dropped_studies/Not randomised': 1, new_studies: 1, total_studies: 12 };
  const flow = await expectFlow(review, { ...counts, database_results: 1, total_studies_ma: 12 });
  assert.match(flow.warnings![0]!, /12 then, 11 still included\. No longer included: Author0 2000\.$/);
  assert.equal((await get('prisma/studies?count=previous_studies')).items.length, 12);
  assert.equal((await get('prisma/studies?count=dropped_studies')).items[0].studyId, review.studies[0]);
  assert.match(await text('prisma.csv'), /^dropped_studies,.*,1\r$/m);
  const diagram = (await text('prisma.svg')).replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ');
  assert.match(diagram, /no longer included \(n = 1\) Not randomised \(n = 1\).*Studies still included \(n = 11\)/);
  assert.deepEqual(cells(await text('exports/dropped-studies.csv'), 'Study', 'Reason for exclusion'), [
    'Author0 2000|Not randomised',
  ]);
  await body(review.admin.get(`${review.path}/exports/dropped-studies.xlsx`));

  const checks: Schemas['ReviewChecks'] = await get('checks');
  assert.equal(checks.findings.find(({ detail }) => detail === flow.warnings![0])!.kind, 'previousChanged');
  const overview: Schemas['Overview'] = await get('overview?complete=true');
  const waiting = overview.steps.flatMap((step) => step.waiting).find(({ kind }) => kind === 'findings')!;
  assert.equal(waiting.forYou + waiting.forOthers, checks.open);

  const changes = await published.changes(version);
  assert.deepEqual([changes.studiesBefore, changes.studiesAfter], [12, 12]);
  assert.deepEqual(labels(changes.dropped), ['Author0 2000: Not randomised']);
  assert.deepEqual(labels(changes.added), ['Author12 2012']);
  assert.equal(changes.analyses[0]!.before!.text, '−3.00 (95% CI −3.80 to −2.20; 12 studies)');
  assert.deepEqual(stepsOf(changes.analyses[0]!), [
    ['dropped', '−3.55 (95% CI −4.38 to −2.71; 11 studies)', 'Author0 2000: Not randomised'],
    ['added', '−3.83 (95% CI −4.63 to −3.03; 12 studies)', 'Author12 2012'],
  ]);
  const picture = await text(`versions/${version}/analyses/${published.analysis}/steps.svg`);
  assert.equal(picture, changes.analyses[0]!.stepsSvg);
  assert.deepEqual(picture.match(/data-step="\w+"/g), ['data-step="dropped"', 'data-step="added"']);

  const result = await pooled(review, published.analysis);
  const isNew = (item: { new?: boolean }) => item.new === true;
  assert.deepEqual(labels(result.rows.filter(isNew)), ['Author12 2012']);
  assert.match(result.forestSvg, /New since Published/);
  assert.deepEqual(
    (await get('studies')).items.filter(isNew).map(({ id }: { id: string }) => id),
    [added],
  );

  const section = textOf(await manuscriptOf(review), 'changes');
  assert.doesNotMatch(textOf(await manuscriptOf(review), 'selection'), /has warnings/);
  assert.match(section, /included 12 studies, and this one includes 12\./);
  assert.match(section, /One study is no longer included: Author0 2000 \[\d+\] \(reason: Not randomised\)\./);
  assert.match(section, /^Previous version \| Mean difference: −3\.00 .*^This version \| Mean difference: −3\.83 /ms);
  const archive = await fetch(`${daemon.api}${review.path}/exports/paper.zip`, {
    headers: { Authorization: `Bearer ${review.admin.token}` },
  });
  const files = unzipSync(new Uint8Array(await archive.arrayBuffer()));
  assert.equal(strFromU8(files['prisma.svg']!), await text('prisma.svg'));
  assert.ok('dropped.xlsx' in files);
  if (process.env['SCREENSHOTS'])
    for (const [name, svg] of Object.entries({ picture, flow: await text('prisma.svg'), forest: result.forestSvg }))
      writeFileSync(`${process.env['SCREENSHOTS']}/${name}.svg`, svg);

  await expectFlow(review, { previous_studies: 0, database_results: 13, new_studies: 12 }, `?previous=${NONE}`);
  await post('update/stop');
  await expectFlow(review, { previous_studies: 0, database_results: 13 });
  await expectFlow(review, counts, `?previous=${version}`);
  assert.deepEqual((await pooled(review, published.analysis)).rows.filter(isNew), []);
  await review.admin.refused('ValidationFailed', 'POST', `${review.path}/update/stop`);
  await verified(review);
});

test('a version holds the whole review without a name, and keeps its bytes through changes and a dump', async () => {
  const published = await Published.of(daemon, [30, 33, 36]);
  const { review, get, post, text } = published;
  await body(review.admin.ask('PUT', '/v1/me', { body: { name: 'Ada Lovelace' } }));
  const table = await post('grade-tables', { definition: (await summaryOf(review)).proposals[0]!.definition });
  const rate = async (steps = {}) => {
    const row = (await summaryOf(review)).tables[0]!.rows[0]!;
    await post(`grade-tables/${table.id}/rate`, { ...seen(row), judgement: judgement(steps) });
  };
  await rate();
  const result = await pooled(review, published.analysis);
  const id = await published.save('First <submission>');

  const bytes = await text(`versions/${id}/content`);
  const markdown = await text(`versions/${id}/manuscript.md`);
  const content: Schemas['VersionContent'] = JSON.parse(bytes);
  const version: Schemas['ReviewVersion'] = await get(`versions/${id}`);
  assert.deepEqual([version.digest, version.studyCount, version.recomputed], [sha256(bytes), 3, false]);
  assert.deepEqual((await get('versions')).items, [version]);
  assert.deepEqual(content.analyses, [result]);
  assert.deepEqual(labels(content.studies), ['Author0 2000', 'Author1 2001', 'Author2 2002']);
  assert.deepEqual(content.flow, (await get(`prisma?report=${id}`)).flow);
  assert.equal(content.findings[0]!.rows[0]!.certaintyText, 'High');
  assert.equal(content.manuscript!.cut.sealed, true);
  assert.doesNotMatch(bytes + markdown, /Lovelace/);
  assert.equal((await published.changes(id)).analyses[0]!.status, 'unchanged');

  await published.correct(review.studies[1]!, 31);
  await post('update', { versionId: id });
  const unrated = textOf(await manuscriptOf(review), 'changes');
  assert.match(unrated, /Some ratings of certainty are outdated \(n = 1\).*One analysis has changed\./s);
  assert.doesNotMatch(unrated, /conclusion differs/);
  await post('update/stop');
  await rate({ imprecision: [1, 'Few participants'] });
  const second = await published.save('Revision');
  await published.add(20);
  const changes = await published.changes(id, `?to=${second}`);
  assert.deepEqual(
    changes.corrections.map(({ studyLabel, result, arm, before, after, reason }) => [
      [studyLabel, result, arm, before!.value, after!.value, reason],
      after!.quotes,
    ]),
    [[['Author1 2001', 'Pain, 8 weeks', 'Drug', '33', '31', 'Table 2 differs. Reply: A typo.'], [QUOTE]]],
  );
  assert.deepEqual(changes.added, []);
  assert.deepEqual([changes.ratings[0]!.before, changes.ratings[0]!.after], ['High', 'Moderate']);
  await review.admin.refused('Malformed', 'GET', `${review.path}/versions/${second}/changes?to=${id}`);

  await post('update', { versionId: second });
  const file = dump(review);
  deleteProject(review);
  assert.match(load(daemon, file, 0, '--keep-members'), /findings +0/);
  assert.deepEqual(
    [await text(`versions/${id}/content`), await text(`versions/${id}/manuscript.md`)],
    [bytes, markdown],
  );
  assert.equal((await get('update')).version.id, second);
  assert.deepEqual(await published.changes(id, `?to=${second}`), changes);
});

test('a query and its reply are in the changes, but in no manuscript or version', async () => {
  const published = await Published.of(daemon, [30, 33]);
  const { review, post, text } = published;
  const first = await published.save('Published');
  await post('update', { versionId: first });
  await published.correct(review.studies[1]!, 31);
  const second = await published.save('Update');

  assert.equal((await published.changes(first)).corrections[0]!.reason, 'Table 2 differs. Reply: A typo.');
  for (const path of ['exports/manuscript.md', `versions/${second}/content`, `versions/${second}/manuscript.md`]) {
    const file = await text(path);
    assert.match(file, /1 extracted number has changed/, path);
    assert.doesNotMatch(file, /Table 2 differs|A typo/, path);
  }
});

test('an update without new records says what is of the previous version, and what is no longer reported', async () => {
  const published = await Published.of(daemon, [30, 33]);
  const { review, post } = published;
  const search = (source: string) =>
    post('protocol/searches', { baseVersion: 0, source, details: { searchedOn: '2025-01-10', strategy: 'pain' } });
  const table = await post('grade-tables', { definition: (await summaryOf(review)).proposals[0]!.definition });
  const row = (await summaryOf(review)).tables[0]!.rows[0]!;
  await post(`grade-tables/${table.id}/rate`, { ...seen(row), judgement: judgement({}) });
  await search('Embase');
  await post('update', { versionId: await published.save('Published') });
  await search('MEDLINE');
  await post(`analyses/${published.analysis}/delete`, { baseVersion: 1 });

  const manuscript = await manuscriptOf(review);
  assert.match(textOf(manuscript, 'strategies'), /Embase, searched on 10 January 2025 \(before this update\):/);
  assert.match(textOf(manuscript, 'strategies'), /MEDLINE, searched on 10 January 2025 \(before this update\):/);
  assert.doesNotMatch(textOf(manuscript, 'sources'), /Embase/);
  assert.match(textOf(manuscript, 'selection'), /The previous version reports on the records of earlier searches/);
  assert.doesNotMatch(textOf(manuscript, 'selection'), /no decision is final/);
  assert.match(textOf(manuscript, 'changes'), /“Published”, as recorded in evidenced on /);
  assert.match(
    textOf(manuscript, 'changes'),
    /no longer drawn\. Before: .* High certainty\..*^This version \| Not reported/ms,
  );
});

test('new arms, merges and changed analyses each come in their own step', async () => {
  const published = await Published.of(daemon, [36, 37, 38], FIXED);
  const { review, get, post } = published;
  const [first, second, third] = review.studies as [string, string, string];
  const { definition } = (await pooled(review, published.analysis)).analysis;
  const deleted = await post('analyses', { definition: { ...definition, name: 'Old' } });
  const version = await published.save('Published');

  const record = await published.add(36);
  await merge(review, first, record);
  await post(`studies/${third}/link`, { mainReportId: second });
  await published.add(48, ['Drug XR', 'Placebo']);
  const { sorting } = await proposed(review);
  const arms = sorting.arms.map((arm) =>
    arm.arm === 'Drug XR' ? { ...arm, interventionId: definition.interventionId } : arm,
  );
  await post('interventions', { sorting: { ...sorting, arms } });
  await published.redefine({ measure: 'SMD' });
  await post(`analyses/${deleted.id}/delete`, { baseVersion: 1 });
  await post('analyses', { definition: { ...definition, name: 'New' } });

  const changes = await published.changes(version);
  const [change] = changes.analyses as [Schemas['AnalysisChange']];
  assert.deepEqual(labels(changes.merged), ['Author0 2000: Now counted with Author3 2003']);
  assert.deepEqual(labels(changes.dropped), ['Author2 2002: Now counted with Author1 2001']);
  assert.deepEqual(
    changes.analyses.map(({ status }) => status),
    ['changed', 'added', 'deleted'],
  );
  assert.deepEqual(
    stepsOf(change).map(([kind, , ...studies]) => [kind, studies.length]),
    [
      ['dropped', 1],
      ['added', 1],
      ['definition', 3],
    ],
  );
  assert.equal(change.after!.measureName, 'Standardised mean difference');
  assert.deepEqual(
    [change.shift, change.warning],
    ['nowHoldsNoEffect', 'The confidence interval now includes 0, the value of no effect.'],
  );
  assert.ok(changes.amendments.length > 0);
  await expectFlow(review, { previous_studies: 3, dropped_studies: 1, total_studies: 3 }, `?previous=${version}`);
  assert.equal((await get('update')).version, null);
});

test('a frozen report is a version whose results are recomputed, and says so', async () => {
  const published = await Published.of(daemon, [36, 37], FIXED);
  const { review, get, post } = published;
  const { id } = await post('prisma/reports', { name: 'Frozen' });
  const { rows } = await pooled(review, published.analysis);
  await published.correct(review.studies[0]!, 30);

  const content: Schemas['VersionContent'] = await get(`versions/${id}/content`);
  assert.deepEqual([content.recomputed, content.manuscript, content.analyses[0]!.rows], [true, undefined, rows]);
  await review.admin.refused('NotFound', 'GET', `${review.path}/versions/${id}/manuscript.md`);
  const changes = await published.changes(id);
  assert.match(changes.notes.join(' '), /Only the flow diagram of “Frozen” was stored/);
  assert.deepEqual(stepsOf(changes.analyses[0]!), [
    ['corrected', '−6.50 (95% CI −8.46 to −4.54; 2 studies)', 'Author0 2000'],
  ]);
});

test('the changes and a retraction name an analysis by the times that it pools', async () => {
  const published = await Published.of(daemon, [36, 37], FIXED);
  const { review, get, post } = published;
  const first = await published.save('Published');
  await published.redefine({ name: 'Pain at 2 years', times: ['2 years', '8 weeks'] });
  const path = `studies/${review.studies[0]}`;
  const { metadataVersion } = await get(path);
  await post(`${path}/correction`, { metadataVersion, set: { retraction: 'By the journal' } });
  assert.equal((await published.changes(first)).analyses[0]!.name, 'Pain at 8 weeks');
  assert.doesNotMatch(JSON.stringify(await get('retractions')), /at 2 years/);
});

test('a retracted study is named with the letter that tells it from its namesake', async () => {
  const { review, get, post } = await Published.of(daemon, [36, 37], FIXED);
  const path = `studies/${review.studies[1]}`;
  const set = { authors: 'Author0, B.', year: 2000, retraction: 'By the journal' };
  await post(`${path}/correction`, { metadataVersion: (await get(path)).metadataVersion, set });
  assert.match(JSON.stringify(await get('retractions')), /"label":"Author0 2000[ab]"/);
});

test('a version of several chunks comes back whole', async () => {
  const { review, reviewer, abstracts, fullTexts, get, save, text } = await Published.of(daemon, [36]);
  await review.addStudies(Array.from({ length: 60 }, (_, n) => ({ title: `${n} ${'long '.repeat(3900)}` })));
  for (const study of review.studies.slice(1))
    for (const screening of [abstracts, fullTexts]) await body(screening.decide(reviewer, study, 'include'));
  const id = await save('Long');
  const { bytes, digest }: Schemas['ReviewVersion'] = await get(`versions/${id}`);
  assert.ok(bytes! > 2 ** 20);
  assert.equal(sha256(await text(`versions/${id}/content`)), digest);
  assert.equal((await get(`versions/${id}/changes`)).studiesBefore, 61);
  await verified(review);
});

test('unknown versions and blank names are refused', async () => {
  const { review, save } = await Published.of(daemon, [36]);
  const { admin, path } = review;
  const version = await save('Published');
  await admin.refused('ValidationFailed', 'POST', `${path}/versions`, { body: { name: ' ' } });
  await admin.refused('NotFound', 'POST', `${path}/update`, { body: { versionId: newKey() } });
  for (const part of ['', '/content', '/changes'])
    await admin.refused('NotFound', 'GET', `${path}/versions/${newKey()}${part}`);
  await admin.refused('Malformed', 'GET', `${path}/versions/${version}/changes?to=${newKey()}`);
  await admin.refused('NotFound', 'GET', `${path}/versions/${version}/analyses/${newKey()}/steps.svg`);
});

test('evidencectl saves, updates and prints the changes, and the sources say when they were last searched', async () => {
  const published = await Published.of(daemon, [43, 37, 36], FIXED);
  const { review, post } = published;
  const token = `${dataOf(daemon)}/admin.token`;
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  const run = (words: string[], status = 0) =>
    ctl([...words, '--project', review.project, '--server', daemon.api, '--token-file', token], status);
  const search = (source: string, searchedOn: string) =>
    post('protocol/searches', { baseVersion: 0, source, details: { searchedOn } });
  await search('Embase', '2025-01-10');
  await search('MEDLINE', '2025-01-10');
  assert.match(run(['update', 'start'], 1), /no version yet/);
  const version = run(['version', 'save', 'Published']).trim();
  assert.match(run(['version', 'save', 'Imported', '--as-imported'], 3), /was not imported from a file/);
  assert.match(run(['version', 'list']), new RegExp(`${version} .* 3 .*Published`));
  assert.match(run(['update', 'start']), new RegExp(`Updating version ${version}`));
  assert.match(run(['update', 'show']), /version\.name +Published/);

  await search('MEDLINE', '2026-02-20');
  const { items }: Schemas['SearchedSources'] = await published.get('update/sources');
  assert.deepEqual(
    items
      .filter((item) => item.lastSearchedOn)
      .map((item) => [item.source, item.lastSearchedOn, item.searchedForUpdate]),
    [
      ['Embase', '2025-01-10', false],
      ['MEDLINE', '2026-02-20', true],
    ],
  );
  assert.match(run(['update', 'sources']), /MEDLINE +2026-02-20/);
  await published.exclude(review.studies[0]!);
  await published.correct(review.studies[1]!, 35);
  const printed = run(['changes']);
  assert.match(printed, /^Included studies: 3 \(Published\), 2 \(now\)\./);
  assert.match(printed, /Author1 2001 +Pain, 8 weeks +Drug +mean +37 +35 +Table 2 differs.* Mean pain at 8 weeks/);
  assert.match(printed, /Without the studies that left +Mean difference +−3\.50 .* Author0 2000/);
  assert.match(printed, /The confidence interval no longer includes 0/);
  assert.match(run(['export', 'dropped']), /Author0 2000,Not randomised/);
  const file = `${dataOf(daemon)}/published.md`;
  run(['version', 'export', version, '-o', file]);
  assert.equal(readFileSync(file, 'utf8'), await published.text(`versions/${version}/manuscript.md`));
  assert.match(run(['update', 'stop']), /no longer an update/);
});

test('the studies of an imported review are included without a search, and are the previous ones of the next', async () => {
  const admin = new Caller(daemon, 'evidenced:create-project');
  const zinc = {
    text: readFileSync('tests/fixtures/revman/zinc.rm5'),
    headers: { 'Content-Type': 'application/octet-stream' },
  };
  const { id, report } = await body(admin.ask('POST', '/v1/project-imports?fileName=zinc.rm5', zinc));
  const review = Review.of(daemon, admin, id);
  const { items }: Schemas['SearchedSources'] = await body(admin.get(`${review.path}/update/sources`));
  assert.deepEqual(
    [items[0]!.source, items[0]!.lastSearchedOn, items[0]!.imported],
    ['Sources of the imported review', '2021-07-03', true],
  );
  const get = (path: string) => admin.get(`${review.path}/${path}`);
  const { included, excluded } = report.counts;

  const { flow }: Schemas['FlowView'] = await body(get('prisma'));
  const count = (key: string) => flow.counts.find((each) => each.key === key)!;
  assert.deepEqual([flow.complete, flow.warnings], [true, undefined]);
  assert.deepEqual([count('total_studies').n, count('records_screened').unknown], [included, true]);
  assert.match((await get('prisma.csv')).text, /^records_screened,.*,NA\r$/m);
  assert.equal(cells((await get('exports/excluded-studies.csv')).text, 'Study').length, excluded);

  const step = await body(admin.post(`${review.path}/prisma/steps`, { kind: 'screenedOut', count: 100 }));
  await expectFlow(review, { records_excluded: 100, dbr_excluded: excluded, new_studies: included });
  await body(admin.post(`${review.path}/prisma/steps`, { kind: 'screenedOut', count: 0, supersedes: step.id }));

  const version = await body(admin.post(`${review.path}/versions`, { name: 'As imported' }));
  await importCsv(review, 'title\nA new trial of zinc\n');
  const updated = { previous_studies: included, database_results: 1, dbr_awaiting_screening: 1, new_studies: 0 };
  for (const query of ['', `?previous=${version.id}`]) await expectFlow(review, updated, query);
  const changes: Schemas['ReviewChanges'] = await body(get(`versions/${version.id}/changes`));
  assert.deepEqual(new Set(changes.analyses.map(({ status }) => status)), new Set(['unchanged']));
});

test('no two versions have one name, and a rename changes nothing else', async () => {
  const published = await Published.of(daemon, [30, 33]);
  const { review, get, post, text } = published;
  const send = (path: string, request: object) => review.admin.post(`${review.path}/${path}`, request);
  const first = await published.save('Frist');
  const frozen: string = (await post('prisma/reports', { name: 'Frozen' })).id;
  await published.add(20);
  for (const path of ['versions', 'prisma/reports', `versions/${frozen}/name`])
    assert.equal((await send(path, { name: ' frist' })).json.errors[0].code, 'versionNameTaken', path);

  const [saved, content] = [await get(`versions/${first}`), await text(`versions/${first}/content`)];
  await post(`versions/${first}/name`, { name: 'First', baseName: 'Frist' });
  assert.deepEqual(await get(`versions/${first}`), { ...saved, name: 'First' });
  assert.equal(await text(`versions/${first}/content`), content);
  assert.match(await text(`versions/${first}/review.html`), /Version “<bdi>First</);
  assert.equal((await send(`versions/${first}/name`, { name: 'Late', baseName: 'Frist' })).json.outcome, 'StaleBase');
  assert.equal((await send(`versions/${review.project}/name`, { name: 'None' })).status, 404);

  await post(`versions/${frozen}/name`, { name: 'Frist' });
  const { studiesBefore, studiesAfter } = await published.changes(frozen);
  assert.deepEqual([studiesBefore, studiesAfter], [2, 3], 'it still shows the review of its own time');
  await verified(review);
});
