// The Protocol page, and the questions that an import asks for it.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { Caller } from '../http/support/caller.js';
import { gradedReview } from '../http/support/grade.js';
import { markProtocol } from '../http/support/protocol.js';
import { republishProfile } from '../http/support/publishing.js';
import type { Schemas } from '../http/support/caller.js';
import { choice } from '../http/support/outcome-form.js';
import { Review } from '../http/support/review.js';
import { body, Screening } from '../http/support/screening.js';
import { attach, audit, card, click, MARKUP, question, sees, textbox, visit } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';
import { listing } from './tables.js';

setUpStories();

const protocolOf = (review: Review) => body(review.admin.get(`${review.path}/protocol`));
const save = (page: Page, title: string) => click(card(page, title), 'Save');

story('typed text survives a reload and a colleague’s save, and overwrites nothing unseen', async () => {
  const review = await Review.ready(daemon, 1);
  const page = await open(review.admin, `/projects/${review.project}`);
  await click(page, 'Write the protocol');
  const outline = page.getByRole('group', { name: 'Outline' });
  await sees(outline.getByRole('link', { name: 'Question' }), '2 gaps');
  await click(page, 'Add the review question');
  await page.keyboard.type(`Does ${MARKUP} work?`);
  await click(page, 'Add the population');
  await page.keyboard.type('Adults');
  await textbox(page, 'Review question').press('Control+Enter');
  await sees(outline.getByRole('link', { name: 'Question' }), '1 gap');
  assert.deepEqual((await protocolOf(review)).statements, { question: `Does ${MARKUP} work?` });
  await page.reload();
  assert.equal(await textbox(page, 'Population').inputValue(), 'Adults');

  const statements = { question: `Does ${MARKUP} work?`, population: 'Children', funding: 'None' };
  await body(review.admin.post(`${review.path}/protocol`, { baseVersion: 1, statements }));
  await save(page, 'Question');
  await sees(page, 'somebody made another change first');
  await sees(page, 'Meanwhile, this was saved: Children');
  await save(page, 'Question');
  await sees(page, 'First choose which “Population” to keep.');
  await audit(page, 'protocol-contested');
  await click(page, 'Keep mine');
  await save(page, 'Question');
  await page.locator('button:focus', { hasText: 'Edit the population' }).waitFor();
  await page.keyboard.press('Enter');
  await textbox(page, 'Population').fill('Nobody');
  await page.keyboard.press('Escape');
  await click(page, 'Discard');
  await page.getByText('Adults', { exact: true }).click();
  assert.equal(await textbox(page, 'Population').inputValue(), 'Adults');
  await textbox(page, 'Population').fill('Nobody');
  await page.locator('nav.menu').getByRole('link', { name: 'Inbox' }).click();
  await click(page, 'Discard');
  await page.getByRole('heading', { name: 'Inbox', level: 1 }).waitFor();
  await visit(page, 'Protocol');
  await sees(page, 'Edit the population');
  assert.deepEqual((await protocolOf(review)).statements, {
    question: `Does ${MARKUP} work?`,
    population: 'Adults',
    funding: 'None',
  });

  await click(page, 'Add the registration');
  await page.getByLabel('Registration number').fill('X1');
  await page.getByLabel('The review is not registered').check();
  await save(page, 'Registration');
  await sees(page, 'but not both');
  assert.equal(await page.getByLabel('Registration number').inputValue(), 'X1');

  const reviewer = await open(await review.member('reviewer'), `/projects/${review.project}/protocol`);
  await sees(reviewer, `Does ${MARKUP} work?`);
  assert.equal(await reviewer.locator('main').getByRole('button').count(), 0);
  assert.doesNotMatch(await reviewer.locator('body').innerText(), /\bgaps?\b|Add the|Click any/);
  await audit(reviewer, 'protocol-read');
});

