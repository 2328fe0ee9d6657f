// What release 0.6.0 would drop or misread waits for the activation, or survives its edits.
import assert from 'node:assert/strict';
import { activate } from '../support/activation.js';
import { pooled } from '../support/analyses.js';
import { summaryOf } from '../support/grade.js';
import { counts, Meanings, type Listed } from '../support/meaning.js';
import { settled } from '../support/publishing.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { compatible, floorLevel, replace, testUpgrade, upgrade, verified } from '../support/upgrade.js';

const statusOf = async ({ admin, path }: Review) => (await admin.get(path)).headers.get('upgrade-status');

testUpgrade(
  'events, ranks and settings wait for the activation, but a rename, which the release accepts, does not',
  { from: floorLevel, timeout: 120_000 },
  async ({ daemon }) => {
    const released = daemon.released;
    await upgrade(daemon);
    const death: Listed = { id: 'death', label: 'Death', outcome: { type: 'events', direction: 'lower' } };
    const pain: Listed = { id: 'pain', label: 'Pain', outcome: { type: 'events', unit: 'attacks' } };
    const trial = { arms: ['Drug', 'Placebo'], tables: [counts({ listed: 'death' }, 10, 20)] };
    const meanings = await Meanings.of(daemon, [death, pain], [trial]);
    const { review } = meanings;
    const post = (path: string, request: object) => review.admin.post(`${review.path}/${path}`, request);
    const list = async (...outcomes: Listed[]) => {
      await settled(review);
      const { version: baseVersion } = await meanings.get(`forms/${review.form}`);
      const request = {
        baseVersion,
        outcomeList: { questionId: 'listed', outcomes },
        policy: { completed: 'keepCounted' },
      };
      return review.admin.finish(`${review.path}/forms/${review.form}/publications`, { body: request });
    };

    await meanings.sortArms(['Drug'], ['Placebo']);
    const id = await meanings.analyse('Death', 'RR');
    const { analysis, pooled: total } = await pooled(review, id);
    assert.equal(Number(total!.estimate), 0.5);
    const table = (await summaryOf(review)).proposals[0]!.definition;
    const event = { name: 'death', is: 'unwanted' } as const;
    const waiting = [
      () => post(`analyses/${id}`, { baseVersion: 1, definition: { ...analysis.definition, event } }),
      () => post('grade-tables', { definition: { ...table, population: 'Adults' } }),
      () => post('grade-tables', { definition: { ...table, setting: 'Hospitals' } }),
      () => list({ ...death, outcome: { ...death.outcome, event } }, pain),
      () => list({ ...death, outcome: { ...death.outcome, rank: 'primary' } }, pain),
    ];
    for (const request of waiting) assert.equal((await request()).json.reason, 'notActivated', String(request));
    await body(list(death, pain, { id: 'stroke', label: 'Stroke', outcome: { type: 'events' } }));
    await settled(review);
    assert.equal(await statusOf(review), 'pending');

    await replace(daemon, released);
    assert.equal(await statusOf(review), null);
    assert.equal(Number((await pooled(review, id)).pooled!.estimate), 0.5);

    await upgrade(daemon);
    const summary = async () => {
      const result = await pooled(review, id);
      return [result.analysis.definition.outcomes, result.analysis.version, Number(result.pooled?.estimate)];
    };
    // The second publication swaps the two names.
    for (const [label, other] of [
      ['Mortality', 'Pain'],
      ['Pain', 'Mortality'],
    ] as const) {
      await body(list({ ...death, label }, { ...pain, label: other }));
      await settled(review);
      assert.deepEqual(await summary(), [[label], 1, 0.5]);
      assert.doesNotMatch(JSON.stringify(await meanings.get('protocol')), /The analysis “[^”]*” was changed/);
      await replace(daemon, released);
      assert.deepEqual(await summary(), [[label], 1, 0.5]);
      await upgrade(daemon);
    }

    await activate(daemon);
    assert.equal(await statusOf(review), 'activated');
    for (const request of waiting) await body(request());
    await settled(review);
    await verified(review);
  },
);

testUpgrade(
  'the kind of question survives edits through the release',
  { from: compatible, pending: true },
  async ({ daemon }) => {
    const released = daemon.released;
    await upgrade(daemon);
    const review = await Review.ready(daemon, 1);
    const path = `${review.path}/protocol`;
    const state = (baseVersion: number, statements: object) =>
      body(review.admin.post(path, { baseVersion, statements }));
    const scope = { kind: 'association', subjects: 'animals' };
    await state(0, scope);
    const reviewer = await review.member('reviewer');
    await body(reviewer.post(`${review.session()}/save`, review.body({ participants: 1 })));

    await replace(daemon, released);
    await state(1, { funding: 'None' });
    await state(2, { funding: 'A grant' });

    await upgrade(daemon);
    assert.deepEqual((await body(review.admin.get(path))).statements, { ...scope, funding: 'A grant' });
    await state(3, { ...scope, funding: 'Two grants' });
    const { statements, amendments } = await body(review.admin.get(path));
    assert.deepEqual([statements, amendments], [{ ...scope, funding: 'Two grants' }, []]);
    await state(4, { ...scope, subjects: 'people', funding: 'Two grants' });
    const changed = await body(review.admin.get(path));
    assert.equal(changed.amendments[0].summary, "The review's kind of subjects was changed.");
    await verified(review);
  },
);
