// The lead in the console. She accepts whatever it suggests.
import type { Page } from 'playwright-core';
import { settled } from '../../http/support/publishing.js';
import { pooled } from '../analyses.js';
import { attach, card, click, passStartCard, question, sees, visit } from '../browser.js';
import { voteByKeys } from '../keyboard.js';
import { judgeAll } from '../new_review.js';
import { daemon, open } from '../stories.js';
import { cell, nameArms } from '../tables.js';
import { authorOf, DOUBTED, TITLE, TITLES, type Lead, type Untidy } from './untidy.js';

export function consoleLead(untidy: Untidy): Lead {
  let page: Page;

  /** Afresh, because her partner works meanwhile. */
  async function show(path: string): Promise<void> {
    await page.goto('about:blank');
    await page.goto(`${daemon.api}/app/#/projects/${untidy.review.project}/${path}`);
  }

  async function describeOutcome(number: number, name: string): Promise<void> {
    const outcome = question(page, `Outcome ${number}`);
    await outcome.getByRole('textbox', { name: 'Outcome', exact: true }).fill(name);
    await outcome.getByLabel('Usually reported as').selectOption('events');
    await outcome.getByLabel('Usual time points').fill('1 year');
    await outcome.getByLabel('This event is').selectOption({ label: 'Unwanted' });
  }

  return {
    async createReview() {
      page = await open(untidy.lead, '/new');
      await page.getByLabel('Title of the review').fill(TITLE);
      await page.getByLabel('Your name').fill('Ada');
      await describeOutcome(1, 'Death');
      await click(page, 'Create project');
      await page.waitForURL(/projects\//);
      await untidy.begin(/projects\/([\w-]+)/.exec(page.url())![1]!);
      untidy.firstQuestions = (await untidy.form()).questions;
    },
    async importSearch({ source, name, text }) {
      await show('import');
      await attach(page, name, text);
      await page.getByLabel('Source name').fill(source);
      await click(page, 'Check the file');
      await page.getByRole('button', { name: /^Import \d+ records?$/ }).click();
      await sees(page, /Merged \d/);
    },
    async screen(stage) {
      await show('overview');
      await click(card(page, stage), 'Screen studies');
      await passStartCard(page);
      for (let left = Object.keys(TITLES).length; left > 0; left--) {
        const title = await page.locator('article h2').innerText();
        await voteByKeys(page, stage === 'Title and abstract' && authorOf(title) === DOUBTED ? 'm' : 'i');
        await page.getByRole('heading', { name: title, exact: true }).waitFor({ state: 'detached' });
      }
      await sees(page, ', 0 are left');
    },
    async extract({ author, arm, deaths }) {
      await show(`extract/${untidy.review.stage}/${untidy.studies[author]}`);
      await sees(page, TITLES[author]!);
      await page.getByLabel('Parallel groups').check();
      await nameArms(page, arm, 'Placebo');
      await page.getByRole('checkbox', { name: 'Death' }).check();
      for (const [at, name] of [arm, 'Placebo'].entries()) {
        await cell(page, `Death, 1 year, ${name}: Events`).fill(String(deaths[at]));
        await cell(page, `Death, 1 year, ${name}: n`).fill('100');
      }
      await judgeAll(page, 'Death', 'Low');
      await click(page, 'Complete');
      // The console opens another study, because nobody extracts Evans.
      await page.waitForURL(({ hash }) => hash.includes('/extract/') && !hash.includes(untidy.studies[author]!));
    },
    async finalise() {
      await show('comparisons');
      await click(page, 'Finalise all that agree');
      await sees(page, 'Finalised 4 studies');
    },
    async link(extracted, original) {
      await show(`studies/${untidy.studies[original]}`);
      await click(page, 'Link a report');
      const dialog = page.getByRole('dialog');
      await dialog.getByRole('searchbox').fill(extracted);
      await click(dialog, 'Find');
      await dialog.getByRole('button', { name: 'Link', exact: true }).click();
      await click(page.getByRole('alertdialog'), 'Link the other way');
      await sees(card(page, 'Reports'), 'Main report');
    },
    async acceptFirstProposal() {
      await visit(page, 'Analyses');
      await click(page, 'Create the forest plot');
      await pooled(page, 'studies');
    },
    async addOutcome(name) {
      await show('protocol');
      await click(page, 'Edit the outcomes');
      await click(page, 'Add an outcome');
      await describeOutcome(2, name);
      await click(card(page, 'Outcomes'), 'Save');
      await sees(page, 'Edit the outcomes');
      await settled(untidy.review);
    },
  };
}
