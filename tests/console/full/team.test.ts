// A team of three at an identity provider, on a bad day. Ada administers and reconciles; Ben and Cleo review.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { Daemon } from '../../http/support/daemon.js';
import {
  attach,
  audit,
  card,
  click,
  clickMore,
  leadTeam,
  download,
  faults,
  launch,
  MARKUP,
  newProfile,
  question,
  sees,
  skip,
  textbox,
  visit,
  visitStage,
} from '../browser.js';
import { difference, pairAs } from '../comparisons.js';
import { voteByKeys } from '../keyboard.js';
import { unfoldExports } from '../exports.js';
import { TestProvider } from '../provider.js';
import { SAMPLE_QUESTIONS } from '../sample_form.js';
import { stageStep } from '../study_page.js';

const TRIAL = `Nurse-led education for adults with asthma ${MARKUP}`;
const POPULATION = `Adults in primary care, typed during the outage ${MARKUP}`;
const RIS = [
  [TRIAL, 'Ravdahl, H', 2016],
  ['Breathing exercises in asthma: a cohort study', 'Dunfield, S', 2018],
  ['Airway inflammation after allergen exposure in laboratory mice', 'Okoro, T', 2020],
  ['Airway inflammation after allergen exposure in laboratory mice.', 'Okoro, T', 2021],
]
  .map(
    ([title, author, year]) =>
      `TY  - JOUR\nTI  - ${title}\nAU  - ${author}\nPY  - ${year}\nAB  - We measured lung function for twelve weeks.\nER  - \n`,
  )
  .join('\n');

const provider = new TestProvider();
let daemon: Daemon, ada: Page, ben: Page, cleo: Page;

async function signIn(page: Page, login: string) {
  await click(page, 'Sign in');
  await page.getByLabel('Login').fill(login);
  await page.keyboard.press('Enter');
}

async function createProject() {
  await ada.goto(`${daemon.api}/app`);
  await sees(ada, 'Welcome');
  await audit(ada, 'sign-in');
  await signIn(ada, 'ada');
  await sees(ada, 'No projects yet');
  await audit(ada, 'projects-empty');
  await click(ada, 'New project');
  await ada.getByLabel('Title of the review').fill('Self-management of asthma');
  await ada.getByLabel('Eligibility criteria').fill('Randomised trials in adults with asthma.');
  assert.equal(await ada.getByLabel('Your name').inputValue(), 'ada');
  await leadTeam(ada);
  await audit(ada, 'new-project');
  // The form of an older project, which has every type of question.
  await ada.evaluate((questions) => {
    const send = window.fetch;
    window.fetch = (url, options) => {
      if (options?.method !== 'POST' || !String(url).endsWith('/v1/projects')) return send(url, options);
      const request = JSON.parse(options.body as string);
      request.setup.stages[2].form.questions = questions;
      return send(url, { ...options, body: JSON.stringify(request) });
    };
  }, SAMPLE_QUESTIONS);
  await click(ada, 'Create project');
  await sees(ada, 'Import your search results');
  await audit(ada, 'work-empty');
}

async function inviteReviewers() {
  await visit(ada, 'Team');
  let link = '';
  for (const [page, name] of [
    [ben, 'Ben'],
    [cleo, 'Cleo'],
  ] as const) {
    await click(ada, 'Create a link');
    await page.goto((link = await ada.getByLabel('Invitation link').inputValue()));
    await signIn(page, name);
    await page.getByLabel('Your name').fill(`${name} ${MARKUP}`);
    await click(page, 'Join the project');
    await sees(page, 'Nothing waits for you');
  }
  await clickMore(ada.getByRole('listitem').filter({ hasText: 'Administrator' }), 'Change roles');
  await question(ada, 'Roles of ada').getByLabel('Resolver').check();
  await audit(ada, 'team');
  await click(ada, 'Save roles');
  await sees(ada, `Cleo ${MARKUP}`);
  await ben.goto(link);
  await click(ben, 'Join the project');
  await sees(ben.getByRole('alert'), /used/);
  await audit(ben, 'join-refused');
  await ben.goBack();
  await ada.reload();
  await click(ada, 'Create a link');
  await click(ada, 'Revoke');
  await sees(ada, /^Revoked$/);
}

async function importReferences() {
  await visit(ada, 'Import');
  await attach(ada, 'shopping.csv', 'fruit,price\napple,1\n');
  await click(ada, 'Check the file');
  await sees(ada.getByRole('alert'), /column/);
  await audit(ada, 'import-refused');
  await attach(ada, 'embase.ris', RIS);
  await ada.getByLabel('Source name').fill('Embase');
  await click(ada, 'Check the file');
  await sees(ada, 'Import 4 records');
  await audit(ada, 'import-preview');
  await click(ada, 'Import 4 records');
  await sees(card(ada, 'Finished'), 'New studies4');
}

