// Which study a row from another tool is about, and what is kept of it.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { strToU8, zipSync } from 'fflate';
import { External, idle } from './support/adoption.js';
import { fileOf, summaryOf } from './support/bulk.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

async function setUp() {
  const review = await Review.ready(daemon, 1),
    { admin, path } = review;
  const screening = await Screening.add(
    review,
    { agreement: { mode: 'dual' }, exclusionReasons: [{ id: 'animal', label: 'Animal study' }] },
    { source: 'external', formId: review.form },
  );
  const ada = await review.member('reviewer'),
    ben = await review.member('reviewer'),
    external = new External(review, screening.stage);
  await idle(review);
  const load = (file: string[], ...more: string[]) =>
    external.load(file, `reviewer=${ada.id}`, `member=Ada=${ada.id}`, `member=Bén=${ben.id}`, ...more);
  const importMissing = async (file: string[], ...more: string[]) =>
    (await body(admin.finish(external.loadPath('importMissing=true', ...more), fileOf(file.join('\n'))))).counts.added;
  const rowsOf = async (id: string): Promise<Schemas['BulkRowView'][]> =>
    (await body(admin.get(`${path}/bulk-updates/${id}/rows`))).items;
  return { review, screening, external, ada, ben, load, importMissing, rowsOf };
}

test('the rows of arms and reviewers meet in one study, which PRISMA counts once', async () => {
  const { review, external, load, importMissing } = await setUp();
  const file = [
    'Covidence #,Study ID,Title,Reviewer Name,participants',
    '1,Lund 2020,Walking,Ada,61',
    '1,Lund 2020,Walking.,Bén,60',
    '2,Lund 2020,Walking,Ada,5',
    '2,Lund 2020,Walking,Bén,6',
    '3,Moe 2019,STUDY 0,Ada,9',
  ];
  const arms = ['Title,DOI,dose', 'Naps,,1', 'Naps,,2', 'Shifts,10.1/s,1', 'Shifts,10.1/s,2'];
  assert.deepEqual([await importMissing(file), await importMissing(file), await importMissing(arms)], [2, 0, 2]);
  assert.deepEqual([(await load(file)).changed, (await load(arms)).changed], [3, 2]);
  assert.equal((await external.adopt()).incompleteSessions, 7);
  const { flow } = await body(review.admin.get(`${review.path}/prisma`));
  const counts = Object.fromEntries(flow.counts.map(({ key, n }: { key: string; n: number }) => [key, n]));
  assert.deepEqual([counts.database_results, counts.duplicates], [5, 0]);
  const later = await External.ofForm(review);
  assert.equal((await later.load(['Covidence #,dose', '#2,1', '#3,1'], `reviewer=${review.admin.id}`)).changed, 2);
  await verified(review);
});

test('rows under one Covidence number meet in a study of the project, whatever title the reviewers typed', async () => {
  const { review, load, importMissing, rowsOf } = await setUp();
  await review.addStudies([
    { title: 'Diet in gout', authors: 'Smith, J', year: 2017 },
    { title: 'Rest in gout', authors: 'Smith, J', year: 2017 },
  ]);
  const file = [
    'Covidence #,Study ID,Title,Reviewer Name,Study ID,Title,dose',
    '1,Smith 2017a,Diet in gout,Ada,7,Diet,1',
    '1,Smith 2017a,,Bén,,,2',
    '2,Smith 2017b,Rest in gout,Ada,8,Rest,3',
    '2,Smith 2017b,The bed trial,Bén,,,4',
  ];
  assert.equal(await importMissing(file), 0);
  const rows = await rowsOf((await load(file)).id);
  assert.deepEqual(
    rows
      .map((row) => [
        review.studies.indexOf(row.studyId!),
        row
          .changes!.filter((change) => change.reviewerId)
          .map((change) => change.new)
          .sort(),
      ])
      .sort(),
    [
      [1, ['1', '2']],
      [2, ['3', '4']],
    ],
  );
});

