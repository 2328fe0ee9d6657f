// Loading a separate appraisal sheet into a review whose results were imported.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { External, idle } from './support/adoption.js';
import { confirm, pooled } from './support/analyses.js';
import { fileOf } from './support/bulk.js';
import { Caller, type Schemas } from './support/caller.js';
import { by, cellsOf, Charted, CHARTED, options } from './support/counts.js';
import { Daemon } from './support/daemon.js';
import { approve, choose, reconcile, start, taskPath } from './support/gold.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { setRolesOnPurpose } from './support/members.js';
import { operate } from './support/merging.js';
import { QUESTIONS } from './support/outcome-form.js';
import { posted, read, republish, settled } from './support/publishing.js';
import { flatten } from './support/results.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const row = (study: string, events: number) =>
  `<DICH_DATA STUDY_ID="${study}" EVENTS_1="${events}" TOTAL_1="42" EVENTS_2="20" TOTAL_2="40"/>`;
const REVIEW = `<COCHRANE_REVIEW><STUDIES_AND_REFERENCES><STUDIES><INCLUDED_STUDIES>
  <STUDY ID="a" NAME="Bor 2015"/><STUDY ID="b" NAME="So 2010"/>
  </INCLUDED_STUDIES></STUDIES></STUDIES_AND_REFERENCES><ANALYSES_AND_DATA><COMPARISON NO="1">
  <DICH_OUTCOME NO="1" EFFECT_MEASURE="RR" METHOD="MH" RANDOM="NO" TOTALS="YES"><NAME>Pain</NAME>
  <GROUP_LABEL_1>Drug</GROUP_LABEL_1><GROUP_LABEL_2>Placebo</GROUP_LABEL_2>${row('a', 21)}${row('b', 10)}</DICH_OUTCOME>
  </COMPARISON></ANALYSES_AND_DATA></COCHRANE_REVIEW>`;

const cutOffs = [
  { atLeast: 2, label: 'Good', countsAs: 'low' },
  { atLeast: 0, label: 'Poor', countsAs: 'high' },
];
const TOOL = ['sel', 'comp'].map((id, at) => ({
  id,
  label: `Item ${id}`,
  kind: 'choice',
  required: true,
  measures: 'biasDomain',
  toolId: 'stars',
  tool: at === 0 ? { name: 'Stars', rates: 'quality', cutOffs } : undefined,
  options: [
    { id: 'star', label: 'Star', rating: { countsAs: 'low', points: 1 } },
    { id: 'none', label: 'No star', rating: { countsAs: 'high' } },
  ],
})) as Schemas['QuestionInput'][];
const SHEET = ['Study,Year,sel,comp', 'Bor,2015,1,1', 'So,2010,1,0'];

async function setUp({ addsTool = true, text = REVIEW } = {}) {
  const admin = new Caller(daemon, 'evidenced:create-project');
  const file = { text, headers: { 'Content-Type': 'application/octet-stream' } };
  const review = Review.of(daemon, admin, (await body(admin.ask('POST', '/v1/project-imports', file))).id);
  const stages: Schemas['StageView'][] = (await read(review, '/stages')).items;
  const extraction = stages.find(({ formId }) => formId)!;
  review.stage = extraction.id;
  review.form = extraction.formId!;
  const { publishedVersionId } = await read(review, `/forms/${review.form}`);
  const { questions } = await read(review, `/forms/${review.form}/versions/${publishedVersionId}`);
  if (addsTool)
    await republish(review, [...questions, ...TOOL], { policy: { completed: 'keepCounted', askAdditions: true } });
  const external = await External.ofForm(review);
  const [{ id }] = (await read(review, '/analyses')).items;
  const rows = async () => (await pooled(review, id)).rows;
  const load = (lines: string[], ...more: string[]) => external.load(lines, `reviewer=${admin.id}`, ...more);
  return { review, external, rows, load, questions: questions as Schemas['QuestionInput'][] };
}

const ASK = { completed: 'keepCounted', askAdditions: true } as const;
const LATE = ['funded', 'masked'].map((id) => ({ id, label: id, kind: 'boolean' }) as const);

/** The number of studies whose additions are in the person's task list. */
const owed = async (review: Review, person: Caller): Promise<number> =>
  (await body(person.get(`${review.path}/work`))).items.filter((item: Schemas['WorkView']) => item.needsAdditions)
    .length;

const checksListAdditions = async (review: Review): Promise<boolean> =>
  (await read(review, '/checks')).findings.some(({ kind }: Schemas['ReviewFinding']) => kind === 'additions');

async function complete(review: Review, person: Caller, study: string, changes = {}, more = {}) {
  const { versionId: baseVersion } = await body(person.get(review.session(study)));
  const { publishedVersion: formVersion } = await read(review, `/forms/${review.form}`);
  await body(
    person.post(`${review.session(study)}/complete`, review.body(changes, { baseVersion, formVersion, ...more })),
  );
}

/** Loads the reviewer's file and finishes. Returns the cautions. */
async function moveIn(review: Review, reviewer: Caller, ...lines: string[]) {
  const external = await External.ofForm(review);
  const { refusals, omissions = [] } = await external.load(lines, `reviewer=${reviewer.id}`, 'answer=layout=questions');
  assert.deepEqual([refusals, (await external.adopt()).status], [undefined, 'succeeded']);
  return omissions.map(({ count, what }) => `${count}: ${what}`).join();
}

