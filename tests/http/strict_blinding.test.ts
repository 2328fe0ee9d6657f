// A pair who hold every role: what strict blinding hides, what asking shows, and what the marks and methods then say.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { archive } from './support/archive.js';
import type { Caller, Reply, Schemas } from './support/caller.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { choose, reconcile, start, taskPath } from './support/gold.js';
import { settled } from './support/publishing.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { ranked } from './support/ranking.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

async function pair({ order = 'random' } = {}) {
  const review = await Review.readyBlinded(daemon, 2);
  const { admin: ada, path } = review;
  const setRoles = (person: Caller, ...roles: Schemas['Role'][]) =>
    body(ada.post(`${path}/members`, { investigatorId: person.id, roles }));
  await setRoles(ada, 'admin', 'reviewer');
  const ben = await review.member('reviewer', 'reconciler');
  await body(ada.post(`${path}/forms/${review.form}/consensus`, { consensus: true }));
  const screening = await Screening.add(review, { agreement: { mode: 'dual', consensus: true } }, { order });
  await settled(review);
  const [first, second] = review.studies as [string, string];
  return {
    review,
    screening,
    ada,
    ben,
    path,
    first,
    second,
    setRoles,
    ask: (person: Caller, request: Schemas['DisclosureRequest']) => body(person.post(`${path}/disclosures`, request)),
    vote: (person: Caller, study: string, decision = 'include') => body(screening.decide(person, study, decision)),
    complete: (person: Caller, study: string) =>
      body(person.post(`${review.session(study)}/complete`, review.body({ randomised: true }, { exposures: [] }))),
    voteClass: async (person: Caller, study: string) => (await screening.read(person, study)).own?.exposureClass,
    formClass: async (person: Caller, study: string) => (await body(person.get(review.session(study)))).exposureClass,
    methods: async () => (await ada.get(`${path}/exports/methods.txt`)).text,
  };
}

const reasonOf = async (request: Promise<Reply>) => (await request).json.reason;

test('every new project is strict: a lead who still owes her form does not read her colleague’s answers', async () => {
  const { ada, ben, path, first, complete } = await pair();
  const { sessionId } = await complete(ben, first);
  assert.equal((await body(ada.get(path))).blinding, 'strict');
  assert.equal(await reasonOf(ada.get(`${path}/sessions/${sessionId}`)), 'blinded');
  await complete(ada, first);
  await body(ada.get(`${path}/sessions/${sessionId}`));
});

test('asking for strict blinding is still accepted, and no other value is', async () => {
  const { admin } = await Review.blinded(daemon);
  const made = await body(admin.post('/v1/projects', { name: 'Strict', blinding: 'strict' }));
  assert.equal((await body(admin.get(`/v1/projects/${made.id}`))).blinding, 'strict');
  await body(admin.post(`/v1/projects/${made.id}/blinding`, { blinding: 'strict' }));
  assert.equal((await admin.post('/v1/projects', { name: 'Loose', blinding: 'none' })).status, 400);
  assert.equal((await admin.post(`/v1/projects/${made.id}/blinding`, { blinding: '' })).status, 400);
});

