// Appraisal tools: from a form's questions to the exports, analyses, manuscript and changes.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { confirm, pooled } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { deaths, stateKind, summaryOf } from './support/grade.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { choice, QUESTIONS, reviewOf } from './support/outcome-form.js';
import { markProtocol } from './support/protocol.js';
import { republish, summary } from './support/publishing.js';
import { cells, exported, type Tree } from './support/results.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { KEEP, Standing } from './support/standing.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

type Question = Schemas['QuestionInput'];

const only = (...anyOf: string[]) => ({ parent: { questionId: 'design', anyOf } });
const RESULTS = [
  choice('design', undefined, 'parallel', 'cohort', 'other'),
  ...QUESTIONS.filter(({ id }) => id !== 'design' && id !== 'biasOverall'),
] as Question[];
const YES_NO = [
  { id: 'yes', label: 'Yes', rating: { countsAs: 'low', points: 1 } },
  { id: 'no', label: 'No', rating: { countsAs: 'high' } },
  { id: 'na', label: 'Does not apply', rating: { countsAs: 'notApplicable' } },
];
const CUT_OFFS = [
  { atLeast: 3, label: 'Good', countsAs: 'low' },
  { atLeast: 2, label: 'Fair', countsAs: 'someConcerns' },
  { atLeast: 0, label: 'Poor', countsAs: 'high' },
];

const domain = (id: string, more = {}) =>
  ({ ...choice(id, undefined, 'Low', 'High'), measures: 'biasDomain', ...more }) as Question;
const trialTool = ['allocation', 'blinding'].map((id, at) =>
  domain(id, {
    toolId: 'trials',
    ...only('parallel'),
    tool: at === 0 ? { name: 'Trial tool', rates: 'bias' } : undefined,
  }),
);
const checklist = (about: object = { cutOffs: CUT_OFFS }, more: object = only('cohort')) =>
  ['a', 'b', 'c'].map((id, at) =>
    domain(id, {
      options: YES_NO,
      toolId: 'list',
      tool:
        at === 0 ? { name: 'Cohort list', rates: 'quality', citation: 'Lee A. A list. 2020.', ...about } : undefined,
      ...more,
    }),
  );

const study = (events: number, answers: Tree) => (): Tree => {
  const { biasOverall: _, ...results } = deaths(events, 40)();
  return { ...results, ...answers };
};
const trial = (events: number, blinding: string) => study(events, { allocation: 'Low', blinding });
const cohort = (events: number, [a, b, c]: string[]) => study(events, { design: 'cohort', a: a!, b: b!, c: c! });

const MIXED = [trial(20, 'Low'), trial(10, 'High'), cohort(30, ['yes', 'yes', 'yes']), cohort(5, ['yes', 'no', 'na'])];
const mixedReview = (about?: object) => reviewOf(daemon, MIXED, [...RESULTS, ...trialTool, ...checklist(about)]);
const risksOf = async (review: Review, id: string) => (await pooled(review, id)).rows.map((row) => row.riskOfBias);

test('a trial and a cohort, each judged on its own domains, are both in the table', async () => {
  const questions = [...RESULTS, domain('allocation', only('parallel')), domain('confounding', only('cohort'))];
  const studies = [study(20, { allocation: 'Low' }), study(30, { design: 'cohort', confounding: 'High' })];
  const review = await reviewOf(daemon, studies, questions);
  assert.equal(
    await exported(review, 'risk-of-bias.csv'),
    'Study,allocation,confounding\r\nS0 n.d.,Low,Not applicable\r\nS1 n.d.,Not applicable,High\r\n',
  );
  assert.deepEqual(cells(await exported(review, 'left-out.csv'), 'reason'), []);
  assert.deepEqual(await risksOf(review, await confirm(review)), ['Low', 'High']);
});