async function mergeDuplicates() {
  await click(ada, 'Check the pairs');
  await sees(ada, 'Record A');
  await audit(ada, 'duplicates');
  await click(ada, 'Merge, keep A');
  await sees(ada, 'No pairs are waiting');
}

async function searchAndUpdate() {
  await visit(ada, 'Studies');
  await ada.getByRole('searchbox').fill('ravdahl');
  await sees(ada, 'Breathing');
  await audit(ada, 'studies');
  await click(ada, 'Search');
  await ada.getByText('Breathing').waitFor({ state: 'detached' });
  await click(ada, TRIAL);
  await sees(ada, '0 votes');
  const study = ada.url().split('/').at(-1);
  await visit(ada, 'Bulk update');
  await attach(ada, 'update.csv', `studyId,year\n${study},2017\n`);
  await click(ada, 'Check the file');
  await sees(ada, '2016 → 2017');
  await audit(ada, 'bulk-update');
  await click(ada, 'Update 1 study');
  await card(ada, 'Finished').waitFor();
  await ada.evaluate('history.go(-2)');
  await sees(ada, 'Ravdahl 2017');
  await audit(ada, 'study');
  await ada.evaluate('history.go(2)');
  await click(ada, 'Undo');
  await sees(ada, '2017 → 2016');
}

/** `keys` holds what to press for each study, by the first word of its title. */
async function screen(page: Page, stage: string, keys: Record<string, string>) {
  await visit(page, 'Overview');
  await click(card(page, stage), 'Screen studies');
  for (let left = Object.keys(keys).length; left > 0; left--) {
    const title = await page.locator('article h2').innerText();
    await voteByKeys(page, keys[title.split(' ')[0]!]!);
    await page.locator('article').getByText(title).waitFor({ state: 'detached' });
  }
  await sees(page, 'Nothing to review');
}

async function screenAndAdjudicate() {
  await screen(ben, 'Title and abstract', { 'Nurse-led': 'i', Breathing: 'i', Airway: '1e' });
  await audit(ben, 'screening-done');
  await screen(cleo, 'Title and abstract', { 'Nurse-led': 'i', Breathing: '5e', Airway: 'e' });
  await visit(ada, 'Conflicts');
  await sees(ada, 'Breathing');
  await sees(ada, 'Reviewer B');
  await audit(ada, 'adjudication');
  await voteByKeys(ada, 'i');
  await sees(ada, 'No other conflict waits for you');

  await screen(ben, 'Full text', { 'Nurse-led': 'i', Breathing: 'i' });
  await visit(ben, 'Studies');
  await ben.getByText('Breathing').click();
  await clickMore(stageStep(ben, 'Full text'), 'Change my vote');
  await click(ben, 'Exclude E');
  await sees(ben, 'Choose a reason');
  await audit(ben, 'screening-refused');
  await voteByKeys(ben, '5e');
  await sees(ben, 'You voted to exclude');
  await screen(cleo, 'Full text', { 'Nurse-led': 'i', Breathing: '5e' });
}

async function fillForm(page: Page, participants: string, arm: string) {
  await visit(page, 'Overview');
  await click(page, 'Extract data');
  await page.getByLabel('Randomised trial').check();
  await textbox(page, 'Number of participants').fill(participants);
  await textbox(page, 'Mean age in years').fill('4');
  await click(question(page, 'Mean age in years'), 'Add note');
  await page.keyboard.type('Table 1');
  for (const retyped of ['', '41.50']) await textbox(page, 'Mean age in years').fill(retyped);
  await page.locator('input[type=date]').fill('2014-03-01');
  await page.getByLabel('Yes').check();
  await textbox(page, 'Registration number').fill('ISRCTN1');
  await page.getByLabel('Charity').check();
  await click(page, 'Add to “Study arms”');
  await click(page, 'Add to “Outcomes”');
  await click(page, 'Add a time point');
  await sees(page, 'Draft saved');
  await textbox(page, 'Study arms: name').fill(arm);
  await textbox(page, 'Outcomes: name').fill('Asthma control');
  await question(page, 'Measured in').getByLabel(arm).check();
  await textbox(page, 'Time').fill('12');
  await textbox(page, 'Average').fill('19.4');
  await page.getByLabel('Missing data').check();
  await textbox(page, 'Support for the judgement').fill('Dropouts');
}

