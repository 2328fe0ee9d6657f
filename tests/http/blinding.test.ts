// Nothing that a reviewer can read depends on a colleague's verdict. The routes come from the API description.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { until } from './locks/cluster.js';
import { newKey, type Caller, type Schemas } from './support/caller.js';
import { operations } from './support/contract.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { linked } from './support/members.js';
import { read, settled } from './support/publishing.js';
import { Review, questions } from './support/review.js';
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

/** Each GET route of a project, plain and with the parameters that select other content. */
function* urls(ids: Record<string, string>): Generator<[name: string, url: string]> {
  const states = ['untouched', 'inProgress', 'ready'].map((state) => `stage=${ids['stage']}&state=${state}`);
  const selections = ['vote=none', 'outcome=Pending', 'outcome=Excluded', 'gold=none', 'tag=Remark'].map(
    (filter) => `stage=${ids['stage']}&${filter}&details=true`,
  );
  const queries: Record<string, string[]> = {
    listStudies: [...states, ...selections],
    getStudy: ['details=true'],
    searchStudies: ['q=aspirin'],
    streamEvents: [`study=${ids['study']}`],
  };
  for (const { path, method, operation } of operations) {
    if (method !== 'get' || !path.startsWith('/v1/projects/{project}')) continue;
    const url = path.replace(
      /\{(\w+)\}/g,
      (_, name: string) => ids[`${path.split('/')[4]}/${name}`] ?? ids[name] ?? newKey(),
    );
    const gold = operation.parameters?.some(({ name }) => name === 'gold') ? ['gold=true'] : [];
    for (const [at, query] of ['', ...(queries[operation.operationId] ?? []), ...gold].entries())
      yield [`${operation.operationId} ${at}`, `${url}?${query}`];
  }
}

/** Ids, aliases, times, stamps and digests differ between any two projects. Values are sorted, because ids order some lists. */
const comparable = (text: string) =>
  text
    .replace(
      /[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|R-[0-9a-f]{8}|[0-9a-f]{32,}|\d{17,}|\d{4}-\d\d-\d\dT[\d:.]+Z/g,
      '*',
    )
    .split(/[\n{}[\]]/)
    .sort();

async function walk(viewer: Caller, ids: Record<string, string>): Promise<Map<string, string[]>> {
  const seen = new Map<string, string[]>();
  for (const [name, url] of urls(ids)) {
    const { status, text, headers } = await viewer.get(url);
    if (!/zip|spreadsheetml/.test(headers.get('content-type') ?? '')) seen.set(name, comparable(`${status} ${text}`));
    else {
      const response = await fetch(daemon.api + url, { headers: { Authorization: `Bearer ${viewer.token}` } }),
        file = `${daemon.control}.zip`;
      writeFileSync(file, new Uint8Array(await response.arrayBuffer()));
      seen.set(name, comparable(execFileSync('unzip', ['-p', file, '*.*'], { encoding: 'utf8' })));
    }
  }
  return seen;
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
          seen = await walk(viewer, ids);
        if (votes) {
          await body(screening.decide(viewer, study, 'exclude'));
          for (const [name, response] of await walk(viewer, ids)) seen.set(`${name} after voting`, response);
        }
        return seen;
      }),
    );
    assert.ok(
      [...walks[0]!.values()].filter((lines) => lines.some((line) => line.startsWith('200 '))).length > 25,
      'the walk reaches the data',
    );
    const leaks = walks.flatMap((seen, at) =>
      [...seen].flatMap(([name, lines]) => {
        const expected = walks[0]!.get(name)!;
        return lines.join() === expected.join()
          ? []
          : [`${name}, ${colleagues[at]}: ${lines.filter((line) => !expected.includes(line))}`];
      }),
    );
    assert.deepEqual(leaks, []);
  });

test('exports show a reviewing reconciler the votes once they are all in, and everybody else at once', async () => {
  const { review, screening, viewer, study } = await world(['reviewer', 'reconciler'], 'includes');
  const votes = async (person: Caller) =>
    parseRecords((await person.get(`${review.path}/exports/decisions.csv`)).text)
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
