// The lists of included and excluded studies, the table of characteristics, the methods, and readable headings.
import assert from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import type { Caller, Schemas } from './support/caller.js';
import { Chain } from './support/chain.js';
import { parseCsv } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { Extraction } from './support/extraction.js';
import { expectFlow, importCsv } from './support/flow.js';
import { approve } from './support/gold.js';
import { ctl, dataOf } from './support/integrity.js';
import { merge, split } from './support/merging.js';
import { posted, read, settled } from './support/publishing.js';
import { ranked } from './support/ranking.js';
import { cells, exported } from './support/results.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const files = ['included-studies.csv', 'included-studies.ris', 'excluded-studies.csv', 'methods.txt'];
const single = { agreement: { mode: 'single' } } as const;

async function file(review: Review, name: string, query = '', caller: Caller = review.admin): Promise<string> {
  const reply = caller.get(`${review.path}/exports/${name}${query}`);
  await body(reply);
  return (await reply).text;
}
const all = (review: Review, query = '') => Promise.all(files.map((name) => file(review, name, query)));
const included = async (review: Review) => cells(await file(review, 'included-studies.csv'), 'Study');
const excluded = async (review: Review) =>
  cells(await file(review, 'excluded-studies.csv'), 'Study', 'Reason for exclusion', 'Reports');
const methods = (review: Review) => file(review, 'methods.txt');
const now = async (review: Review) => `?asOf=${JSON.parse(await exported(review, 'manifest.json')).cut.asOf}`;

function asAdmin(review: Review, ...words: string[]): string {
  const token = `${dataOf(daemon)}.token`;
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  try {
    return ctl(['export', ...words, '--project', review.project, '--server', daemon.api, '--token-file', token]);
  } finally {
    rmSync(token);
  }
}

