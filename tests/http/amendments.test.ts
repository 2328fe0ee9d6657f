// Amendments count from a protocol that a person has fixed. The table of cases is in test_amendment.c.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { chooseMethods, redefine, restate } from './support/analyses.js';
import type { Reply, Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { deleteProject, dump, load } from './support/dump.js';
import { gradedReview } from './support/grade.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { importFile, revManFile } from './support/revman.js';
import {
  amendmentsOf,
  confirmAmendments,
  historyOf,
  markProtocol,
  protocolOf,
  withdrawMark,
} from './support/protocol.js';
import { republishProfile } from './support/publishing.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const DUAL = { agreement: { mode: 'dual' } } as const;
const UNMARKED = '[Say whether the protocol was amended: check its history, and mark when it was registered.]';
const UNCONFIRMED = '[Confirm that the protocol was not amended: its history shows changes.]';
const NONE = 'We made no amendments to the plan of the review.';

const post = (review: Review, path: string, request: object) => review.admin.post(`${review.path}/${path}`, request);
const refusal = ({ json }: Reply): string => json.errors?.[0]?.code ?? json.outcome;
const section = async (review: Review) => textOf(await manuscriptOf(review), 'amendments');
const lines = async (review: Review) =>
  (await protocolOf(review)).amendments.map(({ before = '', after = '', reason }) =>
    [`${before} > ${after}`, reason].filter(Boolean).join(': '),
  );

/** Its criteria are "Adults", and somebody has voted. */
async function screened() {
  const review = await Review.ready(daemon, 1);
  const screening = await Screening.add(review, { ...DUAL, criteria: 'Adults' });
  await body(screening.decide(await review.member('reviewer'), review.studies[0]!, 'include'));
  const change = (criteria: string) => republishProfile(review, screening.profile, { ...DUAL, criteria });
  return { review, change };
}

async function explainLatest(review: Review, reason: string) {
  const { id, reasonVersion } = (await historyOf(review)).changes.at(-1)!;
  await body(post(review, 'protocol/reasons', { amendmentId: id, baseVersion: reasonVersion, reason }));
}

test('without a mark the paper reports no amendment, and has one gap that leads to the history', async () => {
  const { review, change } = await screened();
  await change('Children');
  assert.deepEqual(await lines(review), []);
  assert.equal(await section(review), UNMARKED);
  assert.match(JSON.stringify(await manuscriptOf(review)), /"place":"amendments"/);
});

test('an amendment is the net difference from the mark, which can be redated and withdrawn', async () => {
  const { review, change } = await screened();
  const { at: first } = (await historyOf(review)).changes.at(-1)!;
  await change('Children');
  assert.ok((await markProtocol(review)).fixed);
  assert.equal(await section(review), '[Say whether the protocol was amended: no amendment is recorded.]');
  await change('Infants');
  await change('Newborns');
  assert.deepEqual(await lines(review), ['Children > Newborns']);
  assert.match(
    await section(review),
    /lists the amendments that we made during the review\.[^]*Before:\nChildren\nAfter:\nNewborns/,
  );

  assert.equal((await markProtocol(review, first)).registeredAt, first);
  assert.deepEqual(await lines(review), ['Adults > Newborns']);
  await change('Adults');
  assert.deepEqual(await lines(review), []);
  await change('Men');
  const { fixed, registeredAt, amendments } = await withdrawMark(review);
  assert.deepEqual([fixed, registeredAt, amendments], [undefined, undefined, []]);

  const { marks } = await historyOf(review);
  assert.deepEqual(
    marks.map(({ action, registeredAt, actorId }) => [action, registeredAt, actorId]),
    [
      ['marked', marks[0]!.at, review.admin.id],
      ['marked', first, review.admin.id],
      ['withdrawn', undefined, review.admin.id],
    ],
  );
  const log: Schemas['AuditPage'] = await body(review.admin.get(`${review.path}/audit-log`));
  const entries = log.items.filter(({ command }) => /Mark/.test(command));
  assert.deepEqual(
    entries.map(({ command }) => command),
    ['WithdrawProtocolMark', 'MarkProtocol', 'MarkProtocol'],
  );
  assert.equal(JSON.parse(entries[1]!.request).registeredAt, first);
});

test('a mark is refused if it is stale, in the future or older than the project', async () => {
  const review = await Review.create(daemon);
  const mark = (request: object) => post(review, 'protocol/mark', { baseVersion: 0, ...request });
  assert.equal(refusal(await mark({ registeredAt: '2999-01-01T00:00:00.000Z' })), 'markInFuture');
  assert.equal(refusal(await mark({ registeredAt: '2001-01-01T00:00:00.000Z' })), 'markBeforeProject');
  assert.equal(refusal(await post(review, 'protocol/mark/withdraw', { baseVersion: 0 })), 'NotFound');
  const replies = await Promise.all([mark({}), mark({})]);
  assert.deepEqual(replies.map(refusal).sort(), ['StaleBase', undefined]);
  assert.equal(refusal(await post(review, 'protocol/mark/withdraw', { baseVersion: 0 })), 'StaleBase');
  assert.equal(
    refusal(await post(review, 'protocol/confirmation', { baseVersion: 0, historyStamp: '1' })),
    'StaleBase',
  );
});

test('explained amendments and those since a version stay without a mark', async () => {
  const { review, change } = await screened();
  await change('Children');
  await change('Infants');
  await explainLatest(review, 'Too few trials');
  await body(post(review, 'versions', { name: 'Published' }));
  await change('Newborns');
  assert.deepEqual(await lines(review), ['Children > Infants: Too few trials', 'Infants > Newborns']);
  assert.deepEqual(
    (await historyOf(review)).versions.map(({ name }) => name),
    ['Published'],
  );
  assert.match(await section(review), /\[Confirm that these are all: the protocol's history shows other changes\.\]/);
  await confirmAmendments(review);
  assert.doesNotMatch(await section(review), /Confirm/);
});

test('the statement that nothing was amended is a gap while a change is not confirmed', async () => {
  const { review, change } = await screened();
  await restate(review, { noAmendments: true });
  assert.equal(await section(review), NONE);
  await change('Children');
  assert.equal(await section(review), UNCONFIRMED);
  await restate(review, { noAmendments: true, funding: 'None' });
  await markProtocol(review);
  assert.equal(await section(review), UNCONFIRMED);
  assert.ok((await confirmAmendments(review)).registeredAt);
  assert.equal(await section(review), NONE);
  await withdrawMark(review);
  assert.equal(await section(review), UNCONFIRMED);
});

test('a confirmation covers no change that its author could not have seen', async () => {
  const { review, change } = await screened();
  const { stamp } = await historyOf(review);
  await change('Children');
  await body(post(review, 'protocol/confirmation', { baseVersion: 0, historyStamp: stamp }));
  assert.ok((await protocolOf(review)).needsConfirmation);
  await body(post(review, 'protocol/confirmation', { baseVersion: 1, historyStamp: `${2n ** 62n}` }));
  assert.ok(!(await protocolOf(review)).needsConfirmation);
  await change('Infants');
  assert.ok((await protocolOf(review)).needsConfirmation);
});

test('the history leads to the whole of earlier criteria', async () => {
  const { review, change } = await screened();
  const long = `Adults\n${'in trials '.repeat(300)}`.trim();
  await change(long);
  await change('Children');
  const changes = (await historyOf(review)).changes.filter(({ kind }) => kind === 'criteria');
  const criteriaOf = async ({ subjectId, id }: Schemas['Amendment']) =>
    (await body(review.admin.get(`${review.path}/profiles/${subjectId}/versions/${id}`))).definition.criteria;
  assert.deepEqual(await Promise.all(changes.map(criteriaOf)), ['Adults', long, 'Children']);
  assert.equal(changes[0]!.summary, 'The criteria of “Criteria” were stated.');
});

test('the first criteria of a review that began from a sheet are no amendment', async () => {
  for (const fixing of ['nothing', 'mark', 'version']) {
    const { review, get } = await importFile(daemon, 'Study,Outcome,Mean difference,SE\nLee 2020,Pain,-2,1', {
      direction: 'lower',
    });
    if (fixing === 'mark') await markProtocol(review);
    if (fixing === 'version') await body(post(review, 'versions', { name: 'First' }));
    assert.equal((await protocolOf(review)).fixed, fixing !== 'nothing' || undefined);
    for (const { id, definition } of (await get('/profiles')).items as Schemas['ProfileView'][]) {
      const exclusionReasons = [...definition!.exclusionReasons!, { id: 'animals', label: 'Animals' }];
      await republishProfile(review, id, { ...definition!, criteria: 'Adluts', exclusionReasons });
      await republishProfile(review, id, { ...definition!, criteria: 'Adults', exclusionReasons });
    }
    assert.deepEqual(await amendmentsOf(review), [], fixing);
  }
});

test('an imported review is fixed from the start of its update', async () => {
  const { review, get } = await importFile(
    daemon,
    revManFile([{ drug: 'Drug', rows: { Ames: [1, 3], Berg: [9, 14] } }]),
  );
  const [{ id }] = (await get('/analyses')).items;
  await redefine(review, id, { measure: 'RD' });
  await body(post(review, 'update', { versionId: (await get('/versions')).items[0].id }));
  await redefine(review, id, { measure: 'OR' });
  assert.deepEqual(await lines(review), ['Measure: RD > Measure: OR']);
});

test('a further analysis amends a protocol that had planned some, and no other', async () => {
  const review = await Review.ready(daemon, 1);
  const add = async (name: string): Promise<string> => {
    const definition = { name, formId: review.form, outcomes: ['falls'], times: [''], measure: 'rate' };
    return (await body(post(review, 'analyses', { definition }))).id;
  };
  await markProtocol(review);
  const planned = [await add('Falls'), await add('Fractures')];
  await redefine(review, planned[0]!, { model: 'inverseVariance' });
  await chooseMethods(review, { beggTest: true });
  assert.deepEqual(await amendmentsOf(review), []);

  await markProtocol(review);
  await redefine(review, await add('Deaths'), { model: 'inverseVariance' });
  await body(post(review, `analyses/${await add('Tried')}/delete`, { baseVersion: 1 }));
  assert.deepEqual(await amendmentsOf(review), ['The analysis “Deaths” was added.']);
  assert.deepEqual((await protocolOf(review)).plannedAnalysisIds, planned);
});

test('a later mark changes neither a saved version nor the paper as of an earlier time', async () => {
  const review = await gradedReview(daemon);
  const [{ id }] = (await body(review.admin.get(`${review.path}/analyses`))).items;
  await markProtocol(review);
  await redefine(review, id, { model: 'inverseVariance' });
  const version = await body(post(review, 'versions', { name: 'Published' }));
  const paths = [`versions/${version.id}/manuscript.md`, `exports/manuscript.md?asOf=${version.stamp}`];
  const read = () => Promise.all(paths.map(async (path) => (await review.admin.get(`${review.path}/${path}`)).text));
  const saved = await read();
  for (const text of saved) assert.match(text, /lists the amendments/);
  await withdrawMark(review);
  assert.deepEqual(await amendmentsOf(review), []);
  assert.deepEqual(await read(), saved);
});

test('a dump keeps the mark, the confirmation and the history', async () => {
  const { review, change } = await screened();
  await change('Children');
  await markProtocol(review);
  await change('Infants');
  await confirmAmendments(review);
  const kept = [await protocolOf(review), await historyOf(review)];
  const file = dump(review);
  deleteProject(review);
  load(daemon, file, 0, '--keep-members');
  assert.deepEqual([await protocolOf(review), await historyOf(review)], kept);
  await verified(review);
});
