// Priority screening, from the first vote to the PRISMA flow.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { until } from './locks/cluster.js';
import { External, idle } from './support/adoption.js';
import { newKey, type Caller } from './support/caller.js';
import { parseRecords } from './support/csv.js';
import { archive } from './support/archive.js';
import { Daemon } from './support/daemon.js';
import { expectFlow, importCsv } from './support/flow.js';
import { ctl, dataOf } from './support/integrity.js';
import { merge, paper, split } from './support/merging.js';
import { expireDaemons } from './support/mongodb.js';
import { closeScreening, ranked, screenNext } from './support/ranking.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { offerSecondVotesFirst } from './support/second_votes.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

/** The first six studies are relevant. The project's name matches only three; the others are found through them. */
async function setUp(mode: 'single' | 'dual', count: number, on = daemon) {
  const review = await Review.create(on, 'Aspirin units');
  const relevant = [
    'Aspirin after stroke',
    'Aspirin and stroke 脑卒中',
    'Stroke units',
    'Stroke care',
    '脑卒中的治疗',
    '脑卒中研究',
  ];
  await review.addStudies(Array.from({ length: count }, (_, i) => ({ title: relevant[i] ?? `Knee surgery n${i}` })));
  const screening = await Screening.add(review, { agreement: { mode } }, { order: 'priority' });
  const includes = (study: string) => review.studies.indexOf(study) < relevant.length;
  const screen = async (reviewer: Caller, times: number) => {
    const seen = [];
    while (seen.length < times)
      seen.push(await ranked(screening).then(() => screenNext(screening, reviewer, includes)));
    return seen;
  };
  return { review, screening, screen, admin: review.admin, ada: await review.member('reviewer') };
}

const methods = async ({ admin, path }: Review) => (await admin.get(`${path}/exports/methods.txt`)).text;