test('the lists and the methods agree with the flow, and earlier ones outlast every change', async () => {
  const review = await Review.create(daemon),
    { admin, path } = review;
  const [ada, ben] = [await review.member('reviewer'), await review.member('reviewer')];
  const authors = ['Lee A', 'Lee B', 'Moss C', '=Hart D', 'Roy E', 'Zorn F', 'Abe G'];
  await importCsv(
    review,
    `pmid,title,authors,year\n${authors.map((name, at) => `${at + 1},Study ${at},${name},2020\n`).join('')}`,
    '?source=Embase',
  );
  await importCsv(review, 'pmid,title\n1,Study 0\n', '?source=ICTRP&sourceType=register');
  const { items }: Schemas['StudyPage'] = await read(review, '/studies'),
    id = (at: number) => items.find(({ pmid }) => pmid === `${at + 1}`)!.id;
  const abstracts = await Screening.add(review, single),
    exclusionReasons = [
      { id: 'p', label: 'Population' },
      { id: 'd', label: '@Design' },
    ];
  const texts = await Screening.add(
    review,
    { agreement: { mode: 'dual' }, exclusionReasons },
    { requiresInclude: abstracts.profile },
  );
  for (const at of authors.keys()) await body(abstracts.decide(ada, id(at), at === 6 ? 'exclude' : 'include'));
  for (const [at, reasons] of [['', ''], ['', ''], ['d', 'p'], ['', 'p'], ['', ''], ['p']].entries())
    for (const [who, reason] of reasons.entries())
      await body(texts.decide([ada, ben][who]!, id(at), reason ? 'exclude' : 'include', reason ? { reason } : {}));
  await body(texts.adjudicate(admin, (await texts.conflicts())[0]!, 'exclude', { reason: 'd' }));
  const step = await body(
    admin.post(`${path}/prisma/steps`, { kind: 'excluded', count: 3, source: 'Embase', reason: 'Population' }),
  );
  await posted(admin, `${path}/studies/${id(4)}/remove`, { reason: 'Retracted' });
  await review.addForm({ target: 1 }, [{ id: 'n', label: 'Size', kind: 'integer' }]);

  await expectFlow(review, {
    new_reports: 2,
    dbr_excluded: 6,
    'dbr_excluded/Population': 4,
    'dbr_excluded/@Design': 1,
    'dbr_excluded/Retracted': 1,
  });
  assert.deepEqual(await included(review), ['Lee 2020a', 'Lee 2020b']);
  assert.deepEqual(await excluded(review), [
    "'=Hart 2020|'@Design|1",
    'Moss 2020|Population|1',
    'Roy 2020|Retracted|1',
    '[Excluded elsewhere: add the references]|Population|3',
  ]);
  assert.deepEqual((await file(review, 'included-studies.ris')).match(/(?<=TI {2}- ).*/g)!.sort(), [
    'Study 0',
    'Study 1',
  ]);
  const paragraphs = (await methods(review)).split('\n\n');
  const first = paragraphs.indexOf('Information sources and searches') + 1;
  assert.deepEqual(paragraphs.slice(first, first + 4), [
    'Records were identified from Embase (n = 10) and ICTRP (n = 1). ' +
      '[Add the date on which each source was last searched, and its search strategy.] Duplicates were removed (n = 1).',
    'Selection process',
    'Titles and abstracts were screened by one reviewer (7 records).',
    // 3 of 4 agree, and chance gives 1/2.
    'Full texts were assessed by two reviewers (5 reports). Where reviewers voted independently (4 reports), ' +
      "their initial agreement was 75.0% (Cohen's kappa = 0.50). Disagreements were settled by a person who had not voted (1 report).",
  ]);
  assert.equal((await read(review, `/profiles/${texts.profile}/agreement`)).pairs[0].cohenKappa, '0.500000');
  assert.match(
    paragraphs[first + 4]!,
    /screened elsewhere \(n = 3\).*removed after screening began \(n = 1\)\. The agreement leaves them out.*await a decision \(n = 1\)/,
  );

  const earlier = await now(review),
    bytes = await all(review);
  assert.deepEqual(
    [
      asAdmin(review, 'included'),
      asAdmin(review, 'included', '--ris'),
      asAdmin(review, 'excluded'),
      asAdmin(review, 'methods'),
    ],
    bytes,
  );
  for (const name of ['included-studies.xlsx', 'excluded-studies.xlsx']) assert.match(await file(review, name), /^PK/);

  // Nothing shows which way the one vote on the last full text went.
  const blinded = await review.member('reviewer', 'reconciler');
  const seen = () => Promise.all(files.map((name) => file(review, name, '', blinded)));
  const beforeCorrection = await seen();
  await body(texts.decide(ada, id(5), 'include', { baseDecision: (await texts.read(ada, id(5))).own!.id }));
  assert.deepEqual(await seen(), beforeCorrection);

  await body(abstracts.decide(ada, id(2), 'exclude', { baseDecision: (await abstracts.read(ada, id(2))).own!.id }));
  await posted(admin, `${path}/studies/${id(4)}/restore`, {});
  await body(admin.post(`${path}/prisma/steps`, { kind: 'excluded', count: 0, supersedes: step.id }));
  await merge(review, id(1), id(0));
  await expectFlow(review, { new_reports: 2, dbr_excluded: 1 });
  assert.deepEqual(
    [await included(review), await excluded(review)],
    [['Lee 2020', 'Roy 2020'], ["'=Hart 2020|'@Design|1"]],
  );
  assert.deepEqual(await all(review, earlier), bytes);
  await split(review, id(1));
  await body(ada.post(`${path}/studies/${id(4)}/retrieval`, { status: 'notRetrieved' }));
  await posted(admin, `${path}/members`, { investigatorId: ben.id, roles: ['observer'] });
  assert.deepEqual(await included(review), ['Lee 2020a', 'Lee 2020b']);

  const profile = `/profiles/${texts.profile}`;
  const draft = await posted(admin, `${path}${profile}/draft`, {
    baseVersion: (await read(review, profile)).version,
    definition: single,
  });
  await posted(admin, `${path}${profile}/publications`, {
    baseVersion: draft.version,
    policy: { completed: 'notCounted' },
  });
  await settled(review);
  await importCsv(review, 'pmid,title\n99,Late\n', '?source=Scopus');
  assert.deepEqual([await included(review), await excluded(review)], [[], []]);
  assert.match(await methods(review), /Scopus \(n = 1\).*Full texts were assessed \[no decision is final yet\]/s);
  await Screening.add(review, single);
  assert.match((await admin.refused('Malformed', 'GET', `${path}/exports/methods.txt`)).detail, /one order/);
  assert.match(asAdmin(review, 'methods', '--screening', abstracts.profile), /screened by one reviewer \(7 records\)/);
  assert.deepEqual(await all(review, earlier), bytes);
});

