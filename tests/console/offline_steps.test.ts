// Steps that are taken while the server cannot be reached, and tabs that outlive a change on the server.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { until } from '../http/locks/cluster.js';
import { newKey } from '../http/support/caller.js';
import { Extraction } from '../http/support/extraction.js';
import { Review } from '../http/support/review.js';
import { body, Screening } from '../http/support/screening.js';
import { asksBeforeClosing, audit, card, click, clickMore, failRequests, sees, textbox, visit } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';
import { giveReason } from './reasons.js';

setUpStories();

async function ownVoteOffline() {
  const made = await Extraction.done(daemon, 1),
    {
      review,
      abstracts,
      pair: [ada],
    } = made,
    study = review.studies[0]!;
  const page = await open(ada, `/projects/${review.project}/screen/${abstracts.stage}/${study}`);
  await sees(page, 'A new vote replaces it');
  const decision = async () => (await abstracts.read(ada, study)).own?.decision;
  return { made, page, decision, reconnect: await failRequests(page, '/decision') };
}

story('a changed vote takes no further edit while it waits, and survives a reload', async () => {
  const { page, decision } = await ownVoteOffline();
  await click(page, 'Exclude E');
  await sees(page, '1 vote is waiting for the server');
  for (const control of [textbox(page, 'Note'), page.getByRole('button', { name: 'Withdraw my vote' })])
    assert.equal(await control.isDisabled(), true);
  await page.reload();
  await until('the vote is sent', async () => (await decision()) === 'exclude');
});

story('another step asks before the tab closes, and reports its failure on a later page', async () => {
  const { made, page, decision, reconnect } = await ownVoteOffline();
  await click(page, 'Withdraw my vote');
  await sees(page, 'Withdraw your vote: waiting for the server');
  assert.equal(await asksBeforeClosing(page), true);
  await page.goto(page.url().replace(/screen.*/, 'inbox'));
  await made.vote(0, 'exclude');
  await reconnect();
  await sees(page, 'Withdraw your vote: not saved');
  await audit(page, 'failed-step');
  assert.deepEqual([await asksBeforeClosing(page), await decision()], [false, 'exclude']);
  await click(page, 'Open its page');
  await sees(page, 'A new vote replaces it');
  await click(page, 'Dismiss');
  await page.getByText('not saved').waitFor({ state: 'detached' });
});

for (const [route, button, next] of [
  ['extract', 'Complete', 'Nothing to review'],
  ['reconcile', 'Finalise', 'No extractions are waiting'],
] as const)
  story(`${button} asks before the tab closes until the server has it`, async () => {
    const { review, pair } = await Extraction.done(daemon, 1);
    const page = await open(
      route === 'extract' ? pair[0] : review.admin,
      `/projects/${review.project}/${route}/${review.stage}/${review.studies[0]}`,
    );
    await textbox(page, 'Participants').fill('44');
    await sees(page, 'Draft saved');
    const reconnect = await failRequests(page, '/v1/');
    await click(page, button);
    if (button === 'Finalise') await giveReason(page);
    await sees(page, new RegExp(`${button} .*: waiting for the server`));
    assert.equal(await asksBeforeClosing(page), true);
    await reconnect();
    await sees(page, next);
    assert.equal(await asksBeforeClosing(page), false);
  });

async function stepsPage() {
  const review = await Review.ready(daemon, 1),
    page = await open(review.admin, `/projects/${review.project}/steps`);
  await sees(page, 'You have added no numbers');
  async function add(count: number) {
    await page.getByLabel('Number', { exact: true }).fill(String(count));
    await click(page, 'Add to the diagram');
  }
  const counts = async () =>
    (await body(review.admin.get(`${review.path}/prisma/steps`))).items.map((step: { count: number }) => step.count);
  return { review, page, add, counts };
}

