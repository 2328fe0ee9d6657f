// Merging, splitting and removing studies, and the duplicate queue.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { fileOf } from './support/bulk.js';
import { newKey, type Caller, type Schemas } from './support/caller.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { expectFlow, importCsv } from './support/flow.js';
import { choose, reconcile, start, taskPath } from './support/gold.js';
import { setRolesOnPurpose } from './support/members.js';
import { answers, find, merge, operate, paper, read, split } from './support/merging.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { Tab } from './support/tab.js';
import { stop, verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

async function team() {
  const review = await Review.ready(daemon, 3),
    [a, b, c] = review.studies as [string, string, string];
  const submit = (person: Caller, study: string, participants: number, kind = 'complete') =>
    body(person.post(`${review.session(study)}/${kind}`, review.body({ randomised: false, participants })));
  const refused = async (outcome: string, path: string, request: object = {}) =>
    String(
      (await review.admin.refused(outcome, 'POST', `${review.path}/studies/${path}`, { body: request }))['detail'],
    );
  return {
    review,
    a,
    b,
    c,
    submit,
    refused,
    ada: await review.member('reviewer'),
    ben: await review.member('reviewer'),
  };
}
const exported = async (review: Review) =>
  parseRecords(await answers(review))
    .map((row) => `${row['study/title']}: ${row['participants']}`)
    .sort();
const queue = async (review: Review): Promise<Schemas['DuplicateView'][]> => (await read(review, 'duplicates')).items;

test('a reviewer counts once through a chain of merges, and splitting restores the exports', async () => {
  const { review, a, b, c, ada, ben, submit, refused } = await team();
  const [chosen, superseded, last] = [await submit(ada, a, 1), await submit(ada, b, 2), await submit(ben, c, 3)];
  const state = async () => [
    await answers(review),
    (await review.admin.get(`${review.path}/exports/references.csv`)).text,
    await read(review, `forms/${review.form}/tasks`),
  ];
  const original = await state();
  await merge(review, c, b);
  await merge(review, b, a, { reason: 'One trial' });
  assert.deepEqual(await exported(review), ['Study 0: 1', 'Study 0: 3']);
  assert.deepEqual(
    (await read(review, 'studies')).items.map((study: Schemas['StudyView']) => [
      study.aliases,
      study.forms[0]!.completed,
    ]),
    [[[b, c], 2]],
  );
  assert.equal((await read(review, `studies/${b}`)).removed.mergedInto, a);
  const [event] = (await read(review, `studies/${b}/lifecycle`)).items;
  assert.deepEqual(
    [event.kind, event.reason, event.actorId, event.resolutions],
    [
      'merged',
      'One trial',
      review.admin.id,
      [{ scopeId: review.form, reviewerId: ada.id, chosenId: chosen.sessionId, supersededId: superseded.sessionId }],
    ],
  );
  await verified(review);
  assert.match(await refused('Refused', `${c}/split`), /Split or restore that study first/);
  assert.match(await refused('Refused', `${a}/merge`, { into: c }), /itself merged/);
  assert.match(await refused('Refused', `${a}/merge`, { into: a }), /into itself/);
  const merged = await answers(review);
  await split(review, b);
  await split(review, c);
  assert.deepEqual(await state(), original);
  assert.deepEqual((await read(review, `studies/${c}/lifecycle`)).items[0].enteredStages, [review.stage]);
  await merge(review, b, a, { preferDuplicate: [ada.id] });
  assert.deepEqual(await exported(review), ['Study 0: 2', 'Study 2: 3']);
  assert.equal(await answers(review, `?asOf=${event.stamp}`), merged);
  assert.equal(await answers(review, `?asOf=${last.stamp}`), original[0]);
  await verified(review);
});

test('an answer given on the duplicate counts as an exposure on the primary', async () => {
  const { review, a, b, ada, ben, submit } = await team();
  const {
    answers: [{ revision }],
  } = await submit(ada, b, 2);
  await merge(review, b, a);
  await body(ben.post(`${review.session(a)}/save`, review.body({ participants: 2 }, { exposures: [revision] })));
  assert.equal((await verified(review))['exposures'], 1);
});

test('a session of the duplicate is continued and reconciled on the primary', async () => {
  const { review, a, b, c, ada, ben, submit, refused } = await team();
  await submit(ada, a, 1, 'save');
  await submit(ada, b, 2);
  await merge(review, b, a);
  const late = await ben.refused('NotFound', 'POST', `${review.session(b)}/save`, {
    body: review.body({ participants: 9 }),
  });
  assert.match(String(late['detail']), new RegExp(a));
  assert.equal(
    (await body(ben.get(`${review.session(b)}/draft/conflicts/${String(late['copyId'])}`))).content.answers[0].value,
    9,
  );
  assert.deepEqual((await body(ada.get(`${review.path}/work`))).items, []);

  const session: Schemas['SessionView'] = await body(ada.get(review.session(a))),
    tab = new Tab(review, ada);
  const old = session.answers.find((one) => one.question === 'participants')!;
  assert.equal(old.value, 2);
  await body(ada.get(`${review.session(a)}/versions/${session.versionId}/changes`));
  [tab.base, tab.etag] = [session.versionId, session.draftEtag];
  assert.equal((await tab.put({ participants: 4 })).sessionId, session.sessionId);
  assert.equal((await body(ada.get(`${review.path}/work`))).items[0].studyId, a);
  assert.match(await refused('StudyBusy', `${b}/split`), /draft/);
  await body(
    ada.post(
      `${review.session(a)}/complete`,
      review.body(
        {},
        {
          baseVersion: tab.base,
          draft: tab.named,
          answers: [{ question: 'participants', value: 4, baseRevision: old.revision }],
        },
      ),
    ),
  );
  await submit(ben, a, 5);
  await start(review.admin, taskPath(review));
  assert.match(await refused('StudyBusy', `${b}/split`), /reconciliation/);
  await reconcile(review.admin, taskPath(review), choose({ participants: 4 }));
  assert.match(await refused('Refused', `${a}/merge`, { into: c }), /other direction/);
  await verified(review);
  await split(review, b);
  assert.deepEqual(await exported(review), ['Study 0: 5', 'Study 1: 4']);
  assert.equal((await body(ada.get(review.session(a)))).state, 'savedIncomplete');
  await verified(review);
});

test('the draft of a former reviewer stops no merge, split or removal, and is there when they return', async () => {
  const { review, a, b, ada, submit, refused } = await team();
  const setRoles = (...roles: string[]) => setRolesOnPurpose(review, ada.id, roles);
  await submit(ada, b, 2);
  await new Tab(review, ada).put({ participants: 4 });
  assert.match(await refused('StudyBusy', `${b}/merge`, { into: a }), /draft/);
  for (const [duplicate, primary, roles, row] of [
    [b, a, [], 'Study 0: 2'],
    [a, b, ['observer'], 'Study 1: 2'],
  ] as const) {
    await setRoles(...roles);
    await merge(review, duplicate, primary);
    assert.deepEqual(await exported(review), [row]);
    await verified(review);
    await split(review, duplicate);
  }
  for (const action of ['remove', 'restore'])
    await body(review.admin.post(`${review.path}/studies/${a}/${action}`, { reason: 'A mistake' }));
  await setRoles('reviewer');
  assert.equal((await body(ada.get(`${review.session(a)}/draft`))).content.answers[0].value, 4);
  await verified(review);
});

test("a merge, split or removal ends the caller's own claims, but waits for their draft and for a colleague's claim", async () => {
  const { review, a, b, c, ada, refused } = await team(),
    { admin } = review,
    stage = `${review.path}/stages/${review.stage}`;
  await body(admin.post(`${review.path}/members`, { investigatorId: admin.id, roles: ['admin', 'reviewer'] }));
  const claim = (person: Caller, study: string) => body(person.post(`${stage}/studies/${study}/claim`, {}));
  const claimed = async () =>
    (await body(admin.get(`${stage}/claims`))).items.flatMap((one: Schemas['ClaimedStudyView']) =>
      one.claims.map(() => one.studyId),
    );
  for (const study of [a, b, c]) await claim(admin, study);
  await merge(review, b, a);
  assert.deepEqual(await claimed(), [c]);
  await claim(admin, a);
  await split(review, b);
  await body(admin.post(`${review.path}/studies/${c}/remove`, { reason: 'A mistake' }));
  assert.deepEqual(await claimed(), []);
  await verified(review);
  for (const [person, study] of [
    [admin, a],
    [admin, b],
    [ada, b],
  ] as const)
    await claim(person, study);
  await new Tab(review, admin).put({ participants: 4 });
  assert.match(await refused('StudyBusy', `${a}/merge`, { into: b }), /draft/);
  assert.match(await refused('StudyBusy', `${b}/merge`, { into: a }), new RegExp(`claim by reviewer ${ada.id}`));
  assert.equal((await claimed()).length, 3);
});

test('votes combine, and splits in any order return them', async () => {
  const { review, a, b, c, ada, ben, refused } = await team(),
    screening = await Screening.add(review, { agreement: { mode: 'dual' } });
  for (const [person, study, vote] of [
    [ada, a, 'include'],
    [ada, b, 'exclude'],
    [ben, b, 'include'],
    [ben, c, 'exclude'],
  ] as const)
    await body(screening.decide(person, study, vote));
  const outcomes = async () =>
    Promise.all([a, b, c].map(async (study) => (await screening.read(review.admin, study)).outcome));
  const conflicts = async () => (await screening.conflicts()).map((one) => one.studyId),
    original = await outcomes();
  await merge(review, b, a);
  await merge(review, c, a);
  assert.equal((await screening.read(review.admin, a)).outcome!.finalResult, 'Included');
  assert.equal((await screening.next(ada)).study, null);
  await operate(review, `stages/${screening.stage}/complete`);
  await refused('StageCompleted', `${b}/split`);
  await body(review.admin.finish(`${screening.path}/reopen`, { body: { reason: 'A wrong merge' } }));
  await split(review, b);
  assert.deepEqual((await conflicts()).sort(), [a, b].sort());
  await split(review, c);
  assert.deepEqual([await outcomes(), await conflicts()], [original, [b]]);
  assert.equal((await screening.next(ada)).study, c);
  assert.match(await refused('StudyBusy', `${a}/merge`, { into: c }), /claim/);
  await verified(review);
});

test('opposite outcomes of one reviewer become a conflict, and the primary borrows what it lacks until the split', async () => {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer'),
    only = { abstract: 'It helps.', doi: '10.1000/walk', pmid: '42' };
  await review.addStudies([paper(1), { ...paper(1), ...only }]);
  const [a, b] = review.studies as [string, string],
    screening = await Screening.add(review, { agreement: { mode: 'single' } });
  await body(screening.decide(ada, a, 'exclude'));
  await body(screening.decide(ada, b, 'include'));
  await body(ada.post(`${review.path}/studies/${b}/retrieval`, { status: 'notRetrieved' }));
  const borrowed = async () => {
    const { abstract, doi, pmid, retrieval } = await read(review, `studies/${a}`);
    return { abstract, doi, pmid, retrieval };
  };
  const original = await borrowed();
  await merge(review, b, a);
  assert.deepEqual(await borrowed(), { ...only, retrieval: 'notRetrieved' });
  await expectFlow(review, { dbr_awaiting_screening: 1, records_excluded: 0 });
  assert.equal((await importCsv(review, `doi\n${only.doi}\n`, '?dryRun=true')).counts.matched, 1);
  const [conflict] = await screening.conflicts();
  await body(screening.adjudicate(review.admin, conflict!, 'include'));
  await expectFlow(review, { dbr_notretrieved_reports: 1 });
  await verified(review);
  await split(review, b);
  assert.deepEqual(await borrowed(), original);
  await expectFlow(review, { records_excluded: 1, dbr_notretrieved_reports: 1 });
  await verified(review);
});

test('a search fills in several primaries that share an identifier', async () => {
  const review = await Review.create(daemon),
    doi = '10.1000/supplement';
  const titles = [
    'Early walking after hip surgery in older adults',
    'Vitamin D for the prevention of asthma attacks in children',
  ];
  await review.addStudies(
    titles.flatMap((title, i) => [
      { ...paper(i), title, doi },
      { ...paper(i), title, abstract: `Result ${i}` },
    ]),
  );
  assert.deepEqual(await find(review), { merged: 2, queued: 0 });
  const studies = await Promise.all(
    (await read(review, 'studies')).items.map(({ id }: { id: string }) => read(review, `studies/${id}`)),
  );
  assert.deepEqual(studies.map((study) => `${study.doi} ${study.abstract}`).sort(), [
    `${doi} Result 0`,
    `${doi} Result 1`,
  ]);
  await verified(review);
});

test('a removed study leaves exports and tasks until it is restored', async () => {
  const { review, a, b, ada, ben, submit, refused } = await team();
  for (const person of [ada, ben]) await submit(person, b, 1);
  await merge(review, b, a);
  const sizes = async () => [
    (await exported(review)).length,
    (await read(review, `forms/${review.form}/tasks`)).items.length,
    (await read(review, 'studies')).items.length,
  ];
  await refused('ValidationFailed', `${a}/remove`, { reason: ' ' });
  await body(review.admin.post(`${review.path}/studies/${a}/remove`, { reason: 'Retracted' }));
  assert.deepEqual(await sizes(), [0, 0, 1]);
  await verified(review);
  await body(review.admin.post(`${review.path}/studies/${a}/restore`, {}));
  assert.deepEqual(await sizes(), [2, 1, 2]);
  await split(review, b);
  assert.deepEqual([await sizes(), (await read(review, `studies/${a}`)).forms], [[2, 1, 3], []]);
  await verified(review);
});

test('imports, their undo and bulk updates do not bring back a merged or removed study', async () => {
  const review = await Review.create(daemon),
    { admin, path } = review;
  const load = () => body(admin.finish(`${path}/imports`, fileOf('title,doi\nFirst,\nSecond,10.1000/b\nThird,\n'))),
    first = await load();
  const [a, b, c] = ((await read(review, 'studies')).items as Schemas['StudyView'][])
    .sort((x, y) => x.title!.localeCompare(y.title!))
    .map((study) => study.id) as [string, string, string];
  await merge(review, b, a);
  await body(admin.post(`${path}/studies/${c}/remove`, { reason: 'Retracted' }));
  const second = await load();
  assert.equal(second.counts.matched, 3);
  assert.match((await admin.finish(`${path}/bulk-updates`, fileOf(`studyId,title\n${b},New\n`))).text, /studyRemoved/);
  await body(admin.finish(`${path}/imports/${second.id}/undo`));
  assert.equal((await body(admin.finish(`${path}/imports/${first.id}/undo`))).counts.stayed, 3);
  assert.deepEqual(
    [(await read(review, 'studies')).items.length, (await read(review, `studies/${b}/citations`)).items.length],
    [1, 1],
  );
  await verified(review);
});

test('a search merges certain pairs without work, and never offers a rejected or split pair again', async () => {
  const { review, ada, submit } = await team(),
    token = `${daemon.control}.token`;
  await review.addStudies([
    paper(1),
    paper(1),
    { ...paper(1), abstract: 'Background.' },
    paper(2),
    paper(2),
    paper(3),
    { title: paper(3).title },
  ]);
  const [, , , twin, , fullest, worked, unworked] = review.studies;
  await submit(ada, worked!, 1);
  assert.deepEqual(await find(review, { queueOnly: true }), { merged: 0, queued: 5 });
  assert.deepEqual(await find(review), { merged: 2, queued: 0 });
  assert.equal((await read(review, `studies/${fullest}`)).aliases.length, 2);
  const pairs = await queue(review),
    certain = pairs.find((pair) => pair.certain)!,
    probable = pairs.find((pair) => !pair.certain)!;
  assert.deepEqual(
    [pairs.length, certain.primary.id, certain.agree, probable.agree],
    [2, worked, ['title', 'authors', 'year', 'journal'], ['title']],
  );
  const listed = async (list: string) =>
    (await body(review.admin.get(`${review.path}/${list}`))).items.some(({ id }: { id: string }) => id === probable.id);
  await review.admin.refused('NotFound', 'POST', `${review.path}/duplicates/${probable.id}/reopen`, { body: {} });
  for (const action of ['reject', 'reopen', 'reject']) {
    await body(review.admin.post(`${review.path}/duplicates/${probable.id}/${action}`, {}));
    assert.deepEqual(
      [await listed('duplicates'), await listed('rejected-duplicates')],
      [action === 'reopen', action === 'reject'],
    );
  }
  await review.admin.refused('NotFound', 'POST', `${review.path}/duplicates/${probable.id}/confirm`, { body: {} });
  await review.admin.refused('Refused', 'POST', `${review.path}/duplicates/${certain.id}/confirm`, {
    body: { keep: twin },
  });
  await operate(review, `duplicates/${certain.id}/confirm`, { keep: unworked });
  await split(review, worked!);
  assert.deepEqual([await find(review), await queue(review)], [{ merged: 0, queued: 0 }, []]);

  writeFileSync(token, review.admin.token, { mode: 0o600 });
  const ctl = (line: string) =>
    execFileSync(
      `${process.env['EVIDENCED_BIN']}/evidencectl`,
      [...line.split(' '), '--project', review.project, '--token-file', token, '--server', daemon.api],
      { encoding: 'utf8', stdio: 'pipe' },
    );
  await review.addStudies([4, 4, 5, 5].map(paper));
  assert.match(ctl('duplicates find --queue-only'), /queued +2/);
  assert.match(ctl('duplicates list'), /agree +title.*primary.*Okafor4/s);
  const [one, other] = await queue(review);
  for (const line of [
    `duplicates confirm ${one!.id}`,
    `duplicates reject ${other!.id}`,
    'duplicates rejected',
    'duplicates doubtful',
    `duplicates approve ${twin}`,
    `duplicates reopen ${other!.id}`,
    `duplicates reject ${other!.id}`,
    `study merge --study ${worked} --into ${unworked}`,
    `study split --study ${worked}`,
    `study remove --study ${worked} --reason Retracted`,
    `study restore --study ${worked}`,
  ])
    ctl(line);
  assert.match(ctl(`study events --study ${worked}`), /restored.*removed +Retracted.*split.*merged/s);
  assert.equal(
    (await read(review, 'study-events')).items.filter((event: Schemas['StudyEventView']) => event.automatic).length,
    4,
  );
  await verified(review);
});

test('a merge, a split and a search survive SIGKILL at each step', async () => {
  const { review, a, b, ada, submit } = await team();
  await submit(ada, b, 1);
  await review.addStudies(Array.from({ length: 210 }, (_, i) => paper((i % 190) + 1))); // two batches
  const crash = async (path: string, request: object, points: string[]) => {
    const raw = { body: request, key: newKey() },
      send = () => review.admin.finish(`${review.path}/${path}`, raw);
    await stop(daemon);
    for (const point of points) {
      const reply = await daemon
        .restart({ EVIDENCED_CRASH_AT: point })
        .then(send)
        .catch(() => undefined);
      // Between the last step's commit and the kill, another thread can report the finished operation.
      if (reply) assert.deepEqual([point.split(':')[0], reply.json.status], ['step-answered', 'succeeded']);
      assert.equal(await daemon.ended(), 'SIGKILL');
    }
    await daemon.restart();
    const { result } = await body(send());
    await verified(review);
    return result;
  };
  // The points count steps, not commits: a retry that resumes the operation first saves the commit of its takeover.
  await crash(`studies/${b}/merge`, { into: a }, ['step-chosen:1', 'step-answered:1']);
  assert.deepEqual(await exported(review), ['Study 0: 1']);
  await crash(`studies/${b}/split`, {}, ['step-chosen:1', 'step-answered:1']);
  assert.deepEqual([await exported(review), (await read(review, 'study-events')).items.length], [['Study 1: 1'], 4]);
  assert.deepEqual((await crash('duplicates/find', {}, ['step-answered:1', 'step-answered:3'])).duplicates, {
    merged: 20,
    queued: 0,
  });
});

test('the queue is counted across pages, and linked reports leave it', async () => {
  const review = await Review.create(daemon);
  await review.addStudies(Array.from({ length: 105 }, (_, n) => [paper(n), { ...paper(n), year: 2019 }]).flat());
  assert.deepEqual(await find(review), { merged: 0, queued: 105 });
  for (const [action, queued] of [
    ['link', 104],
    ['unlink', 105],
  ] as const) {
    await body(
      review.admin.post(`${review.path}/studies/${review.studies[0]}/${action}`, { mainReportId: review.studies[1] }),
    );
    assert.deepEqual(await read(review, 'duplicates/count'), { queued });
  }
});

test('an automatic merge is listed once its records no longer meet the rules, until it is approved', async () => {
  const review = await Review.create(daemon),
    { admin, path } = review;
  await review.addStudies(Array.from({ length: 105 }, (_, n) => [{ ...paper(n), volume: '3' }, paper(n)]).flat());
  await find(review);
  await merge(review, review.studies[2]!, review.studies[4]!);
  assert.equal((await read(review, 'doubtful-merges')).total, 0);
  const corrected = review.studies.filter((_, at) => at % 2 === 0);
  await body(
    admin.finish(
      `${path}/bulk-updates`,
      fileOf(
        `studyId,year\n${corrected
          .slice(2)
          .map((study) => `${study},2001\n`)
          .join('')}`,
      ),
    ),
  );
  const { items, total } = await read(review, 'doubtful-merges');
  assert.deepEqual([total, items.length, items[0].kept.year, items[0].hidden.year], [103, 20, 2001, 2015]);
  await admin.refused('NotFound', 'POST', `${path}/doubtful-merges/approval`, { body: { mergeId: review.project } });
  for (const { id } of [items[0], items[0]])
    await body(admin.post(`${path}/doubtful-merges/approval`, { mergeId: id }));
  await split(review, items[1].aliasId);
  assert.equal((await read(review, 'doubtful-merges')).total, 101);
  assert.equal(
    (await read(review, 'checks')).findings.filter(({ kind }: { kind: string }) => kind === 'doubtfulMerge').length,
    101,
  );
  await verified(review);
});
