// Counts of studies, from their definition to the manuscript, versions and archives.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { unzipSync } from 'fflate';
import type { Caller } from './support/caller.js';
import { by, cellsOf, Charted, CHARTED, options, totalsOf } from './support/counts.js';
import { Daemon } from './support/daemon.js';
import { ctl, dataOf } from './support/integrity.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { republish, settled } from './support/publishing.js';
import { cells, complete, exported, type Tree } from './support/results.js';
import { importFile, revManFile } from './support/revman.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const refusal = async (reply: ReturnType<Caller['get']>) => (await reply).problem.outcome;

const STUDIES: Tree[] = [
  { design: 'trial', blinded: true, topics: ['sleep', 'pain'], country: 'Ghana', size: 12 },
  { design: 'trial', topics: ['pain'], country: 'ghana', size: 250 },
  { design: 'cohort', topics: ['sleep'], country: 'Chile', size: 99 },
  { country: 'Peru' },
];

test('one question: options without a study stay, and a missing answer says why', async () => {
  const made = await Charted.of(daemon, STUDIES);
  const design = await made.count(by('design'));
  assert.deepEqual(totalsOf(design.counts!.rows), ['Trial 2', 'Cohort 1', 'Survey 0', 'Not reported 1']);
  assert.deepEqual(cellsOf(design), ['Trial: A0 A1', 'Cohort: A2', 'Not reported: A3']);
  assert.equal(
    design.counts!.sentence,
    'Design: the largest of 2 categories (Trial) had 2 studies (50%), and the other (Cohort) had 1 (25%); this was not reported in 1 study (25%).',
  );
  const rowsBy = async (question: string) => totalsOf((await made.count(by(question))).counts!.rows);
  assert.deepEqual(await rowsBy('blinded'), ['Yes 1', 'No 0', 'Not reported 2']);
  assert.deepEqual(await rowsBy('country'), ['Ghana 2', 'Chile 1', 'Peru 1']);
});

test('numbers and years keep the ranges that have no study', async () => {
  const made = await Charted.of(daemon, STUDIES);
  const sizes = (await made.count({ rows: { questionId: 'size', width: 100 }, display: 'bars' })).counts!;
  assert.deepEqual(totalsOf(sizes.rows), ['0 to 99 2', '100 to 199 0', '200 to 299 1', 'Not reported 1']);
  assert.match(sizes.sentence!, /^Size: the values ranged from 12 to 250, most often 0 to 99, with 2 studies \(50%\);/);
  const years = (await made.count({ rows: { publicationYear: true }, display: 'bars' })).counts!;
  assert.deepEqual(totalsOf(years.rows), ['2010 1', '2011 0', '2012 1', '2013 0', '2014 1', '2015 0', '2016 1']);
  assert.equal(years.sentence, 'The studies were published from 2010 to 2016.');
});

test('a corrected year changes no count as of an earlier time', async () => {
  const made = await Charted.of(daemon, STUDIES);
  const id = await made.store({ rows: { publicationYear: true }, display: 'bars' });
  const correct = (metadataVersion: number, year: number) =>
    made.post(`studies/${made.review.studies[0]}/correction`, { metadataVersion, set: { year } });
  const firstAt = async (query: string) => totalsOf((await made.result(id, query)).counts!.rows)[0];
  const { at } = (await made.result(id)).synthesis;
  const { stamp } = await correct(0, 2011);
  await correct(1, 2009);
  assert.equal(await firstAt(`?asOf=${at}`), '2010 1');
  assert.equal(await firstAt(`?asOf=${stamp}`), '2011 1');
  assert.equal(await firstAt(''), '2009 1');
});