test('a retyped title or a respelt Covidence number adds no study', async () => {
  const { load, importMissing } = await setUp();
  const file = (row: string) => ['Covidence #,Study ID,Title,dose', `${row},1`];
  assert.equal(await importMissing(file('#1012,Lund 2020,Walking after hip surgery')), 1);
  for (const [row, refusal] of [
    ['1012.0,Lund 2020,The bed trial'],
    [',Lund 2020,The bed trial', 'ambiguousMatch'],
    [',,Hip surgery and walking', 'ambiguousMatch'],
  ])
    assert.deepEqual(
      [await importMissing(file(row!)), (await load(file(row!), 'dryRun=true')).refusals?.[0]?.code],
      [0, refusal],
      row,
    );
});

test('similar rows are added on request, each study once, but not a row that matches two studies', async () => {
  const { review, load, importMissing } = await setUp();
  await review.addStudies([
    { title: 'Walking after hip surgery', authors: 'Lund, A', year: 2020 },
    { title: 'Editorial', year: 2018 },
    { title: 'Editorial', year: 2019 },
  ]);
  const file = [
    'Study ID,Title,dose',
    'Lund 2020,The bed trial,1',
    'Lund 2020,The bed trial,2',
    ',Hip surgery and walking,3',
    'Lund 2020,Walking after hip surgery,4',
  ];
  const adding = (rows: string[]) => importMissing(rows, 'addSimilar=true');
  assert.deepEqual(
    [await importMissing(file), await adding(file), await adding(file), await adding(['Title,dose', 'Editorial,1'])],
    [0, 2, 0, 0],
  );
  const { changed, refused } = await load(file);
  assert.deepEqual([changed, refused], [3, 0]);
});

test('the lead picks a candidate or a new study for each doubtful row', async () => {
  const { review, external, load, importMissing, rowsOf } = await setUp();
  await review.addStudies([
    { title: 'Walking after hip surgery', authors: 'Lund, A', year: 2020 },
    { title: 'Editorial', year: 2018 },
    { title: 'Editorial', year: 2019 },
    ...[2001, 2011].map((year) => ({ title: 'Annual report of the national stroke register', year })),
  ]);
  const [other, walking, , editorial] = review.studies,
    file = ['Study ID,Title,dose', 'Lund 2020,The bed trial,1', ',Hip surgery and walking,2', ',Editorial,3'];
  assert.deepEqual(
    (await load(file)).refusals!.map(({ title, candidateIds }) => [title, candidateIds!.length]),
    [
      ['The bed trial', 1],
      ['Hip surgery and walking', 1],
      ['Editorial', 2],
    ],
  );
  assert.match(
    (await load([...file, ',Annual report of the national stroke register,4'], `pick=2=new,3=${other},4=new,5=new`))
      .refusals!.map(({ message }) => message)
      .join(),
    /imported first.*not among its candidates.*imported first.*cannot be a new one/,
  );
  for (const pick of [
    '2',
    '0=new',
    '2=old',
    '2=new,2=new',
    Array.from({ length: 151 }, (_, n) => `${n + 1}=new`).join(),
  ])
    await review.admin.refused('Malformed', 'POST', external.loadPath(`pick=${pick}`), fileOf(file.join('\n')));
  const picks = [
    `pick=2=new,3=${walking}`,
    `pick=4=${editorial}`,
    `pick=${Array.from({ length: 147 }, (_, n) => `${n + 100000}=${other}`).join()}`,
  ];
  assert.deepEqual([await importMissing(file, ...picks), await importMissing(file, ...picks)], [1, 0]);
  const rows = await rowsOf((await load(file, ...picks)).id);
  assert.deepEqual(rows.map((row) => [row.changes![0]!.new, review.studies.indexOf(row.studyId!)]).sort(), [
    ['1', -1],
    ['2', 1],
    ['3', 3],
  ]);
  await verified(review);
});