test('inclusions come first, the test allows stopping, and every reader agrees on what is set aside', async () => {
  const { review, screening, screen, admin, ada } = await setUp('single', 40),
    { path } = screening;
  assert.equal((await ranked(screening)).state, 'similarity');
  await admin.refused('Refused', 'POST', `${path}/ranking/close`, { body: { baseVersion: 1, force: true } });
  await body(screening.decide(ada, review.studies[39]!, 'exclude'));
  assert.deepEqual((await screen(ada, 6)).sort(), review.studies.slice(0, 6).sort());
  assert.match((await ranked(screening)).stopping!.statement, /^Keep screening/);
  await until(
    'the ranking of the filled pool',
    async () => (await admin.post(`${path}/ranking/close`, { baseVersion: 1 })).problem.outcome === 'Refused',
  );
  await admin.refused('ValidationFailed', 'GET', `${path}/ranking?recallTarget=95`);
  await admin.refused('NotFound', 'GET', `${review.path}/stages/${newKey()}/ranking`);

  await screen(ada, 15);
  const open = await ranked(screening, '?recallTarget=0.55');
  assert.deepEqual(
    [open.state, open.records, open.labels, open.trainedOn, open.included, open.notDrawn],
    ['trained', 40, 22, 22, 6, 1],
  );
  assert.deepEqual(
    [open.curve[1], open.curve[7], open.curve.at(-1)],
    [
      { screened: 1, included: 0 },
      { screened: 7, included: 6 },
      { screened: 22, included: 6 },
    ],
  );
  assert.equal(open.stopping!.p, ((18 * 17 * 16 * 15 * 14) / (33 * 32 * 31 * 30 * 29)).toPrecision(10)); // five missed, none in a tail of 15
  assert.equal(open.stopping!.statement, 'If you stop now, recall is at least 55%, with 95% confidence.');

  const claimed = (await screening.next(ada)).study!;
  await closeScreening(screening, { baseVersion: 1, recallTarget: '0.55' });
  const closed = await ranked(screening);
  assert.deepEqual(
    [closed.closure!.targetMet, closed.closure!.p, closed.closure!.setAside],
    [true, open.stopping!.p, 18],
  );
  assert.deepEqual((await archive(review)).cells('stopping.csv', 'targetMet', 'p', 'setAside'), [
    `true|${open.stopping!.p}|18`,
  ]);
  assert.deepEqual(closed.stopping, open.stopping); // by the target that it was closed with
  assert.match(
    closed.methods!,
    /stopped after 22 of 40 records, when .* at least 55% with 95% confidence \(p = 0\.0361\)\. .*\(n = 18\)/,
  );
  assert.equal((await screening.next(ada)).reason, 'poolEmpty');
  assert.match((await screening.decide(ada, claimed, 'include')).problem.detail, /set aside/);
  const progress = await body(admin.get(`${path}/progress`)),
    readiness = await body(admin.get(`${path}/readiness`));
  assert.deepEqual(
    [progress.studies, progress.setAside, progress.screening.untouched, readiness.ready, readiness.belowTarget],
    [22, 18, 0, true, 0],
  );
  assert.equal(
    (
      await expectFlow(review, {
        'excluded_automatic/Set aside by automation': 18,
        dbr_awaiting_screening: 0,
        records_screened: 22,
      })
    ).complete,
    true,
  );
  const setAside = async (query = '') =>
    parseRecords((await admin.get(`${review.path}/exports/screening.csv${query}`)).text).filter(
      (row) => row['Criteria/reasons'] === 'setAside',
    ).length;
  assert.equal(await setAside(), 18);
  const asOf = (await admin.get(`${review.path}/exports/screening.csv`)).headers.get('as-of');
  assert.equal((await body(admin.get(`${path}/studies/${claimed}/pool-history`))).items.at(-1).inPool, false);
  await admin.refused('ValidationFailed', 'POST', `${path}/settings`, { body: { baseVersion: 2, order: 'random' } });
  await admin.refused('StaleBase', 'POST', `${path}/ranking/reopen`, { body: { baseVersion: 1 } });
  await verified(review);

  await review.addStudies([{ title: 'A later search' }]);
  await expectFlow(review, { excluded_automatic: 18, dbr_awaiting_screening: 1 });
  const later = await ranked(screening, '?recallTarget=0.55');
  assert.deepEqual([later.records, later.stopping!.pSinceArrival, later.stopping!.canStop], [41, '1', false]);
  assert.deepEqual(await screen(ada, 1), [review.studies.at(-1)]);
  assert.match(
    await methods(review),
    /\(n = 21 of 23\).*\(n = 18\) were set aside\. Records that were added later were also screened \(n = 1\)\.\n/,
  );

  const token = `${dataOf(daemon)}/token`,
    run = (verb: string, ...more: string[]) =>
      ctl([
        'stage',
        verb,
        screening.stage,
        ...more,
        '--project',
        review.project,
        '--server',
        daemon.api,
        '--token-file',
        token,
      ]);
  writeFileSync(token, admin.token, { mode: 0o600 });
  const base = async () => `--base=${(await body(admin.get(path))).settingsVersion}`;
  assert.match(run('reopen-screening', await base()), /succeeded/);
  await expectFlow(review, { excluded_automatic: 0, dbr_awaiting_screening: 18 });
  assert.deepEqual([await setAside(), (await body(admin.get(`${path}/progress`))).studies], [0, 41]);
  assert.equal(await setAside(`?asOf=${asOf}`), 18);
  await ranked(screening);
  assert.match(run('close-screening', '--force', await base()), /succeeded.*Screening is closed/s);
  assert.match(run('ranking'), /although .* did not indicate a recall of at least 95%/);
  assert.match(run('ranking', '--curve'), /23 +6\n$/);
  await body(admin.finish(`${path}/complete`, { body: {} }));
  await admin.refused('StageCompleted', 'POST', `${path}/ranking/reopen`, { body: { baseVersion: 4 } });
  await verified(review);
});