test('two questions: choices overlap, and a total counts each study once', async () => {
  const made = await Charted.of(daemon, STUDIES);
  const id = await made.store(by('design', 'topics', 'map'));
  const result = await made.result(id);
  const { rows, columns, note, studyCount } = result.counts!;
  assert.deepEqual(cellsOf(result), [
    'Trial × Sleep: A0',
    'Trial × Pain: A0 A1',
    'Cohort × Sleep: A2',
    'Not reported × Not reported: A3',
  ]);
  assert.deepEqual(totalsOf(rows), ['Trial 2', 'Cohort 1', 'Survey 0', 'Not reported 1']);
  assert.deepEqual([studyCount, rows!.overlaps, columns!.overlaps], [4, false, true]);
  assert.match(note!, /A study can count in several columns\.$/);
  const lines = cells(await made.text(`syntheses/${id}/exports/table.csv`), 'row', 'column', 'studies', 'study_labels');
  assert.equal(lines.length, 16);
  assert.deepEqual(lines.slice(1, 3), ['Trial|Pain|2|A0 2010; A1 2012', 'Trial|Mood|0|']);
  const svg = await made.text(`syntheses/${id}/exports/figure.svg`);
  const [one, two] = [...svg.matchAll(/<circle [^>]* r="([\d.]+)"/g)].map(([, radius]) => Number(radius) ** 2);
  assert.ok(Math.abs(two! / one! - 2) < 0.01, 'twice the studies have twice the area');
  assert.deepEqual(result.figurePages, [svg]);
});

test('answers about different arms are not paired', async () => {
  const arms: Tree[] = [
    { arm: 'Pill', route: 'oral', daily: true },
    { arm: 'Cream', route: 'topical', daily: false },
    { arm: 'Syrup', route: 'oral' },
  ];
  const made = await Charted.of(daemon, [{ design: 'trial', arm: { instances: arms } }]);
  assert.deepEqual(cellsOf(await made.count(by('route', 'daily'))), [
    'Oral × Yes: A0',
    'Oral × Not reported: A0',
    'Topical × No: A0',
  ]);
  assert.deepEqual(cellsOf(await made.count(by('design', 'route'))), ['Trial × Oral: A0', 'Trial × Topical: A0']);
  assert.deepEqual(cellsOf(await made.count(by('arm'))), ['Cream: A0', 'Pill: A0', 'Syrup: A0']);
});

test('rows of two different groups all pair, and each row pairs with its own arm', async () => {
  const questions: typeof CHARTED = [
    ...CHARTED,
    { id: 'site', label: 'Sites', kind: 'unit' },
    { id: 'dose', label: 'Doses', kind: 'unit', unit: 'arm' },
  ];
  const rows = (id: string, ...names: string[]) => ({ instances: names.map((name) => ({ [id]: name })) });
  const arms: Tree[] = [
    { arm: 'Pill', route: 'oral', dose: rows('dose', 'Low', 'High', 'low') },
    { arm: 'Cream', route: 'topical' },
    { arm: 'Syrup', dose: rows('dose', 'Low') },
  ];
  const made = await Charted.of(daemon, [{ arm: { instances: arms }, site: rows('site', 'Accra', 'Lima') }], questions);
  const namesOf = async (down: string, across: string) =>
    (await made.count(by(down, across))).summary.groups.map(({ name }) => name.toLowerCase()).sort();
  assert.deepEqual(await namesOf('route', 'site'), [
    'oral × accra',
    'oral × lima',
    'topical × accra',
    'topical × lima',
  ]);
  assert.deepEqual(await namesOf('route', 'dose'), [
    'not reported × low',
    'oral × high',
    'oral × low',
    'topical × not reported',
  ]);
});

test('a question in a group that was not asked is not applicable', async () => {
  const forTrials = { parent: { questionId: 'design', anyOf: ['trial'] } };
  const questions = CHARTED.map((each) => (each.id === 'arm' ? { ...each, ...forTrials } : each));
  const studies: Tree[] = [{ design: 'trial', arm: { instances: [{ arm: 'Pill' }] } }, { design: 'cohort' }];
  const made = await Charted.of(daemon, studies, questions);
  const result = await made.count(by('route'));
  assert.deepEqual([cellsOf(result), result.counts!.notApplicable], [['Not reported: A0'], 1]);
  const none = await Charted.of(daemon, studies.slice(1), questions);
  assert.match((await none.count(by('route'))).counts!.problem!, /^This count applies to no study/);
});