test('a successor who repeats the imported arms has revised no imported data', async () => {
  const { review, questions } = await setUp({ addsTool: false });
  const lead = Review.of(daemon, await review.member('admin'), review.project);
  const dee = await review.member('reviewer');
  const outcome = { type: 'events', direction: 'lower' } as const;
  const withRash = questions.map((each) =>
    each.measures === 'listedOutcome'
      ? { ...each, options: [...each.options!, { id: 'rash', label: 'Rash', outcome }] }
      : each,
  );
  await republish(review, withRash, { policy: ASK });
  await operate(lead, `members/${review.admin.id}/release`, { successorId: dee.id });
  for (const { studyId } of (await body(dee.get(`${review.path}/requested-reviews`))).items) {
    const offered: Schemas['GoldAnswer'][] = (await body(dee.get(`${review.session(studyId)}/prerequisites`))).answers;
    const answers = offered.map((answer) => ({ ...answer, baseRevision: null }));
    assert.ok(answers.some(({ value }) => value === 'Placebo'));
    await body(dee.post(`${review.session(studyId)}/complete`, review.body({}, { answers, formVersion: 2 })));
  }
  assert.equal((await approve(Object.assign(lead, { form: review.form }))).approved, 2);
  const methods = textOf(await manuscriptOf(lead), 'collection');
  assert.match(methods, /we added one data item \(Rash\)/);
  assert.doesNotMatch(methods, /We revised/);
});

test('the importer’s appraisal is added to her forms, and the results stay', async () => {
  const { review, external, rows, load } = await setUp();
  const withoutRisk = async () => (await rows()).map(({ riskOfBias: _, ...rest }) => rest);
  const original = await withoutRisk();
  assert.equal(original.length, 2);
  const { changed, refusals, omissions } = await load(SHEET);
  assert.deepEqual([changed, refusals, omissions], [2, undefined, undefined]);
  const { status, completedSessions } = await external.adopt();
  assert.deepEqual([status, completedSessions], ['succeeded', 2]);
  assert.deepEqual(await withoutRisk(), original);
  await verified(review);

  assert.equal((await approve(review)).approved, 2);
  assert.deepEqual(await withoutRisk(), original);
  assert.deepEqual(
    (await rows()).map(({ riskOfBias }) => riskOfBias),
    ['Low', 'High'],
  );
  const methods = textOf(await manuscriptOf(review), 'collection');
  assert.match(methods, /Describe how the imported data were collected/);
  assert.doesNotMatch(methods, /We revised/);
  assert.match(
    methods,
    /we added 2 data items \(Item sel; Item comp\)\. For 2 studies, they were taken from an imported file\./,
  );

  const again = await External.ofForm(review);
  const second = await again.load([SHEET[0]!, SHEET[1]!, 'So,2010,1,1'], `reviewer=${review.admin.id}`, 'dryRun=true');
  assert.deepEqual(
    second.refusals!.map(({ row, code }) => [row, code]),
    [[3, 'existingWork']],
  );
  assert.match(second.refusals![0]!.message, /^“Item comp”: This reviewer has answered this differently/);
  assert.equal((await again.adopt()).status, 'succeeded');
  assert.equal((await approve(review)).approved, 0);
  await verified(review);
});

test('the preview warns of a colleague’s appraisal, which would be a second extraction', async () => {
  const { review, external } = await setUp();
  const anna = await review.member('reviewer');
  const preview = await external.load(SHEET, `reviewer=${anna.id}`, 'dryRun=true');
  assert.equal(preview.refusals, undefined);
  assert.match(JSON.stringify(preview), /load them as the work of the member who filled it in/);
});

test('a colleague’s loaded appraisal leaves the results in the plots, and its blanks mark them', async () => {
  const { review, external, rows, questions } = await setUp({ addsTool: false });
  await republish(review, [...questions, ...TOOL], { policy: { completed: 'keepCounted' } });
  const anna = await review.member('reviewer');
  const original = await rows();
  await external.load(SHEET, `reviewer=${anna.id}`);
  assert.equal((await external.adopt()).completedSessions, 2);
  assert.deepEqual(
    await rows(),
    original.map((each) => ({ ...each, disputed: true })),
  );
});

test('an appraisal leaves the task of looking for an outcome that was listed later', async () => {
  const { review, external, load, rows, questions } = await setUp();
  const outcomes = questions.find(({ id }) => id === 'listed')!.options!;
  outcomes.unshift({ ...outcomes[0]!, id: 'falls', label: 'Falls' });
  await republish(review, [...questions, ...TOOL], { policy: ASK });
  const original = await rows();
  assert.match((await load(SHEET)).omissions![0]!.what, /become final only after the reviewer has looked/);
  assert.equal((await external.adopt()).status, 'succeeded');
  assert.deepEqual([await owed(review, review.admin), await checksListAdditions(review)], [2, true]);
  assert.equal((await approve(review)).approved, 0);
  assert.deepEqual(await rows(), original);
  const task = taskPath(review, original[0]!.studyId);
  const { bases, view } = await start(review.admin, task);
  assert.equal(view.formVersion, 1, 'the imported answers can be corrected meanwhile');
  await posted(review.admin, `${task}/task/release`, { generation: bases.generation });
  await verified(review);

  for (const { studyId } of original) await complete(review, review.admin, studyId);
  assert.equal((await approve(review)).approved, 2);
  assert.deepEqual(
    (await rows()).map(({ riskOfBias }) => riskOfBias),
    ['Low', 'High'],
  );
  assert.deepEqual([await owed(review, review.admin), await checksListAdditions(review)], [0, false]);
});

/** A colleague completes her forms with `lines`. Then the outcomes are listed. Returns a dry run of her next file. */
async function listAfter(lines: string[], labels: string[]) {
  const { review, external, questions } = await setUp({ addsTool: false });
  const options = [`reviewer=${(await review.member('reviewer')).id}`, 'answer=layout=questions'];
  await external.load(lines, ...options);
  assert.equal((await external.adopt()).completedSessions, 2);
  const outcomes = questions.find(({ id }) => id === 'listed')!.options!;
  outcomes.unshift(...labels.map((label) => ({ ...outcomes[0]!, id: label.toLowerCase(), label })));
  const funding = { id: 'funder', label: 'Funder', kind: 'text' } as const;
  await republish(review, [...questions, funding], { policy: { completed: 'keepCounted', askAdditions: true } });
  const again = await External.ofForm(review);
  return (file: string[]) => again.load(file, ...options, 'dryRun=true');
}