test('a form gives the table of characteristics, its sentences and readable headings', async () => {
  const made = await Extraction.done(daemon, 3),
    { review } = made;
  await made.vote(2, 'exclude');
  await approve(review);
  await made.vote(2, 'include');
  assert.deepEqual(
    parseCsv(await exported(review, 'characteristics.csv')).map((row) => row.join()),
    [
      'Study,Participants,Design,To check,Study id',
      ...['0 n.d.,100,rct,', '1 n.d.,100,rct,', '2 n.d.,,,The study has no final answers yet.'].map(
        (row, at) => `${row},${review.studies[at]}`,
      ),
    ],
  );
  assert.equal(
    asAdmin(review, 'characteristics', '--form', review.form),
    await exported(review, 'characteristics.csv'),
  );
  assert.match(await exported(review, 'characteristics.xlsx'), /^PK/);
  assert.match(
    await methods(review),
    /from \[name the source\] \(n = 3\).*Data were extracted by two reviewers \(2 studies\).*no final answers yet \(n = 1\)/s,
  );

  const [plain, readable] = [
    parseCsv(await made.file('answers.csv')),
    parseCsv(await made.file('answers.csv', '&readable=true')),
  ];
  assert.deepEqual(readable.slice(1), plain.slice(1));
  assert.ok(readable[0]!.includes('Participants'));
  for (const table of [
    await made.file('series.csv', '&readable=true'),
    await made.file('answers.csv', '&readable=true'),
    asAdmin(review, 'decisions', '--readable', '--names'),
    asAdmin(review, 'screening', '--readable'),
  ])
    assert.deepEqual(
      parseCsv(table)[0]!.filter((name) => /^[a-z]+(\/|[A-Z]|$)|\//.test(name)),
      [],
    );
});

test('linked reports are listed under their study, and an update lists and describes only its own screening', async () => {
  const chain = await Chain.ready(daemon, 1),
    { review, ada, ben } = chain,
    { admin, path } = review;
  const search = (source: string, ...names: string[]) =>
    importCsv(
      review,
      `pmid,title,authors,year\n${names.map((name) => `${name.charCodeAt(0)},${name},${name} A,2020\n`).join('')}`,
      `?source=${source}`,
    );
  const id = async (name: string) =>
    ((await read(review, '/studies')) as Schemas['StudyPage']).items.find(({ title }) => title === name)!.id;
  const step = (request: object) =>
    body(admin.post(`${path}/prisma/steps`, { kind: 'excluded', source: 'Embase', ...request }));
  async function exclude(name: string) {
    await chain.screen(await id(name), 'include');
    await body(chain.fullText.decide(ada, await id(name), 'exclude'));
  }
  await chain.screen(review.studies[0]!, 'exclude');
  await search('Embase', 'Abe', 'Moss', 'Old', 'Wait', 'Zorn');
  for (const name of ['Abe', 'Moss', 'Zorn']) await chain.include(await id(name));
  await exclude('Old');
  for (const person of [ada, ben]) await chain.extract(person, await id('Abe'), 'complete');
  await approve(review);
  const unlinked = await now(review),
    reports = async (query = '') =>
      cells(await file(review, 'included-studies.csv', query), 'Study', 'Report', 'Title');
  await body(
    admin.post(`${path}/studies/${await id('Abe')}/link`, { mainReportId: await id('Zorn'), keepFinalAnswers: false }),
  );
  await expectFlow(review, { total_studies: 2, total_reports: 3 });
  assert.deepEqual(await reports(), ['Moss 2020|Main|Moss', 'Zorn 2020|Main|Zorn', 'Zorn 2020|Additional|Abe']);
  assert.deepEqual(await reports(unlinked), ['Abe 2020|Main|Abe', 'Moss 2020|Main|Moss', 'Zorn 2020|Main|Zorn']);
  assert.deepEqual(cells(await exported(review, 'characteristics.csv'), 'Study'), ['Moss 2020', 'Zorn 2020']);
  assert.deepEqual(cells(await exported(review, 'left-out.csv'), 'study', 'reason'), [
    'Abe 2020|linked',
    'Moss 2020|noGold',
    'Zorn 2020|noGold',
  ]);
  assert.match(await methods(review), /We treated multiple reports of the same study as one study/);

  const old = await step({ count: 5 }),
    previous = (await body(admin.post(`${path}/prisma/reports`, { name: 'Published' }))).id,
    update = `?previous=${previous}`;
  await search('Scopus', 'Old', 'New', 'Fresh');
  await step({ count: 6, supersedes: old.id });
  await step({ count: 2, source: 'Scopus' });
  for (const name of ['Wait', 'New']) await exclude(name);
  await chain.include(await id('Fresh'));
  await expectFlow(
    review,
    {
      previous_studies: 2,
      duplicates: 1,
      dbr_excluded: 4,
      dbr_included: 1,
      'database_results/Scopus': 5,
      'database_results/Embase': 1,
    },
    update,
  );
  const exclusions = await file(review, 'excluded-studies.csv', update),
    text = await file(review, 'methods.txt', update);
  assert.deepEqual(cells(exclusions, 'Title', 'Reports'), ['New|1', 'Wait|1', '|2']);
  assert.match(text, /\nThis review updates .* Scopus \(n = 5\) and Embase \(n = 1\)\. .*carried over .* \(n = 2\)/);
  assert.match(
    text,
    /screened by one reviewer \(3 records\).*assessed by one reviewer \(3 reports\).*screened elsewhere \(n = 2\)/s,
  );
  assert.deepEqual(
    [asAdmin(review, 'excluded', '--previous', previous), asAdmin(review, 'methods', '--previous', previous)],
    [exclusions, text],
  );
  assert.deepEqual(cells(await file(review, 'excluded-studies.csv'), 'Title', 'Reports'), [
    'New|1',
    'Old|1',
    'Wait|1',
    '|6',
    '|2',
  ]);
  for (const name of ['excluded-studies.xlsx', 'methods.txt'])
    for (const query of [`?previous=${review.form}`, `${unlinked}&previous=${previous}`])
      assert.equal((await admin.refused('Malformed', 'GET', `${path}/exports/${name}${query}`)).parameter, 'previous');
});

test('import undo, the completion and deletion of stages, and blinding leave the exports as they were', async () => {
  const made = await Extraction.done(daemon, 2),
    {
      review,
      pair: [ada, ben],
    } = made,
    { admin, path } = review;
  const names = [
    ...files.map((name) => `exports/${name}`),
    ...['results.csv', 'left-out.csv', 'characteristics.csv'].map((name) => `forms/${review.form}/exports/${name}`),
  ];
  const everything = (query = '', caller = admin) =>
    Promise.all(
      names.map(async (name) => {
        const reply = caller.get(`${path}/${name}${query}`);
        await body(reply);
        return (await reply).text;
      }),
    );
  const finished = async (route: string, request?: object) =>
    assert.equal((await body(admin.finish(route, { body: request }))).status, 'succeeded');
  await approve(review);
  const bytes = await everything();

  const mistake = await importCsv(review, 'title\nBy mistake\n', '?source=Scopus');
  const imported = await everything(),
    beforeUndo = Date.now();
  while (Date.now() <= beforeUndo);
  assert.match(imported[3]!, /Scopus \(n = 1\)/);
  await finished(`${path}/imports/${mistake.id}/undo`);
  assert.deepEqual(
    [await everything(), await everything(`?asOf=${new Date(beforeUndo).toISOString()}`)],
    [bytes, imported],
  );

  // Answers that are not final are in no file, so a reconciler who also extracts learns nothing from them.
  const blinded = await review.member('reviewer', 'reconciler');
  await review.addStudies([{ title: 'Late' }]);
  for (const screening of [made.abstracts, made.fullTexts]) await made.vote(2, 'include', screening);
  const late = await everything();
  for (const person of [ada, ben]) {
    await body(person.post(`${review.session(review.studies[2]!)}/complete`, review.body({ n: 77, design: 'rct' })));
    assert.deepEqual(await everything('', blinded), late);
  }
  for (const name of names) await ada.refused('Refused', 'GET', `${path}/${name}`);
  await approve(review);
  await made.vote(1, 'exclude');
  const final = await everything();

  const { id: stage } = await posted(admin, `${path}/stages`, {
    name: 'Every study',
    formId: review.form,
    clear: ['requiresInclude'],
  });
  await settled(review);
  const during = await now(review),
    widened = await everything();
  assert.deepEqual(
    [final, widened].map((texts) => cells(texts.at(-1)!, 'Study').length),
    [2, 2],
    'the excluded study stays out',
  );
  assert.equal(
    (await body(admin.ask('DELETE', `${path}/stages/${stage}`, { headers: { Prefer: 'wait=30' } }))).status,
    'succeeded',
  );
  assert.deepEqual([await everything(), await everything(during)], [final, widened]);
  for (const each of [made.abstracts.stage, made.fullTexts.stage, review.stage])
    await finished(`${path}/stages/${each}/complete`, {});
  assert.deepEqual(await everything(), final);
});

test('the methods span pages of studies, and do not call hand-picked studies priority screening', async () => {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  await review.addStudies(Array.from({ length: 120 }, (_, at) => ({ customId: `${at}`, title: `Trial ${at}` })));
  const screening = await Screening.add(review, single, { order: 'priority' });
  for (const at of [0, 60, 119]) await body(screening.decide(ada, review.studies[at]!, 'include'));
  await ranked(screening);
  assert.deepEqual(await included(review), ['0 n.d.', '119 n.d.', '60 n.d.']);
  assert.match(await methods(review), /\(n = 120\).*one reviewer \(3 records\)\.\n.*await a decision \(n = 117\)/s);
});
