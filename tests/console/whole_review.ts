// The steps of a review as docs/guide has them, from the search files to the export, in the browser alone.
// Every click in them is a double click.
import assert from 'node:assert/strict';
import { after, before, test, type TestContext } from 'node:test';
import type { Browser, Page } from 'playwright-core';
import { Daemon } from '../http/support/daemon.js';
import { ctl } from '../http/support/integrity.js';
import {
  attach,
  card,
  click,
  download,
  faults,
  funnelStep,
  launch,
  newProfile,
  question,
  sees,
  skip,
  textbox,
  visit,
  visitStage,
  passStartCard,
} from './browser.js';
import { doubleEveryClick } from './double_clicks.js';
import { fillCredentials } from './joining.js';
import { press, tabTo, typeInto, voteByKeys } from './keyboard.js';
import { unfoldExports } from './exports.js';
import { searches } from './searches.js';

const { included, disputed, studies, records } = searches;
export const ABSTRACTS = 'Title and abstract',
  FULL_TEXTS = 'Full text';
const FORM = 'Study results';
/** What the papers of the two included studies say. */
const PAPERS = [
  { participants: '648', arms: { Education: '19,4', 'Usual care': '17.1' }, country: 'Norway' },
  { participants: '582', arms: { Review: '21.5' }, country: 'Chile' },
];

let browser: Browser;
let clickOnceAgain: (() => void) | undefined;
type Look = (page: Page, name: string, pictureHeight?: number) => Promise<void>;
let look: Look;

/** Call it once in a file. `onPage` is called on each new page that the steps reach. */
export function setUpWholeReview(onPage: Look = async () => {}): void {
  before(async () => {
    if (skip) return;
    look = onPage;
    browser = await launch();
    clickOnceAgain = await doubleEveryClick(browser);
  });
  after(() => clickOnceAgain?.());
  after(() => browser?.close());
}

const shownTitle = (page: Page) => page.locator('article h2').innerText();
const paperOf = (title: string) => PAPERS[included.findIndex((start) => title.startsWith(start))];
const row = (page: Page, hasText: string) => page.getByRole('listitem').filter({ hasText });

/** The first sign-in link is the one that the installation prints. */
export async function startReview(t: TestContext, teamSize: string): Promise<Page> {
  const daemon = await Daemon.start({ 'console-directory': 'web/dist', 'sign-in-url': 'loopback' });
  t.after(() => daemon.done());
  const page = await newProfile(browser);
  await page.goto(ctl(['sign-in-link', '--control', daemon.control]).trim());
  await click(page, 'Sign in');
  await click(page, 'New project');
  await page.getByLabel('Title of the review').fill(searches.title);
  await page.getByLabel('Eligibility criteria').fill(searches.criteria);
  await page.getByLabel(teamSize).check();
  await page.getByLabel('Your name').fill('Ada');
  await look(page, 'new-project', 1020);
  await click(page, 'Create project');
  await sees(page, 'Import your search results');
  return page;
}

export async function invite(lead: Page): Promise<Page> {
  await click(lead, 'Invite your partner');
  const page = await newProfile(browser);
  await page.goto(await lead.getByLabel('Invitation link').inputValue());
  await look(lead, 'invitation');
  await page.getByLabel('Your name').fill('Ben');
  await fillCredentials(page, 'ben');
  await click(page, 'Join the project');
  await sees(page, 'Nothing waits for you');
  return page;
}

export async function importSearches(page: Page) {
  for (const [index, { source, name, text, records, present }] of searches.files.entries()) {
    await visit(page, 'Overview');
    await funnelStep(page, ABSTRACTS).waitFor();
    // The first file is chosen on the Overview.
    if (index > 0) await visit(page, 'Import');
    await (index > 0 ? page.getByLabel('Source name') : page.locator('.first-step')).waitFor();
    await attach(page, name, text);
    await page.getByLabel('Source name').fill(source);
    await click(page, 'Check the file');
    await sees(page, `Records${records}New studies${records - present}Already present${present}Unusable0`);
    if (index === searches.files.length - 1) await look(page, 'import', 760);
    await click(page, `Import ${records} records`);
    await card(page, 'Finished').waitFor();
    await sees(page, /Merged 0/);
  }
  await visit(page, 'Duplicates');
  if (searches.hasDoubtfulPair) {
    await sees(page, 'Record A');
    await look(page, 'duplicates', 760);
    await click(page, 'Merge, keep A');
  }
  for (let left = searches.errata; left > 0; left--) {
    await sees(page, new RegExp(`^${left} pairs? left`));
    await click(page, 'Not duplicates');
  }
  await sees(page, 'No pairs are waiting');
}

/** By keyboard alone. `keysFor` gives the vote on a title. */
export async function screen(
  page: Page,
  stage: string,
  total: number,
  keysFor: (title: string) => string,
  name?: string,
) {
  await press(page.getByRole('navigation'), 'Overview');
  await press(card(page, stage), 'Screen studies');
  await passStartCard(page);
  await sees(page, `You have screened 0, ${total} are left`);
  for (let done = 0; done < total; done++) {
    const title = await shownTitle(page);
    if (name && title.startsWith(included[0])) await look(page, name, 700);
    await voteByKeys(page, keysFor(title));
    await page.getByRole('heading', { name: title, exact: true }).waitFor({ state: 'detached' });
  }
  await sees(page, 'Nothing to review');
  await sees(page, `You have screened ${total}, 0 are left`);
}