test('asking to see one study marks only that study, and the methods count both', async () => {
  const { review, screening, ada, ben, path, first, second, ask, vote, complete, voteClass, formClass, methods } =
    await pair();
  const sessions = [];
  for (const study of [first, second]) {
    await vote(ben, study);
    sessions.push((await complete(ben, study)).sessionId);
  }
  assert.equal(await reasonOf(ada.get(`${path}/sessions/${sessions[0]}`)), 'blinded');
  assert.equal((await screening.read(ada, first)).hidden, true);
  await ask(ada, { stage: review.stage, study: first });
  await ask(ada, { stage: screening.stage, study: first });
  await body(ada.get(`${path}/sessions/${sessions[0]}`));
  assert.equal((await screening.read(ada, first)).votes?.length, 1);
  assert.equal(await reasonOf(ada.get(`${path}/sessions/${sessions[1]}`)), 'blinded');

  for (const study of [first, second]) {
    await vote(ada, study);
    await complete(ada, study);
    await reconcile(ada, taskPath(review, study), choose({}));
  }
  assert.deepEqual([await voteClass(ada, first), await formClass(ada, first)], ['informed', 'informed']);
  assert.deepEqual([await voteClass(ada, second), await formClass(ada, second)], ['independent', 'independent']);
  assert.deepEqual([await voteClass(ben, first), await formClass(ben, first)], ['independent', 'independent']);
  const decisions = parseRecords((await ada.get(`${path}/exports/decisions.csv?exposure=true`)).text);
  assert.deepEqual(decisions.map((row) => row['exposureClass']).sort(), [
    'independent',
    'independent',
    'independent',
    'informed',
  ]);
  assert.equal((await body(ada.get(`${path}/forms/${review.form}/agreement`))).questions[0].items, 1);
  const text = await methods();
  assert.match(text, /Where reviewers voted independently \(1 record\)/);
  assert.match(text, /could see a colleague's vote before voting \(1 record\)/);
  assert.match(
    text,
    /The reviewers worked independently \(1 study\)\. A reviewer had access to a colleague's answers before finishing \(1 study\)/,
  );
});

test('a request is listed and audited once, and needs a role that could see the work', async () => {
  const { review, ada, ben, path, first, ask } = await pair();
  await ask(ben, { stage: review.stage });
  await ask(ben, { stage: review.stage, study: first });
  const { items } = await body(ada.get(`${path}/disclosures`));
  assert.deepEqual(
    items.map((row: Schemas['DisclosureView']) => [row.memberId, row.stageId, row.studyId]),
    [[ben.id, review.stage, undefined]],
  );
  assert.match((await ada.get(`${path}/audit-log`)).text, /RequestDisclosure/);
  const plain = await review.member('reviewer');
  assert.equal(await reasonOf(plain.post(`${path}/disclosures`, { stage: review.stage })), 'permission');
  for (const body of [{}, { stage: review.stage, wholeProject: true }, { study: first, wholeProject: true }])
    await ada.refused('ValidationFailed', 'POST', `${path}/disclosures`, { body });
  assert.equal((await ada.post(`${path}/disclosures`, { stage: first })).status, 404);
  assert.equal((await ada.post(`${path}/disclosures`, { stage: review.stage, study: review.stage })).status, 404);
});

test('a blinded lead sees how much each person has done, and the verdicts on settled studies', async () => {
  const { review, screening, ada, ben, first, second, ask, vote, methods } = await pair({ order: 'priority' });
  const selection = async () => textOf(await manuscriptOf(review, '', ada), 'selection');
  const bens = async () => {
    const { reviewers } = await body(ada.get(`${screening.path}/progress`));
    const row = reviewers.find((row: Schemas['ReviewerProgress']) => row.reviewerId === ben.id);
    return [row.screened, row.included, row.excluded, row.hiddenVotes];
  };
  await vote(ada, first);
  assert.equal((await ranked(screening)).included, 1, 'her own vote is no secret');
  await vote(ben, first);
  await vote(ben, second, 'exclude');
  assert.deepEqual(await bens(), [2, 1, 0, 1]);
  const ranking = await ranked(screening);
  assert.deepEqual([ranking.hidden, ranking.labels, ranking.stopping], [true, 2, null]);
  const close = { baseVersion: ranking.settingsVersion, recallTarget: '0.95', force: true };
  assert.equal(await reasonOf(ada.post(`${screening.path}/ranking/close`, close)), 'blinded');
  assert.match(await methods(), /Blinding hides your colleagues' votes on some undecided records \(n = 1\)/);
  assert.match(await selection(), /Blinding hides/);
  await ask(ada, { stage: screening.stage });
  assert.doesNotMatch(await methods(), /Blinding hides/);
  assert.doesNotMatch(await selection(), /Blinding hides/);
  assert.deepEqual(await bens(), [2, 1, 1, undefined]);
  assert.equal((await ranked(screening)).hidden, undefined);
});

test('an export that would lack hidden work is refused, and names both ways on', async () => {
  const { review, ada, ben, path, first, ask, vote, complete } = await pair();
  const ofVotes = ['decisions.csv', 'outcomes.csv', 'exclusion-quotes.csv'].map((name) => `${path}/exports/${name}`);
  const ofAnswers = [
    'answers.csv',
    'answers.xlsx',
    'answers.ndjson',
    'answers-long.csv',
    'series.csv',
    'series.xlsx',
    'quotes.csv',
    'manifest.json',
  ].map((name) => `${path}/forms/${review.form}/exports/${name}`);
  const zip = `${path}/exports/review.zip`;
  async function refused(query = '') {
    const found = [];
    for (const url of [...ofVotes, ...ofAnswers, zip]) {
      const { status, json } = await ada.get(`${url}?${query}`);
      if (status === 200) continue;
      assert.deepEqual([status, json.outcome, json.reason], [409, 'Refused', 'blinded']);
      assert.match(json.detail, /POST \/disclosures.*omitHidden=true/);
      found.push(url);
    }
    return found;
  }
  assert.deepEqual(await refused(), [], 'nobody has worked yet');
  await complete(ben, first);
  assert.deepEqual(await refused(), [...ofAnswers, zip]);
  await vote(ben, first);
  assert.deepEqual(await refused(), [...ofVotes, ...ofAnswers, zip]);
  assert.deepEqual(await refused('omitHidden=true'), []);
  assert.equal((await ada.get(`${ofAnswers[0]}?gold=true`)).status, 200);
  await vote(ada, first);
  assert.deepEqual(await refused(), [...ofAnswers, zip]);
  await ask(ada, { stage: review.stage });
  assert.deepEqual(await refused(), []);
});

test('an export says what it withholds, stays the same at its cut, and is whole after asking', async () => {
  const { review, ada, ben, path, first, ask, vote, complete } = await pair();
  await vote(ben, first);
  await complete(ben, first);
  const zip = await ada.get(`${path}/exports/review.zip?omitHidden=true`);
  assert.equal(zip.headers.get('withheld'), 'blindedVotes, blindedAnswers');
  const { manifest } = await archive(review, '--omit-hidden');
  const counts = Object.fromEntries(manifest.withheld.map(({ kind, count }: Record<string, unknown>) => [kind, count]));
  assert.deepEqual([counts['blindedVotes'], counts['blindedAnswers']], [1, 1]);
  assert.equal(
    (await body(ada.get(`${path}/forms/${review.form}/exports/manifest.json?omitHidden=true`))).withheldSessions,
    1,
  );

  const exported = async (person: Caller) => {
    const files = [];
    for (const name of ['exports/decisions.csv', `forms/${review.form}/exports/answers.csv`]) {
      const { text, headers } = await person.get(`${path}/${name}?omitHidden=true&asOf=${zip.headers.get('as-of')}`);
      files.push({ rows: parseRecords(text).length, withheld: headers.get('withheld'), text });
    }
    return files;
  };
  const partial = await exported(ada);
  assert.deepEqual(
    partial.map(({ rows, withheld }) => [rows, withheld]),
    [
      [0, 'blindedVotes'],
      [0, 'blindedAnswers'],
    ],
  );
  await vote(ada, first);
  await complete(ada, first);
  assert.deepEqual(await exported(ada), partial);
  assert.equal((await ada.get(`${path}/exports/review.zip`)).headers.get('withheld'), null);
  await ask(ada, { wholeProject: true });
  assert.deepEqual(await exported(ada), await exported(await review.member('reconciler')));
});

test('a dump needs a request for the whole project', async () => {
  const { ada, path, ask } = await pair();
  await body(ada.post(`${path}/enrolment`, { enrolled: false }));
  const { json } = await ada.ask('POST', `${path}/dump-requests`);
  assert.equal(json.reason, 'blinded');
  assert.match(json.detail, /Ask to see the whole project.*omitHidden=true/);
  await ask(ada, { wholeProject: true });
  await body(ada.ask('POST', `${path}/dump-requests`));
});

test('an Include does not mark a study as retrieved, which would give it away', async () => {
  const { review, screening, ada, ben, path, first, vote } = await pair();
  const fullText = await Screening.add(
    review,
    { agreement: { mode: 'dual' } },
    { name: 'Full text', requiresInclude: screening.profile },
  );
  await vote(ada, first);
  await vote(ben, first);
  await body(ada.post(`${path}/studies/${first}/retrieval`, { status: 'notRetrieved' }));
  assert.equal((await fullText.decide(ben, first, 'include')).json.outcome, 'StepLocked');
  assert.equal((await body(ada.get(`${path}/studies/${first}`))).retrieval, 'notRetrieved');
});

test('work that was open again after it was settled is hidden, and no longer known to be independent', async () => {
  const { review, ada, ben, path, first, complete, formClass } = await pair();
  const cy = await review.member('reviewer');
  const { sessionId } = await complete(ben, first);
  const { versionId } = await complete(cy, first);
  await body(ada.get(`${path}/sessions/${sessionId}`));
  await body(
    cy.post(`${review.session(first)}/withdraw`, { stage: review.stage, baseVersion: versionId, draft: null }),
  );
  assert.equal(await reasonOf(ada.get(`${path}/sessions/${sessionId}`)), 'blinded');
  await complete(ada, first);
  assert.equal(await formClass(ada, first), 'unknown');
});

test('evidencectl asks and lists', async () => {
  const { review, ada, ben, path, first, vote } = await pair();
  const token = `${daemon.control}.token`;
  writeFileSync(token, ada.token, { mode: 0o600 });
  const common = ['--token-file', token, '--server', daemon.api, '--project', review.project];
  const ctl = (...words: string[]) =>
    spawnSync(`${process.env['EVIDENCED_BIN']}/evidencectl`, [...words, ...common], { encoding: 'utf8' });
  assert.equal(ctl('blinding', 'strict').status, 0);
  await vote(ben, first);
  const refused = ctl('export', 'decisions');
  assert.deepEqual([refused.status === 0, refused.stdout], [false, '']);
  assert.match(refused.stderr, /evidencectl blinding ask.*--omit-hidden/s);
  assert.match(ctl('export', 'decisions', '--omit-hidden').stderr, /This file is incomplete/);
  assert.equal(ctl('blinding', 'ask', review.stage, '--study', first).status, 0);
  assert.equal(ctl('blinding', 'ask', 'project').status, 0);
  assert.equal(ctl('export', 'decisions').stderr, '');
  assert.equal(ctl('blinding', 'list').stdout.split(ada.id).length - 1, 2);
  assert.equal((await body(ada.get(path))).blinding, 'strict');
});

test('a stage with a profile and a form cannot be made to count the sessions on Pending studies', async () => {
  const { review, ada, ben, path, first, ask } = await pair();
  const both = await Screening.add(review, { agreement: { mode: 'dual' } }, { name: 'Both', formId: review.form });
  await settled(review);
  await body(both.decide(ben, first, 'exclude'));
  assert.equal(await reasonOf(ada.post(`${both.path}/complete`, { dryRun: true })), 'blinded');
  assert.equal(await reasonOf(ada.ask('POST', `${path}/forms/${review.form}/previews`)), 'blinded');
  assert.equal(
    (await ada.get(`${path}/forms/${review.form}/exports/answers.csv?omitHidden=true`)).headers.get('withheld'),
    'blindedVotes',
  );
  await ask(ada, { stage: both.stage });
  const { id, result } = await body(ada.finish(`${both.path}/complete`, { body: { dryRun: true } }));
  const colead = await review.member('admin');
  assert.notEqual(result, undefined);
  assert.equal(await reasonOf(colead.get(`${path}/operations/${id}`)), 'blinded');
  assert.ok(!(await colead.get(`${path}/operations`)).text.includes(id));
  assert.equal(await reasonOf(colead.get(`${path}/operations/${id}/impact`)), 'blinded');
});

test('a change request that holds a hidden vote is shown only after asking', async () => {
  const { screening, ada, ben, path, first, ask, vote } = await pair();
  const { decisionId } = await vote(ben, first);
  await body(ada.finish(`${screening.path}/complete`, { body: { force: true } }));
  const change = { decide: { profileVersion: 1, decision: 'exclude', baseDecision: decisionId } };
  const { id } = await body(
    ben.post(`${screening.path}/change-requests`, { studyId: first, reason: 'Misread', change }),
  );
  assert.equal(await reasonOf(ada.get(`${path}/change-requests/${id}`)), 'blinded');
  await ask(ada, { stage: screening.stage, study: first });
  await body(ada.get(`${path}/change-requests/${id}`));
});

test('a newcomer to a reopened study is not called informed, and is unknown only if an earlier export would show it', async () => {
  const { review, screening, ada, ben, first, second, vote, voteClass } = await pair();
  for (const study of [first, second]) {
    await vote(ada, study);
    await body(screening.withdraw(ben, study, (await vote(ben, study)).decisionId));
  }
  const [cleo, dan] = [await review.member('reviewer', 'reconciler'), await review.member('reviewer')];
  await vote(cleo, first);
  await vote(dan, second);
  assert.deepEqual([await voteClass(cleo, first), await voteClass(dan, second)], ['unknown', 'independent']);
});

test('the methods count a vote that was changed after reading a colleague’s, before the study had all its votes', async () => {
  const review = await Review.readyBlinded(daemon);
  const { path } = review;
  const study = review.studies[0]!;
  const panel = await Screening.add(review, { agreement: { mode: 'majority', reviewers: 3 } });
  const ada = await review.member('admin', 'reviewer');
  await body(panel.decide(await review.member('reviewer'), study, 'exclude'));
  const { decisionId } = await body(panel.decide(ada, study, 'include'));
  await body(panel.decide(ada, study, 'exclude', { baseDecision: decisionId }));
  await body(panel.decide(await review.member('reviewer'), study, 'include'));
  assert.match(
    (await ada.get(`${path}/exports/methods.txt`)).text,
    /could see a colleague's vote before voting \(1 record\)/,
  );
});

test('a form is not independent once its author could read a colleague’s answer to it in another form', async () => {
  const { review, ada, ben, first, second, complete, formClass } = await pair();
  const sharing = await review.addForm({ target: 1 });
  const apart = await review.addForm({ target: 1 }, [
    { id: 'bias', label: 'Is there a risk of bias?', kind: 'boolean' },
  ]);
  await body(
    ben.post(
      `${review.session(first, sharing.form)}/complete`,
      review.body({ randomised: true }, { stage: sharing.stage }),
    ),
  );
  await body(
    ben.post(`${review.session(second, apart.form)}/complete`, review.body({ bias: true }, { stage: apart.stage })),
  );
  await complete(ada, first);
  await complete(ada, second);
  assert.deepEqual([await formClass(ada, first), await formClass(ada, second)], ['unknown', 'independent']);
});

test('work stays independent while an unfinished session keeps a colleague’s hidden', async () => {
  const { review, ada, ben, first } = await pair();
  const { form, stage } = await review.addForm({ target: 1, cap: 2 });
  const session = review.session(first, form);
  const saved = await body(ada.post(`${session}/save`, review.body({ randomised: false }, { stage })));
  await body(ben.post(`${session}/complete`, review.body({ randomised: true }, { stage })));
  await body(ada.post(`${session}/complete`, review.body({}, { stage, baseVersion: saved.versionId })));
  assert.equal((await body(ada.get(session))).exposureClass, 'independent');
});

test('the methods do not call a study independent whose duplicate showed the answers first', async () => {
  const { review, ada, ben, path, first, second, complete, methods } = await pair();
  for (const study of [second, first]) for (const person of [ben, ada]) await complete(person, study);
  await body(ada.finish(`${path}/studies/${second}/merge`, { body: { into: first } }));
  await reconcile(ada, taskPath(review, first), choose({}));
  assert.match(await methods(), /not recorded whether a reviewer had seen a colleague's answers \(n = 1\)/);
  assert.doesNotMatch(await methods(), /worked independently/);
});

test('a study is independent again once a mistaken merge is split, also beside a true duplicate', async () => {
  const { review, ada, ben, path, first, second, complete, methods } = await pair();
  await review.addStudies([{ title: 'A duplicate' }]);
  await settled(review);
  const merge = (study: string) => body(ada.finish(`${path}/studies/${study}/merge`, { body: { into: first } }));
  const split = (study: string) => body(ada.finish(`${path}/studies/${study}/split`, { body: {} }));
  const duplicate = review.studies.at(-1)!;
  await merge(duplicate);
  for (const study of [second, first]) {
    for (const person of [ben, ada]) await complete(person, study);
    await reconcile(ada, taskPath(review, study), choose({}));
  }
  const before = await methods();
  assert.match(before, /worked independently \(2 studies\)/);
  await merge(second);
  const merged = await ada.get(`${path}/exports/methods.txt`);
  assert.match(merged.text, /not recorded whether a reviewer had seen a colleague's answers \(n = 1\)/);

  await split(second);
  const apart = await ada.get(`${path}/exports/methods.txt`);
  assert.equal(apart.text, before);

  await split(duplicate);
  await complete(ben, duplicate);
  for (const { headers, text } of [merged, apart])
    assert.equal((await ada.get(`${path}/exports/methods.txt?asOf=${headers.get('as-of')}`)).text, text);
});

test('a receipt names the study’s version as a read does', async () => {
  const { ada, ben, path, first, vote, complete } = await pair();
  await vote(ben, first);
  await complete(ben, first);
  const study = `${path}/studies/${first}`;
  for (const [verb, request] of [
    ['retrieval', { status: 'sought' }],
    ['remove', { reason: 'Not a trial' }],
    ['restore', { reason: 'A trial after all' }],
  ] as const)
    assert.equal((await body(ada.post(`${study}/${verb}`, request))).version, 1, verb);
  assert.equal((await body(ada.get(study))).version, 1);
});

test('a refusal to merge, split or remove does not tell an Include from an Exclude', async () => {
  for (const decision of ['include', 'exclude']) {
    const { review, ada, ben, path, first, second, ask } = await pair();
    const both = await Screening.add(review, { agreement: { mode: 'dual' } }, { name: 'Both', formId: review.form });
    await review.addStudies([{ title: 'A duplicate' }]);
    const alias = review.studies.at(-1)!;
    await settled(review);
    await body(ada.finish(`${path}/studies/${alias}/merge`, { body: { into: first } }));
    await body(both.decide(ben, first, decision)); // an Include also claims the form
    const remove = () => ada.post(`${path}/studies/${first}/remove`, { reason: 'Not a trial' });
    assert.equal(await reasonOf(remove()), 'blinded', decision);
    assert.equal(await reasonOf(ada.post(`${path}/studies/${first}/merge`, { into: second })), 'blinded', decision);
    assert.equal(await reasonOf(ada.post(`${path}/studies/${second}/merge`, { into: first })), 'blinded', decision);
    assert.equal(await reasonOf(ada.post(`${path}/studies/${alias}/split`, {})), 'blinded', decision);
    await ask(ada, { stage: both.stage, study: first });
    assert.equal((await remove()).json.outcome, decision === 'include' ? 'StudyBusy' : undefined);
  }
});

test('another stage with the form counts no sessions while votes are hidden, unless it requires their Include', async () => {
  const { review, ada, ben, path, first, ask, complete } = await pair();
  const both = await Screening.add(review, { agreement: { mode: 'dual' } }, { name: 'Both', formId: review.form });
  const later = await body(
    ada.post(`${path}/stages`, { name: 'Later', formId: review.form, requiresInclude: both.profile }),
  );
  await settled(review);
  const counts = async (stage: string) => {
    const { extraction, reviewers } = await body(ada.get(`${path}/stages/${stage}/progress`));
    return [extraction?.inProgress, reviewers.length];
  };
  await complete(ben, first);
  assert.deepEqual(await counts(review.stage), [1, 1]);
  await body(both.decide(ben, first, 'include'));
  assert.deepEqual(await counts(review.stage), [undefined, 0]);
  assert.deepEqual(await counts(later.id), [0, 0]);
  await ask(ada, { stage: both.stage });
  assert.deepEqual(await counts(review.stage), [1, 1]);
});

test('a request for an extra review changes no export, and that review is not independent', async () => {
  const { review, ada, ben, path, first, complete, formClass } = await pair();
  const rita = await review.member('reconciler');
  await complete(ben, first);
  await complete(await review.member('reviewer'), first);
  const answers = `${path}/forms/${review.form}/exports/answers.csv`;
  const original = await ada.get(answers);
  const exported = async () => (await ada.get(`${answers}?asOf=${original.headers.get('as-of')}`)).text;
  assert.equal(parseRecords(original.text).length, 2);

  const task = taskPath(review, first);
  const { generation } = (await start(rita, task)).bases;
  await body(rita.post(`${task}/task/request-review`, { generation, reviewerId: ada.id }));
  assert.equal(await exported(), original.text);
  await complete(ada, first);
  assert.equal(await exported(), original.text);
  assert.equal(await formClass(ada, first), 'unknown');
});

/** A form with one slot, in a stage of its own and in one that also screens. Ben has voted on both studies. */
async function sharedSlot(decision: string, action?: string) {
  const team = await pair();
  const { review, ben } = team;
  const { form, stage } = await review.addForm({ target: 1 });
  const both = await Screening.add(review, { agreement: { mode: 'dual' } }, { name: 'Both', formId: form });
  await settled(review);
  const write = (person: Caller, verb: string, study: string, route: string) =>
    person.post(`${review.session(study, form)}/${verb}`, review.body({ randomised: true }, { stage: route }));
  for (const study of review.studies) {
    await body(both.decide(ben, study, decision));
    if (action) await body(write(ben, action, study, both.stage));
  }
  return { ...team, form, stage, both, write };
}

for (const [decision, action] of [['exclude'], ['include'], ['include', 'save'], ['include', 'complete']] as const)
  test(`a form’s slots do not show a hidden vote: ${decision}, ${action ?? 'no session'}`, async () => {
    const { review, ada, path, first, stage, both, write } = await sharedSlot(decision, action);
    for (const person of [ada, await review.member('reviewer')]) {
      const next = await body(person.post(`${path}/stages/${stage}/next`, {}));
      assert.deepEqual([next.study, next.reason], [null, 'poolEmpty']);
      const claim = await person.post(`${path}/stages/${stage}/studies/${first}/claim`, {});
      assert.equal(claim.json.outcome, 'StepLocked');
      for (const route of [stage, both.stage]) {
        const { json } = await write(person, 'save', first, route);
        assert.equal(json.outcome, 'StepLocked');
        assert.match(json.detail, /Vote on it first.*Your draft is kept/);
      }
    }
  });

test('a form that awaits a vote opens after voting, after asking, and once others settle the study', async () => {
  const { review, ada, first, second, stage, both, write, ask } = await sharedSlot('exclude');
  await body(both.decide(ada, first, 'exclude'));
  assert.equal((await both.read(ada, first)).own?.exposureClass, 'independent');
  await body(write(await review.member('reviewer'), 'save', first, stage));
  assert.equal((await write(ada, 'save', first, stage)).json.outcome, 'AtCapacity');
  await ask(ada, { stage: both.stage, study: second });
  await body(write(ada, 'save', second, stage));
});

test('a vote that comes with its answers need not be cast first', async () => {
  const { review, ada, first, form, both } = await sharedSlot('exclude');
  const complete = review.body({ randomised: true }, { stage: both.stage });
  const decide = { profileVersion: 1, decision: 'include' };
  const receipt = await body(ada.post(`${review.session(first, form)}/complete-and-decide`, { complete, decide }));
  assert.equal(receipt.session.state, 'completed');
});

test('a hidden Include does not take over a slot that was claimed ahead', async () => {
  const { review, ada, ben, path } = await pair();
  const { form, stage } = await review.addForm({ target: 1 });
  const both = await Screening.add(review, { agreement: { mode: 'dual' } }, { name: 'Both', formId: form });
  await settled(review);
  const { study } = await body(ada.post(`${path}/stages/${stage}/next`, { ahead: true }));
  assert.equal((await body(both.decide(ben, study, 'include'))).dependentClaim, 'AtCapacity');
});

test('the claims that a change of settings releases do not tell a hidden Include', async () => {
  const results = [];
  for (const decision of ['include', 'exclude']) {
    const { review, ada, ben, path, first } = await pair();
    const { form } = await review.addForm({ target: 1 });
    const both = await Screening.add(review, { agreement: { mode: 'dual' } }, { name: 'Both', formId: form });
    await settled(review);
    await body(both.decide(ben, first, decision));
    const settings = { body: { baseVersion: 1, clear: ['formId'] } };
    results.push((await body(ada.finish(`${path}/stages/${both.stage}/settings`, settings))).result);
  }
  assert.deepEqual(results[0], results[1]);
});
