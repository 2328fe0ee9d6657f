// A study whose results are extracted into outcome tables.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { OUTCOMES } from './templates.js';
import type { Caller, Schemas } from '../http/support/caller.js';
import { upload } from '../http/support/full_texts.js';
import { cells, exported } from '../http/support/results.js';
import { Review } from '../http/support/review.js';
import { body } from '../http/support/screening.js';
import { click, question, sees, textbox } from './browser.js';
import { daemon, open } from './stories.js';

export const LAPTOP = { width: 1366, height: 768 };

/** The outcomes template with the lead's list. */
export const listing = (outcomes: Record<string, Schemas['QuestionOption']['outcome']>) =>
  OUTCOMES.definition.questions.map((asked) =>
    asked.measures !== 'listedOutcome'
      ? asked
      : {
          ...asked,
          options: [
            ...Object.entries(outcomes).map(([label, outcome], at) => ({ id: `o${at}`, label, outcome })),
            ...asked.options!,
          ],
        },
  );

/** Ada extracts and reconciles, and Ben extracts. */
export async function trial(questions: Schemas['QuestionInput'][], pdf?: string) {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer', 'reconciler'),
    ben = await review.member('reviewer');
  await review.addForm({ target: 2 }, questions);
  await review.addStudies([{ title: 'Aspirin for knee pain: a randomised trial', authors: 'Abbott', year: 2020 }]);
  await body(review.admin.post(`${review.path}/forms/${review.form}/consensus`, { consensus: true }));
  if (pdf) await body(upload(review, ada, review.studies[0]!, readFileSync(pdf), 'name=paper.pdf'));
  async function show(person: Caller, what: 'extract' | 'reconcile' | 'studies') {
    const page = await open(
      person,
      `/projects/${review.project}/${what}/${what === 'studies' ? '' : `${review.stage}/`}${review.studies[0]}`,
    );
    await page.setViewportSize(LAPTOP);
    return page;
  }
  const effects = async (...columns: string[]) => cells(await exported(review, 'effects.csv'), ...columns).sort();
  return { review, ada, ben, show, effects };
}

export const cell = (page: Page, name: string) => question(page, name).getByRole('textbox');
export const numbers = (page: Page, outcome: string) =>
  page
    .getByRole('table', { name: outcome })
    .locator('.number input')
    .evaluateAll((boxes) => boxes.map((box: any) => box.value).join('|'));

/** The console leaves the form once the server has accepted it. */
export async function submit(page: Page, name: 'Complete' | 'Finalise'): Promise<void> {
  await click(page, name);
  await sees(page, name === 'Complete' ? 'Nothing to review' : 'No extractions are waiting');
}

export async function paste(box: Locator, text: string): Promise<void> {
  await box.page().context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await box.evaluate((_, copied) => navigator.clipboard.writeText(copied), text);
  await box.press('Control+v');
}

/** The last is the control. */
export async function nameArms(page: Page, ...arms: string[]): Promise<void> {
  await textbox(page, 'Add an arm').pressSequentially(arms.join('\n'));
  await question(page, `${arms.at(-1)}: Is this the control arm?`)
    .getByRole('checkbox')
    .check();
}

/** Counts, in the page, each click and each field typed into. Returns what reads the count. */
export async function countActions(page: Page): Promise<() => Promise<number>> {
  const counter = await page.evaluateHandle(() => {
    const state = { count: 0, last: null as unknown };
    for (const type of ['pointerdown', 'input', 'paste'])
      addEventListener(
        type,
        ({ target }) => {
          if (type === 'pointerdown' || target !== state.last) state.count++;
          state.last = target;
        },
        true,
      );
    return state;
  });
  return () => counter.evaluate(({ count }) => count);
}