export const onAbstract = (onDisputed: string) => (title: string) =>
  paperOf(title) ? 'i' : title.startsWith(disputed) ? onDisputed : 'e';
export const onFullText = (title: string) => (paperOf(title) ? 'i' : '5e');

export async function recordConsensus(page: Page) {
  await visit(page, 'Overview');
  await click(page, 'Resolve conflicts');
  await sees(page.locator('article'), disputed);
  await card(page, 'You').waitFor();
  await look(page, 'consensus', 640);
  await voteByKeys(page, 'i');
  await sees(page, 'No other conflict waits for you');
  await visit(page, 'Agreement');
  await sees(page, `Agreement${Number(((100 * (studies - 1)) / studies).toFixed(2))}%`);
  await look(page, 'agreement');
}

async function addQuestion(page: Page, label: string, type: string, group?: string) {
  await click(page, group ? `Add a question to “${group}”` : 'Add a question');
  await page.keyboard.type(label);
  await page.getByRole('combobox', { name: 'Type' }).selectOption({ label: type });
}

export async function buildForm(page: Page, reviewers: number) {
  await visitStage(page, 'Data extraction');
  await click(page, 'More › Delete');
  await page.getByRole('heading', { name: ABSTRACTS }).waitFor();
  await visit(page, 'Extraction forms');
  await click(card(page, 'Data extraction'), 'Delete');
  await card(page, 'Data extraction').waitFor({ state: 'detached' });

  await click(page, 'New form');
  await page.getByLabel('Name of the form').fill(FORM);
  assert.equal(await page.getByLabel('Reviewers for each study').inputValue(), String(reviewers));
  await click(page, 'Create the form');
  await addQuestion(page, 'Randomised', 'Yes or no');
  await addQuestion(page, 'Participants', 'Whole number');
  await page.getByLabel('An answer is required').check();
  await addQuestion(page, 'Arms', 'Repeating group, such as arms');
  await addQuestion(page, 'Mean score', 'Number with decimals', 'Arms');
  await page.getByRole('button', { name: '2. Participants' }).click();
  await look(page, 'builder', 720);
  await click(page, 'Review and publish');
  await click(page.getByRole('dialog'), 'Publish');
  await sees(page, 'Version 1');
}

/** By keyboard alone. `misread` replaces the participants of the first paper. */
export async function extract(page: Page, version: 1 | 2, misread?: string) {
  await press(page.getByRole('navigation'), 'Overview');
  await press(card(page, FORM), 'Extract data');
  for (let left = PAPERS.length; left > 0; left--) {
    const title = await shownTitle(page),
      paper = paperOf(title)!;
    await tabTo(page.getByRole('radio', { name: 'Yes' }));
    await page.keyboard.press('Space');
    await typeInto(textbox(page, 'Participants'), (paper === PAPERS[0] && misread) || paper.participants);
    for (const [arm, mean] of Object.entries(paper.arms)) {
      await press(page, 'Add to “Arms”');
      await page.keyboard.type(arm);
      await typeInto(question(page, `${arm}: Mean score`).getByRole('textbox'), mean);
    }
    if (version === 2) await typeInto(textbox(page, 'Country'), paper.country);
    await sees(page, 'Draft saved');
    if (version === 1 && paper === PAPERS[0]) await look(page, 'extraction', 720);
    await press(page, 'Complete');
    await page.getByRole('heading', { name: title, exact: true }).waitFor({ state: 'detached' });
  }
  await sees(page, 'Nothing to review');
}

export async function changeForm(page: Page) {
  await visit(page, 'Extraction forms');
  await click(page, 'Edit the form');
  await addQuestion(page, 'Country', 'Text');
  await page.getByLabel('An answer is required').check();
  await click(page, 'Review and publish');
  const dialog = page.getByRole('dialog');
  await sees(dialog, 'CountryAdded');
  await sees(dialog, 'Completed forms2');
  await dialog.getByLabel('Their reviewers must update them').check();
  await look(page, 'form-change');
  await click(dialog, 'Publish');
  await sees(page, 'Version 2');
}

/** By keyboard alone. */
export async function updateForms(page: Page) {
  for (const [index, start] of included.entries()) {
    await page.keyboard.press('Control+k');
    await page.keyboard.type('my forms\n');
    await sees(row(page, start), 'Needs updating');
    if (index === 0) await look(page, 'my-work');
    await press(page, await row(page, start).getByRole('link').innerText());
    await typeInto(textbox(page, 'Country'), PAPERS[index]!.country);
    assert.equal(await textbox(page, 'Participants').inputValue(), PAPERS[index]!.participants);
    await press(page, 'Complete');
    await sees(page, 'Nothing to review');
  }
}

