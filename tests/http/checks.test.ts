// The checks before publishing.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import type { Schemas } from './support/caller.js';
import { Chain } from './support/chain.js';
import { Daemon } from './support/daemon.js';
import { Extraction } from './support/extraction.js';
import { importCsv } from './support/flow.js';
import { pdf, sha256, upload } from './support/full_texts.js';
import { approve, choose, reconcile, start } from './support/gold.js';
import { ctl, dataOf } from './support/integrity.js';
import { find, paper, read } from './support/merging.js';
import { closeScreening, ranked } from './support/ranking.js';
import { cells, complete, exported, flatten, questions } from './support/results.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const single = { agreement: { mode: 'single' } } as const;
const checks = (review: Review, caller = review.admin): Promise<Schemas['ReviewChecks']> =>
  body(caller.get(`${review.path}/checks`));
const ofKind = async (review: Review, kind: string) =>
  (await checks(review)).findings.filter((each) => each.kind === kind);
const open = async (review: Review, caller = review.admin) =>
  (await checks(review, caller)).findings
    .filter(({ accepted }) => !accepted)
    .map(({ kind, studies }) => [kind, ...studies.map(({ title }) => title).sort()].join(' '));

test('doubtful gold is found, and an acceptance lasts until the facts change', async () => {
  const made = await Extraction.done(daemon, 4),
    { review } = made,
    { admin } = review;
  const token = `${dataOf(daemon)}/admin.token`,
    accept = `${review.path}/checks/accept`;
  writeFileSync(token, admin.token, { mode: 0o600 });
  const verb = (status: number, ...words: string[]) =>
    ctl(['checks', ...words, '--project', review.project, '--server', daemon.api, '--token-file', token], status);
  assert.deepEqual(await open(review), ['noGold 0 1 2 3']);
  await approve(review);
  assert.equal(verb(0), 'Open findings: 0.\n');

  await made.change(0, { n: 44 });
  await made.query(1);
  await made.vote(2, 'exclude', made.fullTexts);
  assert.deepEqual(await open(review), ['goldOutdated 0', 'goldQueried 1', 'leftOut 2']);
  assert.match(verb(6), /0 n\.d\..*Open findings: 3/s);
  const ids = (await checks(review)).findings.map(({ id }) => id),
    findingId = ids[0]!;
  await admin.refused('ValidationFailed', 'POST', accept, { body: { findingId, reason: ' ' } });
  const race = await Promise.all(['One', 'Two'].map((reason) => admin.post(accept, { findingId, reason })));
  assert.deepEqual(race.map(({ status }) => status).sort(), [200, 409]);
  assert.equal((await checks(review)).findings[0]!.accepted!.reason, race[0]!.status === 200 ? 'One' : 'Two');
  for (const id of ids.slice(1)) verb(0, 'accept', id, '--reason', 'Intended');
  assert.match(verb(0), /Intended/);

  await made.change(0, { n: 45 });
  await made.query(1);
  assert.deepEqual(await open(review), ['goldOutdated 0', 'goldQueried 1']);
  await reconcile(admin, made.task(0), choose({ n: 40 }));
  assert.match(verb(6), /Participants: the final answer is “40”, but every reviewer says “45”/);
  verb(0, 'reopen', ids[2]!);
  assert.deepEqual(await open(review), ['goldDiffers 0', 'goldQueried 1', 'leftOut 2']);
  await body(admin.post(`${review.path}/checks/reopen`, { findingId }));
  await admin.refused('NotFound', 'POST', `${review.path}/checks/reopen`, { body: { findingId } });
  await verified(review);
});

