// Several reports of one study, review updates, and the flow at an earlier time.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { archive } from './support/archive.js';
import { newKey, type Schemas } from './support/caller.js';
import { Chain } from './support/chain.js';
import { Daemon } from './support/daemon.js';
import { expectFlow, importCsv } from './support/flow.js';
import { approve } from './support/gold.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

/** Remembers flows, and checks later that `asOf` gives each of them again. */
function history(review: Review) {
  const seen: [string, string, Schemas['Flow']][] = [];
  return {
    async expect(counts: Record<string, number>, query = '') {
      const flow = await expectFlow(review, counts, `?${query}`),
        now = Date.now();
      while (Date.now() <= now);
      seen.push([new Date(now).toISOString(), query, flow]);
      return flow;
    },
    async replay() {
      for (const [asOf, query, flow] of seen)
        assert.deepEqual(await expectFlow(review, {}, `?asOf=${asOf}&${query}`), { ...flow, asOf });
    },
  };
}

test('a dismissed suggestion returns on request, or when another record names the trial', async () => {
  const { review } = await Chain.ready(daemon, 1),
    url = `${review.path}/link-suggestions`;
  await review.addStudies([
    { title: 'Trial IRCT20100228003449N27' },
    { title: 'Protocol', abstract: '(IRCT20100228003449N27).' },
  ]);
  const counts = () => body(review.admin.get(url)).then(({ total, dismissed = [] }) => [total, dismissed.length]);
  const [{ id: suggestionId }] = (await body(review.admin.get(url))).items;
  for (const dismissed of [true, false, true]) {
    await body(review.admin.post(`${url}/dismissal`, { suggestionId, dismissed }));
    assert.deepEqual(await counts(), dismissed ? [0, 1] : [1, 0]);
  }
  await review.addStudies([{ title: 'Follow-up of IRCT20100228003449N27' }]);
  assert.deepEqual(await counts(), [1, 0]);
});

test('reports of one trial are offered to every member once they reach a form, until linked or dismissed', async () => {
  const chain = await Chain.ready(daemon, 1),
    { review, ada } = chain;
  await review.addStudies(
    ['Protocol', 'Trial', 'Letter'].map((title, at) => ({ title, abstract: 'NCT01234567', year: 2018 + at })),
  );
  const [, protocol, trial, letter] = review.studies as [string, string, string, string];
  const offers = async (): Promise<Schemas['LinkSuggestion'][]> =>
    (await body(ada.get(`${review.path}/link-offers`))).items;
  const offered = async () => (await offers()).map(({ reports }) => reports.map(({ id }) => id));
  await chain.include(protocol);
  await chain.screen(trial, 'include');
  await chain.screen(letter, 'include');
  assert.deepEqual(await offered(), []);
  await body(chain.fullText.decide(ada, trial, 'include'));
  assert.deepEqual(await offered(), [[protocol, trial]]);
  const suggestionId = (await offers())[0]!.id;
  for (const dismissed of [true, false]) {
    await body(review.admin.post(`${review.path}/link-suggestions/dismissal`, { suggestionId, dismissed }));
    assert.equal((await offers()).length, dismissed ? 0 : 1);
  }
  await body(review.admin.post(`${review.path}/studies/${protocol}/link`, { mainReportId: trial }));
  assert.deepEqual(await offered(), []);
});

test('offers read a bounded number of records, and say so', async () => {
  const review = await Review.ready(daemon, 1);
  const partial = async () => (await body(review.admin.get(`${review.path}/link-offers`))).partial;
  assert.equal(await partial(), undefined);
  for (let at = 0; at < 2000; at += 400)
    await review.addStudies(Array.from({ length: 400 }, (_, i) => ({ customId: `C-${at + i}` })));
  assert.equal(await partial(), true);
});