story('an import asks how the search was run, and an amendment gets its reason', async () => {
  const review = await Review.ready(daemon, 1);
  const agreement = { mode: 'dual' } as const;
  const screening = await Screening.add(review, { agreement, criteria: 'Adults' });
  await body(
    review.admin.post(`${review.path}/protocol`, {
      baseVersion: 0,
      statements: { population: 'Adults', comparator: 'Placebo' },
    }),
  );
  await body(screening.decide(await review.member('reviewer'), review.studies[0]!, 'include'));
  await markProtocol(review);
  await republishProfile(review, screening.profile, { agreement, criteria: 'Adults\nIn English' });
  const page = await open(review.admin, `/projects/${review.project}/import`);
  await page.getByText('Source type and search details').click();
  await page.getByLabel('Search strategy').fill('1 zinc.ti.\n2 cold*.ti.');
  await page.reload();
  await attach(page, 'embase.csv', 'title\nZinc for colds\n');
  await page.getByLabel('Source name').fill('Embase');
  await page.getByLabel('Date of the search').fill('2020-03-01');
  await click(page, 'Check the file');
  await audit(page, 'import-search');
  const described = page.waitForResponse(/protocol\/searches/);
  await click(page, 'Import 1 record');
  await described;

  await visit(page, 'Protocol');
  await sees(card(page, 'Searches'), '1 March 2020');
  await page.getByText('Strategy', { exact: true }).click();
  await sees(card(page, 'Searches'), '2 cold*.ti.');
  await click(page, 'Add a search that has no file');
  await page.getByLabel('Source name').fill('ISRCTN');
  await save(page, 'Searches');
  await sees(page, 'no file was imported');
  await sees(card(page, 'Amendments'), 'In English');
  await click(page, 'Add a reason');
  await textbox(page, 'Reason').fill('No translator');
  await save(page, 'Amendments');
  await sees(page, 'Edit the reason');
  await click(page, 'Edit the comparator');
  await textbox(page, 'Comparator').fill('Any control');
  await textbox(page, 'Reason for the amendment').fill('Few trials used a placebo');
  await audit(page, 'protocol');
  await save(page, 'Question');
  await sees(card(page, 'Amendments'), 'Few trials used a placebo');
  const { amendments }: Schemas['Protocol'] = await protocolOf(review);
  assert.deepEqual(
    amendments.map(({ kind, reason }) => `${kind}: ${reason}`),
    ['criteria: No translator', 'question: Few trials used a placebo'],
  );

  // Neither a reason without a change nor that of an undone change may explain an earlier amendment.
  const { version, statements }: Schemas['Protocol'] = await protocolOf(review);
  const change = (baseVersion: number, members: object) =>
    body(review.admin.post(`${review.path}/protocol`, { baseVersion, statements: { ...statements, ...members } }));
  await change(version, { population: 'Men' });
  await change(version + 1, { population: 'Women' });
  await change(version + 2, { population: 'Women', comparator: 'Sham' });
  await page.reload();
  await click(page, 'Edit the comparator');
  await textbox(page, 'Reason for the amendment').fill('By mistake');
  await save(page, 'Question');
  await sees(page, 'This is the saved text.');
  await textbox(page, 'Comparator').fill('Any control');
  await save(page, 'Question');
  await sees(page, 'Edit the comparator');
  const { summary, reason } = (await protocolOf(review)).amendments.at(-1);
  assert.deepEqual([summary, reason], ["The review's population was changed.", undefined]);
});

story('the overview of an imported review asks for no screening until an update begins', async () => {
  const admin = new Caller(daemon, 'evidenced:create-project');
  const file = { text: readFileSync('tests/fixtures/revman/zinc.rm5'), headers: { 'Content-Type': 'application/xml' } };
  const { id } = await body(admin.ask('POST', '/v1/project-imports?fileName=zinc.rm5', file));
  const page = await open(admin, `/projects/${id}`);
  await sees(page, /From zinc.rm5.*(awaiting assessment|ongoing)/);
  await page.getByText('Not checked yet').first().waitFor({ state: 'detached' });
  assert.doesNotMatch(await page.locator('main').innerText(), /\d[^\n.,]* to (screen|find|add|compare)/);
  await audit(page, 'overview-imported');

  const path = `/v1/projects/${id}`;
  await body(admin.post(`${path}/studies/batch`, { studies: [{ title: 'A new trial' }] }));
  await page.reload();
  await sees(card(page, 'Title and abstract'), '1 study to screen');
});

story('an analysis is planned before any study is extracted', async () => {
  const review = await Review.create(daemon);
  await review.addForm({ target: 1 }, [
    ...listing({
      Death: { type: 'events', direction: 'lower' },
      Pain: { type: 'meanSd', unit: 'mm', direction: 'lower', times: ['6 weeks'] },
    }),
    choice('biasOverall', undefined, 'Low', 'High') as Schemas['QuestionInput'],
  ]);
  const page = await open(review.admin, `/projects/${review.project}/protocol`);
  await click(page, 'Plan an analysis');
  await question(page, 'Plan an analysis').getByLabel('Outcome').selectOption({ label: 'Pain' });
  await textbox(page, 'Intervention').fill('Exercise');
  await textbox(page, 'Compared with').fill('Usual care');
  await audit(page, 'protocol-plan');
  await click(page, 'Add the analysis');
  await sees(page, 'Exercise versus Usual care');
  const { items } = await body(review.admin.get(`${review.path}/analyses`));
  const { name, outcomes, times, measure, unit, better, biasFormId } = items[0].definition;
  assert.deepEqual(
    [name, outcomes, times, measure, unit, better, biasFormId],
    ['Pain at 6 weeks', ['Pain'], ['6 weeks'], 'MD', 'mm', undefined, review.form],
  );

  await page.getByRole('link', { name }).click();
  await sees(page, 'Edit the analysis');
});

story('the methods are chosen once, and the analyses follow', async () => {
  const review = await gradedReview(daemon);
  const page = await open(review.admin, `/projects/${review.project}/protocol`);
  await click(page, 'Choose the methods');
  await page.getByRole('combobox', { name: 'Model' }).selectOption('derSimonianLaird');
  await page.getByRole('checkbox', { name: 'Begg’s test' }).check();
  await audit(page, 'protocol-methods');
  await save(page, 'Methods and analyses');
  await sees(page, 'Regression test, Begg’s test');
  const { items }: Schemas['AnalysisList'] = await body(review.admin.get(`${review.path}/analyses`));
  assert.deepEqual(
    items.map(({ definition }) => definition.model),
    ['derSimonianLaird', 'derSimonianLaird'],
  );
  assert.deepEqual((await protocolOf(review)).amendments, []);
});