test('a correction is a finding until it is handed in or discarded', async () => {
  const made = await Extraction.done(daemon, 2),
    {
      review,
      pair: [ada],
    } = made,
    { admin } = review,
    reconciler = await review.member('reconciler');
  const details = async (caller = admin) => (await checks(review, caller)).findings.map(({ detail }) => detail);
  await body(ada.ask('PUT', '/v1/me', { body: { name: 'Ada' } }));
  await approve(review);
  assert.deepEqual(await open(review), []);

  const session = `${made.task(0)}/session`,
    saved = await body(ada.get(session)),
    holder = randomUUID();
  const answers = [
    {
      question: 'n',
      value: 44,
      baseRevision: saved.answers.find(({ question }: { question: string }) => question === 'n').revision,
    },
  ];
  const draft = { stage: review.stage, formVersion: 1, baseVersion: saved.versionId, holder, content: { answers } };
  const type = async (writeSeq: number) =>
    (
      await body(
        ada.ask('PUT', `${session}/draft`, {
          headers: { 'if-match': `"${(await body(ada.get(`${session}/draft`))).etag}"` },
          body: { ...draft, writeSeq },
        }),
      )
    ).etag;
  const discarded = await type(1);
  assert.deepEqual(await open(review), ['unfinishedCorrection 0']);
  await body(ada.ask('DELETE', `${session}/draft`, { body: { holder, etag: discarded } }));
  assert.deepEqual(await open(review), []);
  const etag = await type(2);
  assert.deepEqual(await open(review), ['unfinishedCorrection 0']);
  assert.deepEqual(await details(), ['Ada changed a completed form, and has not chosen Complete or Discard.']);
  assert.match((await details(reconciler)).join(), /^A reviewer changed/);
  await body(
    ada.post(`${session}/save`, {
      stage: review.stage,
      formVersion: 1,
      baseVersion: saved.versionId,
      draft: { etag, holder, writeSeq: 2 },
      answers,
    }),
  );
  assert.deepEqual(await open(review), ['goldOutdated 0']);

  const task = `${made.task(1)}/task`,
    resolution = choose({ n: 40 }),
    ofSecond = async () => (await open(review)).filter((each) => each.endsWith(' 1'));
  const { generation, draftEtag, baseVersion } = (await start(reconciler, made.task(1))).bases;
  assert.deepEqual(await ofSecond(), []);
  await body(reconciler.ask('PUT', `${task}/draft`, { body: { generation, draftEtag, baseVersion, resolution } }));
  await body(reconciler.post(`${task}/release`, { generation }));
  assert.deepEqual(await ofSecond(), ['unfinishedCorrection 1']);
  await body(reconciler.post(`${task}/save`, { ...(await start(reconciler, made.task(1))).bases, resolution }));
  assert.deepEqual(await ofSecond(), ['unfinishedCorrection 1']);
  await reconcile(reconciler, made.task(1), resolution);
  assert.deepEqual(await ofSecond(), ['goldDiffers 1']);
});

/** One study with gold, in which n = 100, and ways to correct it. */
async function correcting() {
  const made = await Extraction.done(daemon, 1),
    {
      review,
      pair: [ada],
    } = made,
    session = `${made.task(0)}/session`,
    holder = randomUUID();
  await body(ada.ask('PUT', '/v1/me', { body: { name: 'Ada' } }));
  await approve(review);
  const saved: Schemas['SessionView'] = await body(ada.get(session)),
    bases = { stage: review.stage, formVersion: 1, baseVersion: saved.versionId };
  const answers = (value: number) => [
    { question: 'n', value, baseRevision: saved.answers.find(({ question }) => question === 'n')!.revision },
  ];
  const type = (value: number, etag: number, writeSeq = 1) =>
    ada.ask('PUT', `${session}/draft`, {
      headers: { 'if-match': `"${etag}"` },
      body: { ...bases, holder, writeSeq, content: { answers: answers(value) } },
    });
  const details = async () => (await ofKind(review, 'unfinishedCorrection')).map(({ detail }) => detail);
  return { made, review, ada, session, saved, holder, bases, answers, type, details };
}

test('a requested correction is said to wait for approval, with or without its draft', async () => {
  const { review, ada, session, saved, holder, bases, answers, type } = await correcting(),
    stage = `${review.path}/stages/${review.stage}`;
  const waits = '1 request is open.',
    details = async () => (await checks(review)).findings.map(({ detail }) => detail);
  await body(review.admin.finish(`${stage}/complete`, { body: {} }));
  const { etag } = await body(type(44, saved.draftEtag!));
  const change = { complete: { ...bases, draft: { etag, holder, writeSeq: 1 }, answers: answers(44) } };
  const { id } = await body(
    ada.post(`${stage}/change-requests`, { studyId: review.studies[0], reason: 'An erratum', change }),
  );
  assert.equal((await body(review.admin.get(`${review.path}/change-requests/${id}`))).sessionId, saved.sessionId);
  assert.deepEqual(await details(), [waits]);
  const later = await body(type(45, etag, 2));
  assert.deepEqual(await details(), ['Ada changed a completed form, and has not chosen Complete or Discard.', waits]);
  await body(ada.ask('DELETE', `${session}/draft`, { body: { holder, etag: later.etag } }));
  assert.deepEqual(await details(), [waits]);
  await body(review.admin.post(`${review.path}/change-requests/${id}/reject`, {}));
  assert.deepEqual(await details(), []);
});