test('a team’s own tips are bounded, and publishing them leaves all answers as they stand', async () => {
  const more = (guide?: object) => ({ more: [domain('blinding', { guide })] });
  const standing = await Standing.of(daemon, { form: more(), more: { blinding: 'Low' } });
  const { review } = standing;
  const state = async () => [
    await standing.total(),
    (await summary(review)).qualifying,
    (await body(review.admin.get(`${standing.task()}/gold`))).state,
    (await standing.get('checks')).findings.map(({ kind }: { kind: string }) => kind),
  ];
  const earlier = await state();
  assert.deepEqual(earlier.slice(0, 3), ['0.80', 2, 'current']);
  const guide = { tips: ['Read the flow chart.'], terms: ['blind*'] };
  await standing.publish(more(guide), KEEP);
  assert.deepEqual(await state(), earlier);
  await standing.publish(more({ tips: [], terms: [] }), KEEP);
  const { version, draft } = await standing.get(`forms/${review.form}`);
  assert.ok(draft.at(-1).guide, 'an empty guide is not the absence of one');
  const questions = more({ tips: Array(6).fill('Read.') }).more;
  const refused = await review.admin.post(`${review.path}/forms/${review.form}/draft`, {
    baseVersion: version,
    questions,
  });
  assert.deepEqual([refused.status, refused.json.pointer], [400, '/questions/0/guide/tips']);
});

test('Yes and No are judgements once their ratings say what they count as', async () => {
  const options = YES_NO.map(({ rating: { countsAs }, ...option }) => ({ ...option, rating: { countsAs } }));
  const review = await reviewOf(daemon, [study(20, { blind: 'no' })], [...RESULTS, domain('blind', { options })]);
  assert.deepEqual(cells(await exported(review, 'risk-of-bias.csv'), 'blind'), ['No']);
  assert.deepEqual(cells(await exported(review, 'risk-of-bias-robvis.csv'), 'blind'), ['High']);
  assert.deepEqual(await risksOf(review, await confirm(review)), ['High']);
});

test('each design has its tool in the table and the figures', async () => {
  const review = await mixedReview();
  const columns = ['Tool', 'Trial tool: blinding', 'Cohort list: c', 'Points', 'Possible points', 'Overall'];
  assert.deepEqual(cells(await exported(review, 'risk-of-bias.csv'), ...columns), [
    'Trial tool|Low||||',
    'Trial tool|High||||',
    'Cohort list||Yes|3|3|Good',
    'Cohort list||Does not apply|1|2|Poor',
  ]);
  for (const query of ['', '?journal=true']) {
    const lights = await exported(review, 'risk-of-bias-traffic-light.svg', query);
    assert.match(lights, />Trial tool<.*>D2: blinding<.*>Cohort list<.*>1\/2<.*>Poor<.*>Q3: c</s);
    assert.match(await exported(review, 'risk-of-bias-summary.svg', query), />Trial tool<.*>Cohort list<.*Poor: 1/s);
  }
});

test('one analysis has subgroups, exclusions and GRADE’s facts from two tools', async () => {
  const review = await stateKind(await mixedReview());
  const id = await confirm(review);
  const { definition } = (await pooled(review, id)).analysis;
  const variant = async (changes: object) =>
    pooled(
      review,
      (await body(review.admin.post(`${review.path}/analyses`, { definition: { ...definition, ...changes } }))).id,
    );
  assert.deepEqual(await risksOf(review, id), ['Low', 'High', 'Low', 'High']);
  const numbers = (await review.admin.get(`${review.path}/analyses/${id}/exports/rows.csv`)).text;
  assert.deepEqual(cells(numbers, 'bias: Overall').slice(0, 4), ['Low', 'High', 'Low', 'High']);
  const [proposal] = (await summaryOf(review)).proposals;
  await body(review.admin.post(`${review.path}/grade-tables`, { definition: proposal!.definition }));
  assert.match(
    JSON.stringify(await summaryOf(review)),
    /High: 2 of 4 results.*Without the results at high risk: RR 0\.6/,
  );

  const bySubgroup = await variant({ name: 'By risk', subgroupsByBias: true });
  assert.deepEqual(
    bySubgroup.rows.map(({ label, subgroup }) => `${label} ${subgroup}`),
    ['S0 n.d. Low', 'S2 n.d. Low', 'S1 n.d. High', 'S3 n.d. High'],
  );
  const sound = await variant({ name: 'Sound', withoutHighRisk: true });
  assert.deepEqual(
    sound.studies.map(({ reason }) => reason),
    [undefined, 'highRisk', undefined, 'highRisk'],
  );
});

test('a plot of one tool’s studies shows that tool’s domains', async () => {
  const review = await reviewOf(daemon, MIXED.slice(0, 2), [...RESULTS, ...checklist(), ...trialTool]);
  assert.match((await pooled(review, await confirm(review))).forestSvg!, /\(1\) allocation.*\(2\) blinding/s);
});

test('a checklist without cut-offs, and applicability, give analyses no risk of bias', async () => {
  for (const about of [{}, { rates: 'applicability', cutOffs: CUT_OFFS }]) {
    const review = await mixedReview(about);
    assert.deepEqual(await risksOf(review, await confirm(review)), ['Low', 'High', undefined, undefined]);
  }
});