/** Commands get no response until the page is reloaded. */
const hangCommands = (page: Page, arrive: boolean) =>
  page.evaluate((arrives) => {
    const send = window.fetch;
    window.fetch = (url, options) =>
      options?.method !== 'POST'
        ? send(url, options)
        : new Promise((_, reject) => {
            if (arrives) void send(url, options);
            options.signal?.addEventListener('abort', reject);
          });
  }, arrive);

story('a number that was given up offline is not sent with the next', async () => {
  const { page, add, counts } = await stepsPage(),
    reconnect = await failRequests(page, '/v1/');
  await add(120);
  await click(page, 'Do not send');
  await sees(page, /Add 120.*it may have arrived/);
  await reconnect();
  await add(210);
  await sees(card(page, 'In the diagram'), '210');
  assert.deepEqual(await counts(), [210]);
});

story('a step that hangs is listed, stops Sign out, and is sent after a reload only on request', async () => {
  const { page, add, counts } = await stepsPage();
  await hangCommands(page, false);
  await add(120);
  await sees(page, /Add 120.*waiting for the server/);
  await page.locator('header [href="#/account"]').click();
  await page.getByRole('button', { name: 'Sign out', exact: true }).click();
  await sees(page, 'has not confirmed 1 step of yours');
  await page.reload();
  await click(page, 'Open its page');
  await sees(page, 'You have added no numbers');
  await click(page, 'Send again');
  await sees(card(page, 'In the diagram'), '120');
  assert.deepEqual(await counts(), [120]);
});

story('a step that is waiting is not accepted again, and Sign out asks only once', async () => {
  const { page, add, counts } = await stepsPage(),
    reconnect = await failRequests(page, '/v1/');
  await add(15);
  await visit(page, 'Overview');
  await page.getByLabel('Number', { exact: true }).waitFor({ state: 'detached' });
  await click(page, 'Open its page');
  await add(15);
  await sees(page, 'You have taken this step already');
  await reconnect();
  await sees(card(page, 'In the diagram'), '15');
  assert.deepEqual(await counts(), [15]);

  const prompts: string[] = [];
  page.on('dialog', (dialog) => prompts.push(dialog.type()));
  await failRequests(page, '/prisma/');
  await add(15);
  await page.locator('header [href="#/account"]').click();
  await Promise.all([page.waitForEvent('load'), click(page, 'Sign out')]);
  assert.deepEqual(prompts, []);
});

story('giving up a step that has arrived says that it is saved', async () => {
  const { page, add, counts } = await stepsPage();
  await hangCommands(page, true);
  await add(120);
  await click(page, 'Do not send');
  await sees(page, /Add 120.*reached the server and is saved/);
  assert.equal(await page.getByText('no longer being sent').count(), 0);
  await sees(card(page, 'In the diagram'), '120');
  assert.deepEqual(await counts(), [120]);
});

story('a role that was given up is not granted with the next, and a refresh hides no stale base', async () => {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer'),
    bo = await review.member('reviewer');
  for (const [person, name] of [
    [ada, 'Ada'],
    [bo, 'Bo'],
  ] as const)
    await body(person.ask('PUT', '/v1/me', { body: { name } }));
  const page = await open(review.admin, `/projects/${review.project}/team`);
  const row = (name: string) => page.getByRole('listitem').filter({ has: page.getByText(name, { exact: true }) });
  const rolesOfAda = async () => (await body(ada.get(review.path))).roles;
  for (const name of ['Ada', 'Bo']) {
    await clickMore(row(name), 'Change roles');
    await row(name).getByLabel('Resolver').check();
  }
  const reconnect = await failRequests(page, '/members');
  await click(row('Ada'), 'Save roles');
  await click(page, 'Do not send');
  await reconnect();
  await click(row('Bo'), 'Save roles');
  await clickMore(row('Bo'), 'Change roles');
  assert.deepEqual(await rolesOfAda(), ['reviewer']);

  await body(review.admin.post(`${review.path}/members`, { investigatorId: ada.id, roles: ['observer'] }));
  await click(row('Bo'), 'Save roles');
  await row('Bo').getByRole('button', { name: 'More for Bo' }).waitFor();
  await click(row('Ada'), 'Save roles');
  await sees(row('Ada'), 'changed after you opened it');
  assert.deepEqual([await row('Ada').getByLabel('Resolver').isChecked(), await rolesOfAda()], [true, ['observer']]);
});

