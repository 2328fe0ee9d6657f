// What only level 10 stores: that a withdrawal cancels a vote, and one operation for the team size of several stages.
import assert from 'node:assert/strict';
import { activate } from '../support/activation.js';
import { posted, read } from '../support/publishing.js';
import { Review } from '../support/review.js';
import { body, Screening } from '../support/screening.js';
import { compatible, testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade(
  'earlier withdrawals keep their agreement, and later ones cancel once the upgrade is activated',
  { from: compatible },
  async ({ daemon }) => {
    const review = await Review.ready(daemon, 3);
    const screening = await Screening.add(review, { agreement: { mode: 'dual' } });
    const [ada, bea] = [await review.member('reviewer'), await review.member('reviewer')];
    async function agreedAfterUndo(study: string): Promise<number> {
      const { decisionId } = await body(screening.decide(bea, study, 'exclude'));
      await body(screening.withdraw(bea, study, decisionId));
      for (const person of [ada, bea]) await body(screening.decide(person, study, 'include'));
      return (await read(review, `/profiles/${screening.profile}/agreement`)).unanimous;
    }
    assert.equal(await agreedAfterUndo(review.studies[0]!), 0);
    await upgrade(daemon);
    assert.equal(await agreedAfterUndo(review.studies[1]!), 0);
    await activate(daemon);
    assert.equal(await agreedAfterUndo(review.studies[2]!), 1);
    await verified(review);
  },
);

testUpgrade(
  'until the upgrade is activated, the team size changes one stage at a time',
  { from: compatible },
  async ({ daemon }) => {
    const review = await Review.ready(daemon, 1, { target: 1 });
    const screening = await Screening.add(review, { agreement: { mode: 'single' } });
    const path = `${review.path}/team-size`;
    const both = { stages: [screening.stage, review.stage], reviewers: 2, consensus: true };
    await upgrade(daemon);
    assert.equal((await review.admin.post(path, both)).json.reason, 'notActivated');
    for (const stage of both.stages) await posted(review.admin, path, { ...both, stages: [stage] });
    await activate(daemon);
    await posted(review.admin, path, { ...both, reviewers: 1 });
    assert.equal((await read(review, `/forms/${review.form}`)).capacity.target, 1);
    await verified(review);
  },
);