test('linked reports are screened separately, and extracted and counted as one study', async () => {
  const chain = await Chain.ready(daemon, 1),
    { review, ada, ben } = chain,
    { admin, path } = review,
    flows = history(review);
  await review.addStudies([
    { title: 'Trial', abstract: 'Registered as NCT01234567.', year: 2020 },
    { title: 'Protocol (nct 01234567)', year: 2018 },
    { title: 'Follow-up', abstract: 'NCT012345678' },
    { title: 'Overview', abstract: [7, 1, 2, 3, 4].map((n) => `NCT0123456${n}`).join(', ') },
  ]);
  const [other, main, protocol, followUp] = review.studies as [string, string, string, string];
  const link = (study: string, mainReportId: string, action = 'link') =>
    admin.post(`${path}/studies/${study}/${action}`, { mainReportId });
  const suggested = async () =>
    ((await body(admin.get(`${path}/link-suggestions`))) as Schemas['LinkSuggestionList']).items.map((item) => [
      item.registration,
      ...item.reports.map(({ id }) => id),
    ]);
  const reports = async (person = admin) =>
    ((await body(person.get(`${path}/studies/${followUp}/reports`))) as Schemas['StudyReportList']).items.map(
      (item) => [item.id, item.shouldBeMain ?? false],
    );
  const gold = async (query = '') =>
    (await admin.get(`${path}/forms/${review.form}/exports/answers.csv?gold=true${query}`)).text;
  assert.deepEqual(await suggested(), [['NCT01234567', protocol, main]]);
  await chain.include(protocol);
  for (const person of [ada, ben]) await chain.extract(person, protocol, 'complete');
  await approve(review);
  const { stamp } = await body(link(followUp, protocol));
  assert.equal((await link(protocol, main)).problem.outcome, 'Refused');
  await body(admin.post(`${path}/studies/${protocol}/link`, { mainReportId: main, keepFinalAnswers: false }));
  assert.deepEqual(
    [await suggested(), await reports(), await reports(ada)],
    [
      [],
      [
        [main, false],
        [protocol, true],
        [followUp, false],
      ],
      [
        [main, false],
        [protocol, false],
        [followUp, false],
      ],
    ],
  );
  assert.deepEqual(
    [(await gold()).includes(protocol), (await gold(`&asOf=${stamp}`)).includes(protocol)],
    [false, true],
  );
  assert.match(
    (await flows.expect({ new_studies: 1, new_reports: 1 })).warnings![0]!,
    /main report is not included: 1/,
  );

  for (const study of [main, followUp]) await chain.include(study);
  assert.equal((await flows.expect({ new_studies: 1, new_reports: 3, additional_reports: 2 })).warnings, undefined);
  await ada.refused('StepLocked', 'POST', `${review.session(followUp)}/save`, {
    body: review.body({ randomised: false }),
  });
  assert.equal((await chain.progress()).studies, 1);
  assert.equal((await chain.next(ada)).study, main);
  await body(
    ada.ask('POST', `${path}/studies/${followUp}/files?name=a.pdf`, {
      text: '%PDF-1.4\n%%EOF\n',
      headers: { 'Content-Type': 'application/octet-stream' },
    }),
  );
  const files = async (query: string) => (await body(ben.get(`${path}/studies/${main}/files${query}`))).items.length;
  assert.deepEqual([await files(''), await files('?linked=true')], [0, 1]);
  for (const [study, action, request] of [
    [main, 'link', { mainReportId: main }],
    [other, 'link', { mainReportId: protocol }],
    [protocol, 'link', { mainReportId: other }],
    [other, 'unlink', { mainReportId: main }],
    [protocol, 'merge', { into: other }],
    [main, 'remove', { reason: 'Retracted' }],
  ] as const)
    await admin.refused('Refused', 'POST', `${path}/studies/${study}/${action}`, { body: request });
  for (const action of ['link', 'unlink'])
    await admin.refused('NotFound', 'POST', `${path}/studies/${other}/${action}`, { body: { mainReportId: newKey() } });

  await chain.screen(main, 'exclude');
  await flows.expect({ new_studies: 1, new_reports: 2 });
  await body(link(main, protocol));
  assert.deepEqual(
    [await reports(), (await gold()).includes(protocol)],
    [
      [
        [protocol, false],
        [main, false],
        [followUp, false],
      ],
      true,
    ],
  );
  await body(link(followUp, protocol, 'unlink'));
  await flows.expect({ new_studies: 2, new_reports: 2, additional_reports: 0 });
  assert.equal((await chain.next(ben)).study, followUp);
  await flows.replay();
  await verified(review);
});

test('review.zip lists the links of its time, and has no such file without them', async () => {
  const review = await Review.create(daemon),
    { admin, path } = review;
  await review.addStudies(Array.from({ length: 100 }, (_, n) => ({ title: `Report ${n}` })));
  await review.addStudies([{ title: 'On a later page' }]);
  const main = review.studies[0]!,
    report = review.studies.at(-1)!;
  const { stamp } = await body(admin.post(`${path}/studies/${report}/link`, { mainReportId: main }));
  await body(admin.post(`${path}/studies/${report}/unlink`, { mainReportId: main }));
  assert.deepEqual((await archive(review, '--as-of', `${stamp}`)).cells('links.csv', 'study/id', 'mainReportId'), [
    `${report}|${main}`,
  ]);
  assert.equal((await archive(review)).versioned['links.csv'], undefined);
});

