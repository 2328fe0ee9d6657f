// Two shards and two mongos routers, with one daemon on each router.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { runInNewContext } from 'node:vm';
import type { Reply } from '../support/caller.js';
import { Daemon } from '../support/daemon.js';
import { ReplicaSet, runCommand, Server, skipWithout } from '../support/mongodb.js';
import { checked, confirmAccess, ctl, dataOf } from '../support/integrity.js';
import { stop } from '../support/upgrade.js';
import { until } from '../locks/cluster.js';
import { Review } from '../support/review.js';

/** Runs the manual's mongosh script. The server package has no mongosh, so its commands are collected and then sent. */
async function shardAsDocumented(uri: string): Promise<void> {
  const script = /```js\n([^`]*shardCollection[^`]*)```/.exec(readFileSync('docs/operating/mongodb.md', 'utf8'))![1]!;
  const { cursor } = await runCommand<{ cursor: { firstBatch: { name: string }[] } }>(
    uri,
    { listCollections: 1, nameOnly: true },
    'evidenced',
  );
  const commands: [object, string][] = [];
  const getSiblingDB = (database: string) => ({
    getCollectionNames: () => cursor.firstBatch.map(({ name }) => name),
    runCommand: (command: object) => commands.push([command, database]),
  });
  runInNewContext(script, { db: { getSiblingDB, adminCommand: getSiblingDB('admin').runCommand } });
  for (const [command, database] of commands) await runCommand(uri, command, database);
}

test('a sharded cluster', { skip: skipWithout('mongos') }, async (suite) => {
  const [config, shard] = await Promise.all([
    ReplicaSet.start('config', 1, '--configsvr'),
    ReplicaSet.start('other', 1, '--shardsvr'),
  ]);
  const routers = await Promise.all(
    [0, 1].map(() => new Server(['mongos', '--configdb', `config/${config.hosts}`]).start()),
  );
  const home = await ReplicaSet.start('home', 1, '--shardsvr'),
    daemons: Daemon[] = [];
  suite.after(() =>
    Promise.all([
      ...[config, shard, home, ...routers].map((server) => server.kill()),
      ...daemons.map((daemon) => daemon.done()),
    ]),
  );
  const [first, second] = routers.map(({ host }) => `mongodb://${host}/evidenced`) as [string, string];
  for (const { name, hosts } of [home, shard]) await runCommand(first, { addShard: `${name}/${hosts}` });
  await runCommand(first, { enableSharding: 'evidenced', primaryShard: 'home' });
  daemons.push(await Daemon.start({ store: first }));
  const review = await Review.ready(daemons[0]!),
    reviewer = await review.member('reviewer');

  await suite.test("a move to another shard holds nobody's access, but a declared restore does", async () => {
    const daemon = daemons[0]!;
    await stop(daemon);
    for (const to of ['other', 'home']) await runCommand(first, { movePrimary: 'evidenced', to });
    await daemon.restart();
    assert.equal((await reviewer.get(review.path)).status, 200);

    await stop(daemon);
    ctl(['store', 'restored', '--data', dataOf(daemon)], 0, { EVIDENCED_STORE: first });
    await daemon.restart();
    assert.equal((await reviewer.get(review.path)).status, 503);
    confirmAccess(daemon);
    await until('the integrity check', async () => (await checked(review)).writable);
  });

  await suite.test('the documented script shards a database that is in use', async () => {
    await shardAsDocumented(first);
    const min = { projectId: { $minKey: 1 }, _id: { $minKey: 1 } };
    await runCommand(first, { moveRange: 'evidenced.study', min, toShard: 'other' });
    const { n } = await runCommand<{ n: number }>(
      first,
      { count: 'chunks', query: { shard: 'other', 'min.projectId': { $exists: true } } },
      'config',
    );
    assert.equal(n, 1, 'a Save now spans both shards');
  });

  await suite.test('what one router acknowledged is visible through the other at once', async () => {
    daemons.push(await daemons[0]!.beside({ store: second }));
    let saved: Reply | undefined;
    for (let turn = 0; turn < 40; turn++) {
      reviewer.moveTo(daemons[turn % 2]!);
      const answers = [
        { question: 'participants', value: turn + 1, baseRevision: saved?.json.answers[0].revision ?? null },
      ];
      saved = await reviewer.post(
        `${review.session()}/save`,
        review.body({}, { baseVersion: saved?.json.versionId ?? null, answers }),
      );
      assert.equal(saved.status, 200, saved.text);
    }
    for (let turn = 0; turn < 10; turn++) {
      review.admin.moveTo(daemons[0]!);
      await review.addStudies([{ title: `Added ${turn}` }]);
      review.admin.moveTo(daemons[1]!);
      assert.equal((await review.admin.get(`${review.path}/studies/${review.studies.at(-1)!}`)).status, 200);
    }
  });

  await suite.test('a flow counts what the other router has just acknowledged', async () => {
    for (let turn = 0; turn < 10; turn++) {
      review.admin.moveTo(daemons[0]!);
      await review.addStudies([{ title: `Counted ${turn}` }]);
      review.admin.moveTo(daemons[1]!);
      const counted = await review.admin.get(`${review.path}/prisma`);
      assert.equal(counted.status, 200, counted.text);
      const { n } = counted.json.flow.counts.find(({ key }: { key: string }) => key === 'database_results');
      assert.equal(n, review.studies.length);
    }
  });
});