test('a load with only some of the late outcomes gets a caution', async () => {
  const check = await listAfter(['Study,arm,control', 'Bor 2015,Drug,no', 'So 2010,Drug,no'], ['Sleep', 'Falls']);
  const { refusals, omissions } = await check([
    'Study,outcome,format,funder',
    'Bor 2015,Sleep,events,None',
    'Bor 2015,Falls,events,None',
    'So 2010,Sleep,events,None',
  ]);
  assert.equal(refusals, undefined);
  assert.match(omissions![0]!.what, /counts as not sought/);
  assert.deepEqual(
    omissions!.map(({ count, firstRow }) => [count, firstRow]),
    [[1, 4]],
  );
});

test('a late question that a load lacks stays owed, until a load answers it or the reviewer completes the form', async () => {
  const made = await Charted.of(daemon, [{ design: 'trial' }, { design: 'trial' }, { design: 'trial' }]);
  const { review, reviewer } = made;
  const states = async () => {
    const { state, outdated } = await body(review.admin.get(`${taskPath(review)}/gold`));
    return [state, outdated];
  };
  await republish(review, [...CHARTED, ...LATE], { policy: ASK });
  const funded = ['studyId,funded', ...review.studies.map((id) => `${id},yes`)];
  assert.match(await moveIn(review, reviewer, ...funded), /^3: .* counts as not sought/);
  assert.equal(await moveIn(review, reviewer, ...funded), '');
  assert.deepEqual([await owed(review, reviewer), await checksListAdditions(review)], [3, true]);
  assert.equal((await approve(review)).approved, 0);
  assert.deepEqual(await states(), ['current', false]);
  assert.deepEqual(cellsOf(await made.count(by('masked'))), ['Not sought: A0 A1 A2']);
  await verified(review);

  assert.equal(await moveIn(review, reviewer, 'studyId,masked', `${review.studies[0]},no`), '');
  await complete(review, reviewer, review.studies[1]!);
  assert.deepEqual([await owed(review, reviewer), await checksListAdditions(review)], [1, true]);
  assert.equal((await approve(review)).approved, 2);
  assert.deepEqual(cellsOf(await made.count(by('masked'))), ['No: A0', 'Not reported: A1', 'Not sought: A2']);
  assert.match(
    textOf(await manuscriptOf(review), 'collection'),
    /\(funded; masked\)\. For 1 study, they were not final yet\./,
  );
  await verified(review);
});

test('where nobody is asked for a late question, a load that lacks it becomes final at once', async () => {
  const made = await Charted.of(daemon, [{ design: 'trial' }]);
  const { review, reviewer } = made;
  await republish(review, [...CHARTED, ...LATE], { policy: { completed: 'keepCounted' } });
  assert.match(await moveIn(review, reviewer, 'studyId,funded', `${review.studies[0]},yes`), /not sought until/);
  assert.deepEqual([await owed(review, reviewer), (await approve(review)).approved], [0, 1]);
  assert.deepEqual(cellsOf(await made.count(by('masked'))), ['Not sought: A0']);
  assert.match(
    textOf(await manuscriptOf(review), 'collection'),
    /\(funded; masked\)\. For 1 study, they were taken from an imported file where that had an answer, and otherwise not collected\./,
  );
});

async function revisePolicy(review: Review, policy: object) {
  const { publishedVersion, policyGeneration: baseGeneration } = await read(review, `/forms/${review.form}`);
  const revision = { publishedVersion, baseGeneration, policy };
  await posted(review.admin, `${review.path}/forms/${review.form}/policy`, revision);
  await settled(review);
}

/** Keeps the other choices that the comparison shows. Returns the gold's state, form version and answers. */
async function correctDesign(review: Review) {
  const { bases, view } = await start(review.admin, taskPath(review));
  const answers = [...(view.saved?.answers ?? []), ...choose({ design: 'cohort' }).answers!];
  const correction = { ...bases, reason: 'Misread', resolution: { answers } };
  await posted(review.admin, `${taskPath(review)}/task/complete`, correction);
  const gold: Schemas['GoldView'] = await body(review.admin.get(`${taskPath(review)}/gold`));
  return [gold.state, gold.formVersion, Object.fromEntries(gold.answers.map((each) => [each.question, each.value]))];
}

test('a correction keeps loaded answers that were final before the policy asked for additions', async () => {
  const { review, reviewer } = await Charted.of(daemon, [{ design: 'trial' }]);
  await republish(review, [...CHARTED, ...LATE], { policy: { completed: 'keepCounted' } });
  await moveIn(review, reviewer, 'studyId,funded', `${review.studies[0]},yes`);
  await approve(review);
  await revisePolicy(review, ASK);
  assert.deepEqual(await correctDesign(review), ['current', 2, { design: 'cohort', funded: true }]);
  assert.equal(await owed(review, reviewer), 1);
  await verified(review);
});

test('a correction and a reopening keep the reconciler’s additions after the policy has stopped asking for them', async () => {
  const { review, reviewer } = await Charted.of(daemon, [{ design: 'trial' }]);
  await republish(review, [...CHARTED, ...LATE], { policy: ASK });
  await operate(review, `members/${reviewer.id}/release`, {});
  await reconcile(review.admin, taskPath(review), choose({ funded: true }));
  await revisePolicy(review, { ...ASK, askAdditions: false });
  assert.deepEqual(await correctDesign(review), ['current', 2, { design: 'cohort', funded: true }]);

  const task = taskPath(review);
  const { goldId: baseGold } = await body(review.admin.get(`${task}/gold`));
  await posted(review.admin, `${task}/gold/retract`, { baseGold, reason: 'Look again', keepResolution: true });
  const gold = await reconcile(review.admin, task, (await start(review.admin, task)).view.saved!);
  assert.equal(gold.answers.find(({ question }) => question === 'funded')?.value, true);
  assert.match(
    textOf(await manuscriptOf(review), 'collection'),
    /For 1 study, they were left to the person who settled/,
  );
  await verified(review);
});

