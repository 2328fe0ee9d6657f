// What release 0.7.0 was the first to store reads the same in this build.
import assert from 'node:assert/strict';
import { askForAdditions } from '../support/additions.js';
import { idle } from '../support/adoption.js';
import { confirm, pooled } from '../support/analyses.js';
import type { Schemas } from '../support/caller.js';
import { Chain } from '../support/chain.js';
import { CONVERSION_QUESTIONS, MEDIANS, REPORTED } from '../support/conversions.js';
import { by, Charted } from '../support/counts.js';
import type { Daemon } from '../support/daemon.js';
import { deleteProject, dump, load } from '../support/dump.js';
import { judgement, seen, summaryOf } from '../support/grade.js';
import { counts, Meanings, type Listed } from '../support/meaning.js';
import { operate } from '../support/merging.js';
import { ask, reviewOf } from '../support/outcome-form.js';
import { analyse, NETWORK, outsideResult, png } from '../support/outside.js';
import type { Review } from '../support/review.js';
import { importFile } from '../support/revman.js';
import { body } from '../support/screening.js';
import { COST, Interviews, TRUST } from '../support/themes.js';
import { assertContains, compatible, replace, since, testUpgrade, upgrade, verified } from '../support/upgrade.js';

/** For each path below the project, a pattern which shows that its response has the new data. */
type Stored = { review: Review; reads: Record<string, RegExp> };

const get = (review: Review, path: string) => body(review.admin.get(`${review.path}/${path}`));
const post = (review: Review, path: string, request: object) =>
  body(review.admin.post(`${review.path}/${path}`, request));

async function appraisedTrials(daemon: Daemon): Promise<Stored> {
  const event = { name: 'death', is: 'unwanted' } as const;
  const death: Listed = { id: 'death', label: 'Death', outcome: { type: 'events', event, rank: 'primary' } };
  const options = [
    { id: 'yes', label: 'Yes', rating: { countsAs: 'low', points: 1 } },
    { id: 'no', label: 'No', rating: { countsAs: 'high' } },
  ];
  const cutOffs = [
    { atLeast: 1, label: 'Good', countsAs: 'low' },
    { atLeast: 0, label: 'Poor', countsAs: 'high' },
  ];
  const tool = { name: 'Checklist', rates: 'quality', cutOffs };
  const item = ask('blind', 'choice', undefined, { measures: 'biasDomain', options, toolId: 'list', tool });
  const trial = (events: number, blind: string, children: boolean) => ({
    arms: ['Drug', 'Placebo'],
    tables: [counts({ listed: 'death' }, events, 20)],
    more: { blind, children },
  });
  const trials = [trial(10, 'yes', true), trial(12, 'no', true), trial(30, 'yes', false)];
  const meanings = await Meanings.of(daemon, [death], trials, [item]);
  const { review } = meanings;
  await meanings.sortArms(['Drug'], ['Placebo']);
  const restrictions = [{ questionId: 'children', choiceIds: ['true'] }];
  const id = await meanings.analyse('Death', 'RR', { role: 'main', trimFillEstimator: 'R0', restrictions });
  const { definition } = (await summaryOf(review)).proposals[0]!;
  const table = await post(review, 'grade-tables', { definition: { ...definition, population: 'Children' } });
  const row = (await summaryOf(review)).tables[0]!.rows[0]!;
  await post(review, `grade-tables/${table.id}/rate`, { ...seen(row), judgement: { ...judgement(), size: 'large' } });
  const { publishedVersionId } = await get(review, `forms/${review.form}`);
  const reads = {
    [`forms/${review.form}/versions/${publishedVersionId}`]: /^(?=.*"unwanted")(?=.*"primary")(?=.*"cutOffs")/,
    [`forms/${review.form}/exports/risk-of-bias.csv`]: /Good.*Poor/s,
    [`analyses/${id}/result`]: /^(?=.*"role":"main")(?=.*"R0")(?=.*"otherAnswer")/,
    'summary-of-findings': /^(?=.*"population":"Children")(?=.*"size":"large")/,
    protocol: /"subjects":"people"/,
  };
  return { review, reads };
}

