// Which ratings agreement is computed from. statistics/kappa.test.ts checks the formulas.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { newKey, type Caller, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { choose, reconcile, taskPath } from './support/gold.js';
import { republish } from './support/publishing.js';
import { Review, questions } from './support/review.js';
import { Screening, body } from './support/screening.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const summary = (view: Schemas['AgreementView']) => [
  view.items,
  view.percentAgreement,
  view.fleissKappa,
  ...view.pairs.map((pair) => pair.cohenKappa),
];

async function team(studies: number) {
  const review = await Review.ready(daemon, studies);
  return { review, ada: await review.member('reviewer'), ben: await review.member('reviewer') };
}

async function byQuestion(review: Review, form = review.form) {
  const view: Schemas['FormAgreement'] = await body(review.admin.get(`${review.path}/forms/${form}/agreement`));
  return Object.fromEntries(view.questions.filter((one) => one.items > 0).map((one) => [one.question!, summary(one)]));
}

for (const mode of ['dual', 'tieBreak'] as const)
  test(`${mode}: a correction before the second vote counts, and settling conflicts changes nothing`, async () => {
    const { review, ada, ben } = await team(4),
      screening = await Screening.add(review, { agreement: { mode } });
    const read = async () =>
      summary(await body(review.admin.get(`${review.path}/profiles/${screening.profile}/agreement`)));
    const vote = async (who: Caller, study: number, decision: string, baseDecision?: string): Promise<string> =>
      (await body(screening.decide(who, review.studies[study]!, decision, { baseDecision }))).decisionId;
    await vote(ada, 0, 'include', await vote(ada, 0, 'exclude'));
    assert.deepEqual(await read(), [0, null, null]);
    await vote(ben, 0, 'include');
    assert.deepEqual(await read(), [1, '100.00', null, null]);
    let last = '';
    for (const study of [1, 2, 3]) {
      await vote(ada, study, 'exclude');
      last = await vote(ben, study, study === 1 ? 'exclude' : 'include');
    }
    const expected = [4, '50.00', '0.000000', '0.200000'];
    assert.deepEqual(await read(), expected);
    await vote(ben, 3, 'exclude', last);
    if (mode === 'tieBreak') await vote(await review.member('reviewer'), 2, 'include');
    else await body(screening.adjudicate(review.admin, (await screening.conflicts())[0]!, 'include'));
    assert.deepEqual(await read(), expected);
  });

test('reconciling and correcting change nothing, and a new form version adds its new questions', async () => {
  const { review, ada, ben } = await team(1),
    complete = `${review.session()}/complete`;
  const first = await body(
    ada.post(complete, review.body({ randomised: false, setting: ['home', 'clinic'], participants: 1 })),
  );
  const second: Schemas['SessionReceipt'] = await body(
    ben.post(complete, review.body({ randomised: true, setting: ['clinic', 'home'] })),
  );
  const agreed = [1, '100.00', null, null],
    expected = { randomised: [1, '0.00', '-1.000000', '0.000000'], setting: agreed };
  assert.deepEqual(await byQuestion(review), expected);
  await reconcile(review.admin, taskPath(review), choose({ randomised: false, participants: 1 }));
  const answers = [
    {
      question: 'randomised',
      value: false,
      baseRevision: second.answers.find((one) => one.question === 'randomised')!.revision,
    },
  ];
  const corrected = await body(ben.post(complete, review.body({}, { baseVersion: second.versionId, answers })));
  await republish(review, [...questions, { id: 'funded', label: 'Funded?', kind: 'boolean' }]);
  for (const [who, { versionId }] of [
    [ada, first],
    [ben, corrected],
  ] as const)
    await body(who.post(complete, review.body({ funded: true }, { baseVersion: versionId, formVersion: 2 })));
  assert.deepEqual(await byQuestion(review), { ...expected, funded: agreed });
});

test("an answer given after seeing the other reviewer's is left out", async () => {
  const { review, ada, ben } = await team(1),
    complete = `${review.session()}/complete`;
  const { answers } = await body(ada.post(complete, review.body({ randomised: false })));
  await body(ben.post(complete, review.body({ randomised: false }, { exposures: [answers[0].revision] })));
  assert.deepEqual(await byQuestion(review), {});
});

test('unit instances are matched by name, and the unit is rated as a set', async () => {
  const { review, ada, ben } = await team(1);
  const { form, stage } = await review.addForm({ target: 2 }, [
    { id: 'arm', label: 'Arm', kind: 'unit' },
    { id: 'size', label: 'Size', kind: 'integer', unit: 'arm' },
  ]);
  for (const [who, arms] of [
    [ada, { Drug: 1, Placebo: 2 }],
    [ben, { placebo: 2, drug: 1, Sham: 3 }],
  ] as const) {
    const answers = Object.entries(arms).flatMap(([arm, size]) => {
      const path = [{ question: 'arm', element: newKey() }];
      return Object.entries({ arm, size }).map(([question, value]) => ({ question, value, path, baseRevision: null }));
    });
    await body(who.post(`${review.session(undefined, form)}/complete`, review.body({}, { stage, answers })));
  }
  assert.deepEqual(await byQuestion(review, form), {
    arm: [1, '0.00', '-1.000000', '0.000000'],
    size: [2, '100.00', '1.000000', '1.000000'],
  });
});
