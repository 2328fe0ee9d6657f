// The protocol's statements, searches and amendments. The rules themselves are in tests/unit/domain/protocol.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { changed as withChanges, chooseMethods, redefine } from './support/analyses.js';
import type { Caller, Reply, Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { deleteProject, dump, load } from './support/dump.js';
import { importCsv } from './support/flow.js';
import { ctl, dataOf } from './support/integrity.js';
import { markProtocol } from './support/protocol.js';
import { republish, republishProfile } from './support/publishing.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const read = (review: Review, person: Caller = review.admin): Promise<Schemas['Protocol']> =>
  body(person.get(`${review.path}/protocol`));
const post = (review: Review, path: string, request: object) => review.admin.post(`${review.path}/${path}`, request);
const state = (review: Review, baseVersion: number, statements: object) =>
  post(review, 'protocol', { baseVersion, statements });
const describe = (review: Review, request: object) => post(review, 'protocol/searches', { baseVersion: 0, ...request });
const refusal = ({ json }: Reply): string => json.errors?.[0]?.code ?? json.outcome;
const summaries = async (review: Review, person?: Caller) =>
  (await read(review, person)).amendments.map(({ summary }) => summary);
const searches = async (review: Review) =>
  (await read(review)).searches.map(({ origin, source, importIds, details }) =>
    [origin, source, importIds.length, details.searchedOn ?? 'undated'].join(' '),
  );

const DETAILS = { platform: 'Ovid', searchedOn: '2020-03-01', strategy: '1 exp Asthma/\n2 "<b>".ti.' };
const DUAL = { agreement: { mode: 'dual' } } as const;

test('of two edits of one version, one is stored and the other is refused', async () => {
  const review = await Review.create(daemon);
  assert.deepEqual(await read(review), { version: 0, statements: {}, searches: [], amendments: [] });
  const replies = await Promise.all(['A', 'B'].map((question) => state(review, 0, { question, funding: ' ' })));
  assert.deepEqual(replies.map(refusal).sort(), ['StaleBase', undefined]);
  const { version, statements } = await read(review, await review.member('reviewer'));
  assert.deepEqual([version, statements], [1, { question: replies[0]!.status === 200 ? 'A' : 'B' }]);
});

test('bad input is refused with its cause', async () => {
  const review = await Review.create(daemon);
  const { id } = await importCsv(review, 'title\nA\n');
  const step = await body(post(review, 'prisma/steps', { kind: 'previousStudies', count: 3 }));
  const replies = [
    await state(review, 0, { notRegistered: true, registrationNumber: '1' }),
    await state(review, 0, { noProtocol: true, protocolLocation: 'Here' }),
    await describe(review, { searchId: id, details: { searchedOn: '9999-01-01' } }),
    await describe(review, { searchId: id, source: 'Embase', details: DETAILS }),
    await describe(review, { searchId: step.id, details: DETAILS }),
    await describe(review, { details: DETAILS }),
    await describe(review, { searchId: review.project, details: DETAILS }),
    await post(review, 'protocol/reasons', { amendmentId: id, baseVersion: 0, reason: 'Why' }),
  ];
  assert.deepEqual(replies.map(refusal), [
    'registeredAndNot',
    'protocolAndNone',
    'searchInFuture',
    'sourceIsRecorded',
    'notASearch',
    'searchWithoutSource',
    'NotFound',
    'NotFound',
  ]);
});

test('all texts together have a limit', async () => {
  const review = await Review.create(daemon);
  const long = { source: 'Embase', details: { strategy: 'x'.repeat(100_000) } };
  for (let count = 0; count < 10; count++) await body(describe(review, long));
  assert.equal(refusal(await describe(review, long)), 'SizeLimitExceeded');
});

test('imports, external steps and stated searches are listed, and keep their details', async () => {
  const review = await Review.create(daemon);
  const first = await importCsv(review, 'title\nA\n', '?source=Embase');
  await importCsv(review, 'title\nB\n', '?source=Embase');
  await importCsv(review, 'title\nC\n', '?source=Trial&dryRun=true');
  await importCsv(review, 'title\nA\n', '?source=PubMed&sourceType=update');
  const undone = await importCsv(review, 'title\nD\n', '?source=Mistake');
  await body(review.admin.finish(`${review.path}/imports/${undone.id}/undo`, {}));
  const step = await body(post(review, 'prisma/steps', { kind: 'screenedOut', count: 9, source: 'Scopos' }));
  for (const searchId of [first.id, step.id]) await body(describe(review, { searchId, details: DETAILS }));
  await body(post(review, 'prisma/steps', { kind: 'screenedOut', count: 9, source: 'Scopus', supersedes: step.id }));
  const stated = await body(describe(review, { source: 'ISRCTN', sourceType: 'register', details: {} }));
  assert.deepEqual(await searches(review), [
    'import Embase 2 2020-03-01',
    'externalStep Scopus 0 2020-03-01',
    'stated ISRCTN 0 undated',
  ]);
  assert.deepEqual((await read(review)).searches[0]!.details, DETAILS);
  assert.equal(refusal(await describe(review, { searchId: first.id, details: {} })), 'StaleBase');
  assert.deepEqual((await read(review, await review.member('reviewer'))).searches, []);

  await body(describe(review, { searchId: stated.id, baseVersion: 1 }));
  assert.equal((await searches(review)).length, 2);
  const kept = await read(review);
  const file = dump(review);
  deleteProject(review);
  load(daemon, file, 0, '--keep-members');
  assert.deepEqual(await read(review), kept);
  await verified(review);
});

test('criteria and the question are amended only after the mark, and a reason can be added', async () => {
  const review = await Review.ready(daemon, 1);
  const [screening, unstated] = [await Screening.add(review, DUAL), await Screening.add(review, DUAL)];
  await republishProfile(review, screening.profile, { ...DUAL, criteria: 'Adults' });
  await body(state(review, 0, { population: 'Men' }));
  await body(state(review, 1, { population: 'Adults' }));
  await body(screening.decide(await review.member('reviewer'), review.studies[0]!, 'include', { profileVersion: 2 }));
  assert.ok(!(await read(review)).fixed);
  assert.ok((await markProtocol(review)).fixed);
  assert.deepEqual(await summaries(review), []);

  await republishProfile(review, unstated.profile, { ...DUAL, criteria: 'Trials' });
  await republishProfile(review, screening.profile, { ...DUAL, criteria: 'Adults\nIn English' });
  await body(state(review, 2, { population: 'People', comparator: 'Placebo' }));
  assert.deepEqual(await summaries(review), [
    'The criteria of “Criteria” were changed.',
    "The review's population was changed.",
  ]);
  const explained = { amendmentId: (await read(review)).amendments[0]!.id, baseVersion: 0, reason: 'No translator' };
  await body(post(review, 'protocol/reasons', explained));
  assert.equal(refusal(await post(review, 'protocol/reasons', explained)), 'StaleBase');
  const { after: added, reason, reasonVersion } = (await read(review)).amendments[0]!;
  assert.deepEqual([added, reason, reasonVersion], ['In English', 'No translator', 1]);
});

test('outcomes and analyses are amended after the mark, however long their history', async () => {
  const review = await Review.create(daemon);
  const listing = (...labels: string[]): Schemas['QuestionInput'][] => [
    { id: 'done', label: 'Done', kind: 'boolean' },
    { id: 'outcome', label: 'Outcome', kind: 'unit', measures: 'outcome' },
    {
      id: 'listed',
      label: 'Listed',
      kind: 'choice',
      unit: 'outcome',
      measures: 'listedOutcome',
      options: labels.map((label) => ({ id: label, label, outcome: { type: 'incidence' } })),
    },
  ];
  await review.addForm({ target: 1 }, listing('falls'));
  await review.addStudies([{ title: 'A' }]);
  const definition = { name: 'Falls', formId: review.form, outcomes: ['falls'], times: [''], measure: 'rate' };
  const { id } = await body(post(review, 'analyses', { definition }));
  await chooseMethods(review, {});
  const stored = (await body(review.admin.get(`${review.path}/analyses`))).items[0].definition;
  const cleared = { hartungKnapp: undefined, exclusions: undefined, subgroupsWithin: undefined };
  let baseVersion = 1;
  const update = (changes: object) =>
    body(
      post(review, `analyses/${id}`, {
        baseVersion: baseVersion++,
        ...withChanges({ ...cleared, ...stored }, changes),
      }),
    );
  for (let count = 0; count < 220; count++) await update({ hartungKnapp: count % 2 === 0 });
  await markProtocol(review);
  assert.deepEqual(await summaries(review), []);

  await update({ name: 'All falls' });
  await update({ model: 'inverseVariance' });
  await republish(review, listing('falls', 'deaths'));
  const [changed, outcomes, ...others] = await summaries(review);
  assert.deepEqual([changed, others], ['The analysis “Falls” was changed in its statistical model.', []]);
  assert.match(outcomes!, /^Outcomes were added to the form/);
});

test('an amendment names a subgroup that was added', async () => {
  const review = await Review.create(daemon);
  const listing = (...subgroups: string[]): Schemas['QuestionInput'][] => [
    { id: 'done', label: 'Done', kind: 'boolean' },
    { id: 'outcome', label: 'Outcome', kind: 'unit', measures: 'outcome' },
    {
      id: 'listed',
      label: 'Listed',
      kind: 'choice',
      unit: 'outcome',
      measures: 'listedOutcome',
      options: [{ id: 'falls', label: 'Falls', outcome: { type: 'incidence', subgroups } }],
    },
  ];
  const definitionWith = (...names: string[]) => ({
    ...{ name: 'Falls', formId: review.form, outcomes: ['Falls'], times: [''], measure: 'rate' },
    ...{ subgroupsWithin: 'participants', subgroups: names.map((name) => ({ name })) },
  });
  await review.addForm({ target: 1 }, listing('Men'));
  await review.addStudies([{ title: 'A' }]);
  const { id } = await body(post(review, 'analyses', { definition: definitionWith('Men') }));
  await markProtocol(review);
  await redefine(review, id, definitionWith('Men', 'Women'));
  await republish(review, listing('Men', 'Women'));
  const { amendments } = await body(review.admin.get(`${review.path}/protocol`));
  assert.deepEqual(
    amendments.map(({ after }: any) => after),
    ['Listed subgroups: Men; Women', 'Falls; by the subgroups “Men”, “Women”'],
  );
});

test('evidencectl shows and edits the protocol', async () => {
  const review = await Review.ready(daemon, 1);
  const { id } = await importCsv(review, 'title\nB\n', '?source=Embase');
  const file = `${dataOf(daemon)}-protocol.txt`;
  const token = `${dataOf(daemon)}-protocol.token`;
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  const run = (words: string[], status = 0) =>
    ctl(['protocol', ...words, '--server', daemon.api, '--token-file', token, '--project', review.project], status);

  for (const question of ['Does it work?', 'Does it harm?']) {
    writeFileSync(file, JSON.stringify({ ...JSON.parse(run(['show', '--json'])), statements: { question } }));
    run(['set', file]);
    if (question.includes('work')) await markProtocol(review);
  }
  assert.match(run(['set', file], 3), /StaleBase/);
  writeFileSync(file, DETAILS.strategy);
  run(['search', id, '--strategy', file, '--platform', DETAILS.platform]);
  run(['search', id, '--searched-on', DETAILS.searchedOn]);
  run(['add-search', 'ISRCTN', '--source-type', 'register']);
  const { searches: listed, amendments } = await read(review);
  assert.deepEqual(listed[0]!.details, DETAILS);
  run(['search', listed[1]!.id, '--searched-on', '2021-01-01']);
  run(['explain', amendments[0]!.id, '--reason', 'A new trial']);
  assert.match(
    run(['show']),
    /Does it harm\?[^]*2020-03-01 +Ovid +Embase[^]*2021-01-01.*ISRCTN[^]*changed\. +A new trial/,
  );
});