test('a form with only a checklist does not claim to judge the risk of bias', async () => {
  const review = await reviewOf(daemon, [() => ({ a: 'yes', b: 'no', c: 'yes' })], checklist({}, {}));
  const methods = textOf(await manuscriptOf(review), 'bias-methods');
  assert.match(methods, /^The quality was judged for each study/);
  assert.doesNotMatch(methods, /risk of bias/);
});

test('cut-offs in percent leave out the items that do not apply', async () => {
  const cutOffs = [{ ...CUT_OFFS[0], atLeast: 51 }, { ...CUT_OFFS[1], atLeast: 50 }, CUT_OFFS[2]];
  const review = await mixedReview({ cutOffs, cutOffsInPercent: true });
  assert.deepEqual(cells(await exported(review, 'risk-of-bias.csv'), 'Overall').slice(2), ['Good', 'Fair']);
  assert.match(
    textOf(await manuscriptOf(review), 'bias-methods'),
    /“Fair” \(50% to below 51%\) and “Poor” \(below 50%\)/,
  );
});

test('a study whose design has no tool is listed as not judged', async () => {
  const review = await reviewOf(daemon, [study(20, { design: 'other' })], [...RESULTS, ...trialTool, ...checklist()]);
  assert.deepEqual(cells(await exported(review, 'left-out.csv'), 'reason'), ['noJudgement']);
});

test('the manuscript names each tool with its designs and cut-offs', async () => {
  const review = await mixedReview();
  const manuscript = await manuscriptOf(review);
  const methods = textOf(manuscript, 'bias-methods');
  assert.match(methods, /design: parallel\. The risk of bias was judged for each study in the domains of Trial tool:/);
  assert.match(
    methods,
    /design: cohort\. The quality was judged for each study on the items of the Cohort list \[\d+\]:\na\nb\nc\n/,
  );
  assert.match(methods, /cut-offs: “Good” \(3 points or more\), “Fair” \(2 points\) and “Poor” \(0 to 1 points\)\./);
  assert.match(methods, /\nGood: low\nFair: of some concern\nPoor: high\n/);
  assert.match(textOf(manuscript, 'judgements'), /S3 n\.d\. \[\d+\] \| Yes \| No \| Does not apply \| 1 of 2 \| Poor/);
  assert.doesNotMatch(textOf(manuscript, 'characteristics'), /Does not apply/);
  assert.match(
    (await review.admin.get(`${review.path}/exports/review.html`)).text,
    /Quality of each study: Cohort list/,
  );
});

test('other cut-offs are a change since a version, also where nothing is pooled', async () => {
  const review = await mixedReview();
  const { id } = await body(review.admin.post(`${review.path}/versions`, { name: 'First' }));
  const changes = async () => (await body(review.admin.get(`${review.path}/versions/${id}/changes`))).appraisals;
  assert.equal(await changes(), undefined);
  const cutOffs = [CUT_OFFS[0], { ...CUT_OFFS[1], atLeast: 1 }, CUT_OFFS[2]];
  await republish(review, [...RESULTS, ...trialTool, ...checklist({ cutOffs })], {
    policy: { completed: 'keepCounted' },
  });
  const [ofTool, ...ofStudies] = await changes();
  assert.match(
    ofTool,
    /^Cohort list: the cut-offs were .*“Fair” \(2 points\).* They are now .*“Fair” \(1 to 2 points\)/,
  );
  assert.deepEqual(ofStudies, ['S3 n.d., Cohort list. Before: Poor, 1 of 2 points. Now: Fair, 1 of 2 points.']);
  assert.match((await review.admin.get(`${review.path}/versions/${id}/manuscript.md`)).text, /1 of 2 +\| Poor/);
});

test('other cut-offs are an amendment, but other names are not', async () => {
  const review = await mixedReview();
  await markProtocol(review);
  const amendedBy = async (about: object) => {
    await republish(review, [...RESULTS, ...trialTool, ...checklist(about)], { policy: { completed: 'keepCounted' } });
    const { amendments }: Schemas['Protocol'] = await body(review.admin.get(`${review.path}/protocol`));
    return amendments.map(({ summary, before, after }) => [summary.replace(/“.*”/, 'NAME'), before, after]);
  };
  const relabelled = CUT_OFFS.map((each) => ({ ...each, label: `${each.label} quality` }));
  assert.deepEqual(await amendedBy({ name: 'Our list', cutOffs: relabelled }), []);
  assert.deepEqual(await amendedBy({ cutOffs: [CUT_OFFS[0], { ...CUT_OFFS[1], atLeast: 1 }, CUT_OFFS[2]] }), [
    [
      'The cut-offs of an appraisal tool were changed in the form NAME.',
      'Cohort list: from 2 points, the risk of bias is “Some concerns”',
      'Cohort list: from 1 point, the risk of bias is “Some concerns”',
    ],
  ]);
});

