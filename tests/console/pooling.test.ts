// What the checks say about results entered in the outcomes template.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { withArmSubgroups, withOwnDirections } from '../../web/src/pages/forms/outcomes.js';
import { factOf, withoutRepeats } from '../../web/src/rules/findings.js';
import type { Question } from '../../web/src/rules/tree.js';
import { Amending } from '../http/support/amending.js';
import type { Schemas } from '../http/support/caller.js';
import { Daemon } from '../http/support/daemon.js';
import { pdf, sha256, upload } from '../http/support/full_texts.js';
import { approve } from '../http/support/gold.js';
import { CASES, estimated, means } from '../http/support/pooling.js';
import { republish } from '../http/support/publishing.js';
import { cells, complete, exported, flatten, type Tree } from '../http/support/results.js';
import { Review } from '../http/support/review.js';
import { body } from '../http/support/screening.js';
import { listing } from './tables.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const PAIN = listing({ Pain: { type: 'meanSd', unit: 'VAS', direction: 'lower' } }).map((question) => ({
  ...question,
  options: question.options?.map((option) => (option.outcome ? { ...option, id: 'pain' } : option)),
}));

async function extracted(studies: (() => Tree)[], questions: Schemas['QuestionInput'][] = PAIN) {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  await review.addForm({ target: 1 }, questions);
  const add = async (more = {}) => (
    await review.addStudies([{ customId: `S${review.studies.length}`, ...more }]),
    review.studies.at(-1)!
  );
  for (const tree of studies) await complete(review, ada, await add(), tree());
  await approve(review);
  const findings = async (): Promise<Schemas['ReviewFinding'][]> =>
    (await body(review.admin.get(`${review.path}/checks`))).findings.filter(
      ({ kind }: Schemas['ReviewFinding']) => !/^flow|^undecided|uplicate/.test(kind),
    );
  return { review, ada, add, findings };
}

for (const { name, studies, findings: expected } of CASES)
  test(name, async () => {
    const found = await (await extracted(studies)).findings();
    assert.deepEqual(found.map(({ kind }) => kind).sort(), Object.keys(expected).sort(), JSON.stringify(found));
    for (const { kind, detail } of found) assert.match(detail!, expected[kind]!);
  });

test('a row gets one hint, whose acceptance outlasts other studies', async () => {
  const usual = (Drug: number, sd?: string) => means({ Drug, Placebo: 40 }, {}, sd);
  const { review, ada, add, findings } = await extracted([usual(30), usual(31), usual(32), usual(33, '1')]);
  const [hint, ...others] = await findings();
  assert.deepEqual([hint!.kind, hint!.studies.map(({ label }) => label), others], ['likelySlip', ['S3 n.d.'], []]);
  assert.match(hint!.detail!, /^Pain, 12 weeks: Drug 33, SD 1, n 100; Placebo 40, SD 1, n 100\. The SD is far smaller/);
  await body(review.admin.post(`${review.path}/checks/accept`, { findingId: hint!.id, reason: 'As printed' }));
  await complete(review, ada, await add(), usual(31)());
  const [study, paper] = [await add(), pdf()];
  await body(upload(review, review.admin, study, paper, 'name=paper.pdf'));
  const quotes = [{ sha256: sha256(paper), page: 1, text: '29 (SEM 10)' }];
  const answers = flatten(usual(29)()).map((answer) => (answer.question === 'sd' ? { ...answer, quotes } : answer));
  await body(ada.post(`${review.session(study)}/complete`, review.body({}, { answers })));
  await approve(review);
  const open = (await findings()).filter(({ accepted }) => !accepted);
  assert.deepEqual(
    open.map(({ detail }) => /same numbers are in S1|quote says standard error/.exec(detail!)?.[0]),
    ['same numbers are in S1', 'quote says standard error'],
  );
});

test('an SD that was converted from the quoted SE is no slip', async () => {
  const { review, ada, add, findings } = await extracted([means({ Drug: 30, Placebo: 40 })]);
  // Each arm has 100 participants, so an SD of 11.8 has an SE of 1.18.
  for (const [at, text] of ['31 (SE 1.2)', '32 (SE 11.8), a change of 1.2', 'Table 1. Means and SEM'].entries()) {
    const quotes = [{ sha256: 'a'.repeat(64), page: 1, text }];
    const answers = flatten(means({ Drug: 31 + at, Placebo: 41 + at }, {}, '11.8')()).map((answer) =>
      answer.question === 'sd' ? { ...answer, quotes } : answer,
    );
    await body(ada.post(`${review.session(await add())}/complete`, review.body({}, { answers })));
  }
  await approve(review);
  const slips = (await findings()).filter(({ detail }) => detail?.includes('quote says standard error'));
  assert.deepEqual(slips.map(({ studies }) => studies[0]!.label).sort(), ['S2 n.d.', 'S3 n.d.']);
});

test('one registration in a record and in another study’s answers is a finding', async () => {
  const { review, ada, add, findings } = await extracted(
    [() => ({ id: 'nct 01234567' }), () => ({ id: 'NCT07654321' })],
    [{ id: 'id', label: 'Registration', kind: 'text' }],
  );
  await complete(review, ada, await add({ abstract: 'Registered as NCT01234567.' }), { id: 'Not stated' });
  await approve(review);
  assert.deepEqual(
    (await findings()).map(({ kind, detail, studies }) => [kind, detail, ...studies.map(({ label }) => label).sort()]),
    [['sameRegistration', 'NCT01234567', 'S0 n.d.', 'S2 n.d.']],
  );
});