export async function reconcile(page: Page) {
  await visit(page, 'Checks');
  await sees(page, 'Unfinished work is not counted here');
  await click(page, 'More for the checks › List the unfinished work › Compare and finalise');
  await click(page, 'Finalise all that agree');
  await sees(page, 'Finalised 1 study; 1 with differences');
  await row(page, included[1]).waitFor({ state: 'detached' });
  await click(row(page, included[0]), 'Compare');
  await sees(page, '1 difference left');
  await look(page, 'comparison', 720);
  await question(page, 'Participants').getByRole('button', { name: '648' }).click();
  await sees(page, 'No differences left');
  await click(page, 'Finalise');
  await sees(page, 'No extractions are waiting');
}

/** Runs in the page, and measures with the font that the browser has. */
function linesOutsideBoxes({ src }: HTMLImageElement): string[] {
  const svg = decodeURIComponent(src),
    pen = document.createElement('canvas').getContext('2d')!;
  const [, family, size] = /font-family="(.*?)" font-size="(\d+)"/.exec(svg)!;
  pen.font = `${size}px ${family}`;
  return [...svg.matchAll(/<text x="(\d+)" y="\d+">(.*?)</g)]
    .filter(([, x, line]) => Number(x) + pen.measureText(line!.trim()).width > 285)
    .map((match) => match[2]!);
}

export async function checkPrisma(page: Page) {
  await visit(page, 'PRISMA');
  await page.getByAltText('PRISMA flow diagram').evaluate((image: HTMLImageElement) => image.decode());
  await look(page, 'prisma', 950);
  assert.deepEqual(await page.getByAltText('PRISMA flow diagram').evaluate(linesOutsideBoxes), []);
  assert.equal(await page.getByText('not final').count(), 0);
  const lines = (await download(page, page, 'Download CSV')).split(/\r?\n/);
  const expected = {
    database_results: records,
    duplicates: records - studies,
    records_screened: studies,
    records_excluded: studies - 3,
    dbr_sought_reports: 3,
    dbr_notretrieved_reports: 0,
    dbr_assessed: 3,
    new_studies: 2,
  };
  const counted = Object.keys(expected).map((key) => [
    key,
    Number(
      lines
        .find((line) => line.startsWith(`${key},`))
        ?.split(',')
        .at(-1),
    ),
  ]);
  assert.deepEqual(Object.fromEntries(counted), expected);
  assert.match(
    lines.find((line) => line.startsWith('dbr_excluded,'))!,
    /Wrong study design, ?1/,
  );
}

/** The named columns of a CSV file, with the rows sorted. */
function columns(csv: string, ...names: string[]): string[] {
  const [header, ...rows] = csv
    .trim()
    .split('\r\n')
    .map((line) => line.split(/,(?=(?:[^"]*"[^"]*")*[^"]*$)/));
  assert.deepEqual(
    names.filter((name) => !header!.includes(name)),
    [],
    csv,
  );
  return rows.map((cells) => names.map((name) => cells[header!.indexOf(name)]).join('|')).sort();
}

export async function checkExports(page: Page, decisions: number) {
  await visit(page, 'Exports');
  await sees(page, 'The checks found no problems.');
  await look(page, 'exports');
  await unfoldExports(page);
  assert.deepEqual(
    columns(
      await download(page, row(page, 'Results table'), 'CSV'),
      'randomised',
      'participants',
      'country',
      'arms',
      'mean_score',
    ),
    ['true|582|Chile|Review|21.5', 'true|648|Norway|Education|19.4', 'true|648|Norway|Usual care|17.1'],
  );
  assert.equal(columns(await download(page, row(page, 'Screening decisions'), 'CSV'), 'Decision').length, decisions);
  assert.equal((await download(page, row(page, 'References'), 'RIS')).match(/^ER {2}-/gm)!.length, studies);
}

/** The pages that the story does not need, so that SCREENSHOTS has them with its data. */
export async function tour(page: Page) {
  const tabs = ['PRISMA', 'Full texts', 'Steps done elsewhere', 'Extraction forms'];
  for (const name of ['Studies', 'Inbox', ...tabs, 'Project']) {
    await visit(page, name);
    await page.getByRole('heading', { name, level: 1 }).waitFor();
    await look(page, `tour-${name.toLowerCase().replaceAll(' ', '-')}`);
  }
  await visitStage(page, ABSTRACTS);
  await look(page, 'tour-stage');
}

/** A failure shows what was on the screens. */
export function story(name: string, run: (t: TestContext) => Promise<void>) {
  test(name, { skip }, async (t) => {
    try {
      await run(t);
      assert.deepEqual(faults, []);
    } catch (error) {
      const screens = await Promise.all(
        browser
          .contexts()
          .flatMap((context) => context.pages())
          .map((page) => page.locator('body').innerText()),
      );
      assert.fail([(error as Error).stack, ...faults, ...screens.map((text) => text.replace(/\s+/g, ' '))].join('\n'));
    } finally {
      faults.length = 0;
      await Promise.all(browser.contexts().map((context) => context.close()));
    }
  });
}