test('a condition that is added later takes the other studies out of the denominator', async () => {
  const made = await Charted.of(daemon, [...STUDIES.slice(0, 2), { design: 'trial' }, { design: 'survey' }]);
  const id = await made.store(by('topics'));
  assert.match(
    (await made.result(id)).counts!.sentence!,
    /^Topics: the largest of 2 categories \(Pain\) had 2 studies \(50%\)/,
  );
  const forTrials = { parent: { questionId: 'design', anyOf: ['trial'] } };
  const questions = CHARTED.map((each) => (each.id === 'topics' ? { ...each, ...forTrials } : each));
  await republish(made.review, questions, { policy: { completed: 'keepCounted' } });
  const { studyCount, notApplicable, sentence, note } = (await made.result(id)).counts!;
  assert.deepEqual([studyCount, notApplicable], [3, 1]);
  assert.match(sentence!, /^Topics: among the 3 studies to which this applied, .* \(Pain\) had 2 studies \(67%\)/);
  assert.match(note!, /^Numbers are studies, out of 3\. The characteristic does not apply to 1 other study\./);
  const manuscript = await manuscriptOf(made.review);
  assert.match(textOf(manuscript, 'counts'), /are of 4 studies\.\nTopics: among the 3 studies[^]*Pain \| 2 \| 67%/);
  assert.match(textOf(manuscript, 'synthesis'), /of all counted studies to which the characteristic applied/);
});

test('a multiple choice crossed with itself counts the studies that have both answers', async () => {
  const chosen = [['sleep', 'pain'], ['sleep', 'pain'], ['pain', 'mood'], ['mood']];
  const split = (ids: string[]) => ({ instances: ids.map(($id) => ({ $id, topics: true })) });
  for (const isSplit of [false, true]) {
    const questions = CHARTED.map((each) => (each.id === 'topics' ? { ...each, split: isSplit } : each));
    const studies = chosen.map((ids): Tree => ({ topics: isSplit ? split(ids) : ids }));
    const made = await Charted.of(daemon, [...studies, { size: 1 }], questions);
    const rows = { questionId: 'topics', mostFirst: true };
    const result = await made.result(await made.store({ ...by('topics', 'topics', 'map'), rows }, ''));
    assert.deepEqual(cellsOf(result), [
      'Pain × Pain: A0 A1 A2',
      'Pain × Sleep: A0 A1',
      'Pain × Mood: A2',
      'Sleep × Pain: A0 A1',
      'Sleep × Sleep: A0 A1',
      'Mood × Pain: A2',
      'Mood × Mood: A2 A3',
      'Not reported × Not reported: A4',
    ]);
    assert.equal(
      result.counts!.sentence,
      'Topics: the data covered 2 of the 3 pairs of categories; the most studied (Pain with Sleep) had 2 studies (40%); 1 pair occurred in only one study.',
    );
    assert.equal(result.summary.name, 'Studies by pairs of “Topics”');
  }
});

test('a count without a name follows a renamed question', async () => {
  const made = await Charted.of(daemon, STUDIES);
  const [unnamed, named] = [await made.store(by('design', 'topics'), ''), await made.store(by('topics'), 'Topics')];
  const questions = CHARTED.map((each) => (each.id === 'topics' ? { ...each, label: 'Themes' } : each));
  await republish(made.review, questions, { policy: { completed: 'keepCounted' } });
  assert.equal((await made.result(unnamed)).summary.name, 'Studies by “Design” and “Themes”');
  assert.equal((await made.result(named)).summary.name, 'Topics');
  assert.match(textOf(await manuscriptOf(made.review), 'counts'), /^Studies by “Design” and “Themes”$/m);
});

