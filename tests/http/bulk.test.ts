// Bulk updates as an administrator uses them. tests/command/test_bulk.c covers what happens between their steps.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { bulkUpdate, contents, fileOf, summaryOf, undoUpdate } from './support/bulk.js';
import { Daemon } from './support/daemon.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start({ 'bulk-max-studies': '5' });
});
after(() => daemon.done());

async function rows(review: Review, id: string, query = '') {
  const all = [];
  for (let cursor = ''; ;) {
    const page = await body(review.admin.get(`${review.path}/bulk-updates/${id}/rows?limit=2${query}${cursor}`));
    all.push(...page.items);
    if (page.next === null) return all;
    cursor = `&cursor=${page.next}`;
  }
}

test('the preview of an old export names the corrections that it would revert', async () => {
  const review = await Review.ready(daemon),
    [study] = review.studies;
  assert.equal((await bulkUpdate(review, ['studyId,title', `${study},Corrected`])).overwrittenCorrections, undefined);
  const dry = await bulkUpdate(review, ['studyId,title,journal', `${study},Study 0,`, `${study},,BMJ`], '?dryRun=true');
  const [{ changes }] = await rows(review, dry.id);
  assert.deepEqual(
    [dry.overwrittenCorrections, changes[0].overwritesCorrection, changes[1].overwritesCorrection],
    [1, true, undefined],
  );
});

test('a dry run reports what the real run does, and undo reverts it', async () => {
  const review = await Review.ready(daemon);
  await review.addStudies([
    { title: 'Twin', customId: '007', journal: 'BMJ' },
    { title: 'Twin', customId: '008', year: 2001 },
  ]);
  const [same, a, b] = review.studies,
    original = await contents(review);
  const filler = Array<string>(1200).fill(`${same},,,,`); // the last row folds into a change from an earlier chunk
  const file = [
    'Study ID,custom_id,journal,year,Notes',
    `${a},008,<clear>,1999,x`,
    `${b},007,, ,`,
    ...filler,
    `${a},,,2020,`,
  ];
  const dry = await bulkUpdate(review, file, '?dryRun=true');
  assert.deepEqual(await contents(review), original);
  const real = await bulkUpdate(review, file);
  assert.deepEqual(
    [real.status, real.changed, real.unchanged, real.ignoredColumns, real.planDigest],
    ['succeeded', 2, 1, ['Notes'], dry.planDigest],
  );
  assert.deepEqual(await rows(review, dry.id), await rows(review, real.id));
  assert.deepEqual(
    (await rows(review, real.id, '&only=changed')).map((row) => row.changes.map(Object.values)),
    [
      [
        ['customId', '007', '008'],
        ['journal', 'BMJ', null],
        ['year', null, '2020'],
      ],
      [['customId', '008', '007']],
    ],
  );
  assert.deepEqual(
    (await contents(review)).slice(1).map((study) => [study.customId, study.journal, study.year]),
    [
      ['008', undefined, 2020],
      ['007', undefined, 2001],
    ],
  );
  await verified(review);
  assert.equal((await undoUpdate(review, real.id)).status, 'succeeded');
  assert.deepEqual(await contents(review), original);
  for (const { id } of [dry, real])
    await review.admin.refused('ValidationFailed', 'POST', `${review.path}/bulk-updates/${id}/undo`);
  await review.admin.refused('ValidationFailed', 'POST', `${review.path}/bulk-updates/${real.id}/release`, {
    body: { reason: 'None' },
  });
  await verified(review);
});

