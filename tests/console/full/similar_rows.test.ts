import assert from 'node:assert/strict';
import { External } from '../../http/support/adoption.js';
import { QUESTIONS } from '../../http/support/outcome-form.js';
import { expectFlow, importCsv } from '../../http/support/flow.js';
import { manuscriptOf, textOf } from '../../http/support/manuscript.js';
import { read } from '../../http/support/merging.js';
import { Review } from '../../http/support/review.js';
import { Screening } from '../../http/support/screening.js';
import { attach, audit, card, click, sees } from '../browser.js';
import { daemon, open, setUpStories, story } from '../stories.js';
import { studyTab } from '../study_page.js';

setUpStories();

story('a row that resembles a study is moved in once the lead says that it is another', async () => {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  await review.addStudies([{ title: 'Walking after hip surgery', authors: 'Lund, A', year: 2020 }]);
  const { stage } = await Screening.add(review, { agreement: { mode: 'single' } }, { source: 'external' });
  const page = await open(review.admin, `/projects/${review.project}/move-in/${stage}`);
  await page.getByLabel('The work was done in').selectOption('A spreadsheet');
  await attach(page, 'votes.csv', 'Study ID,Title,Decision\nLund 2020,Sleep and shift work,yes\n');
  await page.getByLabel('Whose work is it?').selectOption(ada.id);
  await click(page, 'Check the file');
  await sees(page, 'A study fits this row only in part');
  await audit(page, 'similar-rows');
  await page.getByLabel('Add similar rows').check();
  await click(page, 'Check the file');
  await click(page, 'Import 1 record and continue');
  await sees(page, 'Load the work on 1 study');
});

story('the lead picks a study for one doubtful row, and adds another', async () => {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  await review.addStudies(
    [2019, 2020].map((year) => ({
      title: 'Walking after hip surgery',
      authors: 'Lund, A',
      year,
      journal: 'Gait Research',
    })),
  );
  const { stage } = await Screening.add(review, { agreement: { mode: 'single' } }, { source: 'external' });
  const page = await open(review.admin, `/projects/${review.project}/move-in/${stage}`);
  await page.getByLabel('The work was done in').selectOption('A spreadsheet');
  await attach(
    page,
    'votes.csv',
    'Study ID,Title,Decision\n,Walking after hip surgery,no\nLund 2020,Sleep and shift work,yes\n',
  );
  await page.getByLabel('Whose work is it?').selectOption(ada.id);
  await click(page, 'Check the file');
  await page.getByRole('group', { name: 'Row 2: Walking' }).getByLabel('2019').check();
  await page.getByRole('group', { name: 'Row 3: Sleep' }).getByLabel('Another study').check();
  await audit(page, 'picked-rows');
  await click(page, 'Check again with these choices');
  await click(page, 'Import 1 record and continue');
  await click(page, 'Load the work on 2 studies');
  await sees(page, 'Decisions from another tool');
});

story('the lead leaves out a row that has found a namesake', async () => {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  await review.addStudies([
    { title: 'Walking after hip surgery', authors: 'Wang, X', year: 2020 },
    { title: 'Sleep and shift work', authors: 'Moe, B', year: 2019 },
  ]);
  const { stage } = await Screening.add(review, { agreement: { mode: 'single' } }, { source: 'external' });
  const page = await open(review.admin, `/projects/${review.project}/move-in/${stage}`);
  await page.getByLabel('The work was done in').selectOption('A spreadsheet');
  await attach(page, 'votes.csv', 'Study ID,Decision\nWang 2020,no\nMoe 2019,yes\n');
  await page.getByLabel('Whose work is it?').selectOption(ada.id);
  await click(page, 'Check the file');
  await sees(page, 'Row 2: Wang 2020 → Walking after hip surgery');
  await page.getByRole('group', { name: 'Row 2' }).getByLabel('This is another study').check();
  await audit(page, 'weak-matches');
  assert.equal(await page.getByRole('button', { name: 'Load the work' }).count(), 0);
  await click(page, 'Check again without these rows');
  await click(page, 'Load the work on 1 study');
  await sees(page, 'undo this load');
  await sees(page, 'Rows left out on request: 1');
});

story("a record that an import matched is split off on the study's page", async () => {
  const review = await Review.create(daemon);
  await Screening.add(review, { agreement: { mode: 'single' } });
  await importCsv(
    review,
    'title,doi\nWalking after hip surgery,10.1/w\nWalking after hip surgery: costs,10.1/w\n',
    '?source=Embase',
  );
  const page = await open(
    review.admin,
    `/projects/${review.project}/studies/${(await read(review, 'studies')).items[0].id}`,
  );
  await studyTab(page, 'History');
  await page.getByText('Is it another publication?').click();
  await audit(page, 'split-record');
  await click(page, 'Split off record B');
  await page.getByRole('heading', { name: 'Walking after hip surgery: costs' }).waitFor();
  await expectFlow(review, { database_results: 2, duplicates: 0 });
});