test('the copies of arms that a RevMan import makes count as those arms, and a reviewer’s names stay', async () => {
  const file = revManFile([{ drug: 'Zinc', rows: { Ames: [5, 9], Bell: [4, 8] } }]);
  const { review, get } = await importFile(daemon, file.replace(/<DICH_DATA [^>]*>/, '$&$&'));
  assert.match(await exported(review, 'effects.csv'), /Zinc #2/);
  const definition = { name: 'Arms', counts: { formId: review.form, ...by('arm') } };
  const { id } = await body(review.admin.post(`${review.path}/syntheses`, { definition }));
  assert.deepEqual(totalsOf((await get(`/syntheses/${id}/result`)).counts.rows), ['Placebo 2', 'Zinc 2']);

  const questions: typeof CHARTED = [{ id: 'arm', label: 'Arms', kind: 'unit', measures: 'arm' }];
  const typed = await Charted.of(daemon, [{ arm: { instances: [{ arm: 'Diet' }, { arm: 'Diet #2' }] } }], questions);
  assert.deepEqual(cellsOf(await typed.count(by('arm'))), ['Diet: A0', 'Diet #2: A0']);
});

test('a linked report is no further study', async () => {
  const made = await Charted.of(daemon, STUDIES);
  const [main, report] = made.review.studies;
  await made.post(`studies/${report}/link`, { mainReportId: main });
  const result = await made.count(by('design'));
  assert.deepEqual(cellsOf(result), ['Trial: A0', 'Cohort: A2', 'Not reported: A3']);
  assert.deepEqual([result.counts!.studyCount, result.counts!.uncounted], [3, []]);
});

test('split options count like others, and pair only with the answers under them', async () => {
  const questions: typeof CHARTED = [
    { id: 'tools', label: 'Tools', kind: 'multichoice', split: true, options: options('Diary', 'App') },
    { id: 'worked', label: 'Worked', kind: 'boolean', parent: { questionId: 'tools' } },
  ];
  const instances: Tree[] = [
    { $id: 'diary', tools: true, worked: false },
    { $id: 'app', tools: true },
  ];
  const made = await Charted.of(daemon, [{ tools: { instances } }], questions);
  assert.deepEqual(cellsOf(await made.count(by('tools', 'worked'))), ['Diary × No: A0', 'App × Not reported: A0']);
});

test('decimals fall in half-open ranges, and a date counts as its year', async () => {
  const questions: typeof CHARTED = [
    { id: 'change', label: 'Change', kind: 'decimal' },
    { id: 'ended', label: 'Ended', kind: 'date' },
  ];
  const studies: Tree[] = [
    { change: '-0.5', ended: '2020-12-31' },
    { change: '5.0', ended: '2020-01-01' },
    { change: '5', ended: '2021-01-01' },
  ];
  const made = await Charted.of(daemon, studies, questions);
  const rowsOf = async (rows: object) => totalsOf((await made.count({ rows, display: 'table' })).counts!.rows);
  assert.deepEqual(await rowsOf({ questionId: 'change' }), ['−0.5 1', '5 2']);
  assert.deepEqual(await rowsOf({ questionId: 'change', width: 5 }), [
    '−5 to under 0 1',
    '0 to under 5 0',
    '5 to under 10 2',
  ]);
  assert.deepEqual(await rowsOf({ questionId: 'ended' }), ['2020 2', '2021 1']);
});

test('a later question is not counted for the studies that its condition rules out', async () => {
  const made = await Charted.of(daemon, [{ design: 'trial' }, { design: 'survey' }]);
  const parent = { questionId: 'design', anyOf: ['trial'] };
  const later = { id: 'masked', label: 'Masked', kind: 'boolean', parent } as const;
  await republish(made.review, [...CHARTED, later], { policy: { completed: 'keepCounted' } });
  await made.add([{ design: 'trial', masked: true }], 2);
  const result = await made.count(by('masked'));
  assert.deepEqual([cellsOf(result), result.counts!.notApplicable], [['Yes: A2', 'Not sought: A0'], 1]);
});

test('a question that joined the form later was not sought', async () => {
  const made = await Charted.of(daemon, STUDIES.slice(0, 1));
  const later = { id: 'funded', label: 'Funded', kind: 'boolean' } as const;
  await republish(made.review, [...CHARTED, later], { policy: { completed: 'keepCounted' } });
  await made.add([{ funded: true }, { size: 1 }], 2);
  assert.deepEqual(cellsOf(await made.count(by('funded'))), ['Yes: A1', 'Not reported: A2', 'Not sought: A0']);
});

test('a question was not sought while it had another kind', async () => {
  const made = await Charted.of(daemon, [{ design: 'trial' }]);
  const changed = CHARTED.map((each) => (each.id === 'size' ? { id: 'size', label: 'Large', kind: 'boolean' } : each));
  await republish(made.review, changed, { policy: { completed: 'keepCounted' } });
  await made.add([{ size: true }, { design: 'trial' }], 2);
  assert.deepEqual(cellsOf(await made.count(by('size'))), ['Yes: A1', 'Not reported: A2', 'Not sought: A0']);
});

test('a count is the same whatever a colleague answered, until the answers are final', async () => {
  const seen = [];
  for (const design of ['trial', 'survey']) {
    const made = await Charted.in(await Review.blinded(daemon), STUDIES.slice(2));
    const id = await made.store(by('design', undefined, 'bars'));
    await complete(made.review, made.reviewer, await made.record(), { design });
    const { counts, figurePages } = await made.result(id);
    const uncounted = counts!.uncounted.map(({ label }) => label);
    seen.push([{ ...counts, uncounted }, figurePages, await made.text(`syntheses/${id}/exports/table.csv`)]);
    assert.deepEqual(uncounted, ['A2 2014']);
    assert.equal(await refusal(made.reviewer.get(`${made.review.path}/syntheses/${id}/result`)), 'Refused');
    assert.match(textOf(await manuscriptOf(made.review), 'counts'), /without current final answers are not counted/);
  }
  assert.deepEqual(seen[0], seen[1]);
});

test('an edit needs the current version, and an earlier time keeps the earlier definition', async () => {
  const made = await Charted.of(daemon, STUDIES);
  const { admin, path } = made.review;
  const id = await made.store(by('design'));
  const { at } = (await made.result(id)).synthesis;
  const edit = { baseVersion: 1, definition: made.definition(by('country')) };
  assert.equal((await made.post(`syntheses/${id}`, edit)).version, 2);
  assert.equal(await refusal(admin.post(`${path}/syntheses/${id}`, edit)), 'StaleBase');
  assert.equal((await made.result(id)).counts!.rows!.label, 'Country');
  assert.equal(await refusal(admin.get(`${path}/syntheses/${id}/exports/figure.svg`)), 'NotFound');
  await made.post(`syntheses/${id}/delete`, { baseVersion: 2 });
  assert.deepEqual((await made.get('syntheses')).items, []);
  assert.equal(await refusal(admin.get(`${path}/syntheses/${id}/result`)), 'NotFound');
  assert.equal((await made.result(id, `?asOf=${at}`)).counts!.rows!.label, 'Design');
});

test('without a counted study, the figure says so', async () => {
  const made = await Charted.of(daemon, []);
  const id = await made.store(by('design', 'topics', 'map'));
  assert.match(await made.text(`syntheses/${id}/exports/figure.svg`), /No study is counted\./);
});

test('a definition that cannot be counted is refused with its place', async () => {
  const made = await Charted.of(daemon, []);
  const { admin, path } = made.review;
  const cases: [object, string][] = [
    [{ name: 'Nothing' }, '/definition'],
    [made.definition(by('design'), ' '), '/definition/name'],
    [made.definition(by('unknown')), '/definition/counts/rows/questionId'],
    [made.definition(by('design', 'compared')), '/definition/counts/columns/questionId'],
    [made.definition(by('design', 'design')), '/definition/counts/columns'],
    [
      made.definition({ rows: { publicationYear: true }, columns: { publicationYear: true }, display: 'table' }),
      '/definition/counts/columns',
    ],
    [made.definition(by('design', 'topics', 'bars')), '/definition/counts/display'],
    [made.definition(by('design', undefined, 'map')), '/definition/counts/display'],
    [made.definition({ rows: {}, display: 'table' }), '/definition/counts/rows'],
    [made.definition({ ...by(''), rows: { questionId: 'country', width: 5 } }), '/definition/counts/rows/questionId'],
    [{ name: 'Elsewhere', counts: { ...by('design'), formId: made.review.stage } }, '/definition/counts/formId'],
  ];
  for (const [definition, pointer] of cases) {
    const { json } = await admin.post(`${path}/syntheses`, { definition });
    assert.deepEqual(
      json.errors?.map((error: { pointer: string }) => error.pointer),
      [pointer],
    );
  }
});

test('too many categories are a problem that the result and the manuscript name', async () => {
  const labels = Array.from({ length: 61 }, (_, at) => `Option${at}`);
  const many = { id: 'many', label: 'Many', kind: 'multichoice', options: options(...labels) } as const;
  const made = await Charted.of(daemon, [{ many: many.options.map(({ id }) => id) }], [...CHARTED, many]);
  assert.equal((await made.count(by('many', 'design'))).counts!.cells.length, 61);
  const { problem, rows } = (await made.count(by('design', 'many'))).counts!;
  assert.match(problem!, /^“Many” has more than 60 categories, the limit for columns\./);
  assert.equal(rows, undefined);
  assert.ok(textOf(await manuscriptOf(made.review), 'counts').includes(problem!));
});

test('30 categories with long names continue on further pages, which have each cell once', async () => {
  const long = (what: string) =>
    Array.from({ length: 30 }, (_, at) => ({
      id: `o${at}`,
      label: `${what}${' in low-income and middle-income countries'.repeat(at % 4)}, type ${at + 1}`,
    }));
  const questions = [
    { id: 'down', label: 'Intervention', kind: 'choice', options: long('Peer support') } as const,
    { id: 'across', label: 'Outcome', kind: 'multichoice', options: long('Quality of life') } as const,
    ...CHARTED,
  ];
  const studies = Array.from({ length: 24 }, (_, at) => ({
    ...STUDIES[at % 5],
    down: `o${at < 12 ? 0 : (at * at) % 30}`,
    across: [...new Set([at % 3, (at * 7) % 30])].map((option) => `o${option}`),
  }));
  const made = await Charted.of(daemon, studies, questions);
  const years = { ...by('topics', undefined, 'map'), columns: { publicationYear: true } };
  const shown = [by('down', 'across', 'map'), by('down', undefined, 'bars'), by('design', 'topics', 'map'), years];
  for (const [number, counts] of shown.entries()) {
    const { figurePages = [], counts: result } = await made.count(counts);
    const drawn = [...figurePages.join().matchAll(/data-row="(\d+)"/g)].map(([, cell]) => Number(cell));
    assert.deepEqual(
      drawn.sort((a, b) => a - b),
      [...result!.cells.keys()],
    );
    assert.equal(figurePages.length > 1, number < 2);
    for (const [at, svg] of figurePages.entries()) {
      const [, width, height] = /width="(\d+)" height="(\d+)"/.exec(svg)!;
      assert.ok(Number(width) <= 875 && Number(height) <= 1013, `${width} by ${height}`);
      if (process.env['SCREENSHOTS']) writeFileSync(join(process.env['SCREENSHOTS'], `count-${number}-${at}.svg`), svg);
    }
  }
  await made.store(by('down', 'across'), 'Wide');
  assert.equal(textOf(await manuscriptOf(made.review), 'counts').match(/^Wide \(continued\)$/gm)?.length, 2);
});

test('counts reach the manuscript, a version, its changes, the reader’s page and the archives', async () => {
  const made = await Charted.of(daemon, STUDIES);
  const { review } = made;
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  await settled(review);
  for (const study of review.studies) await body(screening.decide(made.reviewer, study, 'include'));
  await made.store(by('design'), 'Designs');
  await made.store(by('design', 'topics', 'map'), 'The <map>');
  await made.store(by('blinded', 'topics'), 'Blinding');
  const manuscript = await manuscriptOf(review);
  const lines = textOf(manuscript, 'counts').split('\n');
  assert.match(lines[1]!, /^Design: .* \(Trial\) had 2 studies \(50%\).* \(Table 2\)\.$/);
  assert.ok(lines[2]!.startsWith('Design × Topics: the data covered 3 of the 9 possible combinations; the most'));
  assert.deepEqual(lines.slice(4, 7), ['Designs', 'Design | Studies | Share', 'Trial | 2 | 50%']);
  assert.ok(lines.includes('Yes | 1 | 1 | 0 | 0 | 1') && lines.includes('All studies | 1 | 2 | 0 | 1 | 3'));
  assert.match(textOf(manuscript, 'synthesis'), /^We counted the included studies .* in an evidence map\./);
  assert.equal(manuscript.checklist[17]!.status, 'filled');
  assert.doesNotMatch(textOf(manuscript), /pool|meta-analys|risk of bias|GRADE|certainty|No analysis/i);

  const version = (await made.post('versions', { name: 'First' })).id;
  await made.post('update', { versionId: version });
  await made.add([{ design: 'cohort', topics: ['mood'] }]);
  await body(screening.decide(made.reviewer, review.studies[4]!, 'include'));
  const { syntheses } = await made.get(`versions/${version}/changes`);
  assert.deepEqual(syntheses[0].details, ['“Cohort” went from 1 to 2 studies. Added: A4 2010.']);
  assert.deepEqual(syntheses[1].details, ['“Cohort × Mood” is new, with 1 study. Added: A4 2010.']);
  assert.match(
    textOf(await manuscriptOf(review), 'changes'),
    /“Blinding” is unchanged\. “Designs” and “The <map>” have changed/,
  );
  assert.equal((await made.get(`versions/${version}/content`)).syntheses[0].groups[1].studies.length, 1);
  assert.match(
    await made.text(`versions/${version}/review.html`),
    /counts are of 4 studies[^]*The &lt;map&gt;[^]*<circle/,
  );
  async function zip(name: string) {
    const headers = { Authorization: `Bearer ${review.admin.token}` };
    const response = await fetch(`${daemon.api}${review.path}/exports/${name}`, { headers });
    return unzipSync(new Uint8Array(await response.arrayBuffer()));
  }
  const files = Object.keys(await zip('paper.zip')).filter((name) => name.includes('Syntheses/'));
  assert.deepEqual(
    files.map((name) => name.split('/').at(-1)),
    ['table.csv', 'figure.svg', 'table.csv', 'table.csv'],
  );
  assert.match(Buffer.from((await zip('review.zip'))['analyses.csv']!).toString(), /synthesis,.*Designs/);
});

test('evidencectl stores, shows, exports and deletes a synthesis', async () => {
  const made = await Charted.of(daemon, STUDIES);
  const [token, file] = ['token', 'count.json'].map((name) => join(dataOf(daemon), name)) as [string, string];
  writeFileSync(token, made.review.admin.token, { mode: 0o600 });
  const run = (...words: string[]) =>
    ctl([...words, '--token-file', token, '--server', daemon.api, '--project', made.review.project]);
  writeFileSync(file, JSON.stringify({ definition: made.definition(by('country'), '') }));
  const id = run('synthesis', 'create', file).trim();
  assert.match(run('synthesis', 'list'), /counts +\(named after its questions\)/);
  const definition = made.definition(by('design', undefined, 'bars'), 'Designs');
  writeFileSync(file, JSON.stringify({ baseVersion: 1, definition }));
  run('synthesis', 'update', id, file);
  assert.match(run('synthesis', 'list'), new RegExp(`${id} +2 +counts +Designs`));
  assert.match(run('synthesis', 'show', id), /Designs.*STUDIES +GROUP\n2 +Trial\n1 +Cohort\n/s);
  assert.equal(run('export', 'synthesis-table', id), await made.text(`syntheses/${id}/exports/table.csv`));
  assert.equal(run('export', 'synthesis-figure', id), await made.text(`syntheses/${id}/exports/figure.svg`));
  run('synthesis', 'delete', id, '--base-version', '2');
  assert.equal(run('synthesis', 'list'), '');
});

test('the placeholder for unlisted outcomes is no gap of a map', async () => {
  const listed = ['Pain', 'Sleep'].map((label) => ({ id: label, label, outcome: { type: 'events' as const } }));
  const questions: typeof CHARTED = [
    { id: 'design', label: 'Design', kind: 'choice', options: options('Trial', 'Cohort') },
    { id: 'outcome', label: 'Outcomes', kind: 'unit', measures: 'outcome' },
    {
      id: 'listed',
      label: 'Outcome',
      kind: 'choice',
      unit: 'outcome',
      measures: 'listedOutcome',
      options: [...listed, { id: 'other', label: 'Another outcome' }],
    },
  ];
  const trialOf = (...ids: string[]): Tree => ({
    design: 'trial',
    outcome: { instances: ids.map((id) => ({ outcome: id, listed: id })) },
  });
  const unused = await Charted.of(daemon, [trialOf('Pain')], questions);
  assert.deepEqual(totalsOf((await unused.count(by('listed'))).counts!.rows), ['Pain 1', 'Sleep 0']);
  const used = await Charted.of(daemon, [trialOf('Pain', 'other')], questions);
  const { rows, sentence } = (await used.count(by('listed', 'design', 'map'))).counts!;
  assert.deepEqual(totalsOf(rows), ['Pain 1', 'Sleep 0', 'Another outcome 1']);
  assert.match(sentence!, /covered 1 of the 4 possible combinations/);
  assert.match((await used.count(by('listed'))).counts!.sentence!, /this was another outcome in 1 study/);
});

test('a synthesis keeps its kind', async () => {
  const made = await Charted.of(daemon, STUDIES),
    { admin, path, form } = made.review;
  const id = await made.store(by('design'));
  const definition = { name: 'Themes', themes: { formId: form, questionId: 'country', themes: [], statements: [] } };
  assert.equal(
    await refusal(admin.post(`${path}/syntheses/${id}`, { baseVersion: 1, definition })),
    'ValidationFailed',
  );
  await made.post('syntheses', { definition });
});