test('an update counts the new searches and carries the previous studies, and asOf repeats every earlier flow', async () => {
  const review = await Review.create(daemon),
    { admin, path } = review,
    ada = await review.member('reviewer'),
    flows = history(review);
  const search = (...numbers: number[]) =>
    importCsv(review, `pmid,title\n${numbers.map((n) => `${n},Study ${n}\n`).join('')}`);
  const id = async (n: number) =>
    ((await body(admin.get(`${path}/studies`))) as Schemas['StudyPage']).items.find((study) => study.pmid === `${n}`)!
      .id;
  const step = (request: object) => body(admin.post(`${path}/prisma/steps`, request));
  const freeze = async (query = '') =>
    `previous=${(await body(admin.post(`${path}/prisma/reports?${query}`, { name: query ? 'Update' : 'Published' }))).id}`;
  await search(1, 2, 3, 4, 4);
  await flows.expect({ database_results: 5 });
  const screening = await Screening.add(review, {
    agreement: { mode: 'single' },
    exclusionReasons: [{ id: 'p', label: 'Population' }],
  });
  async function vote(n: number, decision: string) {
    const study = await id(n),
      { own } = await screening.read(ada, study);
    await body(
      screening.decide(ada, study, decision, {
        ...(own && { baseDecision: own.id }),
        ...(decision === 'exclude' && { reason: 'p' }),
      }),
    );
  }
  for (const n of [1, 2, 3]) await vote(n, n === 3 ? 'exclude' : 'include');
  const duplicates = await step({ kind: 'duplicates', count: 10 });
  await flows.expect({ database_results: 15, 'records_excluded/Population': 1, total_studies: 2 });
  const first = await freeze();
  await flows.expect({ previous_studies: 2, database_results: 1, dbr_awaiting_screening: 1, new_studies: 0 }, first);

  await step({ kind: 'duplicates', count: 11, supersedes: duplicates.id });
  await search(1, 3, 5, 6, 7);
  for (const n of [4, 5, 6, 7]) await vote(n, n === 4 ? 'exclude' : 'include');
  await body(admin.post(`${path}/studies/${await id(6)}/link`, { mainReportId: await id(1) }));
  await flows.expect(
    {
      previous_studies: 2,
      previous_reports: 2,
      database_results: 6,
      duplicates: 2,
      records_excluded: 1,
      new_studies: 2,
      new_reports: 3,
      total_studies: 4,
    },
    first,
  );
  assert.match((await admin.get(`${path}/prisma.svg?${first}`)).text, /Previous studies[^]*\(n = 2\)/);
  const second = await freeze(first);
  await flows.expect({ previous_studies: 4, previous_reports: 5, database_results: 0 }, second);

  const mistake = await search(5, 8);
  const beforeUndo = new Date().toISOString();
  await expectFlow(review, { database_results: 2, duplicates: 1 }, `?${second}`);
  await body(admin.finish(`${path}/imports/${mistake.id}/undo`));
  await body(admin.post(`${path}/studies/${await id(2)}/remove`, { reason: 'Retracted' }));
  await vote(3, 'include');
  await body(admin.finish(`${path}/studies/${await id(7)}/merge`, { body: { into: await id(5) } }));
  const { warnings } = await flows.expect(
    { previous_studies: 4, dropped_studies: 2, previous_reports: 5, database_results: 1, total_studies: 3 },
    second,
  );
  assert.match(warnings!.join(), /4 then, 2 still included.*counted again.*: 1\. Now included: \S/);
  await flows.expect({ total_studies: 3, total_reports: 4 });
  await flows.replay();
  await expectFlow(
    review,
    { database_results: 2, duplicates: 1, dbr_awaiting_screening: 1 },
    `?${second}&asOf=${beforeUndo}`,
  );
  for (const query of [
    'asOf=soon',
    'asOf=2999-01-01',
    `previous=${newKey()}`,
    `${first}&asOf=2020-01-01`,
    `${first}&report=${newKey()}`,
  ])
    await admin.refused('Malformed', 'GET', `${path}/prisma?${query}`);
  await verified(review);
});
