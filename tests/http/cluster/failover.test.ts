// Three daemons on a three-member replica set with MongoDB's default transaction lifetime.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { newKey, type Reply } from '../support/caller.js';
import { Daemon } from '../support/daemon.js';
import { testData } from '../support/data.js';
import { ReplicaSet, runCommand, skipWithout } from '../support/mongodb.js';
import { Review } from '../support/review.js';
import { separateHeads } from '../support/separate_heads.js';
import { recount, sendUntilAnswered, work } from '../support/workload.js';

const reviewerCount = 8,
  studyCount = 30,
  olderCount = 30; // sessions whose heads are separate records when the faults begin

/** The public SYNERGY file if it is available, else a generated one. */
function references() {
  const name = 'synergy/van_de_Schoot_2018.csv',
    { path, skip } = testData(name);
  if (!skip) return { name, text: readFileSync(path, 'utf8'), added: 4544, matched: 342, refused: 1339 };
  const rows = Array.from({ length: 4500 }, (_, row) => `10.1000/${row % 4000}\n`);
  return { name: 'a generated file', text: `doi\n${rows.join('')}`, added: 4000, matched: 500, refused: 0 };
}

async function retry(send: () => Promise<Reply>): Promise<Reply> {
  for (;;) {
    const reply = await send();
    if (reply.status < 400) return reply;
    assert.ok(reply.problem.retryable, reply.text);
  }
}

test('a three-member replica set', { skip: skipWithout('mongod') }, async (suite) => {
  const set = await ReplicaSet.start('rs0', 3),
    daemons: Daemon[] = [];
  suite.after(() => Promise.all([set.kill(), ...daemons.map((daemon) => daemon.done())]));
  const stepDown = () => runCommand(set.uri(), { replSetStepDown: 11, secondaryCatchUpPeriodSecs: 10, force: true });

  await suite.test('a first start needs no more members than a commit does', async () => {
    const primary = await set.primary(),
      secondary = set.members.find((member) => member !== primary)!;
    await secondary.kill();
    daemons.push(await Daemon.start({ store: set.uri('evidenced') }));
    await secondary.start();
    await set.awaitReplication();
  });

  const survivor = daemons[0]!,
    file = references();
  const review = await Review.create(survivor);
  await review.addForm({ target: reviewerCount });
  const reviewers = await Promise.all(Array.from({ length: reviewerCount }, () => review.member('reviewer')));
  daemons.push(await survivor.beside(), await survivor.beside());

  await suite.test(`an import of ${file.name} is exact through a step-down`, async () => {
    const path = `${review.path}/imports?skipRefused=true&findDuplicates=false`;
    const request = { key: newKey(), text: file.text, headers: { 'Content-Type': 'text/csv' } };
    await retry(() => review.admin.ask('POST', path, request));
    await stepDown();
    for (const daemon of [...daemons].reverse()) {
      review.admin.moveTo(daemon);
      const { json, text } = await retry(() => review.admin.finish(path, request));
      assert.deepEqual(
        [json.status, json.counts.added, json.counts.matched, json.counts.refused],
        ['succeeded', file.added, file.matched, file.refused],
        text,
      );
    }
  });

  await suite.test(
    'eight reviewers lose and double nothing through a step-down and kill -9 of a daemon and the primary',
    async () => {
      const page = await retry(() => review.admin.get(`${review.path}/studies?limit=${studyCount + olderCount}`));
      const studies = (page.json.items as { id: string }[]).map(({ id }) => id),
        older = studies.splice(studyCount);
      // A later row of the file that filled in a study's fields has raised its version.
      const versionsBefore = new Map<string, number>();
      for (const study of studies)
        versionsBefore.set(
          study,
          (await retry(() => review.admin.get(`${review.path}/studies/${study}`))).json.version,
        );
      const veteran = reviewers[0]!;
      const saveOlder = async (study: string, body: object) => {
        const reconnect = () => Promise.resolve(veteran.moveTo(survivor));
        const reply = await sendUntilAnswered(veteran, `${review.session(study)}/save`, body, newKey(), reconnect);
        assert.equal(reply.status, 200, reply.text);
        return reply.json;
      };
      const changes: (() => Promise<unknown>)[] = [];
      for (const study of older) {
        const { versionId, answers } = await saveOlder(study, review.body({ participants: 1, remarks: 'old' }));
        const answer = { question: 'participants', value: 2, baseRevision: answers[0].revision };
        changes.push(() => saveOlder(study, review.body({}, { baseVersion: versionId, answers: [answer] })));
      }
      assert.equal(await separateHeads(set.uri(), 'evidenced'), 2 * olderCount);
      const faults: (() => Promise<unknown>)[] = [
        stepDown,
        () => daemons[1]!.kill(),
        async () => (await set.primary()).kill(),
      ];
      let receipts = 0,
        injected: Promise<unknown> = Promise.resolve();
      const changed: Promise<unknown>[] = [];
      const onReceipt = () => {
        if (++receipts % 100 === 0) injected = injected.then(faults.shift());
        if (receipts % 10 === 0 && changes.length > 0) changed.push(changes.pop()!());
      };
      const done = await Promise.all(
        reviewers.map((reviewer, at) => {
          reviewer.moveTo(daemons[at % 3]!);
          const reconnect = () => Promise.resolve(reviewer.moveTo(survivor));
          return work(review, reviewer, at % 2 === 0 ? studies : [...studies].reverse(), at + 1, reconnect, onReceipt);
        }),
      );
      await Promise.all([injected, ...changed]);
      assert.equal(faults.length, 0);
      for (const reviewer of reviewers) reviewer.moveTo(daemons[2]!);
      await recount(review, reviewers, done, versionsBefore);
      const { text } = await review.admin.get(`${review.path}/verification`);
      const { summary } = JSON.parse(text.trim().split('\n').at(-1)!),
        sessions = reviewerCount * studyCount + olderCount;
      assert.deepEqual(
        [summary.findings, summary.studies, summary.sessions, summary.versions],
        [0, file.added, sessions, 2 * sessions],
        text,
      );
    },
  );
});
