// Places where the console lost typed text, said something untrue, or led nowhere.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { Published } from '../../http/support/versions.js';
import { Review } from '../../http/support/review.js';
import { body, Screening } from '../../http/support/screening.js';
import { asksBeforeClosing, audit, boxOf, click, faults, sees, textbox } from '../browser.js';
import { pdf } from '../pdf_pages.js';
import { daemon, open, setUpStories, story } from '../stories.js';

setUpStories();

async function screened(count: number, agreement: object, name?: string) {
  const review = await Review.create(daemon, name);
  await review.addStudies(Array.from({ length: count }, (_, at) => ({ title: `Trial ${at}` })));
  const screening = await Screening.add(review, { agreement });
  const [ada, ben] = [await review.member('reviewer'), await review.member('reviewer')];
  return { review, screening, ada, ben, study: review.studies[0]!, at: `/projects/${review.project}` };
}

story('a settled study offers no vote, and its history shows a Maybe', async () => {
  const { review, screening, ada, study, at } = await screened(1, { mode: 'single' });
  await body(screening.decide(ada, study, 'include', { unsure: true }));
  const bens = await open(await review.member('reviewer', 'reconciler'), `${at}/studies/${study}`);
  await sees(bens, '1 vote.');
  assert.equal(await bens.getByRole('link', { name: 'Vote', exact: true }).count(), 0);
  const page = await open(review.admin, `${at}/studies/${study}`);
  await page.getByText('History', { exact: true }).click();
  await sees(page, 'vote Maybe');
});

story('deciding a conflict asks before it drops an unsent message', async () => {
  const { review, screening, ada, ben, study, at } = await screened(1, { mode: 'dual' });
  await body(screening.decide(ada, study, 'include'));
  await body(screening.decide(ben, study, 'exclude'));
  const page = await open(review.admin, `${at}/adjudicate/${screening.stage}/${study}`);
  await textbox(page, 'Write to the team').fill('Is this the pilot?');
  await page.locator('.ballot-fields textarea').fill('A note');
  await page.getByRole('button', { name: /^Include/ }).click();
  await click(page, 'Keep editing');
  await page.locator('.ballot-fields:enabled').waitFor();
  assert.equal(await page.locator('.ballot-fields textarea').inputValue(), 'A note');
  assert.equal(await textbox(page, 'Write to the team').inputValue(), 'Is this the pilot?');
  assert.equal((await screening.read(review.admin, study)).outcome!.finalResult, 'Conflict');
});

story('screening says that it waits for the network', async () => {
  const { screening, ada, at } = await screened(12, { mode: 'single' });
  const page = await open(ada, `${at}/next/${screening.stage}`);
  await sees(page, /Trial \d/);
  await page.context().setOffline(true);
  const title = page.getByRole('heading', { name: /Trial \d/ });
  while (await title.isVisible()) {
    const shown = await title.innerText();
    await page.getByRole('button', { name: /^Include/ }).click();
    await page.getByRole('heading', { name: shown, exact: true }).waitFor({ state: 'detached' });
  }
  await sees(page, 'You are offline. This goes on');
  await page.context().setOffline(false);
  await title.waitFor();
  for (const fault of faults.splice(0)) assert.match(fault, /ERR_INTERNET_DISCONNECTED/);
});

story('a title with two spaces can be typed as it is shown', async () => {
  const { review, at } = await screened(1, { mode: 'single' }, 'Two  spaces');
  await body(review.admin.post(`${review.path}/enrolment`, { enrolled: false }));
  const page = await open(review.admin, `${at}/settings`);
  await page.getByLabel('Type the review’s title to confirm').fill('Two spaces');
  await click(page, 'Delete the project');
  await page.waitForURL(({ hash }) => !hash.includes(review.project));
});

const REASONS = [
  { id: 'population', label: 'Wrong population' },
  { id: 'design', label: 'Not randomised' },
];

story('an exclusion shows the reason that PRISMA takes, and a mere reviewer only that it has its votes', async () => {
  const review = await Review.create(daemon);
  await review.addStudies([{ title: 'Excluded trial' }, { title: 'Disputed trial' }, { title: 'Open trial' }]);
  const screening = await Screening.add(review, { agreement: { mode: 'dual' }, exclusionReasons: REASONS });
  const [ada, ben] = [await review.member('reviewer'), await review.member('reviewer')];
  const cleo = await review.member('reviewer');
  const [excluded, disputed, pending] = review.studies as [string, string, string];
  for (const study of review.studies) await body(screening.decide(ada, study, 'exclude', { reason: 'design' }));
  await body(screening.decide(ben, excluded, 'exclude', { reason: 'population' }));
  await body(screening.decide(ben, disputed, 'include'));
  const at = `/projects/${review.project}/studies`;

  const page = await open(review.admin, at);
  await sees(page.getByRole('row', { name: /Excluded trial/ }), 'Wrong population');
  await audit(page, 'excluded-list');
  await click(page, 'Excluded trial');
  await sees(
    page,
    /Reason: Wrong population\. The reviewers’ reasons differ\. PRISMA takes this one, which comes first/,
  );
  await audit(page, 'excluded-study');

  const entryOf = async (study: string) =>
    (await body(cleo.get(`${review.path}/studies/${study}?details=true`))).screening;
  assert.deepEqual(await entryOf(excluded), await entryOf(disputed));
  for (const [study, votes, links] of [
    [excluded, '2 votes.', 0],
    [disputed, '2 votes.', 0],
    [pending, '1 vote.', 1],
  ] as const) {
    const cleos = await open(cleo, `${at}/${study}`);
    await sees(cleos, votes);
    assert.equal(await cleos.getByRole('link', { name: 'Vote', exact: true }).count(), links);
  }
});

