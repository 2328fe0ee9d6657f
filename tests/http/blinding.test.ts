// Nothing that a reviewer can read depends on a colleague's verdict. The routes come from the API description.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { until } from './locks/cluster.js';
import type { Caller, Schemas } from './support/caller.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { linked } from './support/members.js';
import { read, settled } from './support/publishing.js';
import { Review, questions } from './support/review.js';
import { differences, walk } from './support/route_walk.js';
import { Screening, body } from './support/screening.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

/** What the colleague does in a stage with a profile and a form. */
const colleagues = ['excludes', 'includes', 'includes and completes'] as const;

async function world(roles: Schemas['Role'][], colleague: (typeof colleagues)[number]) {
  const review = await Review.create(daemon),
    { admin, path } = review;
  const form = await body(admin.post(`${path}/forms`, { name: 'Data', capacity: { target: 1 }, questions }));
  const screening = await Screening.add(review, { agreement: { mode: 'dual' } }, { formId: form.id });
  const { formVersionId } = await body(admin.post(`${path}/forms/${form.id}/publications`, { baseVersion: 2 }));
  Object.assign(review, { form: form.id, stage: screening.stage, formVersion: formVersionId });
  await review.addStudies([{ title: 'Aspirin' }]);
  await settled(review);
  await until('the search index', async () => !(await read(review, '/search?q=aspirin')).indexing);
  const viewer = await review.member(...roles),
    other = await review.member('reviewer'),
    study = review.studies[0]!;
  await body(screening.decide(other, study, colleague === 'excludes' ? 'exclude' : 'include'));
  if (colleague === 'excludes') await body(other.post(`${path}/studies/${study}/tags`, { name: 'Remark' }));
  const saved =
    colleague === 'includes and completes'
      ? await body(other.post(`${review.session()}/complete`, review.body({ randomised: false })))
      : {};
  await until('the stored totals', async () => (await body(viewer.get(`${path}/overview`))).complete);
  const { publishedVersionId } = await body(admin.get(`${path}/profiles/${screening.profile}`));
  const ids: Record<string, string> = {
    project: review.project,
    study,
    form: form.id,
    stage: screening.stage,
    profile: screening.profile,
    session: saved.sessionId,
    version: saved.versionId,
    'forms/version': formVersionId,
    'profiles/version': publishedVersionId,
  };
  return { review, screening, viewer, study, ids };
}

// A reconciler sees both votes once they are in, so only a plain reviewer is followed past their own vote.
for (const [roles, votes, isLinked] of [
  [['reviewer'], true],
  [['reviewer', 'reconciler'], false],
  [['reviewer', 'reconciler'], false, true],
  [['reviewer'], true, true],
] as [Schemas['Role'][], boolean, true?][])
  test(`a ${isLinked ? 'linked ' : ''}${roles.join(' and ')} reads the same whether the colleague included or excluded`, async () => {
    const walks = await Promise.all(
      colleagues.map(async (colleague) => {
        const { review, screening, viewer: member, study, ids } = await world(roles, colleague);
        const viewer = isLinked ? await linked(review, member) : member,
          seen = await walk(daemon, viewer, [ids]);
        if (votes) {
          await body(screening.decide(viewer, study, 'exclude'));
          for (const [name, response] of await walk(daemon, viewer, [ids])) seen.set(`${name} after voting`, response);
        }
        return seen;
      }),
    );
    assert.ok(
      [...walks[0]!.values()].filter((lines) => lines.some((line) => line.startsWith('200 '))).length > 25,
      'the walk reaches the data',
    );
    const leaks = walks.flatMap((seen, at) => differences(walks[0]!, seen).map((leak) => `${colleagues[at]}: ${leak}`));
    assert.deepEqual(leaks, []);
  });

test('exports show a reviewing reconciler the votes once they are all in, and everybody else at once', async () => {
  const { review, screening, viewer, study } = await world(['reviewer', 'reconciler'], 'includes');
  const votes = async (person: Caller) =>
    parseRecords((await person.get(`${review.path}/exports/decisions.csv?omitHidden=true`)).text)
      .map((row) => `${row['decision']} ${row['unblinded']}`)
      .sort();
  assert.deepEqual([await votes(viewer), await votes(review.admin)], [[], ['include false']]);
  await body(screening.decide(viewer, study, 'exclude'));
  assert.deepEqual(await votes(viewer), ['exclude false', 'include false']);
});

test('the state of a study in a screening stage does not tell a voter whether the colleague agreed', async () => {
  const review = await Review.ready(daemon, 2),
    screening = await Screening.add(review, { agreement: { mode: 'tieBreak' } });
  const [ada, ben] = [await review.member('reviewer'), await review.member('reviewer')];
  for (const [at, study] of review.studies.entries())
    await Promise.all([
      body(screening.decide(ada, study, 'include')),
      body(screening.decide(ben, study, at ? 'include' : 'exclude')),
    ]);
  const ready = async (person: Caller) =>
    (await body(person.get(`${review.path}/studies?stage=${screening.stage}&state=ready`))).items.length;
  assert.deepEqual([await ready(ada), await ready(review.admin)], [2, 1]);
});