test('a requested change of a vote is a finding, and a further request ends its acceptance', async () => {
  const {
      made: { fullTexts },
      review,
      ada,
    } = await correcting(),
    stage = `${review.path}/stages/${fullTexts.stage}`,
    studyId = review.studies[0]!;
  await body(review.admin.finish(`${stage}/complete`, { body: {} }));
  const decide = { profileVersion: 1, decision: 'exclude', baseDecision: (await fullTexts.read(ada, studyId)).own!.id };
  const request = () =>
    body(ada.post(`${stage}/change-requests`, { studyId, reason: 'Not randomised', change: { decide } }));
  const first = await request(),
    { findings } = await checks(review);
  assert.deepEqual(
    findings.map(({ kind, stageId, studies }) => [kind, stageId, studies]),
    [['changeRequests', fullTexts.stage, []]],
  );
  await body(
    review.admin.post(`${review.path}/checks/accept`, { findingId: findings[0]!.id, reason: 'It was randomised' }),
  );
  assert.deepEqual(await open(review), []);
  await body(review.admin.post(`${review.path}/change-requests/${first.id}/reject`, {}));
  await request();
  assert.deepEqual(await open(review), ['changeRequests']);
});

test('a comparison that a colleague’s Publish overtook is a finding while it has another value', async () => {
  const { made, review, details } = await correcting(),
    other = await review.member('reconciler'),
    task = `${made.task(0)}/task`;
  const { generation, draftEtag, baseVersion } = (await start(other, made.task(0))).bases,
    bases = { generation, baseVersion };
  const typed = await body(
    other.ask('PUT', `${task}/draft`, { body: { ...bases, draftEtag, resolution: choose({ n: 44 }) } }),
  );
  await body(other.post(`${task}/release`, { generation }));
  await reconcile(review.admin, made.task(0), choose({ n: 44 }));
  assert.deepEqual(await details(), []);
  await reconcile(review.admin, made.task(0), choose({}));
  assert.match((await details()).join(), /has other choices set aside in the comparison/);
  await body(other.ask('PUT', `${task}/draft`, { body: { ...bases, draftEtag: typed.draftEtag, resolution: null } }));
  assert.deepEqual(await details(), []);
});

test('completed forms that no longer count are a finding while they are exported', async () => {
  for (const [completed, expected] of [
    ['keepCounted', []],
    ['notCounted', ['0']],
    ['needsUpdating', ['0']],
  ] as const) {
    const made = await Extraction.done(daemon, 3);
    await made.vote(1, 'exclude');
    await made.change(2);
    await made.mapOption({ policy: { completed } });
    assert.deepEqual(
      (await ofKind(made.review, 'uncountedSessions')).flatMap(({ studies }) => studies.map(({ title }) => title)),
      expected,
    );
  }
});

test('a conflict copy with another value is a finding, and its acceptance holds for every caller', async () => {
  const { review, ada, session, type, details } = await correcting(),
    wrongEtag = 99;
  assert.ok((await type(100, wrongEtag)).json.copyId);
  assert.deepEqual(await details(), []);
  const { copyId } = (await type(44, wrongEtag)).json;
  assert.deepEqual(await details(), [
    'Ada has other answers set aside in a completed form, and has not chosen Restore or Discard copy.',
  ]);
  await body(
    review.admin.post(`${review.path}/checks/accept`, {
      findingId: (await checks(review)).findings[0]!.id,
      reason: 'A slip',
    }),
  );
  assert.deepEqual(await open(review, await review.member('reconciler')), []);
  await body(ada.post(`${session}/draft/conflicts/${copyId}/discard`));
  assert.deepEqual(await details(), []);
});

test('a former member’s comparison stays a finding until somebody publishes again', async () => {
  const { made, review, details } = await correcting(),
    leaver = await review.member('reconciler');
  const { generation, draftEtag, baseVersion } = (await start(leaver, made.task(0))).bases;
  await body(
    leaver.ask('PUT', `${made.task(0)}/task/draft`, {
      body: { generation, draftEtag, baseVersion, resolution: choose({ n: 44 }) },
    }),
  );
  await body(leaver.post(`${made.task(0)}/task/release`, { generation }));
  await body(review.admin.post(`${review.path}/members`, { investigatorId: leaver.id, roles: [] }));
  assert.match((await details()).join(), /changed the comparison, and can no longer finalise it/);
  await reconcile(review.admin, made.task(0), choose({}));
  assert.deepEqual(await open(review), []);
});