test('an option of a quality tool is not read by its label', async () => {
  const { admin, path } = await Review.create(daemon);
  const form = (rates: string) => {
    const questions = [domain('rigour', { toolId: 'own', tool: { name: 'Own', rates } })];
    return admin.post(`${path}/forms`, { name: rates, capacity: { target: 1 }, questions });
  };
  const { errors = [] } = (await form('quality')).problem;
  assert.deepEqual(
    errors.map(({ pointer, code }) => `${pointer} ${code}`),
    [0, 1].map((at) => `/questions/0/options/${at}/rating unknownJudgement`),
  );
  assert.match(errors[0]!.message, /rates quality, each option needs a rating/);
  await body(form('bias'));
});

test('a completed checklist without an overall rating is not called unjudged', async () => {
  const questions = [...RESULTS, ...trialTool, ...checklist({})];
  const review = await stateKind(await reviewOf(daemon, [...MIXED, study(20, { design: 'other' })], questions));
  const { definition } = (await pooled(review, await confirm(review))).analysis;
  const [proposal] = (await summaryOf(review)).proposals;
  await body(review.admin.post(`${review.path}/grade-tables`, { definition: proposal!.definition }));
  assert.match(JSON.stringify(await summaryOf(review)), /Not determined: 3 of 5 results/);

  const sound = { definition: { ...definition, name: 'Sound', withoutHighRisk: true } };
  const { studies } = await pooled(review, (await body(review.admin.post(`${review.path}/analyses`, sound))).id);
  assert.equal(studies[2]!.reason, 'notJudged');
  assert.match(studies[2]!.explanation!, /completed appraisal has no overall rating/);
  assert.match(studies[4]!.explanation!, /is not judged/);
});

test('a second copy of a shipped tool is called adapted if its items differ', async () => {
  const copy = domain('own', { toolId: 'rob2_2', tool: { name: 'RoB 2', rates: 'bias' } });
  const review = await reviewOf(daemon, [study(20, { own: 'Low' })], [...RESULTS, copy]);
  assert.match(textOf(await manuscriptOf(review), 'bias-methods'), /domains adapted from RoB 2/);
});

test('a variant has its own codes in the figures, and its edition in the methods and references', async () => {
  const { admin } = await Review.create(daemon);
  const { tools }: Schemas['FormTemplates'] = await body(admin.get('/v1/form-templates'));
  const { id: toolId, tool, items, options } = tools!.find(({ id }) => id === 'rob2Crossover')!;
  const questions = items.map(({ id, label, itemCode, overall }, at) =>
    domain(id, {
      label,
      itemCode,
      options,
      toolId,
      ...(at === 0 && { tool }),
      ...(overall && { measures: 'biasOverall' }),
    }),
  );
  const judged = study(20, Object.fromEntries(items.map(({ id }) => [id, 'low'])));
  const review = await reviewOf(daemon, [judged], [...RESULTS, ...questions]);
  const lights = await exported(review, 'risk-of-bias-traffic-light.svg');
  assert.match(lights, />D1<.*>DS<.*>D2<.*>D5<.*>Overall<.*>DS: Periods and carry-over</s);
  const manuscript = await manuscriptOf(review);
  assert.match(textOf(manuscript, 'bias-methods'), /domains of RoB 2 for crossover trials, version of 18 March 2021/);
  assert.match(JSON.stringify(manuscript.references), /crossover trials\. Version of 18 March 2021/);
});

test('an appraisal form that is new since a version is a change', async () => {
  const review = await reviewOf(daemon, [study(20, {})], RESULTS);
  const { id } = await body(review.admin.post(`${review.path}/versions`, { name: 'First' }));
  await review.addForm({ target: 1 }, checklist({}, {}));
  const changes = await body(review.admin.get(`${review.path}/versions/${id}/changes`));
  assert.deepEqual(changes.appraisals, ['Cohort list: newly used.']);
});