test('a row that may have found a namesake is listed, until the lead confirms it or leaves it out', async () => {
  const { review, external, load, importMissing } = await setUp(),
    title = 'Walking after hip surgery in older adults';
  await review.addStudies([
    { title, authors: 'Wang, X', year: 2020 },
    { title: 'Editorial', year: 2018 },
  ]);
  const [, walking, editorial] = review.studies;
  const file = [
    'Covidence #,Study ID,Title,Reviewer Name,dose',
    '7,Wang 2020,,Ada,1',
    '7,Wang 2020,,Bén,2',
    ',,EDITORIAL,Ada,3',
    `,,${title},Ada,4`,
  ];
  const { status, weakMatches } = await load(file, 'dryRun=true');
  assert.deepEqual(
    [status, weakMatches],
    [
      'succeeded',
      [
        ...[2, 3].map((row) => ({ row, citedAs: 'Wang 2020', studyId: walking, title })),
        { row: 4, citedAs: 'EDITORIAL', studyId: editorial, title: 'Editorial' },
      ],
    ],
  );
  const many = await load(['Author,Year,dose', ...Array(501).fill('Wang,2020,1')], 'dryRun=true');
  assert.deepEqual(
    [many.weaklyMatched, many.weakMatches!.at(-1)],
    [501, { row: 501, citedAs: 'Wang 2020', studyId: walking, title }],
  );
  assert.equal(await importMissing(['Title,dose', 'Naps,1', 'Shifts,2'], 'pick=2=skip'), 1);
  assert.equal((await load(file.slice(0, 2), 'pick=2=skip')).changed, 0);
  const picked = await load(file, `pick=2=skip,3=skip,4=${editorial}`);
  assert.deepEqual(
    [picked.weakMatches, picked.omissions],
    [undefined, [{ what: 'Rows left out on request', count: 2, firstRow: 2 }]],
  );
  const { incompleteSessions, conflictedSessions } = await external.adopt();
  assert.deepEqual([incompleteSessions, conflictedSessions], [2, 0]);
  await verified(review);
});

test('a row that is picked as new does not land on a namesake', async () => {
  const { review, load, importMissing, rowsOf } = await setUp(),
    title = 'Walking after hip surgery in older adults';
  await review.addStudies([
    { title, authors: 'Wang, X', year: 2020 },
    { title: 'Editorial', year: 2018 },
    { title: 'Naps', year: 2018 },
  ]);
  const untitled = ['Study ID,dose', 'Wang 2020,1'],
    picks = 'pick=2=new,3=new';
  const file = ['Covidence #,Title,Reviewer Name,dose', ',Editorial,Ada,1', '7,Naps,Ada,2', '7,Naps,Bén,3'];
  for (const rows of [untitled, file])
    assert.match((await load(rows, picks)).refusals?.[0]?.message ?? 'loaded', /imported first/);
  assert.deepEqual([await importMissing(file, picks), await importMissing(file, picks)], [2, 0]);
  const { id, omissions } = await load(file, picks);
  const landed = (await rowsOf(id)).map((row) => [
    row
      .changes!.filter((change) => change.reviewerId)
      .map((change) => change.new)
      .sort(),
    review.studies.includes(row.studyId!),
  ]);
  assert.deepEqual(
    [landed.sort(), omissions],
    [
      [
        [['1'], false],
        [['2', '3'], false],
      ],
      undefined,
    ],
  );
  assert.match(
    (await load(['Title,dose', `${title},4`], picks)).omissions![0]!.what,
    /Picks of a new study left out.*earlier row$/,
  );
  await verified(review);
});

test('rows that add no study are no search results in PRISMA, however often the file is sent', async () => {
  const { review, external } = await setUp();
  await review.addStudies([
    { title: 'Editorial', authors: 'Lund, A', year: 2018 },
    { title: 'Editorial', authors: 'Moe, B', year: 2019 },
  ]);
  const file = [
    'Title,Author,Year,dose',
    'Editorial,,,1',
    ',Lund,2018,2',
    ',Diaz,2001,3',
    'Naps,,,4,5',
    'Shifts,,,6',
  ].join('\n');
  const send = async (dryRun: boolean) => {
    const { counts } = await body(
      review.admin.finish(
        external.loadPath('importMissing=true', 'skipRefused=true', `dryRun=${dryRun}`),
        fileOf(file),
      ),
    );
    return [counts.added, counts.refused];
  };
  assert.deepEqual(
    [await send(true), await send(false), await send(false)],
    [
      [1, 3],
      [1, 0],
      [0, 0],
    ],
  );
  const { flow } = await body(review.admin.get(`${review.path}/prisma`));
  assert.equal(flow.counts.find(({ key }: { key: string }) => key === 'database_results').n, 4);
  await verified(review);
});

