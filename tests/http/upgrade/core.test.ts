// Data written by a release stays readable and writable.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { asOperator, newKey } from '../support/caller.js';
import { confirmAccess, ctl } from '../support/integrity.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import {
  assertContains,
  incompatible,
  onMongoDB,
  compatible,
  stop,
  testUpgrade,
  upgrade,
  verified,
  withRetractedColumn,
} from '../support/upgrade.js';

testUpgrade(
  'reads, exports, receipts and unfinished work survive the upgrade',
  { fromEach: true },
  async ({ daemon }) => {
    const review = await Review.ready(daemon, 200);
    const ada = await review.member('reviewer'),
      ben = await review.member('reviewer');
    const { tab, ids } = await review.worked(ada, { screening: false });
    const key = newKey();
    const complete = () =>
      ben.post(`${review.session()}/complete`, review.body({ randomised: false, remarks: 'Åse, "µg"' }), key);
    const receipt = await complete();
    assert.equal(receipt.status, 200, receipt.text);
    const identified = [{ title: 'A trial of aspirin', doi: '10.5555/aspirin' }];
    await review.addStudies(identified);
    const paths = [
      '',
      '/members',
      '/forms',
      '/forms/{form}',
      '/forms/{form}/versions/{version}',
      '/stages',
      '/studies',
      '/studies?stage={stage}&state=inProgress',
      '/studies/{study}',
      '/studies/{study}/history',
      '/operations',
      '/operations/{operation}/rows',
      '/sessions/{session}',
      '/sessions/{session}/versions',
      '/forms/{form}/exports/answers.csv',
      '/forms/{form}/exports/answers.ndjson',
    ];
    const readAll = async () => {
      const bodies: Record<string, unknown> = {};
      for (const path of paths) {
        const response = await review.admin.get(review.filled(review.path + path, ids));
        assert.equal(response.status, 200, `${path}: ${response.text}`);
        bodies[path] = response.json ?? response.text;
      }
      // The step to strict blinding writes each membership again.
      for (const member of (bodies['/members'] as { items: { version?: number }[] }).items) delete member.version;
      const draft = await ada.get(tab.at),
        copy = await ada.get(`${tab.at}/conflicts/${ids['copy']}`);
      assert.deepEqual([draft.status, copy.status], [200, 200]);
      return { ...bodies, draft: draft.json.content, copy: copy.json };
    };
    const before: Record<string, unknown> = await readAll();
    const table = '/forms/{form}/exports/answers.csv';
    before[table] = withRetractedColumn(before[table] as string);

    await upgrade(daemon);

    assertContains(await readAll(), before, '');
    assert.equal((await complete()).text, receipt.text);
    await review.addStudies(identified); // a duplicate: the count below must not include it
    await tab.put({ randomised: false });
    const finished = await ada.post(
      `${review.session()}/complete`,
      review.body({ randomised: false }, { baseVersion: tab.base, draft: tab.named }),
    );
    assert.equal(finished.json.versionSeq, 2, finished.text);
    assertContains(await verified(review), { studies: 202, sessions: 2, versions: 3 }, 'verification');
  },
);

testUpgrade(
  'the release and this build continue each other’s work after a kill',
  { from: compatible },
  async ({ daemon }) => {
    const review = await Review.ready(daemon, 200);
    const ada = await review.member('reviewer');
    let baseVersion = null;
    let baseRevision = null;
    for (const [value, next] of [null, daemon.released, null].entries()) {
      const request = review.body(
        {},
        { baseVersion, answers: [{ question: 'participants', value: value + 1, baseRevision }] },
      );
      const saved = await body(ada.post(`${review.session()}/save`, request));
      [baseVersion, baseRevision] = [saved.versionId, saved.answers[0].revision];
      await daemon.kill();
      daemon.released = next;
      await daemon.restart();
      assert.equal((await body(ada.get(review.session()))).versionId, baseVersion);
      assertContains(await verified(review), { studies: 200, versions: value + 1 }, 'verification');
    }
  },
);

if (!onMongoDB) {
  testUpgrade(
    'the store of a killed release is upgraded, and the release then refuses to open it',
    { from: incompatible },
    async ({ daemon, release, isReplay }) => {
      const review = await Review.ready(daemon, 200);
      const { released } = daemon;
      await daemon.kill();
      daemon.released = null;
      await Promise.all([daemon.restart(), release === '0.1.0' && daemon.logged('index-built')]);
      assert.equal((await verified(review))['studies'], 200);
      if (isReplay) return;
      await stop(daemon);
      daemon.released = released;
      await assert.rejects(daemon.restart(), /written by a newer version/);
    },
  );

  testUpgrade('this build restores a backup made by the release', { fromEach: true }, async ({ daemon }) => {
    const review = await Review.ready(daemon, 3);
    const data = dirname(daemon.control),
      directory = join(data, 'backup');
    assert.equal((await asOperator(daemon, 'POST', '/v1/operator/backup', { directory })).status, 200);
    await review.addStudies([{ title: 'Added after the backup' }]);
    await stop(daemon);
    rmSync(join(data, 'store'), { recursive: true });
    ctl(['restore', directory, '--data', data]);
    daemon.released = null;
    await daemon.restart();
    confirmAccess(daemon);
    assert.equal((await verified(review))['studies'], 3);
  });
}
