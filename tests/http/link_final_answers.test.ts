// A link does not take a study's only final answers out of the results unnoticed.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Schemas } from './support/caller.js';
import { Chain } from './support/chain.js';
import { Daemon } from './support/daemon.js';
import { approve } from './support/gold.js';
import { read } from './support/publishing.js';
import { cells, exported } from './support/results.js';
import type { Review } from './support/review.js';
import { body } from './support/screening.js';
import { twoTrialsAndPaper } from './support/two_trials.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const link = (review: Review, study: string, mainReportId: string, keepFinalAnswers?: boolean) =>
  review.admin.post(`${review.path}/studies/${study}/link`, { mainReportId, keepFinalAnswers });

async function refusal(review: Review, study: string, main: string) {
  const { json } = await link(review, study, main);
  assert.deepEqual([json.outcome, json.reason], ['Refused', 'admission']);
  return json as { detail: string; reversible?: boolean };
}

async function findings(review: Review) {
  const all: Schemas['ReviewFinding'][] = (await read(review, '/checks')).findings;
  return all
    .filter(({ kind }) => ['linkedGold', 'noGold', 'leftOut'].includes(kind))
    .map(({ kind, studies, detail }) => [kind, studies.map(({ id }) => id).join(), detail?.replace(/“.*”/, 'FORM')]);
}

test('only the direction that keeps them is accepted', async () => {
  const { review, first, paper, total, mainReport } = await twoTrialsAndPaper(daemon);
  const forward = await refusal(review, first, paper);
  assert.match(forward.detail, /only final answers for the form “Form .*”\. Link in the other direction/);
  assert.deepEqual([forward.reversible, await total()], [true, '0.80']);

  await body(link(review, paper, first));
  assert.deepEqual([await total(), await findings(review)], ['0.80', []]);

  const change = await refusal(review, first, paper);
  assert.match(change.detail, /Unlink the other report, finalise that form on it/);
  assert.deepEqual([change.reversible, await mainReport(), await total()], [undefined, first, '0.80']);
});

test('with keepFinalAnswers false the link is made, and a finding names the answers that no longer count', async () => {
  const { review, first, paper, result, total } = await twoTrialsAndPaper(daemon);
  const { stamp } = await body(link(review, first, paper, false));
  assert.equal(await total(), '1.00');
  assert.deepEqual(await findings(review), [
    [
      'linkedGold',
      first,
      'Its final answers in FORM no longer count, because it is linked to a main report that has none.',
    ],
  ]);
  assert.doesNotMatch(JSON.stringify([await read(review, '/checks'), await result()]), /no final answers yet/);
  const leftOut = async (query = '') => cells(await exported(review, 'left-out.csv', query), 'reason', 'explanation');
  const explained = [
    'noGold|The study has final answers only on a linked report, where they do not count. Make that report the main one.',
    'linked|The report has final answers, but they no longer count, because it is linked to a main report that has none.',
  ];
  assert.deepEqual(await leftOut(), explained);

  await body(link(review, paper, first));
  assert.deepEqual([await total(), await findings(review)], ['0.80', []]);
  assert.deepEqual(await leftOut(`?asOf=${stamp}`), explained);
});

test('a main report that has final answers of its own takes the link', async () => {
  const { review, first, second, total } = await twoTrialsAndPaper(daemon);
  await body(link(review, first, second));
  assert.equal(await total(), '1.00');
  assert.ok((await findings(review)).every(([kind]) => kind !== 'linkedGold'));
});

test('no direction is offered if each report has final answers that the other lacks', async () => {
  const { review, first, paper } = await twoTrialsAndPaper(daemon);
  const { form, stage } = await review.addForm({ target: 1 }, [{ id: 'funder', label: 'Funder', kind: 'text' }]);
  const ada = await review.member('reviewer');
  await body(ada.post(`${review.session(paper, form)}/complete`, review.body({ funder: 'None' }, { stage })));
  await body(review.admin.finish(`${review.path}/forms/${form}/tasks/approve`, { body: {} }));
  for (const refused of [await refusal(review, first, paper), await refusal(review, paper, first)])
    assert.deepEqual([refused.reversible, /Finalise that form/.test(refused.detail)], [undefined, true]);
});

test('final answers count only on an included report', async () => {
  const chain = await Chain.ready(daemon, 2);
  const { review } = chain;
  const [extracted, other] = review.studies as [string, string];
  for (const study of [extracted, other]) await chain.include(study);
  for (const reviewer of [chain.ada, chain.ben]) await chain.extract(reviewer, extracted, 'complete');
  await approve(review);
  await refusal(review, extracted, other);
  await body(review.admin.post(`${review.path}/studies/${extracted}/retrieval`, { status: 'notRetrieved' }));
  await body(link(review, extracted, other, true));
});