test('discarding a comparison’s draft can be repeated, needs its etag, and leaves stale choices marked', async () => {
  const {
      made,
      review: { admin },
      details,
    } = await correcting(),
    draft = `${made.task(0)}/task/draft`;
  await reconcile(admin, made.task(0), choose({ n: 40 }));
  await made.change(0, { n: 44 });
  const { generation, draftEtag, baseVersion } = (await start(admin, made.task(0))).bases,
    bases = { generation, draftEtag, baseVersion };
  const typed = await body(admin.ask('PUT', draft, { body: { ...bases, resolution: choose({ n: 41 }) } }));
  await admin.refused('StaleBase', 'PUT', draft, { body: { ...bases, resolution: null } });
  await admin.refused('Malformed', 'PUT', draft, { body: { ...bases, draftEtag: typed.draftEtag } });
  assert.equal((await details()).length, 1);
  const discard = () =>
    body(admin.ask('PUT', draft, { body: { ...bases, draftEtag: typed.draftEtag, resolution: null } }));
  assert.deepEqual(await discard(), await discard());
  const { view } = await start(admin, made.task(0)),
    row = view.rows.find(({ question }) => question === 'n')!;
  assert.deepEqual(
    [await details(), view.draft, view.saved!.answers[0]!.value, row.changed],
    [[], undefined, 40, true],
  );
});

test('screening is checked without showing a blinded caller any vote', async () => {
  const { review, abstracts, fullText, ada, ben } = await Chain.ready(daemon, 1, 'dual'),
    blinded = await review.member('reviewer', 'reconciler');
  await body(abstracts.decide(ada, review.studies[0]!, 'exclude'));
  await review.addStudies(
    ['maybe', 'split', 'waiting', 'sure'].map((title, at) => ({ title, keywords: 'Humans', pmid: `${at + 1}` })),
  );
  const [maybe, split, waiting, sure] = review.studies.slice(-4) as [string, string, string, string];
  for (const study of [maybe, split, waiting, sure])
    await body(abstracts.decide(ada, study, 'include', { unsure: true }));
  for (const person of [ada, ben]) {
    await body(person.ask('PUT', '/v1/me', { body: { name: person === ada ? 'Ada Röß' : 'ada  ross' } }));
    await body(fullText.decide(person, maybe, 'include', { unsure: true }));
    await body(fullText.decide(person, sure, 'include', { unsure: person === ada }));
    await body(fullText.decide(person, split, person === ada ? 'include' : 'exclude'));
  }
  await importCsv(review, 'pmid,title,keywords\n4,sure,Retracted Publication\n', '?source=PubMed&findDuplicates=false');
  assert.deepEqual(await open(review), [
    'retracted sure',
    'onlyMaybes maybe',
    'sameName maybe split sure',
    'duplicatesNotSearched',
    'undecided waiting',
    'conflict split',
    'noGold maybe sure',
  ]);
  const { findings } = await checks(review, blinded);
  await body(fullText.decide(ada, waiting, 'exclude'));
  assert.deepEqual((await checks(review, blinded)).findings, findings);

  const panel = await Screening.add(review, { agreement: { mode: 'majority', reviewers: 3 } });
  for (const person of [ada, ben]) await body(panel.decide(person, waiting, person === ada ? 'include' : 'exclude'));
  assert.match((await ofKind(review, 'flowWarning'))[0]!.detail!, /not put screening in one order/);
  assert.ok((await open(review)).includes('sameName maybe split sure waiting'));
  assert.ok((await open(review, blinded)).includes('sameName maybe split sure'));
});

