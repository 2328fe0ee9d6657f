import assert from 'node:assert/strict';
import { changedRows, pairByHand, Trial, twoTimes } from '../support/corrections.js';
import { choose, start } from '../support/gold.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade(
  'choices and pairs of a release are carried over, and its stale choices are not published',
  { from: ['0.3.0'], timeout: 120_000 },
  async ({ daemon }) => {
    const chosen = choose({ total: 40, dose: '1.5' }),
      stale: Trial[] = [];
    for (const resend of [undefined, 'draft', 'complete'] as const) {
      const trial = await Trial.extracted(daemon, [
        { total: 40, dose: '1.5' },
        { total: 44, dose: '1.50' },
      ]);
      await trial.send('draft', chosen);
      await trial.enter(0, { total: 44 });
      if (resend) assert.deepEqual(await trial.send(resend, chosen), []);
      stale.push(trial);
    }
    const paired = await Trial.extracted(daemon, [twoTimes('Pain', 30), twoTimes('VAS', 31)]),
      { admin } = paired.review;
    const resolution = await pairByHand(paired),
      { bases } = await start(admin, paired.path);

    await upgrade(daemon);
    assert.deepEqual(changedRows(await stale[0]!.open()), ['total: 40 44 > 44 44']);
    for (const trial of stale) assert.deepEqual(await trial.send('complete', chosen), ['choiceOutdated']);
    await verified(stale[2]!.review);
    await body(admin.post(`${paired.path}/task/complete`, { ...bases, resolution }));
    await verified(paired.review);
    for (const who of [0, 1]) await paired.enter(who, { 'arm=1/outcome=2/n': 41 });
    assert.deepEqual(await paired.send('complete', (await paired.open()).saved!), []);
    assert.deepEqual(await paired.published('n'), [30, 41]);
  },
);