async function typeThroughCrashAndKeyRotation() {
  await fillForm(ben, '648', 'Education');
  await textbox(ben, 'Population and setting').pressSequentially(POPULATION.slice(0, 12));
  await daemon.kill();
  provider.rotateKey();
  await ben.keyboard.type(POPULATION.slice(12));
  await sees(ben, 'You can keep typing');
  await audit(ben, 'extraction-offline');
  await daemon.restart({}, { listen: new URL(daemon.api).host });
  await sees(ben, 'Draft saved');
  assert.ok(provider.refreshes > 0, 'the token of the withdrawn key was replaced');
}

async function takeOverInSecondTab() {
  const second = await ben.context().newPage();
  await second.goto(ben.url());
  await click(second, 'Sign in');
  assert.equal(await textbox(second, 'Population and setting').inputValue(), POPULATION);
  // The first tab types without a connection while the second takes over.
  await ben.route('**/v1/**', (route) => route.abort());
  await textbox(ben, 'Registration number').fill('ISRCTN2');
  await click(second, 'Edit here instead');
  await sees(second, 'Draft saved');
  await ben.unrouteAll();
  await sees(ben, 'Read only');
  assert.ok(await textbox(ben, 'Population and setting').isDisabled());
  await audit(ben, 'extraction-read-only');
  await second.bringToFront();
  await second.reload();
  await click(second, 'Restore');
  await sees(second, 'Registration number: ISRCTN1');
  await click(second, 'Discard copy');
  await second.getByText('was set aside').waitFor({ state: 'detached' });
  assert.equal(await textbox(second, 'Registration number').inputValue(), 'ISRCTN2');
  await click(second, 'Complete');
  await sees(second, 'Nothing to review');
  await second.close();
}

async function correctErrors() {
  await fillForm(cleo, 'many', 'Teaching');
  await click(cleo, 'Save');
  await sees(question(cleo, 'Number of participants'), 'Enter a whole number');
  await cleo.getByLabel('No', { exact: true }).check();
  await audit(cleo, 'extraction-errors');
  await click(cleo, 'Remove them');
  await textbox(cleo, 'Number of participants').fill('625');
  await click(cleo, 'Save');
  await sees(cleo, /^Saved$/);
  await visit(cleo, 'My forms');
  await sees(cleo.locator('main .list'), TRIAL);
  await audit(cleo, 'work');
  await click(cleo, TRIAL);
  await click(cleo, 'Complete');
  await sees(cleo, 'Nothing to review');
}

async function reconcile() {
  const pick = (label: string, name: string) =>
    difference(ada, label).locator('.candidate', { hasText: name }).first().click();
  await visit(ada, 'Overview');
  await click(ada.locator('.todo'), 'Compare');
  await click(card(ada, 'Data extraction'), 'Compare');
  await pick('Number of participants', '648');
  await audit(ada, 'comparison');
  await pairAs(ada, 'Education');
  await sees(ada, '2 differences left');
  await click(ada, 'Finalise');
  await question(ada, 'Population and setting').locator('.error').waitFor();
  await pick('Population and setting', POPULATION);
  await pick('Was the study registered?', 'No');
  await sees(ada, 'Draft saved');
  await ada.reload();
  await sees(ada, 'No differences left');
  await click(ada, 'Finalise');
  await sees(ada, 'No extractions are waiting');
}

async function exportResults() {
  const row = (hasText: string) => ada.getByRole('listitem').filter({ hasText });
  await visit(ada, 'Exports');
  await unfoldExports(ada);
  const answers = await download(ada, row('Final answers'), 'CSV');
  assert.ok(answers.includes(`randomised,648,"${POPULATION}",41.50,2014-03-01,false,,charity`), answers);
  assert.match(answers, /meanAge: Table 1.*Dropouts/s);
  assert.match(await download(ada, row('Final time series'), 'CSV'), /Asthma control.*,12,19\.4/);
  await audit(ada, 'exports');
  assert.match(await download(ada, ada, 'ZIP'), /^PK/);
}

async function drawPrisma() {
  await visit(ada, 'PRISMA');
  await ada.getByAltText('PRISMA flow diagram').evaluate((image: HTMLImageElement) => image.decode());
  await audit(ada, 'prisma');
  const lines = (await download(ada, ada, 'Download CSV')).split(/\r?\n/);
  const expected = {
    database_results: 4,
    duplicates: 1,
    records_screened: 3,
    records_excluded: 1,
    dbr_assessed: 2,
    new_studies: 1,
  };
  for (const [key, n] of Object.entries(expected))
    assert.equal(
      lines
        .find((line) => line.startsWith(`${key},`))
        ?.split(',')
        .at(-1),
      String(n),
      key,
    );
  assert.match((await ada.locator('table').textContent()) ?? '', /Wrong study design: 1/);
}