test('second votes keep up, and the labels follow corrections, removals, republication and a crash', async () => {
  const { review, screening, screen, admin, ada } = await setUp('dual', 30),
    ben = await review.member('reviewer');
  const counts = async () => {
    const { records, labels, included, undecided, notDrawn } = await ranked(screening);
    return [records, labels, included, undecided, notDrawn];
  };
  const first = await screen(ada, 3);
  assert.deepEqual(await counts(), [30, 3, 3, 3, 0]);
  await daemon.kill();
  if (daemon.store !== 'embedded') await expireDaemons(daemon.store);
  await daemon.restart();
  assert.deepEqual((await screen(ben, 3)).sort(), [...first].sort());
  assert.deepEqual(await counts(), [30, 3, 3, 0, 0]);
  for (const reviewer of [ada, ben])
    await body(
      screening.decide(reviewer, first[0]!, 'exclude', {
        baseDecision: (await screening.read(reviewer, first[0]!)).own!.id,
      }),
    );
  await body(admin.post(`${review.path}/studies/${first[1]}/remove`, { reason: 'Retracted' }));
  assert.deepEqual(await counts(), [29, 2, 1, 0, 0]);
  const team = [ada, ben, ...(await Promise.all([1, 2, 3, 4].map(() => review.member('reviewer'))))];
  assert.ok((await Promise.all(team.map((reviewer) => screening.next(reviewer)))).every(({ study }) => study !== null));
  await verified(review);

  await ranked(screening);
  await closeScreening(screening, { baseVersion: 1, force: true });
  const profile = `${review.path}/profiles/${screening.profile}`;
  const edited = await body(
    admin.post(`${profile}/draft`, {
      baseVersion: (await body(admin.get(profile))).version,
      definition: { criteria: 'Other', agreement: { mode: 'dual' } },
    }),
  );
  await body(
    admin.finish(`${profile}/publications`, {
      body: { baseVersion: edited.version, policy: { completed: 'notCounted' } },
    }),
  );
  await until('the new criteria', async () => (await ranked(screening)).closure!.outdated);
  assert.deepEqual(await counts(), [29, 0, 0, 0, 0]);
  await expectFlow(review, { excluded_automatic: 27, dbr_awaiting_screening: 2 });
  await verified(review);
});