test('bad rows are all named, and no study is written', async () => {
  const review = await Review.ready(daemon, 4);
  await review.addStudies([{ title: 'Held', customId: 'H' }]);
  const [a, b, c, d] = review.studies,
    list = () => body(review.admin.get(`${review.path}/studies`)),
    original = await list();
  const update = await bulkUpdate(review, [
    'studyId,title,customId,doi,year',
    `${a},Twin,X,,`,
    `${b},Twin,X,,`,
    `${c},Held,H,,`,
    `${d},<clear>,,,`,
    '17,T,,,',
    `${randomUUID()},T,,,`,
    `${a},,,nonsense,`,
    `${a},,,,soon`,
    `${a},,1.23457E+15,,`,
    `${a},,${'x'.repeat(401)},,`,
    `${a},One, two,,,2000`,
  ]);
  assert.equal(update.refusal, 'ValidationFailed');
  assert.deepEqual(
    (await rows(review, update.id, '&only=refused')).map(
      ({ problem }) => `${problem.row} ${problem.column ?? '-'} ${problem.code}`,
    ),
    [
      '3 customId heldByAnotherStudy',
      '4 customId heldByAnotherStudy',
      '5 title neitherTitleNorIdentifier',
      '6 studyId notAUuid',
      '7 studyId noSuchStudy',
      '8 doi malformedIdentifier',
      '9 year malformedYear',
      '10 customId lostDigits',
      '11 customId fieldTooLong',
      '12 - tooManyCells',
    ],
  );
  for (const text of [
    'title,year\nT,2000',
    `studyId,titel\n${a},T`,
    `studyId,doi,DOI\n${a},,`,
    `studyId,title\n${a},"T`,
  ])
    await review.admin.refused('ValidationFailed', 'POST', `${review.path}/bulk-updates`, fileOf(text));
  assert.deepEqual(await list(), original);
});

test('the limit counts changed studies, and 0 turns updates off', async (context) => {
  const review = await Review.ready(daemon, 6),
    file = ['studyId,year', ...review.studies.map((id) => `${id},2000`)];
  assert.match((await bulkUpdate(review, file)).message!, /at most 5 studies\. Split/);
  assert.equal((await bulkUpdate(review, file.slice(0, 6))).applied, 5);
  assert.equal((await bulkUpdate(review, file)).applied, 1);
  const off = await Daemon.start({ 'bulk-max-studies': '0' });
  context.after(() => off.done());
  const other = await Review.create(off);
  await other.admin.refused('Refused', 'POST', `${other.path}/bulk-updates`, fileOf(file.join('\n')));
});

test('an unedited export changes nothing', async () => {
  const review = await Review.create(daemon);
  await review.addStudies([
    { title: '=1+1', customId: '0012345678901234567', abstract: ' Two\r\nlines, "quoted" ', year: 1999, pages: '-5' },
    { title: "'Tis", pmid: '12', doi: '10.1/A' },
  ]);
  for (const format of ['csv', 'xlsx']) {
    const exported = await fetch(`${daemon.api}${review.path}/exports/references.${format}`, {
      headers: { Authorization: `Bearer ${review.admin.token}` },
    });
    const update = await summaryOf(
      review.admin.finish(`${review.path}/bulk-updates`, fileOf(new Uint8Array(await exported.arrayBuffer()))),
    );
    assert.deepEqual([update.status, update.changed, update.unchanged], ['succeeded', 0, 2]);
  }
});

test('undo names the studies edited since, and ignores saved work', async () => {
  const review = await Review.ready(daemon, 2),
    [a, b] = review.studies;
  const first = await bulkUpdate(review, ['studyId,title', `${a},A`, `${b},B`]),
    second = await bulkUpdate(review, ['studyId,year', `${b},2000`]);
  await body((await review.member('reviewer')).post(`${review.session(a)}/save`, review.body({ participants: 1 })));
  const refused = await undoUpdate(review, first.id);
  assert.deepEqual(
    [refused.applied, refused.refusals!.map(({ studyId, code }) => [studyId, code])],
    [0, [[b, 'changedSince']]],
  );
  for (const { id } of [second, first]) await undoUpdate(review, id);
  assert.deepEqual(
    (await contents(review)).map((study) => [study.title, study.forms.length]),
    [
      ['Study 0', 1],
      ['Study 1', 0],
    ],
  );
});