async function publishNewVersions() {
  await visit(ada, 'Extraction forms');
  const criteria = card(ada, 'Full text').last(),
    dialog = ada.getByRole('dialog');
  await click(card(ada, 'Data extraction'), 'Edit the form');
  const { questions } = JSON.parse(await download(ada, ada, 'Download'));
  await attach(
    ada,
    'form.json',
    JSON.stringify({ questions: [...questions, { id: 'country', label: 'Country', kind: 'text' }] }),
  );
  await textbox(ada, 'Country').waitFor();
  await click(ada, 'Review and publish');
  await sees(dialog, 'Completed forms2');
  await sees(dialog, 'CountryAdded');
  await dialog.getByLabel('Reviewers may update them').check();
  await click(dialog, 'Publish');
  await sees(ada, 'Version 2');
  await visit(ada, 'Protocol');
  await click(ada, 'Edit the criteria');
  await click(ada, 'Edit each stage separately');
  await criteria.getByLabel('Eligibility criteria').fill('Randomised trials in adults.');
  await audit(ada, 'forms');
  await click(criteria, 'Save');
  await sees(dialog, 'has 4 votes');
  await click(dialog, 'Publish');
  await click(ada, 'Edit the criteria');
  await sees(criteria, 'Version 2');
  await ben.reload();
  await sees(ben, 'newer version');
  assert.deepEqual(
    [await textbox(ben, 'Number of participants').inputValue(), await textbox(ben, 'Country').count()],
    ['648', 1],
  );
  await textbox(ben, 'Country').fill('Norway');
  await click(ben, 'Save');
  await sees(ben, /^Saved$/);
}

async function completeStage() {
  await visitStage(ada, 'Data extraction');
  await click(ada, 'More › Complete the stage');
  await sees(ada, `An unfinished form (Ben ${MARKUP})`);
  await audit(ada, 'stages');
  await visitStage(ada, 'Title and abstract');
  await click(ada, 'Complete the stage');
  await sees(ada, 'Nothing blocks this stage');
  await click(ada, 'Complete the stage');
  await ada.getByLabel('Reason for reopening').fill('The search was repeated');
  await click(ada, 'Reopen');
  await card(ada, 'Who screens').waitFor();
}

async function readInboxAndSignOut() {
  await visit(cleo, 'Inbox');
  await sees(cleo, /published/);
  await audit(cleo, 'inbox');
  await click(cleo, 'Mark all as read');
  await cleo.locator('main b', { hasText: 'published' }).last().waitFor({ state: 'detached' });
  await cleo.goto(ada.url());
  await sees(cleo, 'This page needs the Administrator role');
  await audit(cleo, 'not-found');
  await click(cleo, `Cleo ${MARKUP}`);
  await sees(cleo, 'Personal data');
  await audit(cleo, 'account');
  await click(cleo, 'Erase my name and address');
  await click(cleo, 'Account');
  await click(cleo, 'Sign out');
  await click(cleo, 'Yes, sign out');
  await sees(cleo, 'Welcome');
}

const STEPS = [
  createProject,
  inviteReviewers,
  importReferences,
  mergeDuplicates,
  searchAndUpdate,
  screenAndAdjudicate,
  typeThroughCrashAndKeyRotation,
  takeOverInSecondTab,
  correctErrors,
  reconcile,
  exportResults,
  drawPrisma,
  publishNewVersions,
  completeStage,
  readInboxAndSignOut,
];

test('a team takes a RIS file to a PRISMA diagram, through a crash and a key rotation', { skip }, async (t) => {
  const browser = await launch();
  t.after(() => Promise.all([browser.close(), daemon?.done(), provider.close()]));
  await provider.start();
  daemon = await Daemon.start({
    'token-jwks': 'discover',
    'token-issuer': provider.issuer,
    'token-audience': 'evidenced',
    'token-creator-claim': 'roles',
    'console-directory': 'web/dist',
    'console-client-id': 'console',
    'console-auth-parameters': 'resource=urn:evidenced',
  });
  provider.register(`${daemon.api}/app/`);
  [ada, ben, cleo] = await Promise.all([newProfile(browser), newProfile(browser), newProfile(browser)]);
  for (const step of STEPS) {
    await step().catch(async (error) => {
      const screens = await Promise.all([ada, ben, cleo].map((page) => page.locator('body').innerText()));
      assert.fail([step.name, error.stack, ...faults, ...screens.map((text) => text.replace(/\s+/g, ' '))].join('\n'));
    });
  }
  assert.deepEqual(faults, []);
});