test('an outcome that one study names differently is a finding', async () => {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  await review.addForm({ target: 1 }, [
    ...questions.slice(2, 5),
    { id: 'outcome', label: 'Outcomes', kind: 'unit', unit: 'arm', measures: 'outcome' },
    { id: 'events', label: 'Events', kind: 'integer', unit: 'outcome', measures: 'events' },
  ]);
  await review.addStudies(['Abbott', 'Berg', 'Chen'].map((name) => ({ title: name, authors: name, year: 2020 })));
  for (const [at, outcome] of ['Death', 'death', 'Mortality'].entries()) {
    assert.deepEqual(await ofKind(review, 'splitAnalysis'), []);
    const instances = [false, true].map((control) => ({
      arm: `${control}`,
      control,
      n: 50,
      outcome: { instances: [{ outcome, events: 3 }] },
    }));
    await complete(review, ada, review.studies[at]!, { arm: { instances } });
    await approve(review);
  }
  assert.deepEqual(
    (await ofKind(review, 'splitAnalysis')).map(({ detail }) => detail),
    ['Death (2 studies); Mortality (1 study)'],
  );
  assert.ok((await open(review)).includes('splitAnalysis Berg Chen'));

  await review.addStudies([{ title: 'Diaz', authors: 'Diaz', year: 2020 }]);
  const outcome = { instances: Array.from({ length: 257 }, (_, at) => ({ outcome: `Harm ${at}`, events: 3 })) };
  await complete(review, ada, review.studies.at(-1)!, {
    arm: { instances: [false, true].map((control) => ({ arm: `${control}`, control, n: 50, outcome })) },
  });
  await approve(review);
  assert.match(
    (await ofKind(review, 'splitAnalysis'))[0]!.detail!,
    /^Only the first 256 were compared.*\(rows: 3\); Death/,
  );
});

test('means in another unit are a finding, but not a unit in capitals', async () => {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  await review.addForm({ target: 1 }, [
    ...questions.slice(2, 5),
    { id: 'scale', label: 'Unit', kind: 'text', measures: 'scale' },
    { id: 'mean', label: 'Stay', kind: 'decimal', unit: 'arm', measures: 'mean' },
    { id: 'sd', label: 'SD', kind: 'decimal', unit: 'arm', measures: 'sd' },
  ]);
  await review.addStudies(['Abbott', 'Berg', 'Chen'].map((name) => ({ title: name, authors: name, year: 2020 })));
  for (const [at, scale] of ['days', ' Days ', 'weeks'].entries()) {
    assert.deepEqual(await ofKind(review, 'splitAnalysis'), []);
    const instances = [false, true].map((control) => ({ arm: `${control}`, control, n: 50, mean: '3', sd: '2' }));
    await complete(review, ada, review.studies[at]!, { scale, arm: { instances } });
    await approve(review);
  }
  assert.deepEqual(
    (await ofKind(review, 'splitAnalysis')).map(({ detail }) => detail),
    ['Stay, in days (2 studies); Stay, in weeks (1 study)'],
  );
});

test('two extractors of one name are a finding, for administrators only', async () => {
  const review = await Review.create(daemon);
  await review.addForm({ target: 2 }, [{ id: 'n', label: 'Participants', kind: 'integer' }]);
  await review.addStudies([{ title: 'twice' }]);
  for (const person of [await review.member('reviewer'), await review.member('reviewer')]) {
    await body(person.ask('PUT', '/v1/me', { body: { name: 'Ada Roy' } }));
    await body(person.post(`${review.session(review.studies[0])}/complete`, review.body({ n: 40 })));
  }
  assert.deepEqual(
    (await ofKind(review, 'sameName')).map(({ detail }) => detail),
    ['Two members named “Ada Roy” both completed a form.'],
  );
  assert.ok(!(await open(review, await review.member('reconciler'))).includes('sameName twice'));
});

test('numbers are compared with their quotes, and left-out results are findings, over several pages', async () => {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  await review.addForm({ target: 1 }, questions);
  await review.addStudies(Array.from({ length: 130 }, (_, at) => ({ title: `${at}` })));
  const quotes = [{ sha256: 'a'.repeat(64), page: 1, text: 'Three of 138 died' }];
  for (const [at, study] of review.studies.slice(0, 21).entries()) {
    const arms = [
      { arm: 'Drug', control: false, ...(at > 0 && { n: 138 }), deaths: at === 0 ? 83 : 3 },
      { arm: 'Placebo', control: true, n: 138, deaths: 3 },
    ];
    const answers = flatten({ blinding: 'a', overall: 'a', arm: { instances: arms } }).map((answer) => ({
      ...answer,
      quotes,
    }));
    await body(ada.post(`${review.session(study)}/complete`, review.body({}, { answers })));
  }
  await approve(review);
  const { findings } = await checks(review);
  assert.deepEqual(
    findings.map(({ kind, studyCount, studies }) => `${kind} ${studyCount} ${studies.length}`),
    [
      'notInQuote 1 1',
      ...Array(21).fill('unknownQuotedFile 1 1'),
      ...Array(19).fill('likelySlip 1 1'),
      'flowMismatch 130 100',
      'duplicatesNotSearched 0 0',
      'undecided 130 100',
      'noGold 109 100',
      'leftOut 1 1',
    ],
  );
  assert.equal(findings[0]!.detail, 'Deaths, Drug: 83 is not in “Three of 138 died”');
  assert.equal(cells(await exported(review, 'left-out.csv'), 'reason').length, 110);
  for (const name of ['effects', 'left-out', 'risk-of-bias', 'results-codebook'])
    assert.match(await exported(review, `${name}.xlsx`), /^PK/);
});

