// A seeded history runs twice, with other hidden work. No view, preview, dry run or refusal tells a blinded
// member which of the two she is in.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { until } from './locks/cluster.js';
import { External } from './support/adoption.js';
import { blindedReview, DESIGN } from './support/blinded_review.js';
import { bulkUpdate } from './support/bulk.js';
import { newKey, type Caller, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { dryRuns, dryRunsSent, withPreviewOrDryRun, type Scene } from './support/dry_runs.js';
import { choose, reconcile, taskPath } from './support/gold.js';
import { setRolesOnPurpose } from './support/members.js';
import { operate } from './support/merging.js';
import { read, republish } from './support/publishing.js';
import { generator } from './support/random.js';
import { ranked } from './support/ranking.js';
import { seeds } from './support/renaming.js';
import { questions, type Review } from './support/review.js';
import { differences, walk, type Walk } from './support/route_walk.js';
import { body, type Screening } from './support/screening.js';
import { offeredTo, offerSecondVotesFirst } from './support/second_votes.js';
import { readAll, startRun } from './support/second_reading.js';

const TITLES = ['Aspirin', 'Heparin', 'Warfarin', 'Clopidogrel', 'Apixaban'].map((drug) => `${drug} (NCT01234567)`);
const COUNTRY: Schemas['QuestionInput'] = { id: 'country', label: 'Country', kind: 'text' };
const STEPS = 30;

/** An external stage for the form, and two files that guess differently. The first is loaded, for the cutover to check. */
async function guesses(review: Review, form: string, people: string[], heading: string, cells: [string, string]) {
  const external = await External.ofForm(review, form);
  const files = cells.map((cell) => [
    `studyId,reviewer,${heading}`,
    ...review.studies.flatMap((study) => people.map((person) => `${study},${person},${cell}`)),
  ]);
  return { external, stage: external.stage, files: files.map((lines) => lines.join('\n')) };
}

/** Both twins draw the same numbers. `hidden` gives them opposite answers. */
async function twin(daemon: Daemon, seed: number, isFirst: boolean) {
  const { review, screening, combined, combinedForm, sharing, imported } = await blindedReview(daemon, TITLES);
  const { admin, path } = review;
  await body(admin.post(`${path}/disclosures`, { wholeProject: true }));
  const [ben, cy] = [await review.member('reviewer'), await review.member('reviewer')];
  const viewer = await review.member('reviewer');
  // A claim on a random study would raise its version in one twin only.
  for (const stage of [screening, combined]) await offerSecondVotesFirst(stage, viewer, review.studies);
  const years = ['studyId,year', ...review.studies.map((study) => `${study},2001`)];
  const updated = (await bulkUpdate(review, years)).id;
  const copy = await review.addForm({ target: 2 }, questions); // it shares its answers with the first form
  const people = [ben.id, cy.id, viewer.id];
  const loads = [
    await guesses(review, review.form, people, 'randomised', ['yes', 'no']),
    await guesses(review, copy.form, people, 'randomised', ['yes', 'no']),
    await guesses(review, combinedForm, people, 'design', ['Parallel', 'Crossover']),
  ];
  for (const { external, files } of loads) assert.equal((await external.load([files[0]!])).status, 'succeeded');
  const random = generator(seed);
  const pick = <T>(items: T[]): T => items[random(items.length)]!;
  const chance = () => random(2) === 0;
  const hidden = () => chance() === isFirst;

  const taken = new Set<string>();
  const isNew = (...step: string[]) => !taken.has(step.join()) && Boolean(taken.add(step.join()));
  const finished: string[] = [];
  const visited = [review.studies[0]!, review.studies[1]!].map((study) => ({ study, saved: {} as any }));
  let formVersion = 1;
  const complete = (person: Caller, study: string, answers: Parameters<typeof review.body>[0], baseVersion = null) =>
    body(person.post(`${review.session(study)}/complete`, review.body(answers, { formVersion, baseVersion })));

  async function vote(stage: Screening, person: Caller, study: string, includes: boolean, how: string) {
    await body(stage.decide(person, study, includes ? 'include' : 'exclude'));
    if (stage !== combined || !includes || how === 'claim') return;
    const request = review.body({ design: 'Crossover' }, { stage: combined.stage });
    const saved = await body(person.post(`${review.session(study, combinedForm)}/${how}`, request));
    if (study === visited[1]!.study) visited[1]!.saved = saved;
  }

  /** Only one twin has messages on the steps that stay open, so a count or a notice would tell them apart. */
  let messages = 0;
  async function discuss(stageId: string, person: Caller, study: string) {
    if (!isFirst) return;
    const write = (request: object) =>
      body(person.post(`${path}/studies/${study}/discussion`, { stageId, ...request }));
    const { messageId } = await write({ kind: 'contact', text: 'Was it randomised?' });
    await write({ kind: 'reply', contactId: messageId, text: 'Yes' });
    await write({ text: 'So it is in' });
    messages += 3;
  }

  async function voteAlone(study: string) {
    const [stage, person] = [pick([screening, combined, combined]), pick([ben, ben, cy])];
    if (!isNew(stage.stage, study)) return;
    await vote(stage, person, study, hidden(), pick(['save', 'save', 'complete', 'claim']));
    await discuss(stage.stage, person, study);
  }

  async function settle(study: string) {
    const [stage, includes] = [pick([screening, combined]), chance()];
    if (!isNew(stage.stage, study)) return;
    await vote(stage, ben, study, includes, pick(['save', 'complete']));
    await vote(stage, cy, study, includes, 'claim');
  }

  async function extractAlone(study: string) {
    if (!isNew('form', study)) return;
    const saved = await complete(
      pick([ben, cy]),
      study,
      hidden() ? { randomised: true, participants: 40 } : { randomised: false },
    );
    if (study === visited[0]!.study) visited[0]!.saved = saved;
    await discuss(review.stage, cy, study);
  }

  async function finish(study: string) {
    if (!isNew('form', study)) return;
    for (const person of [ben, viewer]) await complete(person, study, { randomised: true });
    await reconcile(admin, taskPath(review, study), choose({}));
    if (formVersion === 1) finished.push(study);
  }

  async function askForAdditions() {
    if (finished.length === 0 || formVersion > 1) return;
    await republish(review, [...questions, COUNTRY], { policy: { completed: 'keepCounted', askAdditions: true } });
    formVersion++;
  }

  async function add() {
    const study = pick([...finished, '']);
    if (formVersion === 1 || !study || !isNew('additions', study)) return;
    const { versionId } = await body(ben.get(review.session(study)));
    visited[0] = { study, saved: await complete(ben, study, hidden() ? { country: 'Peru' } : {}, versionId) };
  }

  async function correct() {
    const study = pick([...finished, '']);
    if (study && isNew('correction', study))
      await reconcile(admin, taskPath(review, study), choose({ participants: 7 }));
  }

  const steps = [voteAlone, voteAlone, voteAlone, settle, extractAlone, finish, finish, askForAdditions, add, correct];
  for (let step = 0; step < STEPS; step++) await pick(steps)(pick(review.studies));
  const runs = [await startRun(screening), await startRun(combined)];
  // A withdrawn vote makes its study Pending again. The outcome that the model's reading recorded then differs between the twins.
  const { rows } = await body(admin.post(`${path}/studies/batch`, { studies: [{ title: 'Read again' }] }));
  const [reopened, verdict] = [rows[0].studyId, hidden() ? 'include' : 'exclude'];
  await body(screening.decide(ben, reopened, verdict));
  const { decisionId } = await body(screening.decide(cy, reopened, verdict));
  for (const run of runs) await readAll(review, run, () => ({ answer: 'unsure' }));
  await body(screening.withdraw(cy, reopened, decisionId));
  await body(admin.post(`${path}/members`, { investigatorId: ben.id, roles: [] }));
  if (seed % 2 === 0) await operate(review, `members/${ben.id}/release`, {});

  // The notice goes to those who extract when a background job delivers it, so the viewer's roles must not change yet.
  if (formVersion > 1)
    await until('the notice', async () => (await viewer.get(`${path}/inbox`)).text.includes('"kind":"published"'));
  const isDelivered = async () =>
    (await read(review, '/inbox?limit=500')).items.filter((notice: Schemas['NoticeView']) => notice.discussion)
      .length === messages;
  assert.equal(messages > 0, isFirst);
  await until('the notices of messages', isDelivered);
  // Moving a load's entries to the ledger raises the studies' versions.
  const writes = loads.length * TITLES.length;
  await until('the ledger of loads', async () => (await read(review, '/external-writes')).items.length === writes);
  await ranked(screening);
  await until('the search index', async () => !(await read(review, '/search?q=aspirin')).indexing);
  await until('the stored totals', async () => (await body(cy.get(`${path}/overview`))).complete);
  const ids = visited.map(({ study, saved }, at) => ({
    project: review.project,
    stage: [screening, combined][at]!.stage,
    profile: [screening, combined][at]!.profile,
    run: runs[at]!,
    form: [review.form, combinedForm][at]!,
    study,
    session: saved.sessionId ?? newKey(),
    version: saved.versionId ?? newKey(),
  }));
  const scene: Scene = {
    review,
    colleagues: [ben.id, cy.id],
    stages: [review.stage, screening.stage, combined.stage, sharing],
    profiles: [screening.profile, combined.profile],
    forms: [
      { id: review.form, questions },
      { id: combinedForm, questions: DESIGN },
    ],
    loads,
    imported,
    updated,
  };
  const setRoles = (roles: Schemas['Role'][]) =>
    body(admin.post(`${path}/members`, { investigatorId: viewer.id, roles }));
  return {
    async views(roles: Schemas['Role'][]) {
      await setRoles(roles);
      return walk(daemon, viewer, ids);
    },
    /** By stage: the titles that the filter lists, which must also be those that Next offers first. */
    async secondVotes() {
      await setRoles(['reviewer']);
      const titles: string[][] = [];
      for (const stage of [screening, combined]) {
        const { items } = await body(viewer.get(`${path}/studies?stage=${stage.stage}&vote=second`));
        const listed: string[] = items.map(({ id }: Schemas['StudyView']) => id).sort();
        assert.deepEqual((await offeredTo(stage, viewer, listed.length)).sort(), listed);
        titles.push(TITLES.filter((_, at) => listed.includes(review.studies[at]!)));
      }
      return titles;
    },
    async ownDryRuns(roles: Schemas['Role'][]) {
      await setRoles(roles);
      await setRolesOnPurpose(review, ben.id, ['reviewer']); // a load takes only the work of members
      return dryRuns(scene, viewer);
    },
    leadsDryRuns: () => dryRuns(scene, admin, viewer),
  };
}

let daemons: Daemon[] = [];
before(async () => {
  daemons = await Promise.all([Daemon.start(), Daemon.start()]);
});
after(() => Promise.all(daemons.map((daemon) => daemon.done())));

const BLINDED: Schemas['Role'][][] = [
  ['observer'],
  ['reviewer', 'queryReviewer'],
  ['reviewer', 'reconciler'],
  ['admin'],
];

for (const seed of seeds(2))
  test(`seed ${seed}: every response is equal for each blinded role`, async () => {
    const twins = await Promise.all(daemons.map((daemon, at) => twin(daemon, seed, at === 0)));
    const told = async (look: (each: (typeof twins)[number]) => Promise<Walk>) => {
      const [first, second] = await Promise.all(twins.map(look));
      return differences(first!, second!);
    };
    for (const roles of BLINDED) assert.deepEqual(await told((each) => each.views(roles)), [], roles.join(', '));
    const seen = await told((each) => each.views(['reconciler']));
    assert.notDeepEqual(seen, [], 'a reconciler, who cannot review, sees the work');
    for (const roles of BLINDED) assert.deepEqual(await told((each) => each.ownDryRuns(roles)), [], roles.join(', '));
    assert.deepEqual(await told((each) => each.leadsDryRuns()), [], 'the dry runs of a lead who sees the work');
    const [first, second] = await Promise.all(twins.map((each) => each.secondVotes()));
    assert.deepEqual(first, second, 'the studies that await a second vote');
  });

test('every command with a preview or a dry run is sent', () => {
  assert.deepEqual(dryRunsSent.toSorted(), withPreviewOrDryRun().sort());
});
