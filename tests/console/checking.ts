// A study that Ada has extracted, and that Ben is to check.
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import type { Caller, Schemas } from '../http/support/caller.js';
import { askForChecks } from '../http/support/checking.js';
import type { Daemon } from '../http/support/daemon.js';
import { upload } from '../http/support/full_texts.js';
import { flatten } from '../http/support/results.js';
import { Review } from '../http/support/review.js';
import { body } from '../http/support/screening.js';
import { OUTCOMES } from './templates.js';

type Answers = NonNullable<Schemas['SaveRequest']['answers']>;
export type Quoted = Omit<Schemas['QuoteInput'], 'sha256'>;

const LISTED = [
  { id: 'acq', label: 'Asthma control', outcome: { type: 'meanSd', direction: 'lower' } },
  { id: 'attacks', label: 'Exacerbations', outcome: { type: 'events', direction: 'lower' } },
  {
    id: 'admissions',
    label: 'Hospital admissions',
    outcome: { type: 'events', direction: 'lower', times: ['6 months'] },
  },
] as const;

export const formWith = (outcomes: readonly object[], questions: Schemas['QuestionInput'][]) =>
  [
    ...OUTCOMES.definition.questions.map((each) =>
      each.id === 'listed' ? { ...each, options: [...outcomes, ...each.options!] } : each,
    ),
    ...questions,
  ] as Schemas['QuestionInput'][];

export const QUESTIONS = formWith(LISTED, [
  { id: 'sites', label: 'Pharmacies', kind: 'integer' },
  { id: 'funding', label: 'Funding', kind: 'text' },
  { id: 'age', label: 'Mean age', kind: 'decimal' },
  { id: 'registration', label: 'Registration', kind: 'text' },
]);

const at = (page: number, y: number, text: string, x = 5200): Quoted => ({
  page,
  text,
  rectangles: [{ x, y, width: 1100, height: 160 }],
});

/** By the quoted value. */
const QUOTES: Record<string, Quoted> = {
  42: at(1, 5000, '24 pharmacies'),
  '1.22': at(2, 2600, '1.22 (0.84)'),
  '1.51': at(2, 2600, '1.51 (0.90)', 7200),
  26: at(2, 2900, '26 (17.7%)'),
  156: at(2, 2300, '(n = 156)'),
  38: at(2, 2900, '38 (26.4%)', 7200),
  Charity: at(2, 7000, 'funded by a charity'),
};

/** With `repeatsAttacks`, the admissions have the numbers of the exacerbations. */
export function asthmaAnswers({ repeatsAttacks = false } = {}): Answers {
  const arms = ['Action plan', 'Usual care'].map((arm, index) => ({ $id: randomUUID(), arm, control: index === 1 }));
  const table = ({ id, label, outcome }: (typeof LISTED)[number], rows: object[]) => {
    const instances = rows.map((row, index) => ({ result: 'Result', resultArm: [arms[index]!.$id], ...row }));
    return {
      outcome: label,
      listed: id,
      format: outcome.type,
      time: { instances: [{ time: '6 months', result: { instances } }] },
    };
  };
  const attacks = [
    { events: 26, participants: 156 },
    { events: 38, participants: 144 },
  ];
  const outcomes = [
    table(LISTED[0], [
      { mean: '1.22', sd: '0.84', participants: 156 },
      { mean: '1.51', sd: '0.90', participants: 155 },
    ]),
    table(LISTED[1], attacks),
    ...(repeatsAttacks ? [table(LISTED[2], attacks)] : []),
  ];
  const study = { design: 'parallel', sites: 42, funding: 'Charity', age: '47.3' };
  return flatten({ ...study, arm: { instances: arms }, outcome: { instances: outcomes } });
}

/** A review that asks for checks, with Ada, who extracts, and Ben, who checks. */
export async function checkingTeam(daemon: Daemon, questions = QUESTIONS) {
  const review = await Review.create(daemon);
  await review.addForm({ target: 1 }, questions);
  await askForChecks(review);
  const [ada, ben] = [await review.member('reviewer'), await review.member('reviewer', 'reconciler')];
  await body(ada.ask('PUT', '/v1/me', { body: { name: 'Ada' } }));
  await body(ben.ask('PUT', '/v1/me', { body: { name: 'Ben' } }));
  return { review, ada, ben };
}

type Extraction = { pdf?: string; answers?: Answers; quotes?: Partial<Record<string, Quoted>>; title?: string };

/** Adds a study that `person` has extracted, and returns the address of its comparison. Without a PDF it has no quotes. */
export async function addExtracted(
  review: Review,
  person: Caller,
  { pdf, answers = asthmaAnswers(), quotes = QUOTES, title }: Extraction,
) {
  const usual = 'A pharmacist-led action plan for adults with poorly controlled asthma: a randomised trial';
  await review.addStudies([{ title: title ?? usual, authors: 'Morwick', year: 2022 }]);
  const study = review.studies.at(-1)!;
  const file = pdf && (await body(upload(review, review.admin, study, readFileSync(pdf), 'name=paper.pdf')));
  const quoted = answers.map((answer) => {
    const quote = file && quotes[String(answer.value)];
    return { ...answer, ...(quote && { quotes: [{ ...quote, sha256: file.sha256 }] }) };
  });
  await body(person.post(`${review.session(study)}/complete`, review.body({}, { answers: quoted })));
  return `/projects/${review.project}/reconcile/${review.stage}/${study}`;
}

export const currentLine = (page: Page) => page.locator('.check.current');

/** Presses a key once the line's page is drawn and can have been seen, and waits until another line is the current one. */
export async function pressOn(page: Page, key: '1' | 'n'): Promise<string> {
  const line = await page.locator('.check.current[aria-busy=false]').elementHandle();
  const name = (await line!.getAttribute('aria-label'))!;
  await page.evaluate('new Promise((resolve) => setTimeout(resolve, 130))');
  await page.keyboard.press(key);
  await line!.waitForElementState('hidden');
  return name;
}

/** Confirms lines until the one with this name is the current one, or none is left. Returns their names. */
export async function confirmUpTo(page: Page, name?: string): Promise<string[]> {
  const names: string[] = [];
  while ((await currentLine(page).count()) > 0 && (await currentLine(page).getAttribute('aria-label')) !== name)
    names.push(await pressOn(page, '1'));
  return names;
}

/** Presses O, and waits for the first field. */
export async function startCorrecting(page: Page): Promise<void> {
  await page.locator('.check.current[aria-busy=false]').waitFor();
  await page.evaluate('new Promise((resolve) => setTimeout(resolve, 130))');
  await page.keyboard.press('o');
  await page.locator('.check-editor :focus').waitFor();
}

export const correctionIsSaved = (page: Page) =>
  page.locator('.check-editor, .check.current:has-text("Saving the correction")').waitFor({ state: 'detached' });