test('a row finds its study by title, author and year, and a doubtful one lists its candidates', async () => {
  const { review, load, importMissing, rowsOf } = await setUp();
  await review.addStudies([
    { title: 'Walking after hip surgery: a trial', authors: 'Lund, Ada; Moe, Ben', year: 2020, doi: '10.1/w' },
    { title: 'Editorial', authors: 'Wang XM; Li H', year: 2018 },
    { title: 'Editorial', authors: 'Kari van Berg', year: 2019 },
    { title: 'Aspirin 1.5 mg' },
    { title: 'Salt', authors: "O'Brien, K", year: 2015 },
    { title: 'Sugar', authors: 'García López, M', year: 2014 },
  ]);
  const cases: [string, string, number | number[]][] = [
    ['Title', 'WALKING after hip surgery - a trial.', 1],
    ['DOI,remarks,Other', '10.1/W,They walked every day,Not read at all', 1],
    ['Title,Study ID', 'Walking after hip surgery,Lund 2020', 1],
    ['Study', 'Lund et al. (2020)', 1],
    ['Author,Year', 'van Berg,2019', 3],
    ['Title,Author', 'Editorial,Wang', 2],
    ['Title,Year', 'Editorial,2019', 3],
    ['studyId,Title', ',Study 0', 0],
    ['Title', 'Editorial', [2, 3]],
    ['Title,Year', 'Walking after hip surgery: a trial,2021', [1]],
    ['Study', 'Lund 2020b', [1]],
    ['Title,DOI', 'Walking after hip surgery: a trial,10.1/x', [1]],
    ['Title,Study', 'Editorial,Diaz 2001', []],
    ['Title,Study', 'Sleep and shift work,Lund 2020', [1]],
    ['Title', 'Aspirin 15 mg', []],
    ['Title,Study', 'Walks after hip surgery,Lund 2020', [1]],
    ['Study', 'Lund & Moe 2020', 1],
    ['Title,Study', 'Editorial,vanBerg 2019', 3],
    ['Study', 'O’Brien 2015', 5],
    ['Study', 'Garcia Lopez 2014', 6],
  ];
  for (const [header, cells, expected] of cases) {
    const [{ studyId, problem }] = (await rowsOf((await load([`${header},dose`, `${cells},1`], 'dryRun=true')).id)) as [
      Schemas['BulkRowView'],
    ];
    assert.deepEqual(
      problem
        ? (problem.candidateIds ?? []).map((id) => review.studies.indexOf(id)).sort()
        : review.studies.indexOf(studyId!),
      expected,
      cells,
    );
  }
  assert.equal(await importMissing(['Title,dose', 'Editorial,1']), 0);
  assert.equal(await importMissing(['DOI,remarks', '10.1/w,They walked every day']), 0);
});

test("a new study gets the author and year of its name, and Covidence's consensus can be left out", async () => {
  const { review, external, load, importMissing } = await setUp();
  const file = [
    'Study ID,Title,Reviewer Name,dose',
    'de Vries 2017,Naps,Consensus,3',
    'de Vries 2017,Naps,Ada,1',
    'de Vries 2017,Naps,Bén,2',
  ];
  assert.deepEqual(
    [await importMissing(file), await importMissing(file), (await load(file)).refusals![0]!.code],
    [1, 0, 'unmappedReviewer'],
  );
  const [{ authors, year }] = (await body(review.admin.get(`${review.path}/studies?query=naps`))).items;
  assert.deepEqual(
    [authors, year, (await load(file, 'member=Consensus=ignore')).changed, (await external.adopt()).incompleteSessions],
    ['de Vries', 2017, 1, 2],
  );
});

test('records of one title from different databases each keep their own decision', async () => {
  const { load, importMissing } = await setUp();
  const file = ['Title,Journal,Volume,Decision', 'Naps,Sleep,1,yes', 'Naps,Sleep,,no', 'Naps,Sleep,2,no'];
  assert.deepEqual([await importMissing(file), (await load(file)).changed], [3, 3]);
});

