// Imports a file of tests/fixtures/sheets as a person would, and compares the project with the file's right values.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { Caller, type Schemas } from './caller.js';
import { parseCsv } from './csv.js';
import type { Daemon } from './daemon.js';
import { importFile } from './revman.js';
import { body } from './screening.js';

type Total = [estimate: number, lower: number, upper: number];
type Imported = Awaited<ReturnType<typeof importFile>>;
export type Answers = Record<string, string>;

interface Expected {
  why: string;
  totals: Total[];
  /** Further totals are allowed. */
  others?: boolean;
  eitherSign?: boolean;
  studies?: number;
  /** Parts of the analyses' names. */
  named?: string[];
  /** A pattern that no plot may have. */
  unnamed?: string;
  /** By study, a pattern of its overall risk of bias. */
  bias?: Record<string, string>;
  /** She accepts every proposal. */
  trusting?: boolean;
  /** Corrections that the person makes unasked. */
  answers?: Answers;
  /** The report of an imported study, as a later search finds it. */
  paper?: [title: string, authors: string, year: number];
}

const FOLDER = 'tests/fixtures/sheets';
export const EXPECTED: Record<string, Expected> = JSON.parse(readFileSync(`${FOLDER}/expected.json`, 'utf8'));

export const contentOf = (name: string) => readFileSync(`${FOLDER}/${name}`);

/** A CSV file in which these headings say nothing. */
export function withoutHeadings(name: string, headings: string[]): string {
  const [first, ...rows] = contentOf(name).toString().split('\n');
  const names = parseCsv(first!)[0]!;
  for (const heading of headings) assert.ok(names.includes(heading), `${name} has no column ${heading}`);
  const renamed = names.map((each, at) => (headings.includes(each) ? `Zq${'abcdefghijklmnop'[at]}` : each));
  return [renamed.join(','), ...rows].join('\n');
}

export type Report = Schemas['ProjectImportReport'];
type Question = Report['questions'][number];
const listOf = (answers: Answers) => Object.entries(answers).map(([id, value]) => ({ id, value }));

/** With the file's recipes and answers in a line before it. */
export function previewOf(daemon: Daemon, content: string | Uint8Array, line: object): Promise<Report> {
  const text = Buffer.concat([Buffer.from(`${JSON.stringify(line)}\n`), Buffer.from(content)]);
  const file = { text, headers: { 'Content-Type': 'application/vnd.evidenced.import' } };
  return body(new Caller(daemon, 'evidenced:create-project').ask('POST', '/v1/project-imports/preview', file));
}

/** Answers only what is asked, by the question's id or its part before the colon. Lower is better unless told. */
async function answersTo(daemon: Daemon, content: string | Uint8Array, known: Answers, expected: Expected) {
  const given = { ...expected.answers };
  const knows: Answers = { direction: 'lower', recipes: 'confirm', baselines: 'final', ...known };
  for (;;) {
    const report = await previewOf(daemon, content, { answers: listOf(given) });
    const open = report.questions.filter((question) => question.open);
    if (open.length === 0) return { given, report };
    const answerTo = ({ id, proposal }: Question) =>
      knows[id] ?? knows[id.split(':')[0]!] ?? (expected.trusting ? proposal : undefined);
    const isAnswerable = (question: Question) => !(question.id in given) && answerTo(question) !== undefined;
    const answerable = open.filter(isAnswerable);
    // Asked about the columns in which rows differ, she first corrects those that are more than a description.
    const differing = open.find(({ id }) => id.startsWith('differences'));
    if (differing) {
      const listed = new Set(report.differences?.map(({ questionId }) => questionId));
      const corrected = report.questions.filter((each) => listed.has(each.id) && isAnswerable(each));
      for (const question of corrected) given[question.id] = answerTo(question)!;
      if (corrected.length === 0 && answerable.every((each) => each === differing)) given[differing.id] = 'describe';
      for (const question of answerable) if (question !== differing) given[question.id] = answerTo(question)!;
      continue;
    }
    assert.ok(answerable.length > 0, `no answer to: ${open.map(({ id, text }) => `${id} (${text})`).join(', ')}`);
    for (const question of answerable) given[question.id] = answerTo(question)!;
  }
}

