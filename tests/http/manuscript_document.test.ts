// The manuscript of whole reviews. The unit tests have each sentence of the methods.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { confirm, pooled } from './support/analyses.js';
import { Caller, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { importCsv } from './support/flow.js';
import { approve, choose, reconcile, taskPath } from './support/gold.js';
import { ctl, dataOf } from './support/integrity.js';
import { findingsOfKind } from './support/left_out.js';
import { itemsWith, manuscriptOf, textOf, type Manuscript } from './support/manuscript.js';
import { add, choice, reviewOf as unstatedReviewOf } from './support/outcome-form.js';
import { posted, read } from './support/publishing.js';
import { complete } from './support/results.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';
import { TRIAL_QUESTIONS, trialWith } from './support/trials.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const lacksPandoc = spawnSync('pandoc', ['--version']).error !== undefined && 'pandoc is not installed';
const LOWER = { scale: 'VAS', direction: 'lower' };
const pain = (drug: number, risk = 'Low') =>
  trialWith({ '8 weeks': [drug, 40] }, { outcome: LOWER, study: { biasOverall: risk, children: drug % 2 === 0 } });
const idsOf = ({ sections }: Manuscript) => sections.map(({ id }) => id);
const twoPlaces = (decimal: string) => Number(decimal).toFixed(2).replace('-', '−');

async function reviewOf(...given: Parameters<typeof unstatedReviewOf>): Promise<Review> {
  const review = await unstatedReviewOf(...given);
  const statements = { kind: 'intervention', subjects: 'people' };
  await body(review.admin.post(`${review.path}/protocol`, { baseVersion: 0, statements }));
  return review;
}

function exported(review: Review, ...words: string[]): string {
  const token = `${dataOf(daemon)}/token`;
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  return ctl(['export', ...words, '--token-file', token, '--server', daemon.api, '--project', review.project]);
}

/** Also checks what every manuscript must keep to. */
async function checked(review: Review, query = ''): Promise<Manuscript> {
  const manuscript = await manuscriptOf(review, query);
  const blocks = manuscript.sections.flatMap((section) => section.blocks);
  const ids = [...idsOf(manuscript), ...blocks.flatMap(({ table, figure }) => table?.id ?? figure?.id ?? [])];
  const cited = new Set([...textOf(manuscript).matchAll(/\[(\d+)\]/g)].map(([, number]) => Number(number)));
  assert.equal(new Set(ids).size, ids.length);
  assert.doesNotMatch(textOf(manuscript), /\[not shown\]/);
  assert.deepEqual(
    [...cited],
    manuscript.references.map(({ number }) => number),
  );
  assert.equal(JSON.stringify(manuscript).split('"kind":"gap"').length - 1, manuscript.gapCount);
  return manuscript;
}

test('an analysis is reported with the numbers of its result, and shared methods are stated once', async () => {
  const trials = [30, 31, 35, 28, 33, 38, 29, 32, 36].map((drug) => pain(drug));
  const review = await reviewOf(daemon, [...trials, pain(21, 'High')], TRIAL_QUESTIONS);
  const main = await confirm(review, { name: 'All', biasFormId: review.form });
  const alone = await checked(review);
  assert.match(
    textOf(alone, 'synthesis'),
    /in a random-effects model \(.*, REML\) \[\d+\]\. We calculated confidence intervals with the Wald method\./,
  );
  assert.doesNotMatch(textOf(alone, 'synthesis'), /high risk|Subgroups|\(analys/);
  assert.doesNotMatch(textOf(alone, 'reporting-bias-methods'), /no funnel plot/i);

  const { definition } = (await pooled(review, main)).analysis;
  const vary = (changes: object) =>
    body(review.admin.post(`${review.path}/analyses`, { definition: { ...definition, ...changes } }));
  await vary({ name: 'Sound', role: 'main', withoutHighRisk: true, hartungKnapp: true });
  await vary({ name: 'By age', subgroupQuestionId: 'children', model: 'inverseVariance' });
  const manuscript = await checked(review);
  const { pooled: total, rows, forestSvg } = await pooled(review, main);
  const [estimate, lower, upper] = [total!.estimate, total!.interval.lower, total!.interval.upper].map(twoPlaces);
  const result = textOf(manuscript, `analysis-${main}`);
  assert.ok(forestSvg.includes(estimate!));
  for (const sentence of [
    `In 10 studies with 2,000 participants, the pooled mean difference was ${estimate} VAS (95% CI ${lower} to ${upper};`,
    'Pain (8 weeks): the intervention was associated with lower values, which is a better outcome.',
    `I² was ${Math.round(Number(total!.i2))}%`,
  ])
    assert.ok(result.includes(sentence), `${sentence}\n${result}`);
  assert.match(textOf(manuscript, 'analyses'), /Subgroups: In children .*\nYes \| 5 \| /);

  const synthesis = textOf(manuscript, 'synthesis');
  assert.match(synthesis, /\nAnalysis 2\. Studies at high risk of bias were left out\./);
  assert.deepEqual(synthesis.match(/random-effects model \([^.]*/g), [
    'random-effects model (restricted maximum likelihood, REML) [1], except in analysis 3, where we used a common-effect model (inverse variance)',
  ]);
  assert.match(synthesis, /the Wald method, except in analysis 2, where we used the Hartung-Knapp method \[\d+\]\./);
  assert.match(synthesis, /We examined differences between subgroups with a χ² test/);
  assert.equal(synthesis.split('We assessed the influence of each study').length, 2);
  assert.match(
    textOf(manuscript, 'reporting-bias-methods'),
    /funnel plot \[\d+\] \(analyses 1 and 3\)\. [^(]* undefined\. We drew no funnel plot for the other analysis/,
  );
  assert.match(textOf(manuscript, 'reporting-bias'), /\n2: Sound \| 9 \| 0 \| 1 \| Not done\n/);

  const { blocks } = manuscript.sections.find(({ analysisId }) => analysisId === main)!;
  const forest = blocks.find(({ figure }) => figure?.analysisId === main)!.figure!;
  assert.deepEqual(
    forest.rowStudyIds,
    rows.map(({ studyId }) => studyId),
  );
  assert.ok(forest.pages[0]!.svg.includes(estimate!));

  await add(review, [pain(10)]);
  assert.match(textOf(await checked(review), `analysis-${main}`), /^In 11 studies/);
  assert.equal(textOf(await checked(review, `?asOf=${manuscript.cut.asOf}`), 'analys'), textOf(manuscript, 'analys'));
});

test('a result of only the men says so, and one study is not called pooled', async () => {
  const men = trialWith({ '8 weeks': [{ means: [38, 40], subgroup: 'Men' }] }, { outcome: LOWER });
  const review = await reviewOf(daemon, [men], TRIAL_QUESTIONS);
  const id = await confirm(review);
  const manuscript = await checked(review);
  const sentence = /One result is for only part of its study's participants or measurements: S0 n\.d\., Men\./;
  assert.match(textOf(manuscript, 'analysis-'), sentence);
  assert.match((await pooled(review, id)).methods, sentence);
  assert.match(
    textOf(manuscript, 'analysis-'),
    /^In 1 study .*, the mean difference was [^\n]*Figure 2\)\. One result/,
  );
  assert.match(textOf(manuscript, 'characteristics'), /\nS0 n\.d\. \[1\] \|/, 'cited, although nobody screened it');
  assert.match(textOf(manuscript, 'synthesis'), /Nothing was pooled\./);
  assert.match(textOf(manuscript, 'reporting-bias-methods'), /We drew no funnel plot/);
});

test('times that share participants get subtotals, and no total', async () => {
  const twice = (drug: number) => trialWith({ '4 weeks': [drug + 5, 40], '8 weeks': [drug, 40] }, { outcome: LOWER });
  const review = await reviewOf(daemon, [twice(30), twice(32)], TRIAL_QUESTIONS);
  await confirm(review, { times: ['4 weeks', '8 weeks'], subgroupsWithin: 'time' });
  const manuscript = await checked(review);
  const result = textOf(manuscript, 'analysis-');
  assert.match(
    result,
    /^The mean difference was estimated in 2 studies, whose results were pooled only within subgroups/,
  );
  assert.match(result, /\n8 weeks \| 2 \| 400 \| −9\.00 \(/);
  assert.match(result, /Leave-one-out: −10\.00 to −8\.00 \| 0%/);
  assert.doesNotMatch(result, /test for differences/);
  assert.match(textOf(manuscript, 'synthesis'), /were not combined or compared/);
});

test('an arm has the size of its results, and a judgement holds for all times of its outcome', async () => {
  const times = { '4 weeks': [{ means: [35, 40], n: 1200 }], '8 weeks': [{ means: [30, 40], n: 950 }] };
  const domains = [choice('biasDomain', 'outcome', 'Low', 'High'), choice('biasOverall', 'outcome', 'Low', 'High')];
  const questions = [
    ...TRIAL_QUESTIONS.filter(({ id }) => !id.startsWith('bias')),
    ...domains,
  ] as typeof TRIAL_QUESTIONS;
  const whole = trialWith(times, { outcome: { ...LOWER, biasDomain: 'Low', biasOverall: 'Low' } });
  const partly = trialWith({ '8 weeks': [30, 40] }, { outcome: { ...LOWER, biasDomain: 'High' } });
  const manuscript = await checked(await reviewOf(daemon, [whole, partly], questions));
  assert.match(textOf(manuscript, 'characteristics'), /Drug \(n = 950 to 1,200\); Placebo \(n = 950 to 1,200\)/);
  assert.match(textOf(manuscript, 'characteristics'), /Drug \(n = 100\); Placebo \(n = 100\)/);
  assert.match(textOf(manuscript, 'bias-methods'), /for each outcome of each study/);
  assert.match(
    textOf(manuscript, 'bias'),
    /\nFigure \d summarises the judgements.* omit 1 outcome that we judged only in part/,
  );
  assert.match(textOf(manuscript, 'judgements'), /\nS1 n\.d\. \[2\] \| Pain \| High \| Not judged/);
});

const deaths = (events: number[][], children: boolean, biasOverall = 'Low') =>
  trialWith(
    { '1 year': events.map((each, at) => ({ events: each, subgroup: events.length > 1 ? ['Men', 'Women'][at] : '' })) },
    { outcome: { outcome: 'Death', format: 'events', direction: 'lower' }, study: { biasOverall, children } },
  );

test('trials without events are counted once, apart from the pooled ones', async () => {
  const trials = [deaths([[5, 9]], false), deaths([[2, 4]], false, 'High'), deaths([[0, 0]], true, 'High')];
  for (const conventions of [undefined, 'revman5'] as const) {
    const review = await reviewOf(daemon, trials, TRIAL_QUESTIONS);
    await confirm(review, { conventions, biasFormId: review.form, subgroupQuestionId: 'children' });
    const result = textOf(await checked(review), 'analysis-');
    assert.match(result, /^In 2 studies with 400 participants, .*Figure \d\)\. I² was/);
    assert.match(result, /One other study with 200 participants had no events and therefore gave no estimate\./);
    assert.match(textOf(await manuscriptOf(review), 'analyses'), /\nYes \| 1 \| – \| No events /);
  }
});

test('a pooled study is no further study because one of its results has no events', async () => {
  const both = deaths(
    [
      [3, 6],
      [0, 0],
    ],
    false,
  );
  const review = await reviewOf(
    daemon,
    [
      both,
      deaths(
        [
          [5, 9],
          [2, 4],
        ],
        false,
      ),
    ],
    TRIAL_QUESTIONS,
  );
  await confirm(review, { subgroupsWithin: 'participants' });
  const result = textOf(await checked(review), 'analysis-');
  assert.match(result, /^In 3 comparisons from 2 studies .* One other comparison with 200 participants had no events/);
});

test('an analysis without any event says so, and keeps its time', async () => {
  const review = await reviewOf(daemon, [deaths([[0, 0]], false), deaths([[0, 0]], false)], TRIAL_QUESTIONS);
  await confirm(review);
  const manuscript = await checked(review);
  assert.match(
    textOf(manuscript, 'analysis-'),
    /^There is no estimate, because no events occurred in 2 studies with 400/,
  );
  assert.match(textOf(manuscript, 'measures'), /\| Death at 1 year \| risk ratio/);
});

test('a reviewer who reopens agreed answers has revised them', async () => {
  const review = await Review.ready(daemon, 1, { target: 2 });
  const [ada, ben] = [await review.member('reviewer', 'reconciler'), await review.member('reviewer')];
  for (const each of [ada, ben])
    await body(each.post(`${review.session()}/complete`, review.body({ randomised: false })));
  await approve(review);
  await body(review.admin.post(`${review.path}/forms/${review.form}/consensus`, { consensus: true }));
  await reconcile(ada, taskPath(review), choose({ randomised: false }));
  assert.match(
    textOf(await checked(review), 'collection'),
    /approved without changes \(1 study\)\. Final answers were revised later by a reviewer who .* \(1 study\)\./,
  );
});

/** Three records, of which one is included and described, one is excluded at full text, and one awaits screening. */
async function scopingReview(text = 'Ghana', reason = 'Population'): Promise<Review> {
  const review = await Review.create(daemon);
  const ada = await review.member('reviewer');
  const cell = `"${text.replaceAll('"', '""')}"`;
  await importCsv(
    review,
    `title,authors,year,journal,volume,pages,doi\n${cell},Lee A; Öz B,2020,BMJ,3,1-9,10.1/a\nOut,"Moss,C.",2019,,,,\nLate,Roy D,2018,,,,\n`,
    '?source=Embase',
  );
  const { items }: Schemas['StudyPage'] = await read(review, '/studies');
  const [lee, moss] = [2020, 2019].map((year) => items.find((study) => study.year === year)!.id) as [string, string];
  const single = { agreement: { mode: 'single' } } as const;
  const abstracts = await Screening.add(review, { ...single, criteria: text });
  const exclusionReasons = [{ id: 'p', label: reason }];
  const texts = await Screening.add(review, { ...single, exclusionReasons }, { requiresInclude: abstracts.profile });
  for (const study of [lee, moss]) await body(abstracts.decide(ada, study, 'include'));
  await body(texts.decide(ada, lee, 'include'));
  await body(texts.decide(ada, moss, 'exclude', { reason: 'p' }));
  await review.addForm({ target: 1 }, [{ id: 'country', label: 'Country', kind: 'text' }]);
  await complete(review, ada, lee, { country: text });
  await approve(review);
  return review;
}

test('a reason for exclusion that is called "Not specified" was recorded', async () => {
  const manuscript = await manuscriptOf(await scopingReview('Ghana', 'Not specified'));
  assert.match(textOf(manuscript, 'excluded'), /\nMoss 2019 \[3\] \| Not specified$/);
});

test('a scoping review has fewer sections, and shows what is unfinished', async () => {
  const review = await scopingReview();
  const manuscript = await checked(review);
  assert.deepEqual(
    idsOf(manuscript).filter((id) => /bias|analys|measures|certainty/.test(id)),
    [],
  );
  assert.match(textOf(manuscript, 'open-findings'), /\[Undecided studies \(1 study\)\./);
  assert.match(
    textOf(manuscript, 'criteria'),
    /^Ghana\nThe listed reasons for exclusion of full texts were: Population\.$/,
  );
  assert.match(
    textOf(manuscript, 'selection'),
    /^Titles and abstracts were screened by one reviewer \(2 records\)\.\n/,
  );
  assert.match(
    textOf(manuscript, 'flow'),
    /We identified 3 records\. Of 2 records screened, none was excluded\. Of 2 reports assessed for eligibility, 1 was excluded .* included 1 study \(Figure 1\)\. \[Records still await/,
  );
  assert.match(textOf(manuscript, 'characteristics'), /\nStudy \| Country\nLee 2020 \[1\] \| Ghana\n/);
  assert.doesNotMatch(textOf(manuscript, 'characteristics'), /Moss/);
  assert.match(textOf(manuscript, 'excluded'), /\nMoss 2019 \[3\] \| Population$/);
  assert.deepEqual(
    [manuscript.references[0]!.text, manuscript.references[0]!.doi],
    ['Lee A, Öz B. Ghana. BMJ. 2020;3:1-9.', '10.1/a'],
  );
  assert.equal(manuscript.references[2]!.text, 'Moss C. Out. 2019.');
  assert.deepEqual(itemsWith(manuscript, 'authors'), [1, 2, 3, 23]);
  assert.deepEqual(itemsWith(manuscript, 'filled'), [5, 10]);
  assert.deepEqual(itemsWith(manuscript, 'missing'), [4, 7, 13, 24, 25, 26, 27]);
  assert.deepEqual(itemsWith(manuscript, 'notApplicable'), [11, 12, 14, 15, 18, 19, 20, 21, 22]);

  assert.deepEqual(JSON.parse(exported(review, 'manuscript', '--json')), manuscript);
  assert.equal(exported(review, 'manuscript'), (await review.admin.get(`${review.path}/exports/manuscript.md`)).text);
});

test('a report that could not be retrieved is cited', async () => {
  const review = await scopingReview();
  const { items }: Schemas['StudyPage'] = await read(review, '/studies');
  const roy = items.find(({ year }) => year === 2018)!.id;
  const { items: stages }: Schemas['StagePage'] = await read(review, '/stages');
  const abstracts = stages.find(({ profileId, requiresInclude }) => profileId && !requiresInclude)!;
  const vote = { profileVersion: 1, decision: 'include' };
  await body(
    (await review.member('reviewer')).post(`${review.path}/stages/${abstracts.id}/studies/${roy}/decision`, vote),
  );
  await body(
    review.admin.post(`${review.path}/studies/${roy}/retrieval`, { status: 'notRetrieved', baseStatus: null }),
  );
  const manuscript = await checked(review);
  assert.match(textOf(manuscript, 'flow'), /1 could not be retrieved\..*We could not retrieve Roy 2018 \[1\]\./s);
  assert.equal(manuscript.references[0]!.text, 'Roy D. Late. 2018.');
});

test('a rating is reported with its result, and is a gap once that has changed', async () => {
  const review = await reviewOf(daemon, [pain(30), pain(31)], TRIAL_QUESTIONS);
  await confirm(review);
  assert.match(textOf(await checked(review), 'certainty-methods'), /^\[Rate the certainty/);
  const { definition } = (await read(review, '/summary-of-findings')).proposals[0];
  Object.assign(definition, { interventionPhrase: 'the drug', comparatorPhrase: 'placebo' });
  definition.rows[0].outcomePhrase = 'pain';
  const { id } = await body(review.admin.post(`${review.path}/grade-tables`, { definition }));
  const [row] = (await read(review, '/summary-of-findings')).tables[0].rows;
  const domains = ['riskOfBias', 'inconsistency', 'indirectness', 'imprecision', 'publicationBias'];
  const judgement = { design: 'randomised', size: 'small', steps: domains.map((domain) => ({ domain, levels: 0 })) };
  const rating = { rowId: row.id, baseVersion: 0, resultId: row.result.id, judgement };
  await body(review.admin.post(`${review.path}/grade-tables/${id}/rate`, rating));
  const rated = await checked(review);
  assert.match(textOf(rated, 'analysis-'), /\(high-certainty evidence\)\./);
  assert.doesNotMatch(textOf(rated, 'analysis-'), /This favours/);
  assert.ok([15, 22].every((item) => itemsWith(rated, 'filled').includes(item)));

  await add(review, [pain(50)]);
  const outdated = await checked(review);
  assert.match(textOf(outdated, 'analysis-'), /\[The rating of its certainty is outdated\.\]/);
  assert.doesNotMatch(textOf(outdated, 'analysis-'), /The intervention|certainty evidence/);
  assert.ok(!itemsWith(outdated, 'filled').includes(22));
});

test('a review from a sheet is called imported, and nobody screened or extracted it here', async () => {
  const admin = new Caller(daemon, 'evidenced:create-project');
  const rows = ['Lund 2020,Drug,Death,5', 'Lund 2020,Rest,Death,9', 'Berg 2019,Drug,Death,2', 'Berg 2019,Rest,Death,4'];
  const text = `Study,Arm,Outcome,Events,n\n${rows.map((row) => `${row},100\n`).join('')}`;
  const answers = JSON.stringify([
    { id: 'control', value: 'Rest' },
    { id: 'direction', value: 'lower' },
  ]);
  const path = `/v1/project-imports?answers=${encodeURIComponent(answers)}`;
  const { id } = await body(admin.ask('POST', path, { text, headers: { 'Content-Type': 'text/csv' } }));
  const review = Review.of(daemon, admin, id);
  const manuscript = await checked(review);
  assert.match(textOf(manuscript, 'sources'), /^\[Add the date on which each source was last searched/);
  assert.match(textOf(manuscript, 'selection'), /^\[Describe how the imported studies were selected\.\]$/);
  assert.match(textOf(manuscript, 'collection'), /^\[Describe how the imported data were collected\.\]/);
  assert.match(textOf(manuscript, 'flow'), /The review included 2 studies \(Figure 1\)\./);
  assert.match(textOf(manuscript, 'characteristics'), /\nBerg 2019 \[\d\] \|/);
  assert.match(textOf(manuscript, 'analysis-'), /^In 2 studies \(n = 400\), the pooled risk ratio/);
  assert.match(textOf(manuscript, 'flow'), /All included studies contributed to a meta-analysis\./);
  assert.deepEqual(
    manuscript.references
      .filter(({ studyId }) => studyId)
      .map(({ text }) => text)
      .sort(),
    ['Berg 2019.', 'Lund 2020.'],
  );
  assert.doesNotMatch(textOf(manuscript), /asked for|reviewer|identified|records screened|assessed for|judged for/);

  await importCsv(review, 'title\nA new trial\n');
  const { items }: Schemas['StudyPage'] = await read(review, '/studies');
  const lund = items.find(({ year }) => year === 2020)!;
  await posted(admin, `${review.path}/studies/${lund.id}/remove`, { reason: 'Retracted' });
  const updated = await checked(review);
  assert.match(
    textOf(updated, 'sources'),
    /identified from \[name the source\] \(n = 1.*identified before these searches \(n = 1\)/,
  );
  assert.match(textOf(updated, 'flow'), /included 1 study \(Figure 1\)\..* spreadsheet, 1 is no longer included\./);
  assert.match(textOf(updated, 'flow'), /does not say how many records.*1 study from the imported spreadsheet/);
  assert.doesNotMatch(textOf(updated, 'sources') + textOf(updated, 'flow'), /(earlier|previous) version/);
});

test('a review with too many studies is refused, and its archive says what it lacks', async () => {
  const review = await Review.create(daemon);
  await review.addForm({ target: 1 }, [{ id: 'country', label: 'Country', kind: 'text' }]);
  await importCsv(review, `title\n${Array.from({ length: 5001 }, (_, at) => `Study ${at}\n`).join('')}`);
  const { detail } = await review.admin.refused('SizeLimitExceeded', 'GET', `${review.path}/exports/manuscript.md`);
  assert.match(detail, /5,?000 included reports in a manuscript/);
  assert.match((await findingsOfKind(review, 'reviewTooLarge'))[0]!.detail!, /more than 5,000 reports/);
  const zip = `${dataOf(daemon)}/paper.zip`;
  exported(review, 'paper', '-o', zip);
  assert.match(execFileSync('unzip', ['-p', zip, 'README.txt'], { encoding: 'utf8' }), /The manuscript is left out\./);
});

test('a project without any work has only gaps to fill', async () => {
  const manuscript = await checked(await Review.create(daemon));
  assert.deepEqual(itemsWith(manuscript, 'filled'), []);
  assert.doesNotMatch(textOf(manuscript, 'flow'), /screened|assessed/);
});

const MARKUP = [
  '1. *a* _b_ `c` [d](e) ![f](g) <b>h</b> &amp; $i$ @j ^k^ ~l~ ~~m~~ \\newpage "n" -- o... {#p} | q [^r] <!-- s -->',
  '# heading',
  '> quote',
  '+ plus',
  'iv) roman',
  '(@) example',
  ': definition',
  '---',
  '===',
  '::: div',
  '```',
  'Table: caption',
  '李 وزملاؤه',
];

test('pandoc reads users’ text in the Markdown as text', { skip: lacksPandoc }, async () => {
  const hostile = MARKUP.join('\n');
  const review = await scopingReview(hostile);
  const { text: input } = await review.admin.get(`${review.path}/exports/manuscript.md`);
  const pandoc = (format: string) =>
    execFileSync(
      'pandoc',
      ['--from=markdown', `--to=${format}`, '--columns=2000', '--wrap=none', '--fail-if-warnings'],
      {
        input,
        encoding: 'utf8',
      },
    );
  const kinds = new Set([...pandoc('json').matchAll(/"t":"(\w+)"/g)].map(([, kind]) => kind!));
  const ours =
    /^(Meta|Align|ColWidth)|^(Str|Space|Para|Plain|Header|Table|Strong|Span|Link|Image|BulletList|LineBreak|Quoted|DoubleQuote|RawInline)$/;
  assert.deepEqual(
    [...kinds].filter((kind) => !ours.test(kind)),
    [],
  );
  assert.deepEqual([...new Set(pandoc('json').match(/"RawInline","c":\[.*?\]/g))], ['"RawInline","c":["html","<br>"]']);
  const plain = pandoc('plain');
  assert.ok(plain.includes(MARKUP.join('\n\n')), 'as paragraphs');
  assert.ok(plain.includes(MARKUP.join(' ')), 'in a cell');
  assert.equal(
    pandoc('html').split('<h1').length - 1,
    (await manuscriptOf(review)).sections.filter(({ level }) => level === 1).length,
  );
});