test('matching spans the parts of a large file and project', async () => {
  const { load, importMissing } = await setUp();
  const file = ['Title,dose', ...Array.from({ length: 2100 }, (_, i) => `Trial ${i % 1050},${i}`)];
  assert.deepEqual([await importMissing(file), await importMissing(file)], [1050, 0]);
  const { changed, refused } = await load(file, 'dryRun=true');
  assert.deepEqual([changed, refused], [1050, 0]);
});

const ris = (...notes: string[]) => ['TY  - JOUR', 'TI  - Study 0', ...notes.map((note) => `N1  - ${note}`), 'ER  - '];

for (const [name, file, expected] of [
  [
    'Rayyan',
    ris(
      String.raw`RAYYAN-INCLUSION: {"Bén"=>"Maybe"} | USER-NOTES: {"Ada"=>["No vote"], "Bén"=>["A \"pilot\" | small", "Ask"]}`,
    ),
    ['include', true, undefined, 'A "pilot" | small\nAsk', 1],
  ],
  [
    'Rayyan, beside an undecided one,',
    ris('RAYYAN-INCLUSION: {"Bén"=>"Included", "Ada"=>"Undecided"} | USER-NOTES: {"Ada"=>["Ask"]}'),
    ['include', undefined, undefined, undefined, 1],
  ],
  [
    "ASReview's RIS",
    ris(
      'ASReview_relevant',
      String.raw`asreview_note: "n \u2265 5 \ud83d\ude00"`,
      String.raw`asreview_user_name: "B\u00e9n"`,
    ),
    ['include', undefined, undefined, 'n ≥ 5 😀', undefined],
  ],
  [
    "ASReview's RIS without quotes",
    ris('ASReview_relevant', 'asreview_note: 12', 'asreview_user_name: Bén'),
    ['include', undefined, undefined, '12', undefined],
  ],
  [
    "Covidence's list",
    [
      'Title,Reviewer,Notes',
      'Study 0,Bén,Cited By (1)(2): 3; Exclusion reason: Animal study; Bén (2026-01-05 10:00:00)(Select): rats; mice; ',
    ],
    ['exclude', undefined, 'animal', 'Bén (2026-01-05 10:00:00)(Select): rats; mice', undefined],
  ],
  [
    "ASReview's table",
    [
      'title,reviewer,asreview_label,asreview_note,asreview_user_email,asreview_user_name',
      'Study 0,Ada,0,Rats,b@example.org,Bén',
    ],
    ['exclude', undefined, undefined, 'Rats', undefined],
  ],
  [
    'three copies of a record',
    [
      'Title,Reviewer,Decision,Reason,asreview_note',
      'Study 0,Bén,no,,Rats',
      'Study 0,Bén,no,Animal study,Mice',
      'Study 0,Bén,no,,',
    ],
    ['exclude', undefined, 'animal', 'Rats\nMice', undefined],
  ],
] as const)
  test(`a vote from ${name} keeps its author, doubt, reason and notes`, async () => {
    const { review, screening, external, ben, load } = await setUp();
    const { refusals } = await external.load([...file], `reviewer=${ben.id}`);
    assert.deepEqual([refusals![0]!.code, JSON.stringify(refusals).includes('Bén')], ['unmappedReviewer', false]);
    const { notesWithoutDecision } = await load([...file]);
    assert.deepEqual([(await load([...file])).unchanged, (await external.adopt()).decisions], [1, 1]);
    const { decision, unsure, reason, notes } = (await screening.read(ben, review.studies[0]!)).own!;
    assert.deepEqual([decision, unsure, reason, notes, notesWithoutDecision], expected);
    await verified(review);
  });

