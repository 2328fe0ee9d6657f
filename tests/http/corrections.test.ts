// Reconciliation when reviewers correct their answers.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, before, test } from 'node:test';
import { changedRows, GROUPS, pairByHand, QUESTIONS, Trial, twoTimes } from './support/corrections.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { approve, choose, start } from './support/gold.js';
import { read } from './support/publishing.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const OUTDATED = ['choiceOutdated'];
const differing = () =>
  Trial.extracted(daemon, [
    { total: 40, dose: '1' },
    { total: 44, dose: '2' },
  ]);
const chosen = choose({ total: 40, dose: '3' });

for (const verb of ['draft', 'save', 'complete'] as const)
  test(`a choice in a ${verb} is not published after a correction, however often it is resent`, async () => {
    const trial = await differing();
    await trial.send(verb, chosen);
    await trial.enter(0, { total: 44 });
    for (const again of ['draft', 'save', 'draft'] as const) {
      assert.deepEqual(changedRows(await trial.open()), ['total: 40 44 > 44 44']);
      assert.deepEqual(await trial.send('complete', chosen), OUTDATED);
      assert.deepEqual(await trial.send(again, chosen), []);
    }
    await trial.send('complete', choose({ dose: '3' }));
    assert.deepEqual([await trial.published('total'), await trial.published('dose')], [[44], ['3']]);
    await verified(trial.review);
  });

test('a confirmation covers one correction, and an answer that all withdrew keeps its row', async () => {
  const trial = await differing();
  await trial.send('save', chosen);
  await trial.enter(0, { total: null });
  const confirming = { ...chosen, confirmed: [{ question: 'total' }] },
    { inputEtag } = await trial.open();
  assert.deepEqual(await trial.send('complete', confirming), OUTDATED);
  assert.deepEqual(await trial.send('complete', { ...confirming, inputEtag }), []);
  await trial.enter(1, { total: null });
  assert.deepEqual(changedRows(await trial.open()), ['total: 44 > ']);
  assert.deepEqual(await trial.send('complete', { ...confirming, inputEtag }), OUTDATED);
});

test('a choice from a tab that still shows the old candidates is changed', async () => {
  const trial = await differing(),
    { admin } = trial.review;
  const { generation, draftEtag, baseVersion } = (await start(admin, trial.path)).bases;
  await trial.enter(0, { total: 44 });
  await trial.open();
  await body(
    admin.ask('PUT', `${trial.path}/task/draft`, {
      body: { generation, draftEtag, baseVersion, resolution: choose({ total: 40 }) },
    }),
  );
  assert.deepEqual(await trial.send('complete', chosen), OUTDATED);
});

test('pairs and untouched choices survive a corrected number, a renamed arm and an invalid pair', async () => {
  const trial = await Trial.extracted(daemon, [twoTimes('Pain', 30), twoTimes('VAS', 31)]);
  await trial.send('complete', await pairByHand(trial));
  for (const who of [0, 1]) await trial.enter(who, { 'arm=1': 'ASA', 'arm=1/outcome=2/n': 41 });
  const { saved } = await trial.open();
  await trial.send('draft', { ...saved, pairs: [{ instance: randomUUID(), sameAs: randomUUID() }, ...saved!.pairs!] });
  assert.deepEqual(await trial.send('complete', (await trial.open()).draft!), []);
  assert.deepEqual(
    [await trial.published('n'), await trial.published('outcome')],
    [
      [30, 41],
      ['Pain', 'Pain'],
    ],
  );
  await verified(trial.review);
});

for (const kept of ['Aspirin', 'ASA'])
  test(`a corrected number needs no new choice when its group is renamed, and paired again as ${kept}`, async () => {
    const trial = await Trial.extracted(daemon, [twoTimes('Pain', 30), twoTimes('Pain', 30)], GROUPS);
    const { path } = (await trial.open()).rows.find(({ values }) => values[0]!.value === 30)!;
    await trial.send('complete', { answers: [{ question: 'n', path, value: 33, baseRevision: null }] });
    await trial.enter(0, { 'arm=1': 'ASA' });
    const { rows, saved } = await trial.open();
    const arms = rows.filter(({ question }) => question === 'arm');
    const armOf = (name: string) => arms.find(({ values }) => values[0]!.value === name)!.path![0]!;
    const pairs = [{ instance: armOf('ASA').element, sameAs: armOf('Aspirin').element }];
    const name = { question: 'arm', path: [armOf('Aspirin')], value: kept, baseRevision: null };
    await trial.send('draft', { answers: [...saved!.answers, name], pairs });
    const paired = await trial.open();
    assert.deepEqual(changedRows(paired), []);
    assert.deepEqual(await trial.send('complete', paired.draft!), []);
    assert.deepEqual(await trial.published('n'), [33, 40]);
  });

test('undoing a pair changes the rows of the choices that were made on it', async () => {
  const trial = await Trial.extracted(daemon, [twoTimes('Pain', 30), twoTimes('VAS', 31)]);
  const { answers } = await pairByHand(trial),
    confirmed = answers.map(({ question, path }) => ({ question, path }));
  await trial.send('draft', { answers, confirmed, inputEtag: (await trial.open()).inputEtag });
  await trial.send('draft', (await trial.open()).draft!);
  assert.match(changedRows(await trial.open()).join(), /^n: 30 31 > 3[01]$/);
});