story('a conflict ends with the decision that was chosen last', async () => {
  const review = await Review.ready(daemon, 1),
    study = review.studies[0]!,
    screening = await Screening.add(review, { agreement: { mode: 'dual' } });
  for (const vote of ['include', 'exclude'] as const)
    await body(screening.decide(await review.member('reviewer'), study, vote));
  const page = await open(review.admin, `/projects/${review.project}/adjudicate/${screening.stage}/${study}`);
  const reconnect = await failRequests(page, '/adjudication');
  await click(page, 'Exclude E');
  await click(page, 'Do not send');
  await reconnect();
  await click(page, 'Include I');
  await sees(page, 'No other conflict waits for you');
  assert.equal((await screening.read(review.admin, study)).outcome?.finalResult, 'Included');
});

story('a dry run does not send a cutover that was given up', async () => {
  const review = await Review.ready(daemon, 1),
    { profile } = await Screening.add(review, { agreement: { mode: 'single' } });
  const { id } = await body(
    review.admin.post(`${review.path}/stages`, { name: 'Moved', source: 'external', profileId: profile }),
  );
  const page = await open(review.admin, `/projects/${review.project}/move-in/${id}`);
  await click(page, 'Show the totals');
  await sees(page, 'Finish moving in');
  const reconnect = await failRequests(page, '/adoption');
  await click(page, 'Finish moving in');
  await click(page, 'Do not send');
  await reconnect();
  const [request] = await Promise.all([page.waitForRequest(/\/adoption/), click(page, 'Show the totals')]);
  assert.match(request.url(), /dryRun=true/);
  assert.equal((await body(review.admin.get(`${review.path}/stages/${id}`))).source, 'external');
});

story('an open tab follows a link to a new stage', async () => {
  const { review, page } = await stepsPage(),
    { stage } = await Screening.add(review, { agreement: { mode: 'single' } });
  await page.goto(page.url().replace(/steps$/, `stages/${stage}`));
  await sees(page, 'Likely inclusions first');
  await page.goto(page.url().replace(stage, review.form));
  await sees(page, 'This page does not exist');
});

story('after an upgrade a tab keeps its input, and reloads with the next page', async () => {
  const review = await Review.ready(daemon, 1),
    ada = await review.member('reviewer'),
    { project } = review,
    study = review.studies[0]!;
  const page = await open(ada, `/projects/${project}/studies/${study}`);
  await click(page, 'Tag');
  await page.getByLabel('New tag').fill('pilot');
  await page.route('**/console.js', (route) => route.fulfill({ headers: { ETag: `"${newKey()}"` } }), { times: 1 });
  await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  await sees(page, 'evidenced has been updated');
  assert.equal(await page.getByLabel('New tag').inputValue(), 'pilot');
  await Promise.all([page.waitForEvent('load'), visit(page, 'Overview')]);
});

story('a download from an unsealed cut says so', async () => {
  const review = await Review.ready(daemon, 1),
    page = await open(review.admin, `/projects/${review.project}/exports`);
  await page.route(
    '**/included-studies.csv*',
    async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, headers: { ...response.headers(), 'read-consistency': 'unsealed-cut' } });
    },
    { times: 1 },
  );
  await page.getByText('For the manuscript').click();
  await click(page, 'CSV');
  await sees(page, 'Download it again');
  await click(page, 'CSV');
  await page.getByText('Download it again').waitFor({ state: 'detached' });
});