test('gold that a reviewer’s own answer outdated stays so when later additions are left to a reconciler', async () => {
  const { review, reviewer } = await Charted.of(daemon, [{ design: 'trial' }]);
  await republish(review, [...CHARTED, LATE[0]!], { policy: { completed: 'keepCounted' } });
  await complete(review, reviewer, review.studies[0]!, { funded: true });
  await operate(review, `members/${reviewer.id}/release`, {});
  await republish(review, [...CHARTED, ...LATE], { policy: ASK });
  assert.equal((await body(review.admin.get(`${taskPath(review)}/gold`))).state, 'outdated');
});

test('final answers stay counted when a reviewer leaves after a partial load', async () => {
  const made = await Charted.of(daemon, [{ design: 'trial' }]);
  const { review, reviewer } = made;
  await republish(review, [...CHARTED, ...LATE], { policy: ASK });
  await moveIn(review, reviewer, 'studyId,funded', `${review.studies[0]},yes`);
  await operate(review, `members/${reviewer.id}/release`, {});
  assert.deepEqual(cellsOf(await made.count(by('design'))), ['Trial: A0']);
  assert.equal(await checksListAdditions(review), true);
  await reconcile(review.admin, taskPath(review), choose({ masked: false }));
  assert.deepEqual(cellsOf(await made.count(by('funded'))), ['Yes: A0']);
  await verified(review);
});

/** Ada and Ben extracted one study, and may have made its answers final. Then the form gained two questions. */
async function askedPair({ isFinal = true } = {}) {
  const review = await Review.blinded(daemon);
  const [ada, ben] = [await review.member('reviewer', 'reconciler'), await review.member('reviewer')];
  await review.addForm({ target: 2 }, CHARTED);
  await review.addStudies([{ title: 'A trial' }]);
  for (const person of [ada, ben])
    await body(person.post(`${review.session()}/complete`, review.body({ design: 'trial' }, { exposures: [] })));
  if (isFinal) await approve(review);
  await republish(review, [...CHARTED, ...LATE], { policy: ASK });
  return { review, ada, ben, study: review.studies[0]! };
}

test('after a partial load, a colleague’s additions stay hidden and wait for the reviewer', async () => {
  const { review, ada, ben, study } = await askedPair({ isFinal: false });
  const waiting = async () => {
    const { steps }: Schemas['Overview'] = await body(ada.get(`${review.path}/overview?complete=true`));
    return steps.flatMap((step) => step.waiting).find(({ kind }) => kind === 'additions')?.forYou;
  };
  const sessionOfBen = `${review.path}/sessions/${(await body(ben.get(review.session()))).sessionId}`;
  const answersFile = `${review.path}/forms/${review.form}/exports/answers.csv?omitHidden=true`;
  await moveIn(review, ada, 'studyId,funded', `${study},yes`);
  await moveIn(review, ben, 'studyId,funded,masked', `${study},yes,no`);
  assert.deepEqual([await owed(review, ada), await owed(review, ben), await waiting()], [1, 0, 1]);
  assert.equal((await ada.get(sessionOfBen)).json.reason, 'blinded');
  assert.doesNotMatch((await ada.get(answersFile)).text, /true,false/);
  assert.match((await review.admin.post(`${taskPath(review)}/task/start`, {})).json.detail, /yet to answer/);

  await complete(review, ada, study);
  assert.equal(await waiting(), undefined);
  assert.match((await ada.get(answersFile)).text, /true,false/);
  assert.deepEqual(await approve(review), { approved: 0, differing: 1, skipped: 0 });
  await verified(review);
});

test('agreement takes the loaded answers, and from the reviewer only those that the load left open', async () => {
  const { review, ada, ben, study } = await askedPair();
  await moveIn(review, ada, 'studyId,funded', `${study},yes`);
  await complete(review, ben, study, { funded: false, masked: true });
  await republish(review, [...CHARTED, ...LATE, text('notes')], { policy: { completed: 'keepCounted' } });
  const { answers }: Schemas['SessionView'] = await body(ada.get(review.session(study)));
  const baseRevision = answers.find(({ question }) => question === 'funded')!.revision;
  const changes = [
    { question: 'funded', value: false, baseRevision },
    { question: 'masked', value: true, baseRevision: null },
  ];
  await complete(review, ada, study, {}, { answers: changes });
  const { questions }: Schemas['FormAgreement'] = await read(review, `/forms/${review.form}/agreement`);
  assert.deepEqual(
    LATE.map(({ id }) => questions.find(({ question }) => question === id)!).map((each) => [
      each.items,
      each.percentAgreement,
    ]),
    [
      [1, '0.00'],
      [1, '100.00'],
    ],
  );
});

test('agreement compares a partial load with the colleague’s answers on the same form version', async () => {
  const { review, ada, ben, study } = await askedPair();
  await complete(review, ben, study, { funded: true, masked: true });
  await republish(review, [...CHARTED, ...LATE, text('notes')], { policy: ASK });
  await moveIn(review, ada, 'studyId,notes', `${study},None`);
  await complete(review, ben, study, { notes: 'None' });
  const { questions }: Schemas['FormAgreement'] = await read(review, `/forms/${review.form}/agreement`);
  assert.equal(questions.find(({ question }) => question === 'notes')?.items, 1);
});

