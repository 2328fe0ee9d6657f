import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { External, idle } from './support/adoption.js';
import { contents, fileOf, undoUpdate } from './support/bulk.js';
import { newKey, type Caller, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { approve } from './support/gold.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { Tab } from './support/tab.js';
import { stop, verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

async function setUp(studies = 3) {
  const review = await Review.ready(daemon, studies);
  const screening = await Screening.add(
    review,
    { agreement: { mode: 'dual' }, exclusionReasons: [{ id: 'animal', label: 'Animal study' }] },
    { source: 'external', formId: review.form },
  );
  const ada = await review.member('reviewer'),
    ben = await review.member('reviewer');
  await idle(review);
  return {
    review,
    screening,
    external: new External(review, screening.stage),
    ada,
    ben,
    members: [`member=Ada=${ada.id}`, `member=Ben=${ben.id}`],
  };
}

const sessionOf = (person: Caller, path: string): Promise<Schemas['SessionView']> => body(person.get(path));
const valuesOf = (session: Schemas['SessionView']) =>
  Object.fromEntries(session.answers.map((answer) => [answer.question, answer.value]));

test('the screening columns of an imported file become votes, and reviewers carry on', async () => {
  const { review, screening, external, ada, ben } = await setUp(1),
    { admin, path } = review;
  const file = [
    'Covidence #,Title,DOI,Ada,Ben,Exclusion reason,Colour',
    '#1,Rats,10.1/a,No,No,animal STUDY,red',
    '#2,Mice,,Yes,No,Too small,',
    '#3,People,10.1/c,1,Undecided,,',
  ];
  const columns = [`column=Ada=decision@${ada.id}`, `column=Ben=decision@${ben.id}`];
  await body(admin.finish(`${path}/imports`, fileOf(file.join('\n'))));
  const dry = await external.load(file, ...columns, 'dryRun=true');
  assert.deepEqual(
    [dry.changed, dry.ignoredColumns, (await external.adopt('?dryRun=true')).studies],
    [3, ['Colour'], 0],
  );
  const load = await external.load(file, ...columns);
  assert.equal((await external.load(file, ...columns)).unchanged, 3);
  const progress = () => body(admin.get(`${screening.path}/progress`)),
    loaded = await progress();
  const preview = await external.adopt('?dryRun=true'),
    adoption = await external.adopt();
  assert.deepEqual([adoption.status, adoption.decisions, adoption.unmatchedReasons], ['succeeded', 5, 1]);
  assert.deepEqual(preview.result!.adoption, adoption.result!.adoption);
  assert.equal(loaded.reviewers.length, 2);
  assert.deepEqual((await progress()).reviewers, loaded.reviewers);

  const [rats, mice, people] = await Promise.all(
    [1, 2, 3].map(async (n) => (await body(ben.get(`${path}/external-ids?externalId=%23${n}`))).items[0].studyId),
  );
  const excluded = await screening.read(admin, rats);
  assert.deepEqual(
    [excluded.outcome!.finalResult, excluded.votes![0]!.reason, excluded.votes![0]!.adoptedBy],
    ['Excluded', 'animal', adoption.id],
  );
  assert.equal((await screening.read(ben, mice)).own!.notes, 'Too small');
  assert.deepEqual(
    (await screening.conflicts()).map((conflict) => conflict.studyId),
    [mice],
  );
  await body(screening.decide(ben, people, 'include'));
  assert.equal((await screening.read(admin, people)).outcome!.finalResult, 'Included');

  assert.equal(
    (await admin.refused('Refused', 'POST', external.loadPath(...columns), fileOf(file.join('\n'))))['reason'],
    'ownership',
  );
  assert.equal((await undoUpdate(review, load.id)).refusals![0]!.code, 'stageNotExternal');
  assert.equal((await body(admin.get(`${path}/ownership`))).items[0].operationId, adoption.id);
  while (!(await ben.get(`${path}/inbox`)).text.includes('stageAdopted')); // a background job delivers it
  await verified(review);
});

test('a file in which -1 may mean exclude is refused until its values are mapped', async () => {
  const { review, screening, external, ada } = await setUp(),
    reviewer = `reviewer=${ada.id}`;
  const rows = review.studies.map((study, i) => `${study},${i - 1}`),
    file = ['studyId,Decision', ...rows];
  const refusals = async (...mappings: string[]) =>
    (await external.load(file, reviewer, ...mappings)).refusals?.map((refusal) => refusal.code);
  assert.deepEqual(await refusals(), ['notADecision']);
  assert.deepEqual(await refusals('coding=-1=exclude'), ['notADecision', 'notADecision']);
  assert.equal((await external.load(['studyId,label_included', ...rows], reviewer, 'dryRun=true')).changed, 2);
  for (const mapping of ['1', '1=perhaps', '=include'])
    await review.admin.refused('Malformed', 'POST', external.loadPath(`coding=${mapping}`), fileOf(file.join('\n')));
  for (const twice of [
    ['coding=x=include', 'coding=X=exclude'],
    [`member=Ada=${ada.id}`, `member=ada=${review.admin.id}`],
  ])
    await review.admin.refused('Malformed', 'POST', external.loadPath(...twice), fileOf(file.join('\n')));
  await external.load(file, reviewer, 'coding=-1=exclude', 'coding=0=undecided', 'coding=1=include');
  await external.adopt();
  const votes = await Promise.all(review.studies.map((study) => screening.read(ada, study)));
  assert.deepEqual(
    votes.map((vote) => vote.own?.decision),
    ['exclude', undefined, 'include'],
  );
});

test('values that are also headings do not make a row a second header', async () => {
  const { review, external, ada, ben } = await setUp();
  const columns = [`column=Ada=decision@${ada.id}`, `column=Ben=decision@${ben.id}`];
  assert.equal(
    (await external.load(['Title,Ada,Ben,Final', 'Study 0,Included,Included,included'], ...columns)).changed,
    1,
  );
  const row = `${review.studies[1]},Included,Ada,Ben`.replace(/^\d/, ' $&'); // a leading digit alone marks data
  assert.equal((await external.load(['studyId,Ada,First,Second,Ben', row], ...columns)).changed, 1);
});

const ris = (...records: string[]) =>
  records.map((tags, i) => `TY  - JOUR\nTI  - Study ${i}\nN1  - By,title,included,doi\n${tags}\nER  - \n`);
const rayyanNotes = [
  'Cited by 3 | RAYYAN-INCLUSION: {"Ada"=>"Included", "Ben"=>"Excluded"} | RAYYAN-EXCLUSION-REASONS: animal study | RAYYAN-LABELS: rat',
  'RAYYAN-INCLUSION: {"Cy"=>"Excluded"} | RAYYAN-EXCLUSION-REASONS: animal study | RAYYAN-INCLUSION: {"Ada" => "Maybe", "Ben" => "Excluded"}',
  'Cited by 1',
];

for (const [format, file] of Object.entries({
  RIS: ris(...rayyanNotes.map((note) => `N1  - ${note}`)),
  CSV: ['title,notes', ...rayyanNotes.map((note, i) => `Study ${i},"${note.replaceAll('"', '""')}"`)],
  BibTeX: rayyanNotes.map((note, i) => `@article{k${i}, title={Study ${i}}, note={${note}}}`),
}))
  test(`Rayyan's notes in ${format} become each reviewer's votes`, async () => {
    const { review, screening, external, ada, ben, members } = await setUp();
    assert.deepEqual(
      (await external.load(file, members[0]!, `reviewer=${ada.id}`)).refusals?.map((refusal) => refusal.code),
      ['unmappedReviewer', 'unmappedReviewer'],
    );
    await external.load(file, ...members);
    await external.adopt();
    const votes = await Promise.all(
      [ada, ben].flatMap((person) => review.studies.map((study) => screening.read(person, study))),
    );
    assert.deepEqual(
      votes.map(({ own }) => [own?.decision, own?.reason].join()),
      ['include,', 'include,', ',', 'exclude,animal', 'exclude,', ','],
    );
    await verified(review);
  });

test("ASReview's notes and mapped tags become votes", async () => {
  const { review, screening, external, ada, ben } = await setUp();
  const file = ris(
    'N1  - ASReview_relevant\nC1  - no',
    'N1  - <p>ASReview_irrelevant</p>\nN1  - Why: Animal study',
    'N1  - ASReview_not_seen\nC1  - yes',
  );
  await external.load(file, `reviewer=${ada.id}`, 'column=Why=reason');
  await external.load(file, `column=C1=decision@${ben.id}`);
  await external.adopt();
  const votes = await Promise.all(
    [ada, ben].flatMap((person) => review.studies.map((study) => screening.read(person, study))),
  );
  assert.deepEqual(
    votes.map(({ own }) => [own?.decision, own?.reason].join()),
    ['include,', 'exclude,animal', ',', 'exclude,', ',', 'include,'],
  );
});

test('a notes column is reported as ignored unless a row has a decision in it', async () => {
  const { external, ada } = await setUp();
  const ignored = async (note: string, ...parameters: string[]) =>
    (
      await external.load(
        ['Title,External ID,Notes', `Study 0,a,${note}`, 'Study 1,b,Cited by 3'],
        `reviewer=${ada.id}`,
        ...parameters,
      )
    ).ignoredColumns ?? [];
  assert.deepEqual(await ignored('Ask Ben', 'decision=include'), ['Notes']);
  assert.deepEqual(await ignored('ASReview_relevant'), []);
});

test('a reference file with missing or damaged decisions is refused', async () => {
  const { review, external, members } = await setUp();
  const problem = async (...parameters: string[]) =>
    JSON.stringify(
      await review.admin.refused(
        'ValidationFailed',
        'POST',
        external.loadPath(...parameters),
        fileOf(ris('N1  - Cited by 1').join()),
      ),
    );
  assert.match(await problem(), /The notes hold no decisions/);
  assert.match(await problem('column=C2=decision'), /No record has this mapped tag/);
  const file = [
    ...ris(
      'N1  - RAYYAN-INCLUSION: {"Ada"=>"Included", "Be',
      `N1  - ${'x'.repeat(3e6)}\nN1  - ${'x'.repeat(3e6)} ASReview_relevant`,
    ),
    'TY  - JOUR\nTI  - Study 2',
  ];
  assert.deepEqual(
    (await external.load(file, ...members)).refusals?.map((refusal) => refusal.code),
    ['notADecision', 'fieldTooLong', 'unterminatedRecord'],
  );
});

test('a note of any usual length leaves the decision behind it readable', async () => {
  const { external, ada, members } = await setUp();
  const load = await external.load(
    ris(`N1  - References: ${'x'.repeat(500_000)} | RAYYAN-INCLUSION: {"Ada"=>"Excluded"}`),
    ...members,
  );
  assert.deepEqual(load.reviewers, [{ reviewerId: ada.id, includes: 0, excludes: 1 }]);
});

test("ASReview's label replaces the decisions that it copied from its input", async () => {
  const { external, ada } = await setUp(),
    file = ['record_id,title,included,asreview_label', '0,Study 0,0,1', '1,Study 1,0,1.0', '2,Study 2,0,'];
  const load = (...parameters: string[]) => external.load(file, `reviewer=${ada.id}`, 'dryRun=true', ...parameters);
  const { reviewers, ignoredColumns } = await load();
  assert.deepEqual([reviewers, ignoredColumns], [[{ reviewerId: ada.id, includes: 2, excludes: 0 }], ['included']]);
  assert.deepEqual((await load('column=included=decision')).reviewers, [
    { reviewerId: ada.id, includes: 0, excludes: 3 },
  ]);
});

test("Covidence's lists become votes, and a file without decisions is refused", async () => {
  const { review, screening, external, ada, ben } = await setUp(),
    header = 'Title,Covidence #,Study,Notes,Tags',
    reviewer = `reviewer=${ada.id}`;
  const excluded = 'Study 0,#1,Lund 2020,Exclusion reason: Animal study; Ada (2026-01-05 10:00:00)(Select): rats; ,',
    included = 'Study 1,#2,Moe 2018,,';
  const problem = async (file: string[], ...parameters: string[]) =>
    (
      await review.admin.refused(
        'ValidationFailed',
        'POST',
        external.loadPath(reviewer, ...parameters),
        fileOf(file.join('\n')),
      )
    ).errors![0]!.message;
  assert.match(await problem([header, included]), /no decisions .* columns: Title, Covidence #, Study, Notes, Tags\.$/);
  assert.match(await problem(['Title,record_id,Verdict', 'Study 0,1,yes']), /columns: Title, record_id, Verdict/);
  assert.match(await problem(['Title,External ID,Decision', 'Study 0,1,']), /No column holds a decision/);
  assert.match(await problem([header, excluded, included]), /row or line 3 has none/);
  assert.match(await problem(['Title,Decision', 'Study 0,yes'], 'decision=exclude'), /holds decisions/);
  assert.equal(
    (await external.load([header, excluded], reviewer, 'decision=include')).refusals![0]!.code,
    'notADecision',
  );
  assert.equal(
    (await external.load(['Title,Decision,Reason', 'Study 0,no,#REF!'], reviewer)).refusals![0]!.code,
    'spreadsheetError',
  );
  await external.load([header, excluded], reviewer);
  await external.load([header, included], reviewer, 'decision=include');
  await external.load(['Title', 'Study 2'], reviewer, 'decision=exclude');
  const load = await external.load(
    ris('N1  - Exclusion reason: Animal study; ', 'N1  - x'),
    `reviewer=${ben.id}`,
    'decision=exclude',
  );
  assert.equal(load.changed, 2);
  assert.deepEqual(
    (await external.adopt()).reviewers!.sort((a, b) => b.includes - a.includes),
    [
      { reviewerId: ada.id, includes: 1, excludes: 2 },
      { reviewerId: ben.id, includes: 0, excludes: 2 },
    ],
  );
  const votes = await Promise.all(
    [ada, ben].flatMap((person) => review.studies.map((study) => screening.read(person, study))),
  );
  assert.deepEqual(
    votes.map(({ own }) => [own?.decision, own?.reason].join()),
    ['exclude,animal', 'include,', 'exclude,', 'exclude,animal', 'exclude,', ','],
  );
  await verified(review);
});

test('answers become sessions, and a conflict blocks Complete until the reviewer chooses', async () => {
  const { review, external, ada, ben, members } = await setUp(),
    [study, other] = review.studies;
  await new Tab(review, ada).put({ remarks: 'Typed here' });
  const file = [
    'studyId,Reviewer Name,Was the study randomised?,blinding,N,dose,setting',
    `${study},Ada,Yes,Double,12.0,"1,5",Home; clinic`,
    `${study},ada,TRUE,,NA,,`,
    `${study},Ben,no,,10,,`,
    `${study},Ben,,,11,,`,
    `${other},Ben,,,3,,`,
    `${other},Ben,,,<clear>,,`,
    `${other},Ben,,,4,,`,
  ];
  const load = () => external.load(file, ...members, 'column=N=question:participants');
  const { id } = await load(),
    { items } = await body(review.admin.get(`${review.path}/bulk-updates/${id}/rows`));
  assert.deepEqual(items[1].changes, [
    { field: 'question:participants', stageId: external.stage, reviewerId: ben.id, old: null, new: '4' },
  ]);
  await undoUpdate(review, id);
  assert.equal((await external.adopt('?dryRun=true')).studies, 0);
  await load();
  const adoption = await external.adopt();
  assert.deepEqual([adoption.completedSessions, adoption.incompleteSessions, adoption.conflictedSessions], [1, 2, 1]);
  assert.deepEqual(valuesOf(await sessionOf(ada, review.session())), {
    randomised: true,
    blinding: 'double',
    participants: 12,
    dose: '1.5',
    setting: ['home', 'clinic'],
  });
  assert.match((await ada.get(`${review.session()}/draft`)).text, /Typed here/);

  const { versionId, conflictingAnswers = [] } = await sessionOf(ben, review.session());
  assert.deepEqual(conflictingAnswers.map((answer) => answer.value).sort(), [10, 11]);
  const saved = await body(
    ben.post(`${review.session()}/save`, review.body({ dose: '2' }, { baseVersion: versionId })),
  );
  const request = review.body({}, { stage: external.stage, baseVersion: saved.versionId });
  await ben.refused('ConflictedLegacyAnswer', 'POST', `${review.session()}/complete`, { body: request });
  await body(ben.post(`${review.session()}/complete`, { ...request, answers: [conflictingAnswers[0]] }));
  assert.equal((await sessionOf(ben, review.session())).conflictingAnswers, undefined);
  assert.equal((await body(review.admin.get(`${review.path}/forms/${review.form}/tasks`))).items.length, 1);
  await verified(review);
});

test('moved-in answers wait once for comparison, and the methods say where they came from', async () => {
  const review = await Review.create(daemon);
  await review.addForm({ target: 1 }, [
    { id: 'dose', label: 'Dose', kind: 'decimal' },
    { id: 'remarks', label: 'Remarks', kind: 'text' },
  ]);
  await review.addStudies(['Alder', 'Birch', 'Cedar'].map((title) => ({ title })));
  const ada = await review.member('reviewer');
  const external = await External.ofForm(review);
  await external.load(['title,dose', 'Alder,1', 'Birch,2'], `reviewer=${ada.id}`);
  await external.adopt();
  const { versionId } = await sessionOf(ada, review.session());
  await body(
    ada.post(`${review.session()}/complete`, review.body({ remarks: 'Added here' }, { baseVersion: versionId })),
  );
  await body(ada.post(`${review.session(review.studies[2])}/complete`, review.body({ dose: '4' })));
  const { todo }: Schemas['Overview'] = await body(review.admin.get(`${review.path}/overview?complete=true`));
  assert.deepEqual(
    todo.filter(({ kind }) => kind === 'comparisons').map(({ count }) => count),
    [3],
  );
  await approve(review);
  assert.match(
    (await review.admin.get(`${review.path}/exports/methods.txt`)).text,
    /were extracted by one reviewer \(3 studies\)\. \[For 2 studies, answers were recorded in another tool/,
  );
});

test('a row or a column for each option ticks them all, but other files, lists and single choices conflict', async () => {
  const review = await Review.create(daemon);
  const options = ['pain', 'sleep', 'mood'].map((id) => ({ id, label: id }));
  await review.addForm({ target: 1 }, [
    { id: 'topics', label: 'Topics', kind: 'multichoice', options },
    { id: 'main', label: 'Main', kind: 'choice', options },
  ]);
  await review.addStudies(['Alder', 'Birch', 'Cedar', 'Douglas', 'Elm', 'Fir'].map((title) => ({ title })));
  const ada = await review.member('reviewer');
  const external = await External.ofForm(review);
  const { omissions } = await external.load(
    [
      'title,topics,more,main',
      'Alder,mood,,',
      'Alder,pain,,',
      'Alder,mood,,',
      'Birch,sleep,pain,',
      'Cedar,pain;sleep,,',
      'Cedar,mood,,',
      'Douglas,,,pain',
      'Douglas,,,mood',
      'Elm,pain,,',
      'Fir,pain,sleep,',
      'Fir,<clear>,,',
      'Fir,mood,,',
    ],
    `reviewer=${ada.id}`,
    'column=more=question:topics',
  );
  assert.deepEqual(
    omissions!.map(({ count, firstRow }) => [count, firstRow]),
    [
      [3, 3],
      [4, 4], // without an answer to Main
    ],
  );
  await external.load(['title,topics', 'Elm,sleep'], `reviewer=${ada.id}`);
  await external.adopt();
  const sessions = await Promise.all(review.studies.map((study) => sessionOf(ada, review.session(study))));
  assert.deepEqual(
    sessions.map(({ answers }) => answers[0]?.value),
    [['pain', 'mood'], ['pain', 'sleep'], undefined, undefined, undefined, ['mood']],
  );
  assert.deepEqual(
    sessions.map(({ conflictingAnswers }) => conflictingAnswers?.length ?? 0),
    [0, 0, 2, 2, 2, 0],
  );
  await verified(review);
});

test('an answer that another form shares is never overwritten', async () => {
  const { review, ada } = await setUp(),
    { form } = await review.addForm(),
    external = await External.ofForm(review, form);
  await body(ada.post(`${review.session()}/save`, review.body({ randomised: false, participants: 5 })));
  await external.load(['title,randomised,participants', 'Study 0,no,6'], `reviewer=${ada.id}`);
  await external.adopt();
  const path = review.session(undefined, form),
    session = await sessionOf(ada, path);
  assert.deepEqual(
    [valuesOf(session), session.conflictingAnswers!.map((answer) => answer.value)],
    [{ randomised: false }, [6, 5]],
  );
  await body(
    ada.post(
      `${path}/complete`,
      review.body(
        {},
        { stage: external.stage, baseVersion: session.versionId, withdrawn: [{ question: 'participants' }] },
      ),
    ),
  );
  assert.equal(valuesOf(await sessionOf(ada, review.session()))['participants'], 5);
  await verified(review);
});

test('one row per arm gives unit instances, references, series and split options', async () => {
  const { review, ada } = await setUp();
  const { form } = await review.addForm({ target: 1 }, [
    { id: 'arm', label: 'Arm', kind: 'unit' },
    { id: 'size', label: 'Size', kind: 'integer', unit: 'arm', required: true },
    { id: 'pain', label: 'Pain', kind: 'series', unit: 'arm' },
    { id: 'control', label: 'Control', kind: 'reference', target: 'arm' },
    {
      id: 'site',
      label: 'Site',
      kind: 'multichoice',
      split: true,
      options: [
        { id: 'k', label: 'Knee' },
        { id: 'h', label: 'Hip' },
      ],
    },
  ]);
  const external = await External.ofForm(review, form),
    load = (...rows: string[]) => external.load(['title,arm,size,pain,control,site', ...rows], `reviewer=${ada.id}`);
  assert.equal((await load('Study 0,,10,,,')).refusals![0]!.code, 'unitNotInRow');
  await load('Study 0,Aspirin,10,0 5.5 0.2; 7 3,Placebo,Knee; Hip');
  assert.equal((await external.adopt()).problems![0]!.code, 'brokenReference');
  await load('Study 0,Placebo,9,,,');
  assert.equal((await external.adopt()).completedSessions, 1);
  const session = await sessionOf(ada, review.session(undefined, form));
  const placebo = session.answers.find((answer) => answer.value === 'Placebo')!.path!,
    { control, pain } = valuesOf(session);
  assert.deepEqual(
    [session.answers.length, session.answers.find((answer) => answer.value === 9)!.path, control],
    [8, placebo, [placebo[0]!.element]],
  );
  assert.deepEqual(pain, [
    { time: '0', average: '5.5', error: '0.2' },
    { time: '7', average: '3' },
  ]);
  await verified(review);
});

test('bad rows and mappings name their cause and load nothing', async () => {
  const { review, external, members } = await setUp(),
    header = 'title,reviewer,decision,dose';
  const { refusals } = await external.load(
    [
      header,
      'Study 0,Ada,yes,1',
      'Unknown,Ada,yes,',
      'Study 1,Eve,yes,',
      `Study 1,${newKey()},,1`,
      'Study 1,Ada,perhaps,',
      'Study 1,Ada,,"1,500"',
      'Study 0,Ada,no,',
    ],
    ...members,
  );
  assert.deepEqual(
    refusals!.map(({ row, column = '', code }) => `${row} ${column} ${code}`),
    [
      '3  unmatchedRow',
      '4 reviewer unmappedReviewer',
      '5 reviewerId notActiveMember',
      '6 decision notADecision',
      '7 dose notADecimal',
      '8 decision existingDecision',
    ],
  );
  assert.equal((await external.adopt('?dryRun=true')).studies, 0);
  for (const parameter of ['column=dose', 'column=dose=verdict', 'column=dose=decision@Ada', 'member=Ada'])
    await review.admin.refused('Malformed', 'POST', external.loadPath(parameter), fileOf(header));
  for (const [parameter, message] of [
    ['Vote=decision', /not in the file/],
    ['dose=decision', /same as an earlier/],
    ['dose=question:age', /does not have/],
  ] as const)
    assert.match(
      (await review.admin.refused('ValidationFailed', 'POST', external.loadPath(`column=${parameter}`), fileOf(header)))
        .errors![0]!.message,
      message,
    );
});

test('numbers and dates are read as spreadsheets write them, or refused when ambiguous', async () => {
  const cases = [
    ['dose', '1.5e-03', '0.0015'],
    ['dose', '-1.255E+1', '-12.55'],
    ['dose', '1.250,75', '1250.75'],
    ['dose', '1 250', '1250'],
    ['dose', '0,125', '0.125'],
    ['dose', '1.250', '1.250'],
    ['dose', '1,250,5'],
    ['dose', '1e99'],
    ['dose', '1e'],
    ['dose', '-'],
    ['participants', '1e+05', '100000'],
    ['participants', '1,200', '1200'],
    ['participants', '1.000'],
    ['participants', '1,5'],
    ['begun', '2026/3/1', '2026-03-01'],
    ['begun', '1.3.2026', '2026-03-01'],
    ['begun', '1/3/2026'],
    ['begun', '1.3.26'],
    ...[
      '25 March 2019',
      'Mar. 25th, 2019',
      '25-MAR-2019',
      '25/3/2019',
      '3/25/2019',
      '2019-03-25 00:00:00',
      'Monday, 25th of March 2019',
    ].map((cell) => ['begun', cell, '2019-03-25']),
    ...['March 2019', '25 Mar 19', '31 April 2019', '03-04-2019', '25 March 2019 to 2020'].map((cell) => [
      'begun',
      cell,
    ]),
    ['dose', '45%'],
    ['dose', '−·5', '-0.5'],
  ];
  const { review, external, ada } = await setUp(cases.length),
    header = ['dose', 'participants', 'begun'];
  const lines = cases.map(([question, cell], i) =>
    [review.studies[i], ...header.map((name) => (name === question ? `"${cell}"` : ''))].join(),
  );
  const { id } = await external.load([`studyId,${header.join()}`, ...lines], `reviewer=${ada.id}`);
  const { items }: Schemas['BulkRowPage'] = await body(review.admin.get(`${review.path}/bulk-updates/${id}/rows`));
  assert.deepEqual(
    items.sort((a, b) => a.row - b.row).map((item) => item.changes?.[0]?.new),
    cases.map((row) => row[2]),
  );
});

test('a study takes 2,000 values, and large changes come in short pages', async () => {
  const { review, external } = await setUp(6),
    header = ['title', ...Array<string>(400).fill('externalId')].join();
  const row = (start: number) => ['Study 0', ...Array.from({ length: 400 }, (_, i) => start * 400 + i)].join();
  const { id, refusals } = await external.load([
    header,
    ...[0, 1, 2, 3, 4].map(row),
    ...review.studies.map((_, i) => `Study ${i},x`),
  ]);
  assert.deepEqual(
    refusals!.map((problem) => [problem.row, problem.code]),
    [[7, 'tooManyValues']],
  );
  const { items, next } = await body(review.admin.get(`${review.path}/bulk-updates/${id}/rows`));
  assert.deepEqual([items.length, items[0].changes.length, next === null], [4, 2000, false]);
});

test('a duplicate stands for its primary', async () => {
  const { review, screening, external, ada } = await setUp(),
    {
      admin,
      studies: [primary, duplicate],
    } = review;
  await body(admin.finish(`${review.path}/studies/${duplicate}/merge`, { body: { into: primary } }));
  await external.load(['title,decision', 'Study 1,yes'], `reviewer=${ada.id}`);
  assert.equal((await external.adopt()).decisions, 1);
  assert.equal((await screening.read(ada, primary!)).own!.decision, 'include');
  await verified(review);
});

test('a claim or existing work refuses the whole cutover', async () => {
  const { review, external, ada, ben } = await setUp();
  await external.load(['title,dose', 'Study 0,1', 'Study 1,1', 'Study 2,1'], `reviewer=${ada.id}`);
  await body(ada.post(`${review.session()}/save`, review.body({ dose: '2' })));
  await body(ben.post(`${review.path}/stages/${review.stage}/studies/${review.studies[1]}/claim`, {}));
  const original = await contents(review),
    { status, problems } = await external.adopt();
  assert.deepEqual(
    [status, problems!.map((problem) => problem.code).sort()],
    ['refused', ['existingWork', 'studyClaimed']],
  );
  assert.deepEqual(await contents(review), original);
});

test('a claimed study refuses the cutover as Locked, and its problem is Cancelled', async () => {
  const { review, external, ada, ben } = await setUp();
  await external.load(['title,dose', 'Study 0,1'], `reviewer=${ada.id}`);
  await body(ben.post(`${review.path}/stages/${review.stage}/studies/${review.studies[0]}/claim`, {}));
  const headers = { Prefer: 'wait=30' };
  const { json } = await review.admin.ask('POST', `${review.path}/stages/${external.stage}/adoption`, { headers });
  assert.deepEqual([json.outcome, json.operation.refusal], ['Cancelled', 'Locked']);
  assert.equal(json.operation.result.adoption.problems[0].studyId, review.studies[0]);
});

test('a forced cutover ends only the claims whose slots it fills, and keeps drafts', async () => {
  const { review, external, ada, ben, members } = await setUp(),
    cy = await review.member('reviewer'),
    stage = `${review.path}/stages/${review.stage}`;
  await external.load(
    ['title,reviewer,randomised', 'Study 0,Ada,no', 'Study 0,Ben,no', 'Study 1,Ben,no', 'Study 2,Ben,no'],
    ...members,
  );
  for (const [i, person] of [cy, ben, ada].entries())
    await body(person.post(`${stage}/studies/${review.studies[i]}/claim`, {}));
  await new Tab(review, cy).put({ remarks: 'Typed here' });
  assert.deepEqual([(await external.adopt()).busy, (await external.adopt('?force=true')).status], [3, 'succeeded']);
  const { items } = await body(review.admin.get(`${stage}/claims`));
  assert.deepEqual([items.length, items[0].claims[0].reviewerId], [1, ada.id]);
  assert.match((await cy.get(`${review.session()}/draft`)).text, /Typed here/);
  await body(ada.post(`${review.session(review.studies[2])}/complete`, review.body({ randomised: false })));
  await verified(review);
});

test('a change request cannot put a vote into a completed external stage', async () => {
  const { review, screening, ada } = await setUp();
  assert.equal(
    (await body(review.admin.finish(`${screening.path}/complete`, { body: { force: true } }))).status,
    'succeeded',
  );
  const request = {
    studyId: review.studies[0],
    reason: 'Late',
    change: { decide: { profileVersion: 1, decision: 'include' } },
  };
  assert.equal(
    (await ada.refused('Refused', 'POST', `${screening.path}/change-requests`, { body: request }))['reason'],
    'ownership',
  );
});

test('evidencectl imports, loads and adopts', async () => {
  const {
      review,
      external: { stage },
      ada,
    } = await setUp(1),
    file = `${daemon.control}.csv`,
    token = `${daemon.control}.token`;
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  writeFileSync(file, 'Key;Title;Screener;Vote\nR-7;New;Ada;-1\n;Study 0;Ada;-1\n');
  function ctl(words: string): string {
    const { status, stdout, stderr } = spawnSync(
      `${process.env['EVIDENCED_BIN']}/evidencectl`,
      `adoption ${words} --project ${review.project} --server ${daemon.api} --token-file ${token}`.split(' '),
      { encoding: 'utf8' },
    );
    assert.equal(status, 0, stdout + stderr);
    return stdout;
  }
  ctl(
    `load ${file} --import --add-similar --to-stage ${stage} --column Vote=decision --column Key=externalId --coding -1=exclude --member Ada=${ada.id}`,
  );
  writeFileSync(file, 'Title\nNew\n');
  assert.match(
    ctl(`load ${file} --to-stage ${stage} --decision exclude --reviewer ${ada.id}`),
    new RegExp(`EXCLUDES\\n${ada.id} +0 +1\\n`),
  );
  assert.match(ctl(`cutover ${stage} --dry-run`), new RegExp(`decisions:? +2\\n[^]*${ada.id} +0 +2\\n`));
  assert.ok(!ctl('list').includes(stage));
  await body(ada.post(`${review.path}/stages/${review.stage}/studies/${review.studies[0]}/claim`, {}));
  ctl(`cutover ${stage} --force`);
  assert.ok(ctl('list').includes(stage));
  assert.match(ctl('ids'), /R-7/);
  await stop(daemon);
  await daemon.restart(); // runs the mover at once
  while ((await body(review.admin.get(`${review.path}/external-writes`))).items.length === 0);
  assert.match(ctl('writes'), new RegExp(`load +${review.admin.id}`));
});

test('a cutover that is killed after each step still adopts everything once', async () => {
  const { review, screening, external, members } = await setUp(),
    key = newKey();
  const load = await external.load(
    [
      'studyId,reviewer,decision,randomised',
      ...review.studies.flatMap((id) => [`${id},Ada,yes,no`, `${id},Ben,yes,no`]),
    ],
    ...members,
  );
  assert.equal(load.status, 'succeeded', load.message);
  await stop(daemon);
  // A drain takes two steps. The others: verify, lock, commit, two conversions, release.
  for (const [start, point] of [
    'step-answered:2',
    'step-answered:1',
    'step-answered:1',
    'step-answered:2',
    'step-answered:1',
    'derived:2',
    'step-answered:1',
    'step-answered:1',
  ].entries()) {
    await daemon.restart({ EVIDENCED_CRASH_AT: point }).catch(() => assert.ok(start > 0));
    if (start === 0) await assert.rejects(external.adopt('', key));
    assert.equal(await daemon.ended(), 'SIGKILL');
  }
  await daemon.restart();
  const adoption = await external.adopt('', key);
  assert.deepEqual([adoption.status, adoption.decisions, adoption.completedSessions], ['succeeded', 6, 6]);
  for (const study of await contents(review))
    assert.deepEqual(
      [study.bulkUpdateLock, study.externalDecisions, (await screening.read(review.admin, study.id)).outcome!.includes],
      [undefined, undefined, 2],
    );
  assert.equal((await body(review.admin.get(`${review.path}/forms/${review.form}/tasks`))).items.length, 3);
  await verified(review);
});

test('the audit log omits the names that a load maps to members', async () => {
  const { review, external, ben, members } = await setUp(1);
  await external.load(
    ['title,reviewer,decision,Ben', 'Study 0,Ada,yes,no'],
    ...members,
    `column=Ben=decision@${ben.id}`,
    'dryRun=true',
  );
  const log: Schemas['AuditPage'] = await body(review.admin.get(`${review.path}/audit-log`));
  const entry = log.items.find((item) => item.command === 'LoadExternalData')!;
  assert.doesNotMatch(JSON.stringify(log), /Ada|Ben/);
  assert.deepEqual(JSON.parse(entry.request!), { dryRun: 'true', omitted: ['column', 'member'] });
});