test('a quote of a file that the study never had is found, but not one of a linked report’s or a deleted file', async () => {
  const review = await Review.ready(daemon, 3, { target: 1 });
  const [main, linked, other] = review.studies as [string, string, string];
  const [own, further] = [pdf(), pdf()];
  const quotes = [own, further].map((file, at) => ({ sha256: sha256(file), page: 998 + at, text: 'Randomised' }));
  const answers = flatten({ randomised: false }).map((answer) => ({ ...answer, quotes }));
  const unknown = async () =>
    (await checks(review)).findings.flatMap(({ kind, detail }) =>
      kind === 'unknownQuotedFile' ? detail!.match(/\d+/) : [],
    );
  await body((await review.member('reviewer')).post(`${review.session(main)}/complete`, review.body({}, { answers })));
  await approve(review);
  await body(upload(review, review.admin, other, own, 'name=a.pdf'));
  assert.deepEqual((await unknown()).sort(), ['998', '999']);

  const { id } = await body(upload(review, review.admin, main, own, 'name=a.pdf'));
  await body(upload(review, review.admin, linked, further, 'name=b.pdf'));
  assert.deepEqual(await unknown(), ['999']);
  await body(review.admin.post(`${review.path}/studies/${linked}/link`, { mainReportId: main }));
  await body(review.admin.ask('DELETE', `${review.path}/files/${id}`));
  assert.deepEqual(await unknown(), []);
});

test('an unchecked pair and a forced stop are found', async () => {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  const screening = await Screening.add(review, single, { order: 'priority' });
  await review.addStudies([paper(1), { ...paper(1), year: 2016 }, paper(2)]);
  await find(review);
  assert.deepEqual(
    (await ofKind(review, 'duplicates'))[0]!.studies.map(({ id }) => id).sort(),
    review.studies.slice(0, 2).sort(),
  );
  await body(
    review.admin.post(`${review.path}/duplicates/${(await read(review, 'duplicates')).items[0].id}/reject`, {}),
  );
  await body(screening.decide(ada, review.studies[2]!, 'include'));
  await ranked(screening);
  await closeScreening(screening, { baseVersion: 1, force: true });
  assert.deepEqual(await open(review), ['stopUnsupported']);
});

test('a label names the same paper in every export and in the checks', async () => {
  const chain = await Chain.ready(daemon, 1),
    { review, fullText, ada, ben } = chain;
  for (const title of ['kept', 'early', 'late']) await review.addStudies([{ title, authors: 'Lee A', year: 2020 }]);
  const [, early, late] = review.studies.slice(-3);
  for (const study of review.studies.slice(-3)) await chain.include(study);
  for (const person of [ada, ben]) await chain.extract(person, late!, 'complete');
  await approve(review);
  for (const study of [early!, late!])
    await body(fullText.decide(ada, study, 'exclude', { baseDecision: (await fullText.read(ada, study)).own!.id }));
  assert.deepEqual(
    cells((await review.admin.get(`${review.path}/exports/excluded-studies.csv`)).text, 'Study', 'Title'),
    ['Lee 2020b|early', 'Lee 2020c|late'],
  );
  assert.deepEqual(cells(await exported(review, 'left-out.csv'), 'study', 'reason'), [
    'Lee 2020|noGold',
    'Lee 2020c|notIncluded',
  ]);
  assert.deepEqual((await ofKind(review, 'leftOut'))[0]!.studies, [{ id: late, label: 'Lee 2020c', title: 'late' }]);
});
