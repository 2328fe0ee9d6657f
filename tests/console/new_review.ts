// A review that is made on the New project page.
import type { Page } from 'playwright-core';
import type { Caller, Schemas } from '../http/support/caller.js';
import { Review } from '../http/support/review.js';
import { body } from '../http/support/screening.js';
import { click, leadTeam, question, visit } from './browser.js';
import { unfoldExports } from './exports.js';
import { daemon, open } from './stories.js';

/** A team, whose other settings `choose` may change. Ben and Cleo review three studies, and have included Abbott and Baker. */
export async function startedReview(choose?: (page: Page) => Promise<unknown>) {
  const review = await Review.create(daemon),
    lead = await open(review.admin, '/new');
  await lead.getByLabel('Title of the review').fill('Aspirin');
  await lead.getByLabel('Your name').fill('Ada');
  await leadTeam(lead);
  await choose?.(lead);
  await click(lead, 'Create project');
  await lead.waitForURL(/projects\//);
  Object.assign(review, { project: /projects\/([\w-]+)/.exec(lead.url())![1] });
  const stages: Schemas['StageView'][] = (await body(review.admin.get(`${review.path}/stages`))).items;
  const named = (name: string) => stages.find((stage) => stage.name === name)!;
  const abstracts = named('Title and abstract'),
    fullTexts = named('Full text'),
    extraction = named('Data extraction');
  Object.assign(review, { stage: extraction.id, form: extraction.formId });
  const ben = await review.member('reviewer'),
    cleo = await review.member('reviewer');
  await review.addStudies(
    ['Abbott', 'Baker', 'Chen'].map((authors) => ({ title: `The trial of ${authors}`, authors, year: 2020 })),
  );
  async function include(stage: Schemas['StageView'], study: string) {
    for (const person of [ben, cleo])
      await body(
        person.post(`${review.path}/stages/${stage.id}/studies/${study}/decision`, {
          profileVersion: 1,
          decision: 'include',
        }),
      );
  }
  for (const stage of [abstracts, fullTexts])
    for (const study of review.studies.slice(0, 2)) await include(stage, study);
  await lead.reload(); // It may have shown the review while that was still empty.
  const show = (person: Caller, ...path: string[]) => open(person, `/projects/${review.project}/${path.join('/')}`);
  return { review, lead, ben, cleo, abstracts, fullTexts, include, show };
}

export const ROB_LOW = Object.fromEntries(
  ['randomisation', 'deviations', 'missing', 'measurement', 'reporting', 'overall'].map((id) => [`rob.${id}`, 'low']),
);

export async function judgeAll(page: Page, outcome: string, label: string): Promise<void> {
  await question(page, 'Outcome to judge').getByRole('button', { name: outcome }).click();
  await question(page, `${outcome}: risk of bias`).waitFor();
  for (const box of await question(page, `${outcome}: risk of bias`)
    .getByRole('radio', { name: label, exact: true })
    .all())
    await box.check();
}

/** The rows of the open analysis, a line each. */
export async function analysisRows(page: Page): Promise<string> {
  await click(page, 'Table');
  await page.getByRole('table').waitFor();
  return (await page.getByRole('row').allTextContents()).join('\n');
}

/** The SVG of the traffic-light figure on the Exports page. */
export async function biasFigure(page: Page): Promise<string> {
  await visit(page, 'Exports');
  await unfoldExports(page);
  return page
    .getByAltText('Risk of bias')
    .first()
    .evaluate((image: HTMLImageElement) => image.decode().then(() => decodeURIComponent(image.src)));
}
