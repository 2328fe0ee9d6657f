// The paper of an imported review claims no more than its file shows.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { chooseMethods, redefine, restate } from './support/analyses.js';
import { Caller } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { rateAll } from './support/grade.js';
import { manuscriptOf, partsOf, textOf } from './support/manuscript.js';
import { QUESTIONS } from './support/outcome-form.js';
import { amendmentsOf } from './support/protocol.js';
import { Review } from './support/review.js';
import { type Counts, importFile, revManFile } from './support/revman.js';
import { republish } from './support/publishing.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const ROWS: Counts = { Lee: [10, 20], Kim: [12, 21] };

const plotsOf = (rows: Counts, ...names: string[]) => revManFile(names.map((name) => ({ drug: 'Zinc', rows, name })));

test('it does not say that no study omitted an outcome', async () => {
  const { review } = await importFile(daemon, plotsOf(ROWS, 'Death'));
  const paper = await manuscriptOf(review);
  assert.match(textOf(paper, 'reporting-bias'), /\[Say whether any study measured an outcome without reporting it/);
  assert.doesNotMatch(textOf(paper), /We found no included study/);
  assert.match(
    textOf(paper, 'items'),
    /Results were collected for one outcome: Death.*\[Name any outcome that was sought/s,
  );
});

test('outcomes that the team grouped are listed once, as their group', async () => {
  const { review, get } = await importFile(daemon, plotsOf(ROWS, 'Drowsiness', 'Rash', 'Sleepiness'));
  const outcomes = ['Drowsiness', 'Sleepiness'].map((name) => ({ name, sortedAs: 'Sedation' }));
  const outcomeSorting = { ...(await get('/analyses')).outcomeSorting, outcomes };
  await body(review.admin.post(`${review.path}/outcome-sorting`, { outcomeSorting }));
  assert.match(textOf(await manuscriptOf(review), 'items'), /following: ?\nSedation\nRash\b[^\n]*\n\[Name/);
});

test('the methods say that trim and fill was chosen in vain for correlated results', async () => {
  const rows = [...'ABCDEFGHIJ'].flatMap((name, at) =>
    [1, 2].map((each) => `${name}son 2020,Pain,-${(at % 4) + each},${1 + at / 10}`),
  );
  const { review } = await importFile(daemon, ['Study,Outcome,Mean difference,SE', ...rows].join('\n'), {
    direction: 'lower',
    repeats: 'effects',
  });
  await chooseMethods(review, { trimAndFill: 'L0' });
  assert.match(
    textOf(await manuscriptOf(review)),
    /We did not use trim and fill, which does not apply to correlated results\./,
  );
});

test('a review with results in a second form is not said to have one outcome', async () => {
  const { review } = await importFile(daemon, plotsOf(ROWS, 'Death'));
  await review.addForm({ target: 1 }, QUESTIONS);
  assert.match(textOf(await manuscriptOf(review), 'items'), /The outcomes included the following: Death/);
});

test('the usual model is the rule, and another is its exception', async () => {
  const { review, results } = await importFile(daemon, plotsOf(ROWS, 'Death', 'Stroke', 'Rash'));
  for (const [at, { analysis }] of (await results()).entries())
    await redefine(review, analysis.id, { role: 'main', ...(at === 0 && { model: 'reml' }) });
  assert.match(
    textOf(await manuscriptOf(review), 'synthesis'),
    /in a common-effect model \(Mantel-Haenszel\) \[\d\], except in analysis 1\.1, where we used a random-effects model \(.*REML\)/,
  );
});

/** Deletes the second of two analyses with these numbers. */
async function withoutCopy(rows: Counts) {
  const { review, results, get } = await importFile(daemon, plotsOf(rows, 'Death', 'Death, again'));
  const { id, version } = (await results())[1]!.analysis;
  await body(review.admin.post(`${review.path}/analyses/${id}/delete`, { baseVersion: version }));
  const reasons = (await get('/results-not-pooled')).results.map(({ reason }: { reason: string }) => reason);
  const parts = await partsOf(review);
  return { reasons, paper: JSON.stringify(parts.paper), supplement: JSON.stringify(parts.supplement) };
}

test('an outcome with the numbers of another is no missing evidence, so only the supplement lists it', async () => {
  const { reasons, paper, supplement } = await withoutCopy(ROWS);
  assert.deepEqual(reasons, ['repeated', 'repeated']);
  assert.doesNotMatch(paper, /not pooled/);
  assert.match(supplement, /lists 2 results whose numbers were pooled under another outcome/);
});

test('the methods claim a leave-one-out analysis only if the manuscript has its results', async () => {
  for (const rows of [ROWS, { ...ROWS, Roy: [9, 22] } as Counts]) {
    const manuscript = await manuscriptOf((await importFile(daemon, plotsOf(rows, 'Death'))).review);
    for (const id of ['synthesis', 'analysis-'])
      assert.equal(/leave-one-out/.test(textOf(manuscript, id)), 'Roy' in rows);
  }
});

test('the whole manuscript numbers its figures in the order of their first citation', async () => {
  const { review } = await importFile(daemon, plotsOf({ ...ROWS, Roy: [9, 22] }, 'Death', 'Stroke'));
  const { text } = await review.admin.get(`${review.path}/exports/manuscript.md`);
  const cited = [...new Set([...text.matchAll(/Figure (\d+)/g)].map(([, number]) => Number(number)))];
  assert.match(text, /shows the leave-one-out analysis/);
  assert.deepEqual(
    cited,
    cited.map((_, at) => at + 1),
  );
});

test('running text cites the leave-one-out plot, also after a figure of the arms’ data', async () => {
  const long = (name: string) => `${name} Collaborative Group for the Prevention of Wound Infections 2020`;
  const rows: Counts = {};
  for (const letter of 'ABCDEFGHIJKLMNOPQRSTUVWXYZ') rows[long(`${letter}ee`)] = [10, 20];
  const { review } = await importFile(daemon, plotsOf(rows, 'Death'));
  const { text } = await review.admin.get(`${review.path}/exports/manuscript.md`);
  assert.match(text, /Data of analysis 1\.1\.$/m);
  assert.match(text, /^\[?Figure \d+\S* shows the leave-one-out analysis/m);
});

test('trials without events are no copy of each other', async () => {
  const { reasons, paper } = await withoutCopy({ Lee: [0, 0], Kim: [0, 0] });
  assert.deepEqual(reasons, ['noAnalysis', 'noAnalysis']);
  assert.match(paper, /results that were not pooled, with/);
});

test('a total that holds one trial at two times is a finding', async () => {
  const subgroup = (name: string, at: number) =>
    `<DICH_SUBGROUP NO="${at + 1}"><NAME>${name}</NAME><DICH_DATA STUDY_ID="Lee" EVENTS_1="${10 + at}"
      TOTAL_1="${100 - at}" EVENTS_2="20" TOTAL_2="100"/></DICH_SUBGROUP>`;
  const fileOf = (...names: string[]) =>
    plotsOf({ Lee: [1, 1] }, 'Death').replace(/<DICH_DATA[^>]*>/, names.map(subgroup).join(''));
  const times = await importFile(daemon, fileOf('Up to 1 year', 'Up to 2 years'));
  const [{ unclearNames, analysis }] = (await times.results()) as [Awaited<ReturnType<typeof redefine>>];
  assert.match(unclearNames![0]!.text, /^The total counts a study under both “Up to 1 year” and “Up to 2 years”/);
  assert.equal((await redefine(times.review, analysis.id, { totals: 'subtotals' })).unclearNames, undefined);
  const places = await importFile(daemon, fileOf('Ghana', 'Mali'));
  assert.equal((await places.results())[0]!.unclearNames, undefined);
});

test('a row whose control was refused lacks a side, and has no other comparison', async () => {
  const sheet = [
    'Study,Outcome,Treatment mean,Treatment SD,Treatment n,Control mean,Control SD,Control n',
    'Lee 2020,Pain,3,1,10,4,1,10',
    'Kim 2021,Pain,3,1,10,5,1,10',
    'Roy 2022,Pain,3,1,9,6,1,few',
  ].join('\n');
  const { review, get } = await importFile(daemon, sheet, { unreadable: 'skip', direction: 'lower' });
  assert.equal((await get('/results-not-pooled')).results[0].reason, 'oneSide');
  assert.match(textOf(await manuscriptOf(review), 'analysis-'), /Eligible results from 1 other study were not pooled/);
});

/** Two analyses, of which the second has these subgroups. */
function subgroupsOf(subgroups: Record<string, Counts>) {
  const row = ([study, [first, second]]: [string, Counts[string]]) =>
    `<DICH_DATA STUDY_ID="${study}" EVENTS_1="${first}" TOTAL_1="100" EVENTS_2="${second}" TOTAL_2="100"/>`;
  const xml = Object.entries(subgroups).map(
    ([name, rows], at) =>
      `<DICH_SUBGROUP NO="${at + 1}"><NAME>${name}</NAME>${Object.entries(rows).map(row).join('')}</DICH_SUBGROUP>`,
  );
  const studies = Object.assign({}, ...Object.values(subgroups));
  return plotsOf(studies, 'Death', 'Death by place').replace(
    /(Death by place.*?)(<DICH_DATA[^>]*>\s*)+/s,
    (_, before) => before + xml.join(''),
  );
}

test('every subgroup counts the studies behind its estimate, and the others apart', async () => {
  const file = subgroupsOf({ Ghana: { Lee: [10, 20], Kim: [0, 0] }, Mali: { Roy: [0, 0] } });
  const text = textOf(await manuscriptOf((await importFile(daemon, file)).review));
  assert.match(text, /^Ghana \| 1, plus 1 result without an estimate \| 200 /m);
  assert.match(text, /^Mali \| 1 \| – \| No events/m);
});

test('a sensitivity analysis without a total refers to its subtotals', async () => {
  const { review, results } = await importFile(
    daemon,
    subgroupsOf({ Best: { Lee: [10, 20] }, Worst: { Kim: [20, 10] } }),
  );
  await redefine(review, (await results())[1]!.analysis.id, { role: 'sensitivity', totals: 'subtotals' });
  const manuscript = await manuscriptOf(review);
  assert.match(textOf(manuscript, 'further-'), /Table \d gives the results by subgroup/);
  assert.match(textOf(manuscript, 'analyses'), /\nBest \| .* 0\.50 \([^]*\nWorst \| .* 2\.00 \(/);
});

test('the paper reports an excluded study once', async () => {
  const { review, results } = await importFile(daemon, plotsOf({ ...ROWS, Roy: [1, 90] }, 'Death'));
  const { analysis, studies } = (await results())[0]!;
  await redefine(review, analysis.id, { exclusions: [{ studyId: studies[2]!.id, reason: 'An outlier' }] });
  const { paper, supplement } = await partsOf(review);
  assert.match(JSON.stringify(paper), /We excluded Roy/);
  assert.doesNotMatch(JSON.stringify(paper), /not pooled/);
  assert.match(JSON.stringify(supplement), /Left out by choice: An outlier/);
});

test('estimates without arms have no named sides', async () => {
  const sheet = 'Study,Outcome,Mean difference,SE\nLee 2020,Pain,-2,1\nKim 2021,Pain,-3,1';
  const { review, results } = await importFile(daemon, sheet, { direction: 'lower' });
  const { forestSvg, methods } = (await results())[0]!;
  assert.doesNotMatch(forestSvg + methods, /Favours Unnamed|versus Unnamed/);
  const file = { text: sheet, headers: { 'Content-Type': 'application/octet-stream' } };
  const { plots } = await body(review.admin.ask('POST', '/v1/project-imports/preview', file));
  assert.match(plots[0].sentence, /^Mean difference/);
});

test('a title that is only the name of the imported file is a gap', async () => {
  const admin = new Caller(daemon, 'evidenced:create-project');
  const text = 'Study,Outcome,Mean difference,SE\nLee 2020,Pain,-2,1\nKim 2021,Pain,-3,1';
  const file = { text, headers: { 'Content-Type': 'application/octet-stream' } };
  const answers = encodeURIComponent(JSON.stringify([{ id: 'direction', value: 'lower' }]));
  async function paperOf(query: string) {
    const { id } = await body(admin.ask('POST', `/v1/project-imports?answers=${answers}&${query}`, file));
    return textOf(await manuscriptOf(Review.of(daemon, admin, id)));
  }
  assert.match(await paperOf('fileName=dat.csv'), /\[The title is the name of the imported file/);
  assert.doesNotMatch(await paperOf('fileName=Pain.v2.csv&name=Pain'), /The title is the name/);
});

test('the numbered arms of one study are listed as their side', async () => {
  const sheet = [
    'Study,Outcome,Intervention mean,Intervention SD,Intervention n,Control mean,Control SD,Control n',
    'Lee 2020,Pain,3,1,10,4,1,10',
    'Lee 2020,Pain,2,1,12,6,1,12',
    'Kim 2021,Pain,3,1,10,5,1,10',
  ].join('\n');
  const { review } = await importFile(daemon, sheet, { direction: 'lower', repeats: 'arms' });
  const text = textOf(await manuscriptOf(review));
  assert.match(text, /Intervention versus Control \|/);
  assert.doesNotMatch(text, /\(2\)\)? versus/);
});

test('numbered arms with the same size and answers are described once', async () => {
  const sheet = [
    'Study,Outcome,Intervention mean,Intervention SD,Intervention n,Control mean,Control SD,Control n',
    'Lee 2020,Pain,3,1,10,4,1,10',
    'Lee 2020,Pain,2,1,12,6,1,10',
    'Kim 2021,Pain,3,1,10,5,1,10',
  ].join('\n');
  const { review } = await importFile(daemon, sheet, { direction: 'lower', repeats: 'arms' });
  const text = textOf(await manuscriptOf(review), 'characteristics');
  assert.match(text, /Control \(n = 10 in each comparison\); Intervention.* \(n = 10\); Intervention \(2\) \(n = 12\)/);
});

test('one characteristic that all studies share is no table', async () => {
  const file = plotsOf(ROWS, 'Death').replaceAll('<STUDY ', '<STUDY DATA_SOURCE="PUB" ');
  const text = textOf(await manuscriptOf((await importFile(daemon, file)).review), 'characteristics');
  assert.match(text, /^The review included Kim.* \[Describe the characteristics of these studies/);
  assert.doesNotMatch(text, /Published data only/);
});

test('a proportion takes any name of its event', async () => {
  const sheet = 'Study,Outcome,Cases,Participants\nLee 2020,HIV,3,40\nKim 2021,HIV,5,60\nRoy 2022,HIV,9,70';
  const { review, results } = await importFile(daemon, sheet, { direction: 'lower' });
  await body(
    review.admin.post(`${review.path}/protocol/methods`, { methods: { version: 0, model: 'reml' }, changesAll: true }),
  );
  const event = { name: 'infection with HIV', is: 'unwanted' } as const;
  await redefine(review, (await results())[0]!.analysis.id, { glmm: true, event });
  const text = textOf(await manuscriptOf(review));
  assert.match(text, /the pooled frequency of infection with HIV was/);
  assert.match(text, /\[No judgements are recorded\. Say how the risk of bias was assessed/);
});

test('a subgroup of an imported study’s joined answers is a gap', async () => {
  const rows = [
    'Lee 2020,Pain,-2,1,home',
    'Kim 2021,Pain,-3,1,ward',
    'Roy 2022,Pain,-1,1,home; ward',
    'Roy 2022,Sleep,-4,1,home; ward',
  ];
  const more = ['Ali', 'Bo', 'Cox', 'Diaz'].map(
    (name, at) => `${name} 2019,Pain,-${at + 5},1,${at < 2 ? 'home' : 'ward'}`,
  );
  const sheet = ['Study,Outcome,Mean difference,SE,Care', ...rows, ...more].join('\n');
  const { review, results, get } = await importFile(daemon, sheet, { direction: 'lower' });
  const { publishedVersionId } = await get(`/forms/${review.form}`);
  const { questions } = await get(`/forms/${review.form}/versions/${publishedVersionId}`);
  const subgroupQuestionId = questions.find(({ label }: { label: string }) => label === 'Care').id;
  const pain = (await results()).find(({ analysis }) => analysis.definition.name.includes('Pain'))!;
  await redefine(review, pain.analysis.id, { subgroupQuestionId });
  const text = textOf(await manuscriptOf(review));
  assert.match(text, /home; ward\n\[The imported file has several answers for one study/);
  assert.doesNotMatch(text, /The test for differences between subgroups/);
});

test('changing or deleting an analysis that an import made is no amendment', async () => {
  const rows = ['Lee', 'Kim', 'Roy'].flatMap((name, at) => [1, 2].map((each) => `${name} 2020,Pain,-${at + each},1`));
  const sheet = ['Study,Outcome,Mean difference,SE', ...rows].join('\n');
  const { review, results, get } = await importFile(daemon, sheet, { direction: 'lower', repeats: 'effects' });
  const { id } = (await results())[0]!.analysis;
  await body(review.admin.post(`${review.path}/protocol/methods`, { methods: { version: 0, model: 'reml' } }));
  await redefine(review, id, { name: 'Any pain' });
  await redefine(review, id, { rowCorrelation: '0.8' });
  assert.deepEqual((await get('/protocol')).amendments, []);
  await body(review.admin.post(`${review.path}/analyses/${id}/delete`, { baseVersion: 3 }));
  assert.deepEqual((await get('/protocol')).amendments, []);
});

test('renaming an outcome that the import named is no amendment', async () => {
  const sheet =
    'Study,Authors,Year,Outcome,Mean difference,SE\nLee 2020,Lee J,2020,pain_vas,-2,1\nKim 2021,Kim S,2021,pain_vas,-3,1';
  const { review, get } = await importFile(daemon, sheet, { direction: 'lower' });
  const rename = async (from: string, to: string) => {
    const { publishedVersionId } = await get(`/forms/${review.form}`);
    const { questions } = await get(`/forms/${review.form}/versions/${publishedVersionId}`);
    await republish(review, JSON.parse(JSON.stringify(questions).replace(`"label":"${from}"`, `"label":"${to}"`)), {
      policy: { completed: 'keepCounted' },
    });
    return (await get('/protocol')).amendments.map(({ summary }: { summary: string }) => summary);
  };
  assert.deepEqual(await rename('pain_vas', 'Pain'), []);
  assert.deepEqual(await rename('Pain', 'Knee pain'), []);
  const cited = (await manuscriptOf(review)).references.filter(({ studyId }) => studyId !== undefined);
  assert.deepEqual(
    cited.map(({ text }) => text),
    ['Kim 2021.', 'Lee 2020.'],
  );
});

test('renaming an imported outcome after a version is one, and a reference keeps its authors', async () => {
  const sheet = 'Study,Authors,Year,Outcome,Mean difference,SE\nLee 2020,"Lee J; Roy A",2020,Pain,-2,1';
  const { review, get } = await importFile(daemon, sheet, { direction: 'lower' });
  await body(review.admin.post(`${review.path}/versions`, { name: 'First' }));
  const { questions } = await get(
    `/forms/${review.form}/versions/${(await get(`/forms/${review.form}`)).publishedVersionId}`,
  );
  await republish(review, JSON.parse(JSON.stringify(questions).replace('"label":"Pain"', '"label":"Rest pain"')), {
    policy: { completed: 'keepCounted' },
  });
  assert.deepEqual(await amendmentsOf(review), ['The outcome “Pain” was renamed “Rest pain”.']);
  assert.equal(
    (await manuscriptOf(review)).references.find(({ studyId }) => studyId !== undefined)!.text,
    'Lee J, Roy A. Lee 2020.',
  );
});

test('a review of single groups calls its proportions what its protocol calls them', async () => {
  const sheet = 'Study,Outcome,Cases,Participants\nLee 2020,HIV,3,40\nKim 2021,HIV,5,60';
  const { review } = await importFile(daemon, sheet, { direction: 'lower' });
  await restate(review, { kind: 'singleGroup', proportionName: 'prevalence' });
  const [row] = await rateAll(review, {}, { outcomePhrase: 'infection with HIV' });
  assert.match(row!.statement!, /the prevalence of infection with HIV .*is about/);
  assert.match(textOf(await manuscriptOf(review)), /the pooled prevalence /);
  await restate(review, { proportionName: '' });
  assert.match(textOf(await manuscriptOf(review)), /frequency of infection with HIV .*is about/);
});

test('a chosen test that proportions were proposed without is a gap, not the authors’ decision', async () => {
  const rows = [...'ABCDEFGHIJ'].map((name, at) => `${name}son 2020,HIV,${3 + at},${40 + 7 * (at % 4)}`);
  const { review, results } = await importFile(daemon, ['Study,Outcome,Cases,Participants', ...rows].join('\n'), {
    direction: 'lower',
  });
  const methods = async () => textOf(await manuscriptOf(review), 'reporting-bias-methods');
  assert.doesNotMatch(await methods(), /test/);
  await chooseMethods(review, { regressionTest: true });
  assert.match(await methods(), /funnel plot\. \[The review's methods include a test of asymmetry, but/);
  await redefine(review, (await results())[0]!.analysis.id, { asymmetryTest: 'peters' });
  assert.match(await methods(), /asymmetry with Peters' [^[]*\[\d+\]\.\s*$/);
  await redefine(review, (await results())[0]!.analysis.id, { totals: 'none' });
  assert.match(await methods(), /no funnel plot, because that needs an overall estimate/);
});

test('the paper says that a total outside its rows is unreliable', async () => {
  const rows = ['Lund', 'Berg', 'Moe'].flatMap((name) => [`${name} 2020,Pain,1,0.1`, `${name} 2020,Pain,1.1,1`]);
  const sheet = ['Study,Outcome,Mean difference,SE', ...rows].join('\n');
  const { review } = await importFile(daemon, sheet, { direction: 'lower', repeats: 'effects' });
  assert.match(textOf(await manuscriptOf(review), 'analysis-'), /is unreliable: it lay outside the range/);
});

test('estimates of one study’s experiments are not said to be counts', async () => {
  const rows = ['Lee 2020,A,Falls,0.5,0.3,0.9', 'Lee 2020,B,Falls,0.7,0.4,1.2', 'Kim 2021,A,Falls,0.6,0.3,1.2'];
  const sheet = ['Study,Experiment,Outcome,OR,Lower,Upper', ...rows].join('\n');
  const { review } = await importFile(daemon, sheet, { direction: 'lower', repeats: 'experiments' });
  const text = textOf(await manuscriptOf(review));
  assert.match(text, /independent samples, we first combined them in a common-effect, inverse-variance model/);
  assert.doesNotMatch(text, /Mantel-Haenszel/);
});

test('many studies without a table are cited as a range', async () => {
  const rows: Counts = Object.fromEntries(Array.from({ length: 13 }, (_, at) => [`S${at}`, [10, 20]]));
  const { paper } = await partsOf((await importFile(daemon, plotsOf(rows, 'Death'))).review);
  assert.match(textOf(paper, 'characteristics'), /^The included studies are listed in the references \[\d+–\d+\]\./);
});

test('subgroups by a question take the stated heading, and a few analyses are counted in words', async () => {
  const sheet =
    'Study,Outcome,Mean difference,SE,Care_type\nLee 2020,Pain,-2,1,home\nKim 2021,Pain,-3,1,ward\nRoy 2022,Pain,-1,1,home\nAli 2023,Pain,-4,1,ward';
  const { review, results, get } = await importFile(daemon, sheet, { direction: 'lower' });
  const { publishedVersionId } = await get(`/forms/${review.form}`);
  const { questions } = await get(`/forms/${review.form}/versions/${publishedVersionId}`);
  const subgroupQuestionId = questions.find(({ label }: { label: string }) => label === 'Care_type').id;
  const main = (await results())[0]!.analysis.definition;
  for (const subgroupHeading of ['Type of care', undefined]) {
    const definition = {
      ...main,
      name: `Pain, ${subgroupHeading ?? 'plain'}`,
      role: 'subgroup',
      subgroupQuestionId,
      subgroupHeading,
    };
    await body(review.admin.post(`${review.path}/analyses`, { definition }));
  }
  const text = textOf(await manuscriptOf(review));
  assert.match(text, /Subgroups: Type of care.*Subgroups: Care type/s);
  assert.match(text, /We also performed two subgroup analyses/);
});

test('a subtotal without a reliable interval is left to the table, which has its caution', async () => {
  const file = subgroupsOf({ Best: { Lee: [10, 20], Roy: [12, 19] }, Worst: { Kim: [20, 10], Ali: [18, 11] } });
  const { review, results } = await importFile(daemon, file);
  const settings = {
    role: 'sensitivity',
    totals: 'subtotals',
    model: 'reml',
    threeLevel: true,
    rowCorrelation: '0.5',
    experimentsApart: true,
    conventions: undefined,
  } as const;
  await redefine(review, (await results())[1]!.analysis.id, settings);
  const paper = await manuscriptOf(review);
  assert.match(textOf(paper), /too few for a reliable interval/);
  assert.doesNotMatch(textOf(paper, 'further-'), /for “Best”/);
});