test('agreement compares what a load left open with a colleague who stayed on an earlier form version', async () => {
  const { review, ada, ben, study } = await askedPair();
  await complete(review, ben, study, { funded: true, masked: true });
  await republish(review, [...CHARTED, ...LATE, text('notes')], { policy: { completed: 'keepCounted' } });
  await moveIn(review, ada, 'studyId,funded', `${study},yes`);
  await complete(review, ada, study, { masked: true });
  const { questions }: Schemas['FormAgreement'] = await read(review, `/forms/${review.form}/agreement`);
  assert.deepEqual(
    LATE.map(({ id }) => questions.find(({ question }) => question === id)?.items),
    [1, 1],
  );
});

test('what a load left open passes to the reconciler when the reviewers leave', async () => {
  const { review, ada, ben, study } = await askedPair();
  await operate(review, `members/${ada.id}/release`, {});
  await setRolesOnPurpose(review, ada.id, ['reconciler']);
  assert.match(await moveIn(review, ada, 'studyId,funded', `${study},yes`), /left to the study's other reviewers/);
  await operate(review, `members/${ben.id}/release`, {});
  assert.equal(await checksListAdditions(review), true);
  assert.deepEqual(await approve(review), { approved: 0, differing: 0, skipped: 1 });
  await reconcile(review.admin, taskPath(review), choose({ funded: true, masked: false }));
  assert.equal(await checksListAdditions(review), false);
  assert.match((await review.admin.get(`${review.path}/exports/methods.txt`)).text, /left to the person who settled/);
  await revisePolicy(review, { ...ASK, askAdditions: false });
  await correctDesign(review);
  assert.match((await review.admin.get(`${review.path}/exports/methods.txt`)).text, /left to the person who settled/);
  await verified(review);
});

test('the methods count a load beside a colleague’s additions, and do not call it independent', async () => {
  const { review, ada, ben, study } = await askedPair();
  const methods = async () => textOf(await manuscriptOf(review), 'collection');
  assert.match(await methods(), /The reviewers worked independently/);
  await moveIn(review, ada, 'studyId,funded', `${study},yes`);
  await complete(review, ben, study, { funded: true, masked: true });
  await operate(review, `members/${ada.id}/release`, {});
  await reconcile(review.admin, taskPath(review), choose({ masked: true }));
  const text = await methods();
  assert.match(text, /For 1 study, they were extracted by one reviewer, and compared with an imported file where/);
  assert.match(text, /It is not recorded whether a reviewer had seen a colleague's answers/);
  assert.doesNotMatch(text, /worked independently/);
});

test('a load lacks no late question that does not apply, and a blank cell lacks one that does', async () => {
  const { review, reviewer } = await Charted.of(daemon, [{ design: 'trial' }, { design: 'cohort' }]);
  const late: Schemas['QuestionInput'][] = [
    { id: 'funded', label: 'funded', kind: 'boolean' },
    { id: 'matched', label: 'matched', kind: 'boolean', parent: { questionId: 'design', anyOf: ['cohort'] } },
    { id: 'masked', label: 'masked', kind: 'boolean', unit: 'arm' },
  ];
  await republish(review, [...CHARTED, ...late], { policy: { completed: 'keepCounted', askAdditions: true } });
  const external = await External.ofForm(review);
  const lacking = async (trial: string, cohort: string) => {
    const lines = ['studyId,funded,matched', `${review.studies[0]},${trial}`, `${review.studies[1]},${cohort}`];
    const { omissions } = await external.load(lines, `reviewer=${reviewer.id}`, 'dryRun=true');
    return omissions?.map(({ count, firstRow }) => [count, firstRow]);
  };
  assert.equal(await lacking('yes,', 'yes,no'), undefined);
  assert.deepEqual(await lacking('yes,', 'yes,'), [[1, 3]]);
});

test('a late question applies under a chosen option of a split question', async () => {
  const tools = { id: 'tools', label: 'Tools', kind: 'multichoice', split: true, options: options('Diary') } as const;
  const made = await Charted.of(daemon, [{ tools: { instances: [{ $id: 'diary', tools: true }] } }], [tools]);
  const late: Schemas['QuestionInput'][] = [
    { id: 'funded', label: 'funded', kind: 'boolean' },
    { id: 'worked', label: 'worked', kind: 'boolean', parent: { questionId: 'tools', anyOf: ['diary'] } },
  ];
  await republish(made.review, [tools, ...late], { policy: { completed: 'keepCounted', askAdditions: true } });
  const external = await External.ofForm(made.review);
  await external.load(['studyId,funded', `${made.review.studies[0]},yes`], `reviewer=${made.reviewer.id}`);
  await external.adopt();
  assert.equal(await owed(made.review, made.reviewer), 1);
});

test('an excused reviewer’s load keeps the late outcome that the reconciler has added', async () => {
  const { review, reviewer: anna } = await Charted.of(daemon, [{ design: 'parallel' }], QUESTIONS);
  await body(review.admin.post(`${review.path}/members`, { investigatorId: anna.id, roles: ['reconciler'] }));
  const questions = structuredClone(QUESTIONS);
  const outcomes = questions.find(({ id }) => id === 'listed')!.options!;
  outcomes.unshift({ id: 'falls', label: 'Falls', outcome: { type: 'events' } });
  await republish(review, [...questions, { id: 'funder', label: 'Funder', kind: 'text' }], { policy: ASK });
  const task = taskPath(review);
  const answers = flatten({ outcome: { instances: [{ outcome: 'Falls', listed: 'falls', format: 'events' }] } });
  await reconcile(review.admin, task, { answers });

  assert.match(await moveIn(review, anna, 'studyId,funder', `${review.studies[0]},None`), /or to its reconciler/);
  const gold = await reconcile(review.admin, task, (await start(review.admin, task)).view.saved!);
  const valueOf = (id: string) => gold.answers.find(({ question }) => question === id)?.value;
  assert.deepEqual([valueOf('listed'), valueOf('funder'), gold.state], ['falls', 'None', 'current']);
  await verified(review);
});

test('a question that has moved into a group was not sought before', async () => {
  const made = await Charted.of(daemon, [{ design: 'trial' }]);
  const moved = CHARTED.map((each) => (each.id === 'country' ? { ...each, unit: 'arm' } : each));
  await republish(made.review, moved, { policy: { completed: 'keepCounted' } });
  assert.deepEqual(cellsOf(await made.count(by('country'))), ['Not sought: A0']);
});

const READING = ['answer=control=Placebo', 'answer=direction:Falls=lower'];
const FALLS = [
  'Study,Outcome,Arm,Events,Total',
  'Bor 2015,Falls,Drug,4,40',
  'Bor 2015,Falls,Placebo,10,40',
  'So 2010,Falls,Drug,6,40',
  'So 2010,Falls,Placebo,10,40',
];

for (const isListed of [true, false])
  test(`a file adds ${isListed ? 'a listed' : 'an unlisted'} outcome to an imported review`, async () => {
    const { review, external, load, rows, questions } = await setUp({ addsTool: false });
    const outcomes = questions.find(({ id }) => id === 'listed')!.options!;
    outcomes.unshift({ ...outcomes[0]!, id: 'falls', label: 'Falls' });
    if (isListed) await republish(review, questions, { policy: ASK });
    const original = await rows();
    const { changed, refusals, omissions = [] } = await load(FALLS, ...READING);
    assert.deepEqual([changed, refusals], [2, undefined]);
    assert.deepEqual(
      omissions.map(({ what }) => /which the form does not list/.test(what)),
      isListed ? [] : [true],
    );
    assert.equal((await external.adopt()).completedSessions, 2);
    assert.deepEqual([await rows(), await owed(review, review.admin)], [original, 0]);
    assert.equal((await approve(review)).approved, 2);
    assert.deepEqual(await rows(), original);
    const falls = await pooled(review, await confirm(review, { measure: 'RR', model: 'mantelHaenszel' }));
    assert.match(falls.analysis.definition.name, /^Falls/);
    assert.equal(Number(falls.pooled!.estimate).toFixed(2), '0.50');
    await verified(review);

    const again = await External.ofForm(review);
    const twice = await again.load(FALLS, `reviewer=${review.admin.id}`, ...READING);
    assert.deepEqual([twice.refusals, twice.omissions], [undefined, undefined]);
    await again.adopt();
    assert.equal((await approve(review)).approved, 0);
  });

test('a file cannot add a listed outcome that the study has under another name', async () => {
  const check = await listAfter(
    ['Study,outcome,listed,format', 'Bor 2015,Ache,Pain,events', 'So 2010,Ache,Pain,events'],
    [],
  );
  const { refusals } = await check([
    'Study,outcome,listed,format',
    'Bor 2015,Soreness,Pain,events',
    'So 2010,Pain,,events',
  ]);
  assert.equal(refusals!.length, 2);
  for (const { message } of refusals!)
    assert.match(message, /has entered some of these, and a file cannot add another/);
});

const REQUIRED_LATE = [LATE[0]!, { ...LATE[1]!, required: true }];

test('a required late question that a load lacks stays owed', async () => {
  const made = await Charted.of(daemon, [{ design: 'trial' }]);
  const { review, reviewer } = made;
  await republish(review, [...CHARTED, ...REQUIRED_LATE], { policy: ASK });
  assert.match(await moveIn(review, reviewer, 'studyId,funded', `${review.studies[0]},yes`), /counts as not sought/);
  assert.deepEqual([await owed(review, reviewer), (await approve(review)).approved], [1, 0]);
  assert.deepEqual(cellsOf(await made.count(by('masked'))), ['Not sought: A0']);
  await verified(review);
  await assert.rejects(complete(review, reviewer, review.studies[0]!), /"code":"required"/);
  await complete(review, reviewer, review.studies[0]!, { masked: false });
  assert.deepEqual([await owed(review, reviewer), (await approve(review)).approved], [0, 1]);
  assert.deepEqual(cellsOf(await made.count(by('funded'))), ['Yes: A0']);
});

test('where nobody is asked for a required late question, the loaded answers become final without it', async () => {
  const made = await Charted.of(daemon, [{ design: 'trial' }]);
  const { review, reviewer } = made;
  await republish(review, [...CHARTED, ...REQUIRED_LATE], { policy: { completed: 'keepCounted' } });
  assert.match(await moveIn(review, reviewer, 'studyId,funded', `${review.studies[0]},yes`), /not sought until/);
  assert.equal((await approve(review)).approved, 1);
  assert.deepEqual(cellsOf(await made.count(by('funded'))), ['Yes: A0']);
  assert.deepEqual(cellsOf(await made.count(by('masked'))), ['Not sought: A0']);
  await verified(review);
});

test('a late outcome that nobody is asked for does not stop a load', async () => {
  const { review, load, questions } = await setUp({ addsTool: false });
  const outcomes = questions.find(({ id }) => id === 'listed')!.options!;
  outcomes.unshift({ ...outcomes[0]!, id: 'falls', label: 'Falls' });
  await republish(review, [...questions, ...TOOL], { policy: { completed: 'keepCounted' } });
  const { refusals, omissions } = await load(SHEET, 'dryRun=true');
  assert.equal(refusals, undefined);
  assert.match(omissions![0]!.what, /counts as not sought/);
});

test('an outcome that one load has left unsought does not stop the next', async () => {
  const { review, questions } = await setUp({ addsTool: false });
  const policy = { completed: 'keepCounted', askAdditions: true } as const;
  const anna = `reviewer=${(await review.member('reviewer')).id}`;
  await posted(review.admin, `${review.path}/disclosures`, { wholeProject: true });
  const adopt = async (...lines: string[]) => {
    const external = await External.ofForm(review);
    assert.equal((await external.load(lines, anna, 'answer=layout=questions')).refusals, undefined);
    assert.equal((await external.adopt()).completedSessions, 1);
  };
  await adopt('Study,arm,control', 'Bor 2015,Drug,no');
  const outcomes = questions.find(({ id }) => id === 'listed')!.options!;
  outcomes.unshift(...['Sleep', 'Falls'].map((label) => ({ ...outcomes[0]!, id: label.toLowerCase(), label })));
  await republish(review, questions, { policy });
  await adopt('Study,outcome,format', 'Bor 2015,Sleep,events');
  await republish(review, [...questions, { id: 'funder', label: 'Funder', kind: 'text' }], { policy });
  await adopt('Study,funder', 'Bor 2015,None');
});

test('an outcome that was typed before it was listed is not missing', async () => {
  const check = await listAfter(
    ['Study,arm,control,outcome,format', 'Bor 2015,Drug,no,falls,events', 'So 2010,Drug,no,Sleep,events'],
    ['Falls'],
  );
  const { omissions } = await check(['Study,funder', 'Bor 2015,None', 'So 2010,None']);
  assert.deepEqual(
    omissions!.map(({ count, firstRow }) => [count, firstRow]),
    [[1, 3]],
  );
});

test('a study whose year differs by one is offered, and is taken only if it is picked', async () => {
  const { rows, load } = await setUp();
  const { studyId } = (await rows()).find(({ label }) => label === 'Bor 2015')!;
  const lines = [SHEET[0]!, 'Bor,2014,1,1', 'So,2012,1,0'];
  const { refusals } = await load(lines, 'dryRun=true');
  assert.deepEqual(
    refusals!.map(({ code, candidateIds }) => [code, candidateIds]),
    [
      ['unmatchedRow', [studyId]],
      ['unmatchedRow', undefined],
    ],
  );
  const picked = await load(lines, `pick=2=${studyId},3=skip`);
  assert.deepEqual([picked.changed, picked.refusals], [1, undefined]);
});

test('a pick of the study that another row has found gets a caution', async () => {
  const { rows, load } = await setUp();
  const { studyId } = (await rows()).find(({ label }) => label === 'Bor 2015')!;
  const cautions = async (years: number[], picks: string) => {
    const lines = [SHEET[0]!, ...years.map((year) => `Bor,${year},1,1`)];
    const { omissions = [] } = await load(lines, `pick=${picks}`, 'dryRun=true');
    return omissions.filter(({ what }) => what.endsWith('both count as one study')).map(({ firstRow }) => firstRow);
  };
  assert.deepEqual(await cautions([2014, 2015], `2=${studyId}`), [2]);
  assert.deepEqual(await cautions([2015, 2014], `3=${studyId}`), [3]);
  assert.deepEqual(await cautions([2014, 2016], `2=${studyId},3=${studyId}`), [3]);
  assert.deepEqual(await cautions([2014, 2014], `2=${studyId},3=${studyId}`), []);
});

test('a completed form is never left without an answer that its own version requires', async () => {
  const why = { ...text('why'), required: true, parent: { questionId: 'c', anyOf: ['y'] } };
  const { review, reviewer } = await worked(daemon, [text('a'), choice('x', 'y'), why], { a: '1' });
  const external = await External.ofForm(review);
  const { omissions } = await external.load(['title,c', 'Study 0,y'], reviewer);
  assert.match(omissions![0]!.what, /without a required answer/);
  const { status, problems } = await external.adopt();
  assert.deepEqual([status, problems![0]!.code], ['refused', 'existingWork']);
  assert.equal((await external.load(['title,why', 'Study 0,Cost'], reviewer)).omissions, undefined);
  assert.equal((await external.adopt()).completedSessions, 1);
});

test('a completed form never gets a second set of arms', async () => {
  const { load } = await setUp();
  const arms = await load(['Study,arm', 'So 2010,Other drug'], 'answer=layout=questions', 'dryRun=true');
  assert.equal(arms.refusals![0]!.code, 'existingWork');
});

test('a sheet with its own headings is read from its first row, and a row without a study is named', async () => {
  const { review, external, load } = await setUp();
  const lines = ['auth,pub,s1,c1', 'Bor,2015,1,1', 'So,2010,1,0', 'Wilkinson,2018,0,0'];
  const list = async (...more: string[]) =>
    (
      await review.admin.finish(
        external.loadPath('importMissing=true', 'dryRun=true', ...more),
        fileOf(lines.join('\n')),
      )
    ).json;
  const [{ code, row }] = (await list()).errors;
  assert.deepEqual([code, row], ['noKnownColumn', 1]);
  assert.deepEqual(
    (await list('headerRow=1')).report.columns.map(({ column }: { column: string }) => column),
    ['auth', 'pub', 's1', 'c1'],
  );
  const mapping = ['map=auth=authors', 'map=pub=year', 'column=s1=question:sel', 'column=c1=question:comp'];
  const { changed, refusals } = await load(lines, ...mapping);
  assert.deepEqual([changed, refusals!.map(({ row, title }) => [row, title])], [2, [[4, 'Wilkinson 2018']]]);
});

test('a second extraction is judged with all of its study’s rows, and may be partial', async () => {
  const { review, external } = await setUp({ addsTool: false });
  const anna = await review.member('reviewer');
  const lines = ['Study,arm,outcome', 'Bor 2015,Drug,', 'Bor 2015,Placebo,', 'Bor 2015,,Pain', 'So 2010,Drug,'];
  const { changed, refusals, omissions } = await external.load(lines, `reviewer=${anna.id}`, 'answer=layout=questions');
  assert.deepEqual([changed, refusals], [2, undefined]);
  assert.deepEqual(
    omissions!.map(({ what, count, firstRow }) => [/without results/.test(what), count, firstRow]),
    [
      [false, 1, 4],
      [true, 1, 5],
    ],
  );
  assert.match(omissions![0]!.what, /must be compared again\. Its final answers count until then/);
  const { status, studies } = await external.adopt();
  assert.deepEqual([status, studies], ['succeeded', 2]);
});

test('required answers may span rows, and more rows than one step checks', async () => {
  const { external, load } = await setUp();
  const repeats: string[] = Array(30).fill('So 2010,1,');
  const { refusals, omissions } = await load([
    'Study,sel,comp',
    'Bor 2015,1,',
    ...repeats,
    'Bor 2015,,1',
    'So 2010,,0',
  ]);
  assert.deepEqual([refusals, omissions], [undefined, undefined]);
  assert.equal((await external.adopt()).completedSessions, 2);
});

const text = (id: string): Schemas['QuestionInput'] => ({ id, label: id, kind: 'text' });
const choice = (...ids: string[]): Schemas['QuestionInput'] => ({
  id: 'c',
  label: 'Colour',
  kind: 'choice',
  options: ids.map((id) => ({ id, label: id })),
});

/** Ada has completed each study's form here, with these answers. */
async function worked(on: Daemon, questions: Schemas['QuestionInput'][], ...answers: Record<string, string>[]) {
  const review = await Review.create(on);
  await review.addForm({ target: 1 }, questions);
  await review.addStudies(answers.map((_, i) => ({ title: `Study ${i}` })));
  const ada = await review.member('reviewer');
  for (const [i, given] of answers.entries())
    await body(ada.post(`${review.session(review.studies[i])}/complete`, review.body(given)));
  return { review, reviewer: `reviewer=${ada.id}` };
}

test('a first load is told that the questions which it leaves unanswered count as not reported', async () => {
  const made = await Charted.of(daemon, [], [choice('x', 'y'), text('a'), text('b')]);
  const studies = [await made.record(), await made.record()];
  const external = await External.ofForm(made.review);
  const cautions = async (lines: string[], ...more: string[]) => {
    const { omissions = [] } = await external.load(lines, `reviewer=${made.reviewer.id}`, ...more);
    return omissions.map(({ count, firstRow, what }) => `${count} from ${firstRow}: ${what}`).join();
  };
  const lines = ['studyId,a', ...studies.map((id) => `${id},1`)];
  assert.match(await cautions(lines, 'dryRun=true'), /^2 from 2: .* unanswered\. It counts as not reported, unless/);
  assert.match(await cautions(lines), /^2 from 2: /);
  assert.equal(await cautions(['studyId,b,c', `${studies[0]},2,`, `${studies[0]},,x`]), '');
  await external.adopt();
  await approve(made.review);
  assert.deepEqual(cellsOf(await made.count(by('c'))), ['x: A0', 'Not reported: A1']);
});

test('the preview refuses to add to a form whose question or option is gone, and says so', async () => {
  const questions = [text('a'), text('gone'), choice('x', 'y', 'z')];
  const { review, reviewer } = await worked(daemon, questions, { a: '1', gone: '2', c: 'x' }, { c: 'x' }, { c: 'y' });
  await republish(review, [text('a'), choice('y', 'z'), text('n')], { policy: { completed: 'keepCounted' } });
  const external = await External.ofForm(review);
  const { refusals, omissions } = await external.load(
    ['title,n', 'Study 0,hi', 'Study 1,hi', 'Study 2,hi'],
    reviewer,
    'dryRun=true',
  );
  assert.deepEqual([refusals!.map(({ row }) => row), omissions], [[2, 3], undefined]);
  assert.match(refusals![0]!.message, /^“gone”: This question is not in the form|^“Colour”: This is not one of/);
  assert.match(refusals![1]!.message, /^“Colour”: This is not one of the question's options/);
  await external.load(['title,n', 'Study 2,hi'], reviewer);
  const { status, completedSessions } = await external.adopt();
  assert.deepEqual([status, completedSessions], ['succeeded', 1]);
});

test('the methods say that an addition to work done here came from another tool', async () => {
  const { review, reviewer } = await worked(daemon, [text('a'), text('n')], { a: '1' }, { a: '2' });
  const external = await External.ofForm(review);
  await external.load(['title,n', 'Study 0,hello'], reviewer);
  await external.adopt();
  await approve(review);
  assert.match(
    (await review.admin.get(`${review.path}/exports/methods.txt`)).text,
    /For (1|one) study, answers were recorded in another tool/,
  );
});

test('a load refuses a decision of a reviewer who has voted here, and the cutover one who has voted since', async () => {
  const review = await Review.ready(daemon, 3);
  const screening = await Screening.add(review, { agreement: { mode: 'dual' } });
  const ada = await review.member('reviewer');
  await body(screening.decide(ada, review.studies[0]!, 'include'));
  const stage = { name: 'External', source: 'external', profileId: screening.profile };
  const external = new External(review, (await body(review.admin.post(`${review.path}/stages`, stage))).id);
  await idle(review);
  const lines = ['title,decision', 'Study 0,no', 'Study 1,no'];
  for (const dryRun of [true, false]) {
    const { refusals } = await external.load(lines, `reviewer=${ada.id}`, `dryRun=${dryRun}`);
    assert.deepEqual(
      refusals!.map(({ row, code }) => [row, code]),
      [[2, 'existingWork']],
    );
  }
  await external.load(['title,decision', 'Study 1,no', 'Study 2,no'], `reviewer=${ada.id}`);
  await body(screening.decide(ada, review.studies[1]!, 'include'));
  assert.equal((await external.adopt()).problems![0]!.code, 'existingWork');
  await external.load(['title,decision', 'Study 1,<clear>'], `reviewer=${ada.id}`);
  assert.equal((await external.adopt()).decisions, 1);
});
