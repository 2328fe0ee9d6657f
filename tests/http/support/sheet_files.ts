// Imports a file of tests/fixtures/sheets as a person would, and compares the project with the file's right values.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { Caller } from './caller.js';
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

/** Answers only what is asked, by the question's id or its part before the colon. Lower is better unless told. */
async function answersTo(daemon: Daemon, text: string | Uint8Array, known: Answers, unasked: Answers) {
  const person = new Caller(daemon, 'evidenced:create-project');
  const file = { text, headers: { 'Content-Type': 'application/octet-stream' } };
  const given = { ...unasked };
  const knows: Answers = { direction: 'lower', ...known };
  for (;;) {
    const query = encodeURIComponent(JSON.stringify(Object.entries(given).map(([id, value]) => ({ id, value }))));
    const { questions } = await body(person.ask('POST', `/v1/project-imports/preview?answers=${query}`, file));
    const open: { id: string; text: string }[] = questions.filter((question: { open: boolean }) => question.open);
    if (open.length === 0) return given;
    const answerTo = (id: string) => knows[id] ?? knows[id.split(':')[0]!];
    const answerable = open.filter(({ id }) => !(id in given) && answerTo(id) !== undefined);
    assert.ok(answerable.length > 0, `no answer to: ${open.map(({ id, text }) => `${id} (${text})`).join(', ')}`);
    for (const { id } of answerable) given[id] = answerTo(id)!;
  }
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
  const imported = await importFile(daemon, content, await answersTo(daemon, content, known, expected.answers ?? {}));
  await checkAnalyses(imported, expected);
  if (expected.studies) assert.equal((await imported.get('/studies')).items.length, expected.studies);
  if (expected.bias) await checkBias(imported, expected.bias);
  if (expected.paper) await checkPaper(imported, expected.paper);
}
