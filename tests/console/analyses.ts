// Invented trials with final answers, for the Analyses page.
import { createHash, randomUUID } from 'node:crypto';
import type { Page } from 'playwright-core';
import { OUTCOMES } from './templates.js';
import type { Schemas } from '../http/support/caller.js';
import { upload } from '../http/support/full_texts.js';
import { approve } from '../http/support/gold.js';
import { flatten, type Tree } from '../http/support/results.js';
import { Review } from '../http/support/review.js';
import { body } from '../http/support/screening.js';
import { daemon, open } from './stories.js';
import { LAPTOP } from './tables.js';

export type Trial = {
  /** Each arm's mean. The last is the control. */
  arms?: Record<string, number>;
  n?: number;
  time?: string;
  outcome?: Tree;
  /** Reported mean differences by subgroup, instead of means. */
  estimates?: Record<string, number>;
  /** Each arm's numbers in this format, instead of means. */
  format?: string;
  rows?: Tree[];
  study?: Tree;
  /** By the quoted value. */
  quotes?: Record<string, Schemas['QuoteInput']>;
};

function answersOf({
  arms = { Ibuprofen: 30, Placebo: 40 },
  n = 50,
  time = '6 weeks',
  outcome,
  estimates,
  study,
  quotes,
  ...given
}: Trial) {
  const named = Object.keys(arms).map((arm, at, all) => ({ $id: randomUUID(), arm, control: at === all.length - 1 }));
  const rows: Tree[] = estimates
    ? Object.entries(estimates).map(([subgroup, value]) => ({
        subgroup,
        estimate: String(value),
        se: '2',
        treatmentArm: [named[0]!.$id],
        controlArm: [named[1]!.$id],
      }))
    : named.map(({ $id, arm }, at) => ({
        resultArm: [$id],
        ...(given.rows?.[at] ?? { mean: String(arms[arm]), sd: '15', participants: n }),
      }));
  const format: Tree = estimates ? { format: 'estimate', estimateType: 'MD' } : { format: given.format ?? 'meanSd' };
  const times = { instances: [{ time, result: { instances: rows.map((row) => ({ result: 'Result', ...row })) } }] };
  const reported = {
    outcome: 'Pain',
    ...format,
    ...(outcome ?? { scale: 'mm', listed: 'other', direction: 'lower' }),
    time: times,
  };
  return flatten({ design: 'parallel', arm: { instances: named }, outcome: { instances: [reported] }, ...study }).map(
    (answer) => ({ ...answer, ...(quotes?.[String(answer.value)] && { quotes: [quotes[String(answer.value)]!] }) }),
  );
}

/** Ada leads and extracts, alone or with a second reviewer. Her page shows her work. */
export async function analysedReview({
  target = 1,
  consensus = true,
  template = OUTCOMES.definition.questions,
  questions = [] as Schemas['QuestionInput'][],
} = {}) {
  const review = await Review.create(daemon, 'Ibuprofen for knee pain'),
    ada = await review.member('reviewer', 'admin');
  const team = target === 1 ? [ada] : [ada, await review.member('reviewer')];
  await review.addForm({ target }, [...template, ...questions]);
  if (consensus) await body(ada.post(`${review.path}/forms/${review.form}/consensus`, { consensus }));
  const page = await open(ada, `/projects/${review.project}/work`);
  await page.setViewportSize(LAPTOP);

  /** By first author. Their answers are approved in bulk. */
  async function add(trials: Record<string, Trial>) {
    for (const [authors, trial] of Object.entries(trials)) {
      await review.addStudies([
        { title: `Ibuprofen for knee pain: trial ${review.studies.length + 1}`, authors, year: 2020 },
      ]);
      for (const person of team)
        await body(
          person.post(
            `${review.session(review.studies.at(-1))}/complete`,
            review.body({}, { answers: answersOf(trial) }),
          ),
        );
    }
    await approve(review);
  }

  /** A trial whose PDF reports each arm on a page of its own, after the first. Its 23 was extracted as 32. */
  async function addMisread(author: string) {
    const texts = [
      'A randomised trial',
      'Mean pain was 23 mm (SD 15) with ibuprofen.',
      'Mean pain was 40 mm (SD 15) with placebo.',
    ];
    const printer = await page.context().newPage();
    await printer.setContent(
      `<body style="margin: 0">${texts.map((text) => `<div style="padding: 80px 56px; font: 16px/20px serif; break-after: page">${text}</div>`).join('')}`,
    );
    const pdf = await printer.pdf({ format: 'A5' }),
      sha256 = createHash('sha256').update(pdf).digest('hex');
    await printer.close();
    const quote = (at: number) => ({
      sha256,
      page: at,
      text: texts[at - 1]!,
      rectangles: [{ x: 980, y: 1000, width: 5600, height: 260 }],
    });
    await add({ [author]: { arms: { 'Ibuprofen 400 mg': 32, Placebo: 40 }, quotes: { 32: quote(2), 40: quote(3) } } });
    await body(upload(review, ada, review.studies.at(-1)!, pdf, 'name=paper.pdf'));
  }

  const stored = (): Promise<Schemas['AnalysisList']> => body(ada.get(`${review.path}/analyses`));
  return { review, page, add, addMisread, stored };
}

export const plotRow = (page: Page, name: string, effect = '') =>
  page
    .locator('.plot')
    .getByRole('link', { name })
    .filter({ has: page.locator('[data-part=effect]', { hasText: new RegExp(`^\\s*${effect}`) }) });
export const pooled = (page: Page, text: string | RegExp) => page.locator('.pooled', { hasText: text }).waitFor();
