// Two stores differ only in colleagues' hidden work. No route, export or event tells them apart, whatever the roles.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { until } from './locks/cluster.js';
import { blindedReview } from './support/blinded_review.js';
import { newKey, type Caller, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { choose, reconcile, taskPath } from './support/gold.js';
import { read } from './support/publishing.js';
import { ranked } from './support/ranking.js';
import { differences, walk } from './support/route_walk.js';
import { type Screening, body } from './support/screening.js';
import { Tab } from './support/tab.js';

/** With `includes`, Ben includes and extracts much. Without it, he excludes and extracts little. */
async function world(daemon: Daemon, includes: boolean) {
  const { review, screening, combined, combinedForm, sharing } = await blindedReview(daemon, [
    'Aspirin',
    'Heparin',
    'Warfarin',
    'Clopidogrel',
  ]);
  const { admin, path } = review;
  const [ben, cy, viewer] = [
    await review.member('reviewer'),
    await review.member('reviewer'),
    await review.member('observer'),
  ];
  const [open, inBoth, third, done] = review.studies as [string, string, string, string];
  const vote = (stage: Screening, person: Caller, study: string, isInclude: boolean, more = {}) =>
    body(stage.decide(person, study, isInclude ? 'include' : 'exclude', more));

  for (const person of [ben, cy]) {
    await vote(screening, person, done, true);
    await body(person.post(`${review.session(done)}/complete`, review.body({ randomised: true })));
  }
  await reconcile(admin, taskPath(review, done), choose({}));

  await vote(screening, ben, open, includes, includes ? { notes: 'Looks good' } : { reason: 'animals' });
  if (!includes) await body(ben.post(`${path}/studies/${open}/tags`, { name: 'Remark' }));
  const { decisionId } = await vote(screening, cy, third, false);
  if (includes) await vote(screening, cy, third, true, { baseDecision: decisionId });
  const answers = includes ? { randomised: true, participants: 40, remarks: 'Well run' } : { randomised: false };
  const extracted = await body(ben.post(`${review.session(open)}/complete`, review.body(answers)));
  const tab = new Tab(review, ben);
  [tab.base, tab.etag] = [extracted.versionId, extracted.draftEtag];
  await tab.put(includes ? { dose: '1', participants: 41 } : { dose: '2' });

  await vote(combined, ben, inBoth, includes);
  await vote(combined, ben, open, includes); // an Include also claims the form
  await vote(combined, ben, third, includes);
  const inStage = review.body({ design: 'Crossover' }, { stage: combined.stage });
  const formed = includes ? await body(ben.post(`${review.session(inBoth, combinedForm)}/complete`, inStage)) : {};
  if (includes) await body(ben.post(`${review.session(third, combinedForm)}/save`, inStage));

  await ranked(screening);
  await until('the search index', async () => !(await read(review, '/search?q=aspirin')).indexing);
  await until('the stored totals', async () => (await body(ben.get(`${path}/overview`))).complete);
  const idsOf = (stage: Screening, study: string, form: string, saved: Record<string, string>) => ({
    project: review.project,
    stage: stage.stage,
    profile: stage.profile,
    study,
    form,
    session: saved['sessionId'] ?? newKey(),
    version: saved['versionId'] ?? newKey(),
  });
  const ids = [
    idsOf(screening, open, review.form, extracted),
    idsOf(combined, inBoth, combinedForm, formed),
    idsOf(screening, third, review.form, extracted),
    { ...idsOf(combined, inBoth, combinedForm, {}), stage: sharing },
  ];
  return { daemon, review, viewer, ids };
}

let daemons: Daemon[] = [];
let worlds: Awaited<ReturnType<typeof world>>[] = [];
before(async () => {
  daemons = await Promise.all([Daemon.start(), Daemon.start()]);
  worlds = await Promise.all(daemons.map((daemon, at) => world(daemon, at === 0)));
});
after(() => Promise.all(daemons.map((daemon) => daemon.done())));

async function leaksTo(roles: Schemas['Role'][]): Promise<string[]> {
  const [first, second] = await Promise.all(
    worlds.map(async ({ daemon, review, viewer, ids }) => {
      await body(review.admin.post(`${review.path}/members`, { investigatorId: viewer.id, roles }));
      return walk(daemon, viewer, ids);
    }),
  );
  const reached = [...first!.values()].filter((lines) => lines.some((line) => line.startsWith('200 ')));
  assert.ok(reached.length > 25, 'the walk reaches the data');
  return differences(first!, second!);
}

// Every other combination grants what one of these does, or what a reconciler does.
const combinations: Schemas['Role'][][] = [
  ['observer'],
  ['reviewer'],
  ['queryReviewer'],
  ['reviewer', 'queryReviewer'],
  ['reviewer', 'reconciler'],
  ['admin', 'reconciler'],
  ['admin', 'reviewer', 'reconciler', 'queryReviewer', 'observer'],
];

for (const held of combinations)
  test(`nothing tells the stores apart for: ${held.join(', ')}`, async () => {
    assert.deepEqual(await leaksTo(held), []);
  });

test('the walk does find the work for a reconciler, who cannot review', async () => {
  const leaks = (await leaksTo(['reconciler'])).join('\n');
  for (const operation of ['getScreening', 'getSessionById', 'exportDecisions', 'exportAnswersCsv', 'exportReview'])
    assert.match(leaks, new RegExp(`^${operation} `, 'm'));
});