/** The file, with nonsense above each column that a recipe names. */
function withNonsense(content: string | Uint8Array, { tables, recipes, recipeResults }: Report): string | Uint8Array {
  const cells = recipes!.flatMap((recipe, at) => {
    const { firstRow, rows } = tables[recipeResults![at]!.table]!;
    const letters = JSON.stringify([recipe.slots, recipe.arms]).matchAll(/(?<!"text":)"([A-Z])"/g);
    const headings = rows!.filter(({ number, cells }) => number < firstRow! && cells.filter(Boolean).length > 1);
    return [...letters].flatMap(([, letter]) => {
      const column = letter!.charCodeAt(0) - 'A'.charCodeAt(0);
      return headings.map(({ number, cells }) => ({ row: number - 1, column, text: cells[column] ?? '' }));
    });
  });
  const nonsense = (column: number) => `Zq${String.fromCharCode('a'.charCodeAt(0) + column)}`;
  assert.ok(cells.length > 0);
  const bytes = Buffer.from(content);
  if (bytes.toString('latin1', 0, 2) !== 'PK') {
    const delimiter = bytes.toString().split('\n')[0]!.includes(';') ? ';' : ',';
    const lines = bytes.toString().split('\n');
    for (const { row, column } of cells) {
      const names = delimiter === ';' ? lines[row]!.split(';') : parseCsv(lines[row]!)[0]!;
      names[column] = nonsense(column);
      lines[row] = names.map((name) => (name.includes(',') ? `"${name}"` : name)).join(delimiter);
    }
    return lines.join('\n');
  }
  const entries = unzipSync(bytes);
  for (const [path, entry] of Object.entries(entries))
    entries[path] = strToU8(
      cells.reduce(
        (xml, { text, column }) => xml.replaceAll(`>${text}</t>`, `>${nonsense(column)}</t>`),
        strFromU8(entry),
      ),
    );
  return zipSync(entries);
}

async function checkRecipes(daemon: Daemon, content: string | Uint8Array, report: Report) {
  const resultsOf = ({ ready, counts, analyses }: Report) => ({ ready, results: counts.results, analyses });
  // A column that the headings knew to be redundant, such as the template's `resultArm`, is a description to a recipe.
  const answers = [...(report.recipeAnswers ?? []), { id: 'differences', value: 'describe' }];
  const line = { recipes: report.recipes, answers };
  const again = await previewOf(daemon, content, line);
  assert.deepEqual(
    again.questions.filter(({ open }) => open),
    [],
  );
  assert.deepEqual(resultsOf(again), resultsOf(report));
  const blind = await previewOf(daemon, withNonsense(content, report), {
    ...line,
    answers: [...answers, { id: 'changed', value: 'right' }],
  });
  assert.ok(blind.tables.some(({ columns }) => columns.some(({ heading }) => heading.startsWith('Zq'))));
  assert.deepEqual(resultsOf(blind), resultsOf(report));
}

const isNear = (found: Total, right: Total) => found.every((number, at) => Math.abs(number - right[at]!) < 5e-4);
const mirrored = ([estimate, lower, upper]: Total): Total => [-estimate, -upper, -lower];

async function checkAnalyses({ get, results }: Imported, expected: Expected) {
  const all = await results();
  const found = all.flatMap(({ pooled }) =>
    pooled ? [[pooled.estimate, pooled.interval.lower, pooled.interval.upper].map(Number) as Total] : [],
  );
  for (const right of expected.totals) {
    const isFound = found.some(
      (total) => isNear(total, right) || (expected.eitherSign && isNear(mirrored(total), right)),
    );
    assert.ok(isFound, `${JSON.stringify(right)} is not among ${JSON.stringify(found)}`);
  }
  if (!expected.others) assert.equal(found.length, expected.totals.length, JSON.stringify(found));
  const analyses = JSON.stringify((await get('/analyses')).items);
  for (const name of expected.named ?? []) assert.ok(analyses.includes(name), `no analysis of ${name}`);
  if (expected.unnamed)
    assert.doesNotMatch(analyses + JSON.stringify(all.map(({ studies }) => studies)), RegExp(expected.unnamed));
}

async function checkBias({ results }: Imported, bias: Record<string, string>) {
  const { rows } = (await results())[0]!;
  for (const [study, pattern] of Object.entries(bias))
    assert.match(rows.find(({ label }) => label === study)?.riskOfBias ?? '', RegExp(`^${pattern}$`), study);
}

async function checkPaper({ review, get }: Imported, [title, authors, year]: NonNullable<Expected['paper']>) {
  const search = {
    text: `Title,Authors,Year\n"${title}","${authors}",${year}\n`,
    headers: { 'Content-Type': 'text/csv' },
  };
  const { counts } = await body(review.admin.finish(`${review.path}/imports`, search));
  await body(review.admin.finish(`${review.path}/duplicates/find`, { body: {} }));
  assert.equal(counts.matched + (await get('/duplicates')).items.length, 1, 'the paper is neither matched nor queued');
}

/** `known` is what the person would answer. A question that she cannot answer fails the test. */
export async function checkFile(daemon: Daemon, name: string, content: string | Uint8Array, known: Answers = {}) {
  const expected = EXPECTED[name]!;
  const { given, report } = await answersTo(daemon, content, known, expected);
  const imported = await importFile(daemon, content, given);
  if (report.kind === 'sheet') await checkRecipes(daemon, content, report);
  await checkAnalyses(imported, expected);
  if (expected.studies) assert.equal((await imported.get('/studies')).items.length, expected.studies);
  if (expected.bias) await checkBias(imported, expected.bias);
  if (expected.paper) await checkPaper(imported, expected.paper);
}
