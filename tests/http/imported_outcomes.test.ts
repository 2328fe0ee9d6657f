// The outcomes of an imported review: which analyses share one, what they are called, and what they mean.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { strToU8, zipSync } from 'fflate';
import { Caller, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { republish } from './support/publishing.js';
import { estimatesOf, importFile, revManFile, type Plot } from './support/revman.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const ASPIRIN: Plot = { drug: 'Aspirin', rows: { Aas: [10, 20], Berg: [5, 10] } };
const HEPARIN: Plot = { drug: 'Heparin', rows: { Cole: [8, 10] } };
const imported = (...plots: Plot[]) => importFile(daemon, revManFile(plots));
const labelsOf = (options: Schemas['QuestionOption'][]) => options.map(({ label }) => label);
const findingsOf = (results: Schemas['AnalysisResult'][]) =>
  results.flatMap(({ studies }) => studies.filter(({ needsAttention }) => needsAttention).map(({ reason }) => reason));

test('comparisons share an outcome, and a new trial is pooled in its own', async () => {
  const { review, outcomes, results, addTrial } = await imported(ASPIRIN, HEPARIN);
  assert.deepEqual(labelsOf(await outcomes()), ['Mortality']);
  assert.deepEqual(estimatesOf(await results()), [0.5, 0.8]);
  await addTrial('Heparin', [4, 10]);
  assert.deepEqual(estimatesOf(await results()), [0.5, 0.6]);
  assert.deepEqual(findingsOf(await results()), []);
  await verified(review);
});

for (const [what, plot, estimate, count] of [
  ['a control with the same counts in two comparisons', { drug: 'Heparin', rows: { Aas: [4, 20] } }, 0.2, 1],
  ['an analysis that is repeated', ASPIRIN, 0.5, 1],
  ['a control with other counts in another comparison', { drug: 'Heparin', rows: { Aas: [4, 10] } }, 0.4, 2],
  ['a selection of the trials', { drug: 'Aspirin', rows: { Aas: [10, 20] } }, 0.5, 2],
  ['other trials under the same arms', { drug: 'Aspirin', rows: { Cole: [8, 10] } }, 0.8, 2],
] as [string, Plot, number, number][])
  test(`${what} keeps its total`, async () => {
    const { outcomes, results } = await imported(ASPIRIN, plot);
    assert.deepEqual(labelsOf(await outcomes()), ['Mortality', 'Mortality (Analysis 2.1)'].slice(0, count));
    assert.deepEqual(estimatesOf(await results()), [0.5, estimate]);
    assert.deepEqual(findingsOf(await results()), []);
  });

test('a trial with both drugs does not join a comparison that the review left it out of', async () => {
  const { outcomes, results } = await imported(ASPIRIN, HEPARIN, {
    drug: 'Heparin',
    name: 'Stroke',
    rows: { Aas: [1, 2] },
  });
  assert.deepEqual(labelsOf(await outcomes()), ['Mortality', 'Stroke']);
  assert.deepEqual(estimatesOf(await results()), [0.5, 0.8, 0.5]);
  assert.deepEqual(findingsOf(await results()), []);
});

test('a new trial is a finding in an analysis whose outcome stayed apart, until it is left out', async () => {
  const selection: Plot = { drug: 'Aspirin', rows: { Aas: [10, 20] } };
  const { review, get, results, addTrial } = await imported(ASPIRIN, selection, HEPARIN);
  const studyId = await addTrial('Aspirin', [1, 10]);
  assert.deepEqual(estimatesOf(await results()), [0.4, 0.5, 0.8]);
  assert.deepEqual(findingsOf(await results()), ['otherOutcome']);
  assert.match(JSON.stringify(await get('/checks')), /Enter the result under “Mortality \(Analysis 2\.1\)” too/);

  const { publishedVersionId } = await get(`/forms/${review.form}`);
  const { questions }: Schemas['FormVersionView'] = await get(`/forms/${review.form}/versions/${publishedVersionId}`);
  questions.find(({ measures }) => measures === 'listedOutcome')!.options![0]!.label = 'Death';
  await republish(review, questions, { policy: { completed: 'keepCounted' } });
  assert.deepEqual(findingsOf(await results()), ['otherOutcome'], 'a new name does not settle it');
  assert.deepEqual(
    (await results()).map(({ title }) => title.replace(/^[\d.]+ /, '')),
    ['Death', 'Mortality', 'Death'],
  );

  const { id, version, definition } = (await get('/analyses')).items[1];
  const exclusions = [{ studyId, reason: 'Not blinded' }];
  await review.admin.post(`${review.path}/analyses/${id}`, {
    baseVersion: version,
    definition: { ...definition, exclusions },
  });
  assert.deepEqual(findingsOf(await results()), []);
});

test('a bracket in the file’s own title makes no namesake', async () => {
  const { results, addTrial } = await imported(ASPIRIN, { ...ASPIRIN, name: 'Mortality (total)' });
  await addTrial('Aspirin', [1, 10]);
  assert.deepEqual(findingsOf(await results()), []);
});

test('the labels under a plot say whether its event is wanted', async () => {
  const { outcomes } = await imported(ASPIRIN, { ...HEPARIN, name: 'Cure', favoursRight: true });
  assert.deepEqual(
    (await outcomes()).map(({ outcome }) => outcome!.event?.is),
    ['unwanted', 'wanted'],
  );
});

test('where comparisons disagree on that, each analysis says it', async () => {
  const { outcomes, results } = await imported(ASPIRIN, { ...HEPARIN, favoursRight: true });
  assert.deepEqual(
    (await outcomes()).map(({ outcome }) => [outcome!.direction, outcome!.event]),
    [[undefined, undefined]],
  );
  assert.deepEqual(
    (await results()).map(({ better }) => better),
    ['lower', 'higher'],
  );
  assert.deepEqual(estimatesOf(await results()), [0.5, 0.8]);
});

const SURVIVAL = `Study,Outcome,Direction,Treatment,Comparator,HR,Lower CI,Upper CI
Lund 2020,Overall survival,Higher is better,Drug,Placebo,0.74,0.6,0.9`;

test('a sheet’s direction does not decide a hazard ratio, and an answer does', async () => {
  const [unasked] = await (await importFile(daemon, SURVIVAL)).results();
  assert.deepEqual([unasked!.better, unasked!.unconfirmed], [undefined, true]);
  const [answered] = await (await importFile(daemon, SURVIVAL, { event: 'unwanted' })).results();
  assert.equal(answered!.better, 'lower');
});

test('the protocol has the kind and the subjects that the file or the person states', async () => {
  const scopeOf = async (attributes: string, answers = {}) => {
    const { get } = await importFile(daemon, revManFile([ASPIRIN], attributes), answers);
    const { kind, subjects } = (await get('/protocol')).statements;
    return [kind, subjects];
  };
  assert.deepEqual(await scopeOf(''), [undefined, undefined]);
  assert.deepEqual(await scopeOf('TYPE="INTERVENTION"'), ['intervention', undefined]);
  assert.deepEqual(await scopeOf('TYPE="INTERVENTION" DOI="10.1002/14651858.CD000023"'), ['intervention', 'people']);
  assert.deepEqual(await scopeOf('TYPE="INTERVENTION"', { kind: 'association', subjects: 'animals' }), [
    'association',
    'animals',
  ]);
  await assert.rejects(scopeOf('', { kind: 'trials' }), /What kind of question/);
});

const sheetOf = (first: string, second: string, control = 'Placebo') => `Study,Outcome,Arm,Events,n
Lund 2020,${first},Drug,5,100
Lund 2020,${first},${control},10,100
Berg 2019,${second},Drug,20,100
Berg 2019,${second},${control},10,100`;

for (const size of [120, 500, 3000]) {
  const [first, second] = ['stroke', 'bleeding'].map((end) => `${'x'.repeat(size)} ${end}`) as [string, string];
  test(`outcomes whose names differ after ${size} bytes stay two`, async () => {
    const sheet = await importFile(daemon, sheetOf(first, second), { direction: 'lower' });
    assert.deepEqual(estimatesOf(await sheet.results()).sort(), [0.5, 2]);
    assert.equal(labelsOf(await sheet.outcomes())[0] === first, size === 120);
    const revMan = await imported({ ...ASPIRIN, name: first }, { ...HEPARIN, name: second });
    assert.equal((await revMan.outcomes()).length, 2);
  });
}

test('a package’s placeholders and entities are no names', async () => {
  const settings = `Analysis group,Analysis number,Analysis name,Analysis group name,Data type,Experimental group label,Control group label,Statistical method,Effect measure,Overall estimates
1,1,Falls&nbsp;,Drug versus placebo,Dichotomous,[Not identical],[Not identical],IV,Risk Ratio,true\n`;
  const rows = `Analysis group,Analysis number,Study,Experimental cases,Experimental N,Control cases,Control N
1,1,Lund 2020,14,94,21,96\n`;
  const file = zipSync({
    'CD1-overall-estimates-and-settings.csv': strToU8(settings),
    'CD1-data-rows.csv': strToU8(rows),
  });
  const [{ analysis, intervention, comparator }] = (await (await importFile(daemon, file)).results()) as [
    Schemas['AnalysisResult'],
  ];
  assert.deepEqual([analysis.definition.outcomes, intervention, comparator], [['Falls'], 'Drug', 'placebo']);
});

for (const size of [355, 3000]) {
  const long = (name: string) => `${name} ${'x'.repeat(size)}`.slice(0, size);
  const [drug, placebo, pain] = ['Drug', 'Placebo', 'Pain'].map(long) as [string, string, string];
  const sheets: Record<string, [string, (study: string) => string]> = {
    'a row for each arm': [
      `Study,Outcome,Time,Unit,Arm,Mean,SD,n,${long('Setting')}`,
      (study) =>
        [drug, placebo]
          .map((arm, at) => [study, pain, long('Week'), long('mm'), arm, 30 + at, 10, 50, 'Oslo'].join())
          .join('\n'),
    ],
    'the outcome in its headings': [
      `Study,${['Intervention', 'Control'].flatMap((arm) => ['mean', 'SD', 'n'].map((part) => `${arm} ${part} ${pain}`))}`,
      (study) => `${study},30,10,50,31,10,50`,
    ],
  };
  for (const [layout, [headings, rowsOf]] of Object.entries(sheets))
    test(`a sheet with ${layout} and names of ${size} bytes is imported`, async () => {
      const sheet = [headings, ...['Lund', 'Berg'].map(long).map(rowsOf)].join('\n');
      const answers = {
        direction: 'lower',
        ...(headings.includes('Arm') && { control: placebo, 'column:Arm': 'arm' }),
      };
      const { review, results } = await importFile(daemon, sheet, answers);
      assert.deepEqual(estimatesOf(await results()), [-1]);
      await verified(review);
    });
}

test('an analysis that takes its direction from a shared outcome is not said to lack one', async () => {
  const admin = new Caller(daemon, 'evidenced:create-project');
  async function notes(second: Plot): Promise<string[]> {
    const text = revManFile([ASPIRIN, second]).replace(/Favours Heparin(.*)Favours Placebo/, 'Fewer$1More');
    const file = { text, headers: { 'Content-Type': 'application/octet-stream' } };
    const { notTaken } = await body(admin.ask('POST', '/v1/project-imports/preview', file));
    return notTaken.filter(({ reason }: { reason: string }) => reason.includes('Set the direction'));
  }
  assert.equal((await notes(HEPARIN)).length, 0);
  assert.equal((await notes({ ...HEPARIN, name: 'Stroke' })).length, 1);
});

test('a case-control study in a sheet gives an odds ratio', async () => {
  const sheet = `Study,Design,Outcome,Arm,Events,n
Chan 1982,case-control,Lung cancer,Exposed,34,100
Chan 1982,case-control,Lung cancer,Unexposed,50,123`;
  const answers = { kind: 'association', control: 'Unexposed', direction: 'lower' };
  const results = await (await importFile(daemon, sheet, answers)).results();
  assert.equal(results[0]!.analysis.definition.measure, 'OR');
  assert.deepEqual(
    estimatesOf(results).map((estimate) => estimate!.toFixed(2)),
    ['0.75'],
  );
});

const COHORTS = `Study,Design,Outcome,OR,Lower,Upper,Adjusted for,Exposed events,Exposed total,Unexposed events,Unexposed total
Aas 1981,cohort,Lung cancer,1.18,0.90,1.54,age,,,,
Berg 1994,case-control,Lung cancer,1.26,1.04,1.54,,,,,
Berg 1994,case-control,Lung cancer,1.29,1.04,1.60,"age, area",,,,
Cole 1982,case-control,Lung cancer,,,,,34,100,50,123`;

for (const [what, names] of [
  ['named', { intervention: 'Exposed', comparator: 'Unexposed', 'column:2': 'design' }],
  ['unnamed', {}],
] as const)
  test(`counts and ${what} estimates make one analysis, in which crude and adjusted rows are a choice`, async () => {
    const { review, results } = await importFile(daemon, COHORTS, { direction: 'lower', ...names });
    const all = await results();
    assert.deepEqual(
      all.map(({ intervention, comparator }) => [intervention, comparator]),
      [['Exposed', 'Unexposed']],
    );
    assert.deepEqual(findingsOf(all), ['needsChoice']);
    await verified(review);
  });