test('the methods do not claim a tool with which no study was judged', async () => {
  const review = await reviewOf(daemon, MIXED.slice(0, 2), [...RESULTS, ...trialTool, ...checklist()]);
  const methods = textOf(await manuscriptOf(review), 'bias-methods');
  assert.match(methods, /was judged for each study in the domains of Trial tool/);
  assert.doesNotMatch(methods, /quality was judged|Cohort list/);
});

test('a result that other cut-offs moved is not put down to corrected data', async () => {
  const review = await mixedReview();
  await confirm(review, { withoutHighRisk: true, biasFormId: review.form });
  const { id } = await body(review.admin.post(`${review.path}/versions`, { name: 'First' }));
  const cutOffs = [CUT_OFFS[0], { ...CUT_OFFS[1], atLeast: 1 }, CUT_OFFS[2]];
  await republish(review, [...RESULTS, ...trialTool, ...checklist({ cutOffs })], {
    policy: { completed: 'keepCounted' },
  });
  const { analyses }: Schemas['ReviewChanges'] = await body(review.admin.get(`${review.path}/versions/${id}/changes`));
  assert.deepEqual(
    analyses[0]!.steps.map(({ title }) => title),
    ['With the current data and risks of bias'],
  );
});

test('an overall risk of bias that is milder than a domain is a finding, unless the tool rates something else', async () => {
  const LEVELS = ['Low', 'someConcerns', 'Unclear', 'High'];
  const item = (id: string, more: object) => ({ ...choice(id, undefined, ...LEVELS), ...more }) as Question;
  const toolOf = (toolId: string, rates: string) => [
    item(`${toolId}Item`, { toolId, measures: 'biasDomain', tool: { name: toolId, rates } }),
    item(`${toolId}Overall`, { toolId, measures: 'biasOverall' }),
  ];
  const judged = ([robItem, robOverall]: string[]) =>
    study(20, { robItem: robItem!, robOverall: robOverall!, fitItem: 'High', fitOverall: 'Low' });
  const pairs = [
    ['High', 'someConcerns'],
    ['Unclear', 'someConcerns'],
    ['Low', 'High'],
  ];
  const questions = [...RESULTS, ...toolOf('rob', 'bias'), ...toolOf('fit', 'applicability')];
  const review = await reviewOf(daemon, pairs.map(judged), questions);
  const { findings }: Schemas['ReviewChecks'] = await body(review.admin.get(`${review.path}/checks`));
  assert.deepEqual(
    findings.filter(({ kind }) => kind === 'mildOverall').map(({ detail, studies }) => [detail, studies[0]!.id]),
    [['“Some concerns” overall, but “High” for “robItem”.', review.studies[0]]],
  );
});

test('a cluster or crossover trial that RoB 2 judged without its further domain is a finding', async () => {
  const { tools }: Schemas['FormTemplates'] = await body(
    (await Review.ready(daemon, 1)).admin.get('/v1/form-templates'),
  );
  function shipped(toolId: string, ...designs: string[]): Question[] {
    const { tool, items, options } = tools!.find(({ id }) => id === toolId)!;
    const domains = items.filter(({ overall }) => !overall);
    return domains.map(({ id }, at) =>
      domain(id, { ...only(...designs), options, toolId, tool: at === 0 ? tool : undefined }),
    );
  }
  const [plain, forClusters] = [shipped('rob2', 'parallel', 'crossover'), shipped('rob2Cluster', 'cluster')];
  const judged = (design: string, tool: Question[]) => {
    const low = tool.map(({ id }): [string, string] => [id, 'low']);
    return study(20, { design, ...Object.fromEntries(low), [tool[0]!.id]: 'notApplicable' });
  };
  const design = choice('design', undefined, 'parallel', 'cluster', 'crossover') as Question;
  const studies = [judged('parallel', plain), judged('crossover', plain), judged('cluster', forClusters)];
  const review = await reviewOf(daemon, studies, [design, ...RESULTS.slice(1), ...plain, ...forClusters]);
  const { findings }: Schemas['ReviewChecks'] = await body(review.admin.get(`${review.path}/checks`));
  assert.deepEqual(
    findings
      .filter(({ kind }) => kind === 'missingDomain')
      .map(({ detail, studies }) => [detail, studies.map(({ id }) => id)]),
    [['Their design needs “RoB 2 for crossover trials”.', [review.studies[1]]]],
  );
  assert.equal((await exported(review, 'risk-of-bias.csv')).match(/Not applicable/g)!.length, 3);
});
