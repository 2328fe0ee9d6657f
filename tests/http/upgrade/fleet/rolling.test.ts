// A rolling upgrade, its rollback and its activation, while reviewers save.
import assert from 'node:assert/strict';
import { asOperator, newKey, type Caller } from '../../support/caller.js';
import type { Daemon } from '../../support/daemon.js';
import { ctl } from '../../support/integrity.js';
import { Review } from '../../support/review.js';
import { body } from '../../support/screening.js';
import {
  buildIndexes,
  compatible,
  level,
  levelOf,
  stop,
  testUpgrade,
  upgradeOf,
  verified,
} from '../../support/upgrade.js';

/** Saves without pause, each on the one before, through the serving daemons in turn. Any refusal fails the test. */
class Saver {
  count = 0;
  last: any = null;
  #pending: Promise<unknown> = Promise.resolve();

  constructor(
    readonly reviewer: Caller,
    readonly review: Review,
    readonly session: string,
  ) {}

  async run(serving: Daemon[]): Promise<void> {
    while (serving.length > 0) {
      const saving = this.#save(serving[this.count % serving.length]!);
      this.#pending = saving;
      await saving;
    }
  }

  /** The Save in flight and `count` more have been accepted. */
  async saved(count: number): Promise<void> {
    for (const target = this.count + 1 + count; this.count < target;) await this.#pending;
  }

  async #save(daemon: Daemon): Promise<void> {
    const answer = {
      question: 'participants',
      value: this.count + 1,
      baseRevision: this.last?.answers[0].revision ?? null,
    };
    const request = this.review.body({}, { baseVersion: this.last?.versionId ?? null, answers: [answer] });
    this.reviewer.moveTo(daemon);
    this.last = await body(this.reviewer.post(`${this.session}/save`, request, newKey()));
    assert.equal(this.last.versionSeq, ++this.count);
  }
}

testUpgrade(
  'two daemons are replaced, rolled back, replaced again and activated, and every Save is accepted',
  { from: compatible, timeout: 240_000 },
  async ({ daemon: first, release, context }) => {
    const released = first.released!;
    const second = await first.beside({}, released);
    context.after(() => second.done());
    const review = await Review.ready(first, 2);
    const savers: Saver[] = [];
    for (const study of review.studies)
      savers.push(new Saver(await review.member('reviewer'), review, review.session(study)));
    const serving = [first, second];
    const running = Promise.all(savers.map((saver) => saver.run(serving)));
    const saved = (count: number) => Promise.race([running, Promise.all(savers.map((saver) => saver.saved(count)))]);
    context.after(() => void serving.splice(0));

    // As a load balancer would, with a daemon that is not ready.
    async function replace(daemon: Daemon, by: string | null, options: Record<string, string> = {}): Promise<void> {
      serving.splice(serving.indexOf(daemon), 1);
      await saved(0);
      await stop(daemon);
      daemon.released = by;
      await daemon.restart({}, options);
      assert.equal((await fetch(`${daemon.admin}/readyz`)).status, 200);
      serving.push(daemon);
      await saved(4);
    }
    const eager = { 'activation-delay-seconds': '0' };

    await saved(4);
    buildIndexes(first);
    await replace(first, null, eager);
    const { activated, olderDaemons } = await upgradeOf(first);
    assert.deepEqual([activated, olderDaemons.map(({ version }) => version)], [false, [release]]);
    const early = await asOperator(first, 'POST', '/v1/operator/upgrade/activation');
    assert.deepEqual([early.status, early.json.reason], [409, 'writerFloor']);

    await replace(first, null, { activation: 'hold' });
    await replace(second, null, eager);
    const held = await upgradeOf(second);
    assert.deepEqual([held.storeLevel, held.olderDaemons], [levelOf(release), []]);

    await replace(first, released);
    await replace(second, released);
    await verified(review);

    await replace(first, null, eager);
    await replace(second, null, eager);
    assert.deepEqual(await upgradeOf(first), held);
    const learnt = Promise.all([first.logged('upgrade-activated'), second.logged('upgrade-activated')]);
    ctl(['upgrade', 'activate', '--control', second.control]);
    await learnt;
    await saved(4);
    serving.splice(0);
    await running;

    for (const { reviewer, session, last } of savers)
      assert.equal((await body(reviewer.get(session))).versionId, last.versionId);
    const total = savers.reduce((sum, { count }) => sum + count, 0);
    assert.equal((await verified(review))['versions'], total);
    context.diagnostic(`${total} Saves`);

    await stop(second);
    second.released = released;
    await Promise.all([second.restart(), second.logged('instance-too-old')]);
    assert.equal((await fetch(`${second.admin}/readyz`)).status, 503);
  },
);

testUpgrade(
  'without a hold, the activation follows the last older daemon',
  { from: compatible },
  async ({ daemon: released, context }) => {
    buildIndexes(released);
    const current = await released.beside({ 'activation-delay-seconds': '0' });
    context.after(() => current.done());
    assert.equal((await upgradeOf(current)).activated, false);
    await Promise.all([current.logged('upgrade-activated'), stop(released)]);
    assert.equal((await upgradeOf(current)).storeLevel, level);
  },
);
