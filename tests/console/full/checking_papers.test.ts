// Three published trials, each extracted with a planted error, and checked by keyboard alone.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { taskPath } from '../../http/support/gold.js';
import { manuscriptOf, textOf } from '../../http/support/manuscript.js';
import { flatten } from '../../http/support/results.js';
import { body } from '../../http/support/screening.js';
import { audit, sees } from '../browser.js';
import {
  addExtracted,
  checkingTeam,
  correctionIsSaved,
  currentLine,
  formWith,
  pressOn,
  startCorrecting,
  type Quoted,
} from '../checking.js';
import { daemon, open, setUpStories, story } from '../stories.js';

setUpStories();

const papers = join(process.env['EVIDENCED_TEST_DATA'] ?? '', 'papers');
const QUESTIONS = formWith(
  [{ id: 'primary', label: 'Primary outcome', outcome: { type: 'events', direction: 'lower' } }],
  [
    { id: 'age', label: 'Mean age', kind: 'decimal' },
    { id: 'funding', label: 'Funding', kind: 'text' },
  ],
);

const cell = (page: number, text: string, x: number, right: number, y: number): Quoted => ({
  page,
  text,
  rectangles: [{ x, y: y - 60, width: right - x, height: 120 }],
});

/** The quoted cells are the papers'. `typed` is what Ada entered, and `fixes` what Ben types, by the line's name. */
const TRIALS = [
  {
    file: 'inzucchi-2020.pdf',
    typed: { age: '62.5', events: 127, participants: 4687, funding: 'Industry' },
    quotes: { '62.5': cell(4, '62.5 ± 9.3', 4227, 4918, 2005), 127: cell(5, '172/4687 (3.7)', 2383, 3066, 4861) },
    fixes: { 'Primary outcome, Treatment': '172' },
    final: ['62.5', 172, 'Industry'],
  },
  {
    file: 'lee-2021.pdf',
    typed: { age: '69.2', events: 34, participants: 52, funding: 'Industry' },
    quotes: { '69.2': cell(4, '68.2 (11.7)', 6294, 6859, 1352), 34: cell(4, '34 (65.4)', 6294, 6759, 1516) },
    fixes: { 'Mean age': '68.2' },
    final: ['68.2', 34, 'Industry'],
  },
  {
    file: 'williams-2015.pdf',
    typed: { age: '61.4', events: 19, participants: 300 },
    quotes: { '61.4': cell(4, '61·4 (9·6)', 4325, 4779, 1902), 19: cell(6, '58 (19%)', 2234, 2647, 8644) },
    fixes: { 'Primary outcome, Treatment': '58', Funding: 'Charity' },
    final: ['61.4', 58, 'Charity'],
  },
];

function answersOf({ events, participants, ...study }: (typeof TRIALS)[number]['typed']) {
  const arm = { $id: randomUUID(), arm: 'Treatment', control: false };
  const result = { instances: [{ result: 'Result', resultArm: [arm.$id], events, participants }] };
  const time = { instances: [{ time: 'Not specified', result }] };
  const outcome = { instances: [{ outcome: 'Primary outcome', listed: 'primary', format: 'events', time }] };
  return flatten({ design: 'parallel', ...(study as { age: string }), arm: { instances: [arm] }, outcome });
}

if (!existsSync(papers)) test('three real papers are checked', { skip: 'EVIDENCED_TEST_DATA has no papers' }, () => {});
else
  story('three real papers are checked by keyboard, one after the other', async () => {
    const { review, ada, ben } = await checkingTeam(daemon, QUESTIONS);
    const paths: string[] = [];
    for (const { file, typed, quotes } of TRIALS) {
      const extraction = { title: file, pdf: join(papers, file), answers: answersOf(typed), quotes };
      paths.push(await addExtracted(review, ada, extraction));
    }
    const page = await open(ben, paths[0]!);
    for (let left = TRIALS.length; left > 0; left--) {
      await currentLine(page).waitFor();
      const { file, fixes } = TRIALS[paths.findIndex((path) => page.url().endsWith(path))]!;
      while ((await currentLine(page).count()) > 0) {
        const name = (await currentLine(page).getAttribute('aria-label'))!;
        const fix = (fixes as Partial<Record<string, string>>)[name];
        if (await page.locator('.check.current mark').count())
          await page.locator('.quote-rule:not([hidden])').waitFor({ state: 'attached' });
        if (fix && file === TRIALS[0]!.file) await audit(page, 'checking-real');
        if (fix) await startCorrecting(page).then(() => page.keyboard.type(`${fix}\n`));
        await (fix ? correctionIsSaved(page) : pressOn(page, '1'));
      }
      const finalised = page.url();
      await page.locator('.toolbar .primary:focus').waitFor();
      await page.keyboard.press('Enter');
      await sees(page, 'Give a reason for the correction');
      await page.keyboard.press('Enter');
      await page.waitForURL(({ href }) => href !== finalised);
    }
    for (const [at, { final }] of TRIALS.entries()) {
      const { answers } = await body(ben.get(`${taskPath(review, review.studies[at])}/gold`));
      const valueOf = (id: string) => answers.find(({ question }: { question: string }) => question === id).value;
      assert.deepEqual(['age', 'events', 'funding'].map(valueOf), final);
    }
    assert.match(
      textOf(await manuscriptOf(review), 'collection'),
      /^One reviewer extracted the data, and another checked .* \(3 studies\)/,
    );
  });