test('the list’s “%” does not decide how a small risk difference is meant', async () => {
  const inPercent = PAIN.map((question) => ({
    ...question,
    options: question.options?.map((option) => ({
      ...option,
      outcome: option.outcome && { ...option.outcome, unit: '%' },
    })),
  }));
  const listed = { listed: 'pain', estimateType: 'RD' },
    small = (more: Tree) => estimated({ ...listed, ...more }, ['-0.2', '-0.3', '-0.1']);
  const { review } = await extracted(
    [
      estimated(listed, ['-8', '-12', '-4']),
      small({ scale: '%' }),
      small({ scale: 'proportion' }),
      small({}),
      small({ scale: 'per 1000' }),
    ],
    inPercent,
  );
  assert.deepEqual(cells(await exported(review, 'effects.csv'), 'estimate', 'yi', 'yi_method'), [
    '-8|-0.08|from_percent',
    '-0.2|-0.002|from_percent',
    '-0.2|-0.2|reported',
  ]);
  assert.deepEqual(cells(await exported(review, 'left-out.csv'), 'reason'), ['unclearPercent', 'unclearPercent']);
});

test('a form of 0.4.0 keeps its results when the direction loses its condition', async () => {
  const released = PAIN.map((question) =>
    question.id === 'direction'
      ? { ...question, unit: undefined, parent: { questionId: 'listed', anyOf: ['other'] } }
      : question,
  );
  const { review } = await extracted(
    [means({ Drug: 3, Placebo: 4 }, { listed: 'other', direction: 'higher' })],
    released,
  );
  await republish(review, PAIN);
  assert.deepEqual(cells(await exported(review, 'effects.csv'), 'better'), ['higher']);
});

test('the table of characteristics ends with the study’s id and the answers about its arms', async () => {
  const instances = [
    { arm: 'Placebo', control: true },
    { arm: 'Drug', control: false, dose: '5 mg' },
  ];
  const { review } = await extracted(
    [() => ({ design: 'parallel', arm: { instances } })],
    [...PAIN, { id: 'dose', label: 'Dose', kind: 'text', unit: 'arm' }],
  );
  assert.deepEqual(
    cells(await exported(review, 'characteristics.csv'), 'Study id', 'Arms: Is this the control arm?', 'Arms: Dose')[0]!
      .split(/\||; /)
      .sort(),
    [review.studies[0], 'Drug: No', 'Placebo: Yes', 'Drug: 5 mg'].sort(),
  );
});

test('a form of 0.5.0 can allow subgroups for arms, and its results stay pooled', async () => {
  const released = PAIN.map((question) =>
    question.measures === 'subgroup'
      ? { ...question, parent: { questionId: 'format', anyOf: ['estimate'] } }
      : question,
  ) as Question[];
  const { review, findings } = await extracted([means({ Drug: 30, Placebo: 40 })], released);
  const allowed = withArmSubgroups(released)!;
  assert.ok(allowed.find(({ id }) => id === 'subgroup')!.parent!.anyOf!.includes('events'));
  assert.equal(withArmSubgroups(allowed), undefined);
  await republish(review, allowed);
  assert.deepEqual(await findings(), []);
  assert.equal(cells(await exported(review, 'effects.csv'), 'm1i').join(), '30');
});

test('a form of 0.4.0 can ask for the direction of every scale, and its results stay pooled', async () => {
  const released = PAIN.map((question) =>
    question.measures === 'direction'
      ? { ...question, unit: undefined, parent: { questionId: 'listed', anyOf: ['other'] } }
      : question,
  ) as Question[];
  const { review, findings } = await extracted([means({ Drug: 30, Placebo: 40 })], released);
  const asking = withOwnDirections(released)!;
  const { unit, parent } = asking.find(({ id }) => id === 'direction')!;
  assert.deepEqual([unit, parent], ['outcome', undefined]);
  assert.equal(withOwnDirections(asking), undefined);
  await republish(review, asking);
  assert.deepEqual(await findings(), []);
  assert.equal(cells(await exported(review, 'effects.csv'), 'm1i').join(), '30');
});

test('Finalise all takes the arm that a sole reviewer renamed, which stays pooled. Unsorted, it is asked for once', async () => {
  const made = await Amending.of(daemon, 1);
  const ids = await made.analyse(
    ...['8 weeks', '12 weeks'].map((time) => ({ name: time, times: [time], window: undefined })),
  );
  await made.change('arm', 'Aspirin', 'Drug');
  await approve(made.review);
  assert.deepEqual(await Promise.all(ids.map((id) => made.plotted(id))), ['plotted', 'plotted']);

  const { sorting }: Schemas['AnalysisList'] = await made.get('analyses');
  const arms = sorting.arms.map((each) => (each.arm === 'Drug' ? { ...each, studyId: made.review.studies[1] } : each));
  await body(made.review.admin.post(`${made.review.path}/interventions`, { sorting: { ...sorting, arms } }));
  const { findings }: Schemas['ReviewChecks'] = await made.get('checks');
  const rows = withoutRepeats(findings.filter(({ kind }) => kind === 'analysis'));
  assert.deepEqual(
    rows.map((row) => [factOf(row), row.analysisCount]),
    [['Waits until its arms are sorted into interventions: Aspirin.', 2]],
  );
});