story('the lead answers what a table of results leaves open, and moves it in', async () => {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  await review.addForm({ target: 1 }, QUESTIONS);
  const { stage } = await External.ofForm(review);
  const page = await open(review.admin, `/projects/${review.project}/move-in/${stage}`);
  await attach(page, 'falls.csv', 'Study,Arm,Events,n\nLund 2020,Walking,5,100\nLund 2020,Rest,10,100\n');
  await page.getByLabel('Whose work is it?').selectOption(ada.id);
  await sees(page, 'Answer 3 more questions.');
  await click(page, 'Check the file');
  await sees(page, 'The file leaves questions open');
  await page.getByLabel('what is its outcome called?').fill('Falls');
  await page.keyboard.press('Enter');
  await page.getByRole('radio', { name: 'Rest' }).check();
  await card(page, 'Falls').last().getByLabel('Lower is better').check();
  await sees(page, '1 of 1 confirmed.');
  await audit(page, 'sheet-questions');
  await click(page, 'Check the file');
  await click(page, 'Import 1 record and continue');
  await click(page, 'Load the work on 1 study');
  await page.getByRole('button', { name: 'Undo', exact: true }).first().waitFor();

  await page.reload();
  await attach(page, 'falls.csv', 'a,b,c,d\nLund 2020,Walking,6,100\nLund 2020,Rest,10,100\n');
  await page.getByRole('button', { name: /^Read it like the load of/ }).click();
  await sees(card(page, 'Falls').last(), 'Unconfirmed');
});

story('a doubt stops a load, and the tool is not named as a database', async () => {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  await review.addForm({ target: 1 }, QUESTIONS);
  const { stage } = await External.ofForm(review);
  const page = await open(review.admin, `/projects/${review.project}/move-in/${stage}`);
  await attach(
    page,
    'pain.csv',
    [
      'Study,Outcome,Time,Better,Treatment events,Treatment total,Control events,Control total',
      'Lund 2020,Falls,1 year,lower,1,20,3,20',
      'Berg 2019,Falls.,1 year,lower,2,20,4,20',
    ].join('\n'),
  );
  await page.getByLabel('Whose work is it?').selectOption(ada.id);
  await sees(page, 'Are “Falls” and “Falls.” one outcome?');
  await audit(page, 'sheet-doubts');
  await click(page, 'Check the file');
  await page.getByRole('alert').waitFor();
  assert.equal(await page.getByRole('button', { name: /^Import 2 records/ }).count(), 0);

  await page.getByRole('radio', { name: /^One outcome/ }).check();
  await click(page, 'Check the file');
  await click(page, 'Import 2 records and continue');
  await sees(page, 'Load the work on 2 studies');
  assert.match(textOf(await manuscriptOf(review)), /name the source/);
});

story('results that the form does not take are left out if the lead says so', async () => {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  await review.addForm({ target: 1 }, QUESTIONS);
  await review.addStudies([{ title: 'Walking after hip surgery', authors: 'Lund, A', year: 2020 }]);
  const { stage } = await External.ofForm(review);
  const page = await open(review.admin, `/projects/${review.project}/move-in/${stage}`);
  await attach(page, 'falls.csv', 'Study,Design,Outcome,Better,Cases,N\nLund 2020,parallel,Falls,lower,1,20\n');
  await page.getByLabel('Whose work is it?').selectOption(ada.id);
  await click(page, 'Check the file');
  await page.getByLabel('that the form does not take?').selectOption('skip');
  await click(page, 'Check the file');
  await sees(page, 'left out, because the form does not take them: 1.');
  await sees(page, 'Load the work on 1 study');
});

story('a sheet without titles lists its unread columns, and the totals warn of conflicting answers', async () => {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  await review.addForm({ target: 1 }, [
    { id: 'dose', label: 'Dose', kind: 'decimal' },
    { id: 'setting', label: 'Setting', kind: 'text' },
  ]);
  await review.addStudies([{ title: 'Walking after hip surgery', authors: 'Lund, A', year: 2020 }]);
  const { stage } = await External.ofForm(review);
  const page = await open(review.admin, `/projects/${review.project}/move-in/${stage}`);
  const description = 'Patients who were seen at home in the weeks after they had left the hospital';
  await attach(
    page,
    'charting.csv',
    `Authors,Year,Dose,Whereabouts\nLund,2020,1,${description}\nLund,2020,2,${description}\n`,
  );
  await page.getByLabel('Whose work is it?').selectOption(ada.id);
  await click(page, 'Check the file');
  await sees(page, 'Columns that were not read: Whereabouts');
  await page.getByLabel('Whereabouts').waitFor({ state: 'attached' });
  await click(page, 'Load the work on 1 study');
  await page.getByRole('button', { name: 'Undo' }).waitFor();
  await click(page, 'Show the totals');
  await sees(page, '1 form has different answers to one question');
});