test('equal numbers agree, and a Complete that changes nothing leaves their gold current', async () => {
  const trial = await Trial.extracted(daemon, [{ dose: '1.5' }, { dose: '1.50' }]),
    { review } = trial;
  const states = async () => [
    (await trial.gold()).state,
    (await body(review.admin.get(`${trial.path}/task`))).task.state,
  ];
  await approve(review);
  assert.deepEqual(await trial.published('dose'), ['1.50']);
  assert.equal((await read(review, `/forms/${review.form}/agreement`)).questions[1].percentAgreement, '100.00');
  await trial.enter(0, { dose: '1.5' });
  assert.deepEqual(await states(), ['current', 'reconciled']);
  await trial.enter(0, {}, { verb: 'save' });
  assert.deepEqual(await states(), ['outdated', 'waiting']);
  await trial.enter(0, {});
  assert.deepEqual(await states(), ['current', 'reconciled']);
  await verified(review);
  await trial.enter(0, { dose: '2' }, { verb: 'save' });
  await trial.enter(0, {});
  assert.deepEqual(await states(), ['outdated', 'open']);
});

test('a change that was taken back leaves gold current, but not in an export of the time between', async () => {
  const trial = await Trial.extracted(daemon, [
      { total: 40, dose: '1' },
      { total: 40, dose: '1' },
    ]),
    { review } = trial;
  const states = async () => [
    (await trial.gold()).state,
    (await body(review.admin.get(`${trial.path}/task`))).task.state,
  ];
  const exports = `/forms/${review.form}/exports`;
  await approve(review);
  for (const verb of ['save', 'complete'] as const) {
    await trial.enter(0, { total: 44, dose: '2' }, { verb });
    await trial.enter(0, { total: 40 });
    assert.deepEqual(await states(), ['outdated', 'open']);
    const { cut } = await read(review, `${exports}/manifest.json?gold=true`);
    await trial.enter(0, { dose: '1' }, { verb });
    if (verb === 'save') await trial.enter(0, {});
    assert.deepEqual(await states(), ['current', 'reconciled']);
    const then = await review.admin.get(`${review.path}${exports}/answers.csv?gold=true&asOf=${cut.asOf}`);
    assert.equal(parseRecords(then.text)[0]!['gold/state'], 'outdated');
  }
  await trial.enter(0, { total: 44 });
  await trial.send('complete', choose({ total: 44 }));
  await trial.enter(0, { total: 40 });
  assert.deepEqual(await states(), ['outdated', 'open']);
  await verified(review);
});

test('a shared answer that is corrected in another form outdates gold, from then on', async () => {
  const trial = await Trial.extracted(daemon, [{ total: 40 }, { total: 40 }]),
    { review } = trial;
  const other = await review.addForm({ target: 2 }, QUESTIONS.slice(0, 1)),
    exports = `/forms/${review.form}/exports`;
  const exported = async (query = '') =>
    parseRecords((await review.admin.get(`${review.path}${exports}/answers.csv?gold=true${query}`)).text)[0]![
      'gold/state'
    ];
  await approve(review);
  await trial.enter(0, { total: 40 }, other);
  const { cut } = await read(review, `${exports}/manifest.json?gold=true`);
  for (const who of [0, 1]) await trial.enter(who, { total: 44 }, other);
  assert.deepEqual(
    [(await trial.gold()).state, await exported(), await exported(`&asOf=${cut.asOf}`)],
    ['outdated', 'outdated', 'current'],
  );
  assert.deepEqual(
    (await trial.open()).rows[0]!.values.map(({ correctedTo }) => correctedTo),
    [44, 44],
  );
  await trial.send('complete', choose({}));
  assert.equal(await exported(), 'outdated');
  await trial.send('complete', choose({ total: 44 }));
  assert.equal(await exported(), 'current');
});

test('the stable order keeps each reviewer’s position while corrections swap the labels', async () => {
  const trial = await Trial.extracted(daemon, [{ total: 40 }, { total: 100 }]);
  const [labels, positions] = [new Set<string>(), new Set<number>()];
  for (let total = 100; total < 140 && labels.size < 2; total++) {
    // Both change, so that each round swaps the labels with even odds. One fixed answer could sort first in all rounds.
    if (total > 100) for (const who of [0, 1]) await trial.enter(who, { total: who === 1 ? total : total - 60 });
    const { rows, stableOrder } = await body(trial.review.admin.get(`${trial.path}/task`));
    const { candidate } = rows[0]!.values.find(({ value }: any) => value === total);
    labels.add(candidate);
    positions.add(stableOrder!.indexOf(candidate));
    assert.deepEqual([...stableOrder!].sort(), ['A', 'B']);
  }
  assert.deepEqual([labels.size, positions.size], [2, 1]);
});

test('only a reconciler who extracted the study is told whose the candidates are', async () => {
  const trial = await Trial.extracted(daemon, [{ total: 40 }]),
    { review } = trial;
  await body(review.admin.post(`${review.path}/forms/${review.form}/consensus`, { consensus: true }));
  trial.reviewers.push(await review.member('reviewer', 'reconciler'));
  await trial.enter(1, { total: 44 });
  for (const [at, name] of ['Ben', 'Ada'].entries())
    await body(trial.reviewers[at]!.ask('PUT', '/v1/me', { body: { name } }));
  const { rows, ownCandidate, names } = (await start(trial.reviewers[1]!, trial.path)).view;
  assert.equal(rows[0]!.values.find(({ candidate }) => candidate === ownCandidate)!.value, 44);
  const totals = names!.map(({ candidate, name }) => [
    name,
    rows[0]!.values.find((given) => given.candidate === candidate)!.value,
  ]);
  assert.deepEqual(Object.fromEntries(totals), { Ada: 44, Ben: 40 });
  const third = await body(review.admin.get(`${trial.path}/task`));
  assert.deepEqual([third.ownCandidate, third.names], [undefined, undefined]);
});
