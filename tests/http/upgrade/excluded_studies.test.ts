import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import { activate } from '../support/activation.js';
import type { Schemas } from '../support/caller.js';
import { BOTH, openForm, SECOND_ONLY } from '../support/open_form.js';
import { posted, read } from '../support/publishing.js';
import { Review } from '../support/review.js';
import { body, Screening } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';
import { labels } from '../support/versions.js';

testUpgrade(
  'an excluded trial leaves the current totals as the software’s step, and stays in earlier ones',
  { from: ['0.9.0'], timeout: 60_000 },
  async ({ daemon }) => {
    const { review, ada, first, screening, totals } = await openForm(daemon);
    const { stamp } = await body(screening.decide(ada, first, 'exclude'));
    const { id } = await posted(review.admin, `${review.path}/versions`, { name: 'Published' });
    const content = async () => (await review.admin.get(`${review.path}/versions/${id}/content`)).text;
    const stages = async () => JSON.stringify(await read(review, '/stages'));
    const [saved, stagesBefore] = [await content(), await stages()];
    assert.deepEqual(await totals(), BOTH);
    await upgrade(daemon);

    assert.deepEqual(await totals(), SECOND_ONLY);
    await activate(daemon);
    while ((await stages()) === stagesBefore) await setTimeout(20); // a job records the time on a stage
    const later = await posted(review.admin, `${review.path}/name`, { name: 'Renamed' });
    assert.deepEqual(await totals(`asOf=${stamp}`), BOTH);
    assert.deepEqual(await totals(`asOf=${later.stamp}`), SECOND_ONLY);
    assert.equal(await content(), saved);

    const changes: Schemas['ReviewChanges'] = await read(review, `/versions/${id}/changes`);
    const steps = changes.analyses[0]!.steps.map(({ kind, studies }) => [kind, ...labels(studies)]);
    assert.deepEqual(steps, [['software', 'Author0 2000: Not specified']]);
    assert.match(changes.notes.join(' '), /leaves the studies that screening excluded out/);
    await verified(review);
  },
);

testUpgrade(
  'totals of earlier times stay when the stage that recorded the change is deleted',
  { from: ['0.9.0'], timeout: 60_000 },
  async ({ daemon }) => {
    const { review, ada, first, screening, totals } = await openForm(daemon);
    await body(screening.decide(ada, first, 'exclude'));
    const spare = (await posted(review.admin, `${review.path}/stages`, { name: 'A spare' })).id; // the first by name
    const version = async () => (await read(review, `/stages/${spare}`)).version;
    await upgrade(daemon);
    const unmarked = await version();
    await activate(daemon);
    while ((await version()) === unmarked) await setTimeout(20);
    const { stamp } = await posted(review.admin, `${review.path}/name`, { name: 'Renamed' });
    assert.deepEqual(await totals(`asOf=${stamp}`), SECOND_ONLY);

    const deletion = await review.admin.ask('DELETE', `${review.path}/stages/${spare}`, {
      headers: { Prefer: 'wait=30' },
    });

    assert.equal(deletion.json.status, 'succeeded');
    assert.deepEqual(await totals(`asOf=${stamp}`), SECOND_ONLY);
    await verified(review);
  },
);

testUpgrade(
  'the manuscript of an update as of an earlier time has the totals of that time in its changes too',
  { from: ['0.9.0'], timeout: 60_000 },
  async ({ daemon }) => {
    const { review, ada, first, screening } = await openForm(daemon);
    await body(screening.decide(ada, first, 'exclude'));
    const { id } = await posted(review.admin, `${review.path}/versions`, { name: 'Published' });
    const { stamp } = await posted(review.admin, `${review.path}/update`, { versionId: id });
    const manuscript = async (query: string) =>
      (await review.admin.get(`${review.path}/exports/manuscript.md${query}`)).text;
    await upgrade(daemon);

    const [earlier, present] = [await manuscript(`?asOf=${stamp}`), await manuscript('')];

    assert.match(earlier, /−6\.00/);
    assert.doesNotMatch(earlier, /The same data, with the current software/);
    assert.match(present, /The same data, with the current software/);
  },
);

testUpgrade(
  'changes between two versions show the software’s step only if the later one has it',
  { from: ['0.9.0'], timeout: 60_000 },
  async ({ daemon }) => {
    const { review, ada, first, screening } = await openForm(daemon);
    const save = async (name: string) => (await posted(review.admin, `${review.path}/versions`, { name })).id;
    await body(screening.decide(ada, first, 'exclude'));
    const [earlier, later] = [await save('First'), await save('Second')];
    await upgrade(daemon);
    async function stepsTo(id: string) {
      const changes: Schemas['ReviewChanges'] = await read(review, `/versions/${earlier}/changes?to=${id}`);
      return changes.analyses.flatMap(({ steps }) => steps.map(({ kind }) => kind));
    }
    assert.deepEqual(await stepsTo(later), []);
    assert.deepEqual(await stepsTo(await save('Third')), ['software']);
  },
);

testUpgrade(
  'a profile that never said what Maybes do is refused after another screening',
  { from: ['0.9.0'] },
  async ({ daemon }) => {
    const review = await Review.create(daemon);
    const single = { agreement: { mode: 'single' } } as const;
    const [fullTexts, abstracts] = [await Screening.add(review, single), await Screening.add(review, single)];
    await upgrade(daemon);
    const settings = { body: { baseVersion: 1, requiresInclude: abstracts.profile } };
    const { detail } = await review.admin.refused('Refused', 'POST', `${fullTexts.path}/settings`, settings);
    assert.match(detail, /Maybes alone include a study/);
  },
);