async function convertedMedians(daemon: Daemon): Promise<Stored> {
  const review = await reviewOf(daemon, [...REPORTED, MEDIANS], CONVERSION_QUESTIONS);
  const id = await confirm(review, { conversions: { medians: true } });
  assert.equal((await pooled(review, id)).rows.length, 3);
  return { review, reads: { [`analyses/${id}/result`]: /"conversions"/ } };
}

async function importedProportions(daemon: Daemon): Promise<Stored> {
  const { review } = await importFile(
    daemon,
    'Study,Outcome,Events,Total\nAmes 2020,Death,0,90\nBerg 2021,Death,3,80\n',
  );
  const [{ id }] = (await get(review, 'analyses')).items;
  return { review, reads: { [`analyses/${id}/result`]: /"glmm":true/, 'import-report': /"details"/ } };
}

async function countedStudies(daemon: Daemon): Promise<Stored> {
  const charted = await Charted.of(daemon, [{ design: 'trial', topics: ['sleep', 'pain'] }, { design: 'cohort' }]);
  const id = await charted.store(by('design', 'topics'));
  return { review: charted.review, reads: { [`syntheses/${id}/result`]: /Cohort.*Sleep/ } };
}

async function themedStatements(daemon: Daemon): Promise<Stored> {
  const { review } = await Interviews.of(daemon, [[COST, TRUST]]);
  const definitionOf = (statements: object[]) => ({
    name: 'Why patients stop',
    themes: { formId: review.form, questionId: 'statement', themes: [{ id: 'access', name: 'Access' }], statements },
  });
  const { id } = await post(review, 'syntheses', { definition: definitionOf([]) });
  const { themes }: Schemas['SynthesisResult'] = await get(review, `syntheses/${id}/result`);
  const statements = themes!.statements.map(({ id, answerId }) => ({ id, answerId, themeIds: ['access'] }));
  await post(review, `syntheses/${id}`, { baseVersion: 1, definition: definitionOf(statements) });
  return { review, reads: { [`syntheses/${id}/result`]: /"themeIds":\["access"\]/ } };
}

async function outsideNetwork(daemon: Daemon): Promise<Stored> {
  const review = await reviewOf(daemon, NETWORK);
  const source = { export: 'network', analysisId: await analyse(review, ['Alpha', 'Beta', 'Placebo']) };
  const { id } = await post(review, 'syntheses', { definition: { name: 'Network', outside: { source } } });
  const file = { text: png(40, 30), headers: { 'Content-Type': 'application/octet-stream' } };
  const figure = await body(review.admin.ask('POST', `${review.path}/outside-figures`, file));
  const data = (await outsideResult(review, id)).outside!.data!;
  const outside = {
    source: { ...source, dataId: data.id, asOf: data.asOf },
    estimate: { measure: 'Odds ratio', value: '0.55', lower: '0.31', upper: '0.97' },
    figureId: figure.id,
    caption: 'The graph',
  };
  await post(review, `syntheses/${id}`, { baseVersion: 1, definition: { name: 'Network', outside } });
  return { review, reads: { [`syntheses/${id}/result`]: /^(?=.*"0\.55")(?=.*image\/png;base64)/ } };
}

/** A member has left, the form asks for an addition, and the inclusions are checked again. */
async function changedCourse(daemon: Daemon): Promise<Stored> {
  const chain = await Chain.ready(daemon, 2);
  const { review, ada, ben, fullText } = chain;
  const [finished, begun] = review.studies as [string, string];
  for (const study of review.studies) await chain.include(study);
  await chain.extract(ben, finished, 'complete');
  await chain.extract(ada, finished, 'complete');
  await chain.extract(ada, begun, 'save');
  await operate(review, `members/${ada.id}/release`, {});
  await askForAdditions(review);
  const profile = `profiles/${fullText.profile}`;
  const { version, definition } = await get(review, profile);
  await post(review, `${profile}/draft`, { baseVersion: version, definition: { ...definition, criteria: 'Adults' } });
  const policy = { completed: 'keepCounted', recheck: { decision: 'include' } };
  await post(review, `${profile}/publications`, { baseVersion: (await get(review, profile)).version, policy });
  await idle(review);
  const reads = {
    operations: /"keptForms":1/,
    [`forms/${review.form}`]: /"askAdditions":true/,
    [profile]: /"recheck"/,
    [`studies/${finished}/${profile}`]: /"finalResult":"Pending"/,
  };
  return { review, reads };
}