// The title is merged over all rows, and `participants` over the first two, which are Ada's and Bén's.
test("a workbook's cells are stored as they show, or refused by name", async () => {
  const { review, external, ada, ben, rowsOf } = await setUp();
  const path = external.loadPath(`member=Ada=${ada.id}`, `member=Bén=${ben.id}`);
  const { id, refusals } = await summaryOf(
    review.admin.finish(path, fileOf(readFileSync('tests/fixtures/formatted-cells.xlsx'))),
  );
  assert.deepEqual((await rowsOf(id))[0]!.changes!.map((change) => change.new).sort(), [
    '12:30',
    '2019-03-25',
    '45%',
    '5',
    '60',
    '60',
  ]);
  assert.deepEqual(
    refusals!.map(({ row, column, message }) => [row, column, /45%|merged|its format/.exec(message)?.[0]]),
    [
      [4, 'dose', '45%'],
      [5, 'dose', 'merged'],
      [6, 'begun', 'its format'],
      [7, 'remarks', 'its format'],
    ],
  );
});

/** A workbook whose numbers show two decimal places. A text that starts with `<r>` is a list of runs. */
function workbookOf(rows: (string | number)[][]): Buffer {
  const cell = (value: string | number) =>
    String(value).startsWith('<r>')
      ? `<c t="inlineStr"><is>${value}</is></c>`
      : `<c ${typeof value === 'string' ? 't="str"' : ''}><v>${value}</v></c>`;
  return Buffer.from(
    zipSync({
      'xl/workbook.xml': strToU8('<workbook><sheet name="One" id="a"/></workbook>'),
      'xl/_rels/workbook.xml.rels': strToU8(
        '<R><R Id="a" Type="/worksheet" Target="sheet"/><R Type="/styles" Target="styles"/></R>',
      ),
      'xl/styles': strToU8('<cellXfs><xf numFmtId="2"/></cellXfs>'),
      'xl/sheet': strToU8(
        `<sheetData>${rows.map((row) => `<row>${row.map(cell).join('')}</row>`).join('')}</sheetData>`,
      ),
    }),
  );
}

test('raised and struck-out digits do not join a number, and struck-out text is reported', async () => {
  const { review, external, ada, rowsOf } = await setUp();
  const run = (text: string, font = '') => `<r><rPr>${font}</rPr><t>${text}</t></r>`;
  const corrected = run('12', '<strike/>') + run('15');
  const send = async (path: string, ...rows: string[][]) => {
    const { id, refusals, omissions = [] } = await summaryOf(review.admin.finish(path, fileOf(workbookOf(rows))));
    const value = refusals?.[0]?.column ?? (await rowsOf(id))[0]!.changes![0]!.new;
    return [value, ...omissions.map(({ what, count, firstRow }) => `${count} from ${firstRow}: ${what}`)];
  };
  const load = (cell: string) =>
    send(external.loadPath(`reviewer=${ada.id}`, 'dryRun=true'), ['Title', 'participants'], ['Study 0', cell]);
  const update = (cell: string) =>
    send(`${review.path}/bulk-updates?dryRun=true`, ['studyId', 'volume'], [review.studies[0]!, cell]);

  assert.deepEqual(await load(run('1', '<vertAlign val="superscript"/>') + run('200')), ['participants']);
  assert.deepEqual(await load(corrected), ['15', '1 from 2: Struck-out parts of cells left out']);
  assert.deepEqual(await update(corrected), ['15', '1 from 2: Struck-out parts of cells left out']);
  assert.deepEqual(await load(run('12', '<strike/>')), [
    '12',
    '1 from 2: Cells that are struck out, but were read like the others',
  ]);
});

test("a workbook's decimal places are kept in decimals and text, and do not change a count or code", async () => {
  const { review, external, ada, rowsOf } = await setUp();
  for (const [column, value, expected] of [
    ['dose', 1.5, '1.50'],
    ['remarks', 1.1, '1.10'],
    ['dose', 1.456, '1.456'],
    ['participants', 60, '60'],
    ['randomised', 1, 'true'],
    ['Decision', 0, 'exclude'],
    ['remarks', 1.456, 'unusableColumn'],
    ['External ID', 1.1, 'lostDigits'],
  ] as const) {
    const file = fileOf(
      workbookOf([
        ['Title', column],
        ['Study 0', value],
      ]),
    );
    const { id, refusals } = await summaryOf(
      review.admin.finish(external.loadPath(`reviewer=${ada.id}`, 'dryRun=true'), file),
    );
    assert.equal(refusals?.[0]?.code ?? (await rowsOf(id))[0]!.changes![0]!.new, expected);
  }
});