test('a claimed study is listed without its reviewer', async () => {
  const review = await Review.ready(daemon),
    reviewer = await review.member('reviewer');
  await body(reviewer.post(`${review.path}/stages/${review.stage}/next`, {}));
  const update = await bulkUpdate(review, ['studyId,year', `${review.studies[0]},2000`]);
  assert.deepEqual([update.reason, update.busyStudies![0]!.stageId], ['busy', review.stage]);
  assert.ok(!JSON.stringify(update).includes(reviewer.id));
});

test('only an external stage takes decisions, and only from a file', async () => {
  const review = await Review.ready(daemon),
    reviewer = await review.member('reviewer'),
    study = review.studies[0]!;
  const external = await Screening.add(review, { agreement: { mode: 'dual' } }, { source: 'external' });
  const load = (...lines: string[]) =>
    bulkUpdate(review, ['studyId,stageId,reviewerId,decision,reason', ...lines.map((line) => `${study},${line}`)]);
  const key = `${external.stage},${reviewer.id}`,
    decisions = async () => (await contents(review))[0]!.externalDecisions?.map((each) => [each.decision, each.reason]);
  const refused = await load(
    `${key},include`,
    `${key},exclude`,
    `${key},maybe`,
    `${review.stage},${reviewer.id},include`,
    `${study},${reviewer.id},include`,
    `${external.stage},${study},include`,
  );
  assert.deepEqual(
    refused.refusals!.map(({ code }) => code),
    ['existingDecision', 'notADecision', 'stageNotExternal', 'stageNotFound', 'notActiveMember'],
  );
  assert.ok(!(await body(review.admin.get(external.path))).hasExternalData);
  await load(`${key},Include`);
  assert.ok((await body(review.admin.get(external.path))).hasExternalData);
  const replaced = await load(`${key},<clear>`, `${key},exclude,Animals`);
  assert.deepEqual(await decisions(), [['exclude', 'Animals']]);
  await undoUpdate(review, replaced.id);
  assert.deepEqual(await decisions(), [['include', undefined]]);
  assert.equal((await body(reviewer.get(`${review.path}/studies/${study}`))).externalDecisions, undefined);
  for (const reply of [
    await external.decide(reviewer, study, 'include'),
    await reviewer.post(`${external.path}/next`, {}),
  ])
    assert.equal(reply.json.reason, 'ownership');
});

test('evidencectl previews, applies, shows and undoes', async () => {
  const review = await Review.ready(daemon),
    file = `studyId\ttitle\n${review.studies[0]}\tRenamed\n`;
  const tokenFile = `${daemon.control}.token`;
  writeFileSync(tokenFile, review.admin.token, { mode: 0o600 });
  const run = (input: string, ...words: string[]) =>
    spawnSync(
      `${process.env['EVIDENCED_BIN']}/evidencectl`,
      ['bulk-update', ...words, '--project', review.project, '--server', daemon.api, '--token-file', tokenFile],
      { input, encoding: 'utf8' },
    );
  const dry = run(file, '-', '--dry-run');
  assert.match(dry.stdout, /title +Study 0 +Renamed/, dry.stderr);
  const bad = run(`${file}7\tOther\n`, '-');
  assert.notEqual(bad.status, 0);
  assert.match(bad.stdout, /^3 +studyId +This cell must/m);
  const { id } = JSON.parse(run(file, '-', '--json').stdout);
  assert.match(run('', 'show', id).stdout, /applied:? +1/);
  const operator = spawnSync(
    `${process.env['EVIDENCED_BIN']}/evidencectl`,
    ['bulk-update', 'show', id, '--project', review.project, '--control', daemon.control],
    { encoding: 'utf8' },
  );
  assert.match(operator.stdout, /title +Study 0 +Renamed/, operator.stderr);
  assert.match(run('', 'cancel', id).stderr, /already taken effect/);
  assert.match(run('', 'release', id, '--reason', 'None').stderr, /not quarantined/);
  assert.equal(run('', 'undo', id).status, 0);
  assert.equal((await contents(review))[0]!.title, 'Study 0');
});