story('a field outside any guarded form is asked about, and a vote’s stored note is not', async () => {
  const { screening, ada, at } = await screened(1, { mode: 'single' });
  const page = await open(ada, `${at}/next/${screening.stage}`);
  await page.locator('.ballot-fields textarea').fill('Kept in this browser');
  assert.equal(await asksBeforeClosing(page), false);
  await page.getByLabel('New tag').fill('ask the authors');
  await page.getByRole('link', { name: 'Overview' }).click();
  await click(page, 'Keep editing');
  await click(page, 'Add tag');
  await page.getByRole('button', { name: 'Remove the tag ask the authors' }).waitFor();
  assert.equal(await asksBeforeClosing(page), false);
});

story('a restored copy that a later Save has overtaken is completed after a choice, not a reload', async () => {
  const review = await Review.ready(daemon, 1);
  const ada = await review.member('reviewer');
  const first = await body(ada.post(`${review.session()}/save`, review.body({ randomised: false, participants: 40 })));
  const baseRevision = first.answers.find(({ question }: { question: string }) => question === 'participants').revision;
  const participants = (value: number) => [{ question: 'participants', value, baseRevision }];
  const from = { stage: review.stage, formVersion: 1, baseVersion: first.versionId };
  await body(ada.post(`${review.session()}/save`, { ...from, draft: null, answers: participants(41) }));
  const late = await ada.ask('PUT', `${review.session()}/draft`, {
    body: { ...from, holder: randomUUID(), writeSeq: 1, content: { answers: participants(42) } },
    headers: { 'If-Match': `"${first.draftEtag}"` },
  });
  assert.ok(late.json.copyId, late.text);

  const page = await open(ada, `/projects/${review.project}/extract/${review.stage}/${review.studies[0]}`);
  await click(page, 'Restore');
  await page.getByText('was set aside').waitFor({ state: 'detached' });
  await click(page, 'Complete');
  await sees(page, 'Choose which stay');
  await sees(page, 'How many took part?: 41');
  assert.equal(await page.getByText(/reload/i).count(), 0);
  await audit(page, 'restored-copy');
  await click(page, 'Keep what is here › Complete');
  await sees(page, 'Nothing to review');
  const { answers } = await body(ada.get(review.session()));
  assert.equal(answers.find(({ question }: { question: string }) => question === 'participants').value, 42);
  for (const fault of faults.splice(0)) assert.match(fault, /409/);
});

story('a version is renamed on its page, but not to another’s name', async () => {
  const published = await Published.of(daemon, [30]);
  await published.save('First');
  const second = await published.save('Secnod');
  const page = await open(published.review.admin, `/projects/${published.review.project}/versions/${second}`);
  await page.locator('summary', { hasText: 'Rename' }).click();
  await page.getByLabel('Name of the version').fill('First');
  await click(page, 'Rename');
  await sees(page, 'Another version has this name');
  await page.getByLabel('Name of the version').fill('Second');
  await click(page, 'Rename');
  await page.getByRole('heading', { name: 'Second', level: 1 }).waitFor();
  for (const fault of faults.splice(0)) assert.match(fault, /422/);
});

story('at 1280 pixels, the filters keep their words and the votes fit beside a PDF', async () => {
  const review = await Review.create(daemon);
  await review.addStudies([{ title: 'A trial' }]);
  const abstracts = await Screening.add(review, { agreement: { mode: 'single' } });
  const definition = { agreement: { mode: 'dual' }, exclusionReasons: REASONS } as const;
  const fullTexts = await Screening.add(review, definition, { name: 'Full text', requiresInclude: abstracts.profile });
  const lead = await review.member('admin', 'reviewer');
  await body(abstracts.decide(lead, review.studies[0]!, 'include'));
  const at = `/projects/${review.project}`;

  const page = await open(lead, `${at}/screen/${fullTexts.stage}/${review.studies[0]}`);
  await page.setViewportSize({ width: 1280, height: 720 });
  await page
    .locator('input[type=file]')
    .first()
    .setInputFiles({ name: 'a.pdf', mimeType: 'application/pdf', buffer: pdf('text') });
  await page.locator('.workspace-side .verdicts').waitFor();
  await audit(page, 'votes-beside-pdf');
  const spilling = await page
    .locator('.workspace-side .vote-bar, .verdicts, .verdicts button')
    .evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.textContent));
  assert.deepEqual(spilling, []);

  const csv = { text: 'title\nAnother trial\n', headers: { 'Content-Type': 'text/csv' } };
  await body(lead.finish(`${review.path}/imports?source=${encodeURIComponent('Cochrane Central Register')}`, csv));
  await body(lead.post(`${review.path}/studies/${review.studies[0]}/tags`, { name: 'ask the authors for data' }));
  await page.goto(`${daemon.api}/app/#${at}/studies?stage=${abstracts.stage}`);
  await page.reload();
  for (const name of [/^Source/, /^Tag/, /^Import/, /^My vote/]) await page.getByRole('combobox', { name }).waitFor();
  await audit(page, 'filters');
  for (const select of await page.locator('.study-filters select').all()) assert.ok((await boxOf(select)).width > 90);
});