/**
 * The release has no numbers needed to treat, and it repeats the outcome Death as its event. Those footnotes move the
 * later letters, so marks become positions.
 */
function withoutNumbersNeeded({ rows, footnotes }: Schemas['GradeTableView']) {
  const kept = footnotes
    .filter(({ text }) => !/number needed to treat|^The numbers are for the event \(death\)/.test(text))
    .map(({ mark }) => mark);
  const cellOf = ({ lines, marks }: Schemas['GradeCell']) => ({
    lines: lines.filter((line) => !line.startsWith('NNT')),
    marks: marks.map((mark) => kept.indexOf(mark)).filter((at) => at >= 0),
  });
  return { rows: rows.map((row) => ({ ...row, cells: row.cells.map(cellOf) })), footnotes: kept.length };
}

/** Drops the sentences, headings and plots that this build words differently. Their numbers are members too. */
function withoutWords(responses: object): object {
  return JSON.parse(JSON.stringify(responses), (name, value) => {
    if (['methods', 'forestSvg', 'statement'].includes(name)) return undefined;
    // Releases inferred these from when work began.
    if (['analysesEnteredLate', 'modelChosenLate', 'undoneSettings', 'questionIsBinding'].includes(name))
      return undefined;
    if (name === 'cautions' && typeof value === 'string') return value.replace('the total is', 'the estimate is');
    if (name === 'counts' && value?.sentence)
      return { ...value, sentence: value.sentence.match(/\d+/g), note: value.note?.match(/\d+/g) };
    // This build adds a caution to a prediction interval from few studies.
    if (name === 'facts') return value.filter((fact: string) => !fact.startsWith('With fewer than five studies'));
    if (value?.footnotes) return { ...value, title: '', columns: [], legend: '', ...withoutNumbersNeeded(value) };
    return value?.rating && value.cells ? { ...value, cells: value.cells.slice(0, -1) } : value;
  });
}

/** Verifies the project, and returns the responses by path. */
async function readAll({ review, reads }: Stored): Promise<object> {
  const responses: Record<string, unknown> = { verification: await verified(review) };
  for (const [path, pattern] of Object.entries(reads)) {
    const { status, text, json } = await review.admin.get(`${review.path}/${path}`);
    assert.equal(status, 200, `${path}: ${text}`);
    assert.match(text, pattern);
    responses[path] = json ? JSON.parse(text, (name, value) => (name === 'asOf' ? undefined : value)) : text;
  }
  return responses;
}

testUpgrade(
  'events, appraisals, roles, syntheses and rechecks read the same, also from a dump and after going back',
  { from: since('0.7.0'), timeout: 180_000 },
  async ({ daemon, release }) => {
    const released = daemon.released;
    const projects: (Stored & { expected: object })[] = [];
    for (const create of [
      appraisedTrials,
      convertedMedians,
      importedProportions,
      countedStudies,
      themedStatements,
      outsideNetwork,
      changedCourse,
    ]) {
      const stored = await create(daemon);
      projects.push({ ...stored, expected: await readAll(stored) });
    }
    async function assertSame(when: string, isRelease = false): Promise<void> {
      const compared = isRelease ? (responses: object) => responses : withoutWords;
      for (const project of projects)
        assertContains(compared(await readAll(project)), compared(project.expected), when);
    }
    const dumpAll = () => projects.map(({ review }) => dump(review));
    function loadAll(files: string[]): void {
      for (const { review } of projects) deleteProject(review);
      for (const file of files) load(daemon, file, 0, '--keep-members');
    }
    const oldDumps = dumpAll();

    await upgrade(daemon);
    await assertSame('upgraded');
    loadAll(oldDumps);
    await assertSame('loaded');

    if (!compatible.includes(release)) return;
    const newDumps = dumpAll();
    await replace(daemon, released);
    await assertSame('gone back', true);
    loadAll(newDumps);
    await assertSame('loaded by the release', true);
  },
);