test('the test and the methods follow merges, splits, an undone import and changes after closing', async () => {
  const { review, screening, screen, admin, ada } = await setUp('single', 20),
    { path } = screening;
  const counts = async () => {
    const { records, labels, included, undecided, untouched } = await ranked(screening);
    return [records, labels, included, undecided, untouched];
  };
  const stopping = async () => (await ranked(screening, '?recallTarget=0.55')).stopping!;
  const seen = await screen(ada, 14),
    included = review.studies[0]!,
    excluded = seen.at(-1)!;
  const unseen = review.studies.filter((study) => !seen.includes(study)),
    before = await stopping();
  assert.deepEqual([await counts(), before.canStop], [[20, 14, 6, 0, 6], true]);

  await merge(review, included, excluded); // supersedes the only Include
  assert.deepEqual(await counts(), [19, 13, 6, 1, 6]);
  await split(review, included);
  assert.deepEqual([await counts(), await stopping()], [[20, 14, 6, 0, 6], before]);

  const imported = await body(
    admin.finish(`${review.path}/imports`, {
      text: 'title\nA later search\n',
      headers: { 'Content-Type': 'text/csv' },
    }),
  );
  assert.deepEqual([await counts(), (await stopping()).canStop], [[21, 14, 6, 0, 7], false]);
  await body(admin.finish(`${review.path}/imports/${imported.id}/undo`));
  assert.deepEqual([await counts(), await stopping()], [[20, 14, 6, 0, 6], before]);

  await idle(review);
  await ranked(screening);
  await closeScreening(screening, { baseVersion: 1, recallTarget: '0.55' });
  assert.match(await methods(review), /relevance, by .*\(n = 6\) were set aside\.\n/);
  await merge(review, unseen[0]!, unseen[1]!);
  await body(
    screening.decide(ada, excluded, 'include', { baseDecision: (await screening.read(ada, excluded)).own!.id }),
  );
  await expectFlow(review, { duplicates: 1, excluded_automatic: 5 });
  for (const text of [await methods(review), (await ranked(screening)).methods!])
    assert.match(text, /\(n = 6\) were set aside\. \[The number set aside is now 5\./);

  await merge(review, included, unseen[2]!);
  await split(review, included);
  await expectFlow(review, { excluded_automatic: 4, dbr_awaiting_screening: 1 });
  assert.deepEqual([await counts(), await screen(ada, 1)], [[19, 14, 7, 0, 4], [unseen[2]]]);

  await body(admin.finish(`${path}/ranking/reopen`, { body: { baseVersion: 2 } }));
  await body(admin.finish(`${path}/settings`, { body: { baseVersion: 3, order: 'random' } }));
  assert.match(await methods(review), /in order of predicted relevance.*abstracts\.\n/);
  await verified(review);
});

test('a pair pilots, opens the rest with second votes first, and stops by the draws since then', async () => {
  const { review, screening, screen, admin, ada } = await setUp('dual', 60);
  const ben = await review.member('reviewer');
  await offerSecondVotesFirst(screening, ada);
  const pilot = [review.studies[0]!, ...review.studies.slice(-5)];
  await body(admin.post(`${screening.path}/batches`, { planVersion: 0, studies: pilot }));
  assert.deepEqual((await screen(ada, 6)).sort(), pilot.toSorted());
  assert.deepEqual((await screen(ben, 6)).sort(), pilot.toSorted());
  assert.match((await ranked(screening)).stopping!.statement, /wait for a batch or an earlier stage \(now 54\)/);
  await until('the totals', async () => (await body(admin.get(`${screening.path}/progress`))).unopened === 54);
  await body(admin.post(`${screening.path}/batches`, { planVersion: 1, all: true }));
  while (!(await ranked(screening, '?recallTarget=0.5')).stopping!.canStop)
    assert.deepEqual((await screen(ada, 3)).sort(), (await screen(ben, 3)).sort());
  const { included, untouched, notDrawn, settingsVersion } = await ranked(screening);
  assert.deepEqual([included, notDrawn, untouched > 15], [6, 0, true]);
  await closeScreening(screening, { baseVersion: settingsVersion, recallTarget: '0.5' });
});

test('skips bar the statement, hand work leaves p alone, and a later vote repeats the test', async () => {
  const { review, screening, screen, admin, ada } = await setUp('single', 31),
    ben = await review.member('reviewer');
  const stopping = async () => (await ranked(screening, '?recallTarget=0.55')).stopping!;
  await body(screening.decide(ada, review.studies[30]!, 'exclude'));
  const seen = await screen(ada, 18),
    unseen = review.studies.filter((study) => !seen.includes(study)),
    before = await stopping();
  assert.equal(before.canStop, true);
  await body(ben.post(`${screening.path}/studies/${unseen[0]}/skip`, {}));
  assert.match((await stopping()).statement, /until the skipped studies are screened \(now 1\)/);
  await body(screening.decide(ada, unseen[0]!, 'exclude'));
  await body(admin.post(`${review.path}/studies/${unseen[1]}/remove`, { reason: 'Not a study' }));
  await merge(review, seen[17]!, unseen[2]!);
  assert.deepEqual(await stopping(), before);

  await closeScreening(screening, { baseVersion: 1, recallTarget: '0.55' }); // rebuilds the ranking from the studies
  assert.deepEqual([await stopping(), (await ranked(screening)).closure!.unsupported], [before, undefined]);
  const cited = await admin.get(`${review.path}/exports/methods.txt`);
  assert.match(cited.text, /at least 55% with 95% confidence \(p = 0\.0186\)/); // C(12, 5) / C(24, 5)
  assert.ok(cited.text.includes((await ranked(screening)).methods!));
  for (const study of seen.slice(0, 3))
    await body(screening.decide(ada, study, 'exclude', { baseDecision: (await screening.read(ada, study)).own!.id }));
  assert.equal((await ranked(screening)).closure!.unsupported, true);
  assert.match(await methods(review), /after 20 of 29 records\. .*\[The stopping test no longer shows a recall of 55%/);
  assert.equal(
    (await admin.get(`${review.path}/exports/methods.txt?asOf=${cited.headers.get('as-of')}`)).text,
    cited.text,
  );
  await verified(review);
});

test('a study that a reviewer holds without a vote bars the statement', async () => {
  const { review, screening, screen, ada } = await setUp('single', 31),
    ben = await review.member('reviewer');
  await ranked(screening);
  const { study } = await screening.next(ben);
  await screen(ada, 22);
  assert.match(
    (await ranked(screening, '?recallTarget=0.55')).stopping!.statement,
    /until the skipped studies are screened \(now 1\)/,
  );
  await body(screening.decide(ben, study!, 'exclude'));
  assert.equal((await ranked(screening, '?recallTarget=0.55')).stopping!.canStop, true);
});

test('a corrected vote in an earlier stage leaves p alone, and a study that arrives or returns restarts the test', async () => {
  const review = await Review.create(daemon, 'Trials'),
    { admin, path } = review,
    ada = await review.member('reviewer');
  await review.addStudies(Array.from({ length: 14 }, (_, i) => ({ title: `Trial n${i}` })));
  const single = { agreement: { mode: 'single' as const } },
    abstracts = await Screening.add(review, single);
  for (const [i, study] of review.studies.entries())
    await body(abstracts.decide(ada, study, i < 10 ? 'include' : 'exclude'));
  const texts = await Screening.add(review, single, { order: 'priority', requiresInclude: abstracts.profile });
  const correct = async (study: string, verdict: 'include' | 'exclude') =>
    body(abstracts.decide(ada, study, verdict, { baseDecision: (await abstracts.read(ada, study)).own!.id }));
  const tested = () => ranked(texts).then(({ stopping }) => [stopping!.p, stopping!.pSinceArrival ?? stopping!.p]);
  const seen: string[] = [];
  while (seen.length < 4) seen.push(await ranked(texts).then(() => screenNext(texts, ada, () => false)));
  const unseen = review.studies.filter((study) => !seen.includes(study));
  assert.deepEqual(await tested(), ['0.6', '0.6']);
  for (const study of unseen.slice(0, 4)) await correct(study, 'exclude');
  await body(admin.post(`${path}/studies/${review.studies[13]}/remove`, { reason: 'Never in this stage' }));
  assert.deepEqual(await tested(), ['0.6', '0.6']);
  await correct(unseen[0]!, 'include');
  assert.deepEqual(await tested(), ['0.6', '1']);
  await body(admin.post(`${path}/studies/${unseen[0]}/remove`, { reason: 'Not a study' }));
  await body(admin.post(`${path}/studies/${unseen[5]}/remove`, { reason: 'By mistake' }));
  assert.deepEqual(await tested(), ['0.6', '0.6']);
  await body(admin.post(`${path}/studies/${unseen[5]}/restore`, {}));
  assert.deepEqual(await tested(), ['0.6', '1']);
  await verified(review);
});

test('a record that was set aside is screened when citation searching finds it, and an update counts it', async () => {
  const review = await Review.create(daemon, 'Trials'),
    { admin, path } = review,
    ada = await review.member('reviewer');
  await review.addStudies([0, 1, 2, 3, 4].map((i) => ({ title: `Trial ${i}`, doi: `10.1000/${i}` })));
  const screening = await Screening.add(review, { agreement: { mode: 'single' } }, { order: 'priority' });
  const findAgain = (i: number, query: string) => importCsv(review, `title,doi\nTrial ${i},10.1000/${i}\n`, query);
  const freeze = async (query = '') =>
    `?previous=${(await body(admin.post(`${path}/prisma/reports${query}`, { name: query ? 'Update' : 'Original' }))).id}`;
  await body(screening.decide(ada, review.studies[0]!, 'include'));
  await ranked(screening);
  await closeScreening(screening, { baseVersion: 1, force: true });
  await findAgain(1, '?sourceType=citationSearch');
  assert.equal((await expectFlow(review, { excluded_automatic: 3, dbr_awaiting_screening: 1 })).complete, false);
  assert.equal(await screenNext(screening, ada, () => true), review.studies[1]);

  const mislabelled = await findAgain(2, '');
  assert.equal((await expectFlow(review, { excluded_automatic: 3 })).complete, true);
  const source = `${path}/imports/${mislabelled.id}/source`;
  await body(
    admin.post(source, { baseVersion: (await body(admin.get(source))).version, sourceType: 'citationSearch' }),
  );
  assert.equal(
    (await expectFlow(review, { 'excluded_automatic/Set aside, but also found by other methods': 1 })).complete,
    false,
  );

  const first = await freeze(),
    second = await freeze(first);
  assert.doesNotMatch((await admin.get(`${path}/exports/methods.txt${first}`)).text, /Screening stopped/);
  await body(admin.finish(`${screening.path}/ranking/reopen`, { body: { baseVersion: 2 } }));
  for (const study of review.studies.slice(2, 4)) await body(screening.decide(ada, study, 'exclude'));
  await review.addStudies([{ title: 'A later search' }]);
  await ranked(screening);
  await closeScreening(screening, { baseVersion: 3, force: true });
  for (const previous of [first, second])
    await expectFlow(review, { records_excluded: 2, excluded_automatic: 1, previous_studies: 2 }, previous);
  assert.match(
    (await admin.get(`${path}/exports/methods.txt${second}`)).text,
    /after 2 of 3 records.*\(n = 1\) were set aside\.\n/,
  );
  await verified(review);
});

test('adopted votes train the order, but are no evidence for stopping and were not screened by priority', async () => {
  const review = await Review.create(daemon, 'Trials'),
    ada = await review.member('reviewer');
  await review.addStudies(
    Array.from({ length: 20 }, (_, i) => ({ title: i === 0 || i === 19 ? `Stroke n${i}` : `Knee n${i}` })),
  );
  const screening = await Screening.add(
    review,
    { agreement: { mode: 'single' } },
    { order: 'priority', source: 'external' },
  );
  const external = new External(review, screening.stage);
  await idle(review);
  await external.load(
    [
      'studyId,decision',
      ...review.studies.slice(0, 15).map((study, i) => `${study},${i === 0 ? 'include' : 'exclude'}`),
    ],
    `reviewer=${ada.id}`,
  );
  assert.equal((await ranked(screening)).labels, 0);
  await external.adopt();
  const adopted = await ranked(screening);
  assert.deepEqual(
    [adopted.state, adopted.labels, adopted.notDrawn, adopted.stopping!.p, adopted.methods],
    ['trained', 15, 15, '1', null],
  );
  assert.doesNotMatch(await methods(review), /predicted relevance/);
  assert.equal(await screenNext(screening, ada, () => true), review.studies[19]);
  assert.match(await methods(review), /predicted relevance \(n = 1 of 16\)/);
  await verified(review);
});

test('the order is a setting, and past the memory budget it is random and says so', async (t) => {
  const small = await Daemon.start({ 'ranking-memory-mib': '1' });
  t.after(() => small.done());
  const review = await Review.ready(small),
    { admin } = review,
    ada = await review.member('reviewer');
  await review.addStudies(
    Array.from({ length: 30 }, (_, i) => ({
      title: `Long ${i}`,
      abstract: Array.from({ length: 1000 }, (_, at) => `w${i}x${at}`).join(' '),
    })),
  );
  await admin.refused('ValidationFailed', 'POST', `${review.path}/stages`, {
    body: { name: 'No profile', order: 'priority' },
  });
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  await screenNext(screening, ada, () => true);
  assert.deepEqual([(await ranked(screening)).state, (await ranked(screening)).methods], ['off', null]);
  await body(admin.finish(`${screening.path}/settings`, { body: { baseVersion: 1, order: 'priority' } }));
  await ranked(screening);
  await screenNext(screening, ada, () => false);
  const { state, labels, notDrawn, methods } = await ranked(screening);
  assert.deepEqual([state, labels, notDrawn, methods], ['overBudget', 2, 2, null]);
  await until('the metric', async () =>
    (await (await fetch(`${small.admin}/metrics`)).text()).includes(
      'evidenced_ranking_stages{state="over_budget"} 1\n',
    ),
  );

  const unused = await Screening.add(review, { agreement: { mode: 'single' } }, { order: 'priority' });
  await ranked(unused);
  assert.equal((await admin.ask('DELETE', unused.path, { headers: { Prefer: 'wait=30' } })).json.status, 'succeeded');
  await verified(review);
});

test(
  'another daemon takes over from one that died',
  { skip: process.env['EVIDENCED_TEST_STORE'] !== 'mongodb' && 'needs MongoDB' },
  async (t) => {
    const one = await Daemon.start(),
      { review, screening, screen, admin, ada } = await setUp('single', 20, one);
    await screen(ada, 1);
    const two = await one.beside();
    t.after(() => two.done().then(() => one.done()));
    for (const caller of [ada, admin]) caller.moveTo(two);
    await screen(ada, 2);
    await one.kill();
    await screen(ada, 2);
    assert.equal((await ranked(screening)).labels, 5);
    await verified(review);
  },
);

test('a record that was set aside is screened when citation searching finds it through a merge', async () => {
  const review = await Review.create(daemon, 'Trials'),
    ada = await review.member('reviewer');
  await review.addStudies([0, 1, 2, 3, 4].map((i) => ({ ...paper(i), doi: `10.1000/${i}` })));
  const screening = await Screening.add(review, { agreement: { mode: 'single' } }, { order: 'priority' });
  await body(screening.decide(ada, review.studies[0]!, 'include'));
  await merge(review, review.studies[4]!, review.studies[3]!);
  await ranked(screening);
  await closeScreening(screening, { baseVersion: 1, force: true });
  const copyOf = (i: number) => `title,authors,year,journal\n"${Object.values(paper(i)).join('","')}"\n`;
  await importCsv(review, copyOf(1), '?sourceType=citationSearch');
  await importCsv(review, copyOf(2), '');
  await expectFlow(review, { excluded_automatic: 2, dbr_awaiting_screening: 1 });
  assert.equal(await screenNext(screening, ada, () => true), review.studies[1]);
  await importCsv(review, 'title,doi\n,10.1000/4\n,10.1000/4\n', '?sourceType=citationSearch');
  assert.equal(await screenNext(screening, ada, () => true), review.studies[3]);
  await expectFlow(review, { excluded_automatic: 1 });
  await verified(review);
});
