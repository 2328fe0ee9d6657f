// Setting up, moving in and running stages. Reviewers' ordinary work is prepared through the API.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { Review } from '../../http/support/review.js';
import { body, Screening } from '../../http/support/screening.js';
import {
  attach,
  audit,
  card,
  click,
  clickMore,
  download,
  MARKUP,
  sees,
  visit,
  saveStage,
  visitStage,
} from '../browser.js';
import { daemon, open, setUpStories, story } from '../stories.js';

setUpStories();

story('a pair sets up a review, moves in from Rayyan and Covidence, maps columns, and deletes it', async () => {
  const { admin } = await Review.create(daemon);
  const page = await open(admin, '/new');
  await page.getByLabel('Title of the review').fill('Sleep');
  await page.getByLabel('Your name').fill('Ada');
  await audit(page, 'leading-set-up');
  await click(page, 'Create project');
  await sees(page, 'Import your search results');
  const path = `/v1/projects/${/projects\/([\w-]+)/.exec(page.url())![1]}`,
    ben = randomUUID();
  await body(admin.post(`${path}/members`, { investigatorId: ben, roles: ['reviewer'] }));

  const record = (title: string, ada: string, other: string) =>
    `TY  - JOUR\nTI  - ${title}\nDO  - 10.5555/${title}\nN1  - RAYYAN-INCLUSION: {"ada"=>"${ada}", "ben"=>"${other}"}\nER  - \n`;
  const moveIn = async (stage: string) => {
    await visit(page, 'Move in');
    await click(page.getByRole('listitem').filter({ hasText: stage }), 'Move in here');
    await sees(page, `Move in: ${stage}`);
  };
  const finish = async () => {
    await card(page, 'Finished').waitFor();
    await click(page, 'Show the totals');
    await click(page, 'Finish moving in');
    await sees(page, 'This stage is open for work');
  };
  await moveIn('Title and abstract');
  await attach(
    page,
    'rayyan.ris',
    record('Naps', 'Included', 'Included') +
      record('Shifts', 'Included', 'Excluded') +
      record('Mice', 'Excluded', 'Excluded'),
  );
  await page.locator('[name="member:ada"]').selectOption(admin.id);
  await click(page, 'Check the file');
  await click(page, 'Import 3 records and continue');
  await sees(page, 'Choose a member for each name');
  await page.locator('[name="member:ben"]').selectOption(ben);
  await click(page, 'Check the file');
  await sees(page.getByRole('table'), 'Ada21');
  await audit(page, 'leading-move-in');
  await click(page, 'Load the work on 3 studies');
  await finish();
  await click(page, 'Go to the conflicts');
  await sees(page, 'Your choice counts as your consensus');
  await visit(page, 'Agreement');
  await sees(page, '66.67%');
  await sees(page.getByRole('table'), '0.40');
  await audit(page, 'leading-agreement');

  await moveIn('Full text');
  await sees(card(page, 'History'), 'Decisions from another tool (Title and abstract)');
  await page.getByLabel('The work was done in').selectOption('Covidence');
  await click(page, 'set its team size to one person');
  await page.getByLabel('One person').check();
  await saveStage(page);
  await page.goBack();
  await page.getByLabel('The work was done in').selectOption('Covidence');
  await attach(page, 'included.csv', 'Title,Year\nNaps,2020\n');
  await page.getByLabel('the studies in this list').selectOption('include');
  await page.getByLabel('Whose work is it?').selectOption(admin.id);
  await click(page, 'Check the file');
  await click(page, 'Load the work on 1 study');
  await finish();

  await visit(page, 'Import');
  await attach(page, 'own.csv', 'What we read,Year\nWalking after hip surgery,2019\n');
  await click(page, 'Check the file');
  await page.locator('[name="column:What we read"]').selectOption('title');
  await audit(page, 'leading-columns');
  await click(page, 'Check the file');
  await click(page, 'Import 1 record');
  await card(page, 'Finished').waitFor();
  await visit(page, 'Steps done elsewhere');
  await page.getByLabel('Number').fill('12');
  await click(page, 'Add to the diagram');
  await sees(page, 'before importing: 12');
  await audit(page, 'leading-steps');
  const counts = async () =>
    Object.fromEntries((await body(admin.get(`${path}/prisma`))).flow.counts.map(({ key, n }: any) => [key, n]));
  const { database_results, duplicates, records_excluded, new_studies } = await counts();
  assert.deepEqual([database_results, duplicates, records_excluded, new_studies], [16, 12, 1, 1]);
  await click(page, 'Remove');
  await sees(page, 'You have added no numbers');
  assert.equal((await body(admin.get(`${path}/stages`))).items.length, 3);
  await visit(page, 'Inbox');
  await sees(page, 'You have no notices');
  await audit(page, 'leading-inbox');

  await visit(page, 'Project');
  await page.getByLabel('Title of the review').fill('Rest');
  await click(page, 'Rename');
  await sees(page.getByRole('banner'), 'Rest');
  await click(page, 'Archive');
  await click(page, 'Ask to see all work');
  assert.match(await download(page, page, 'Download a complete copy'), /^EVDDUMP\n/);
  await page.getByLabel('title to confirm').fill('Rest');
  await audit(page, 'leading-settings');
  await click(page, 'Delete the project');
  await page.getByRole('heading', { name: 'Projects' }).waitFor();
  await admin.refused('NotFound', 'GET', path);
});

story('a lead runs a screening stage: a merge conflict, retrieval, a batch and a change request', async () => {
  const review = await Review.create(daemon),
    { admin } = review,
    ben = await review.member('reviewer');
  await review.addStudies(['Naps', `Naps again ${MARKUP}`, 'Shifts', 'Mice'].map((title) => ({ title })));
  const [naps, again, shifts] = review.studies as [string, string, string];
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  for (const [study, vote] of [
    [naps, 'include'],
    [again, 'exclude'],
    [shifts, 'include'],
  ] as const)
    await body(screening.decide(ben, study, vote));
  await body(admin.finish(`${review.path}/studies/${again}/merge`, { body: { into: naps } }));
  const page = await open(admin, `/projects/${review.project}/conflicts`);
  await sees(page, 'Merged with a duplicate that was excluded');

  await visitStage(page, 'Add a stage');
  await page.getByLabel('Name of the stage').fill('Full text');
  await click(page, 'Add the stage');
  await page.getByRole('heading', { name: 'Full text', level: 1 }).waitFor();
  await visit(page, 'Full texts');
  await Promise.all([
    page.waitForResponse('**/retrieval'),
    clickMore(page.getByRole('listitem').filter({ hasText: 'Shifts' }), 'Mark as not retrieved'),
  ]);
  assert.equal((await body(admin.get(`${review.path}/studies/${shifts}`))).retrieval, 'notRetrieved');
  await audit(page, 'leading-retrieval');

  await visitStage(page, 'Screening');
  await click(page, 'More settings');
  await page.getByLabel('Unfinished studies per reviewer').fill('5');
  await saveStage(page);
  assert.equal((await body(admin.get(screening.path))).maxUnfinishedStudies, 5);
  await page.getByLabel('Keep to a batch of').fill('1');
  await saveStage(page);
  await sees(page, '1 study for all reviewers');
  await audit(page, 'leading-stage');
  await page.getByLabel('Open all records').check();
  await saveStage(page);
  await sees(page, 'All studies for all reviewers');

  await body(admin.finish(`${screening.path}/complete`, { body: { force: true } }));
  const bens = await open(ben, `/projects/${review.project}/studies/${shifts}`);
  await click(bens, 'Request a change');
  await bens.getByLabel('The change').selectOption({ label: 'Vote to exclude' });
  await bens.getByLabel('Why is it needed?').fill('I misread it');
  await click(bens, 'Send the request');
  await sees(bens, '“I misread it”');
  await visit(page, 'Inbox');
  await click(page, 'Open the discussion');
  await sees(page, 'Vote to exclude');
  await audit(page, 'leading-changes');
  await click(page, 'Accept');
  await sees(page, 'Accepted by you');
  assert.equal((await screening.read(admin, shifts)).outcome!.finalResult, 'Excluded');
});

story(
  'one person moves a spreadsheet of coded decisions into a stage that is in use, after undoing a wrong load',
  async () => {
    const review = await Review.create(daemon),
      ada = await review.member('admin', 'reviewer');
    await review.addStudies(['Naps', 'Shifts', 'Mice'].map((title) => ({ title, doi: `10.5555/${title}` })));
    const screening = await Screening.add(review, { agreement: { mode: 'single' } });
    await body(screening.decide(ada, review.studies[0]!, 'include'));
    const page = await open(ada, `/projects/${review.project}/move-in`);
    await click(page, 'Move in here');
    await sees(page, 'Move in: Screening (moved in)');
    await page.getByLabel('The work was done in').selectOption('A spreadsheet');
    await attach(page, 'mine.csv', 'Title,DOI,Verdict\nShifts,10.5555/Shifts,A\nMice,10.5555/Mice,B\n');
    await page.getByLabel('Whose work is it?').selectOption(ada.id);
    await click(page, 'Check the file');
    await page.locator('[name="column:Verdict"]').selectOption('decision');
    await audit(page, 'leading-spreadsheet');
    const load = async (codes: Record<string, string>) => {
      for (const [code, meaning] of Object.entries(codes)) {
        await page.getByLabel('A code for a decision').fill(code);
        await page.keyboard.press('Enter');
        await page.locator(`[name="coding:${code}"]`).selectOption(meaning);
      }
      await click(page, 'Check the file');
      await click(page, 'Load the work on 2 studies');
      await card(page, 'Finished').waitFor();
    };
    await load({ A: 'exclude', B: 'include' });
    await click(page, 'Undo');
    await sees(page, /^Undone$/);
    await load({ A: 'include', B: 'exclude' });
    await click(page, 'Show the totals');
    await click(page, 'Finish moving in');
    await sees(page, 'This stage is open for work');
    const results = await Promise.all(
      review.studies.map(async (study) => (await screening.read(ada, study)).outcome!.finalResult),
    );
    assert.deepEqual(results, ['Included', 'Included', 'Excluded']);
  },
);

story('a stage opens again when moving in is finished without a file', async () => {
  const review = await Review.create(daemon);
  await Screening.add(review, { agreement: { mode: 'single' } });
  const page = await open(review.admin, `/projects/${review.project}/move-in`);
  for (const button of ['Move in here', 'Show the totals', 'Finish moving in']) await click(page, button);
  await sees(page, 'This stage is open for work');
});

story(
  'moving in asks about names and doubtful rows, and a bulk update warns before it reverts a correction',
  async () => {
    const review = await Review.create(daemon),
      { admin } = review;
    await review.addStudies([
      { title: 'Naps' },
      { title: 'Editorial', year: 2018 },
      { title: 'Editorial', year: 2019 },
    ]);
    const { stage } = await Screening.add(review, { agreement: { mode: 'single' } }, { source: 'external' });
    const page = await open(admin, `/projects/${review.project}/move-in/${stage}`);
    await page.getByLabel('The work was done in').selectOption('ASReview');
    await attach(page, 'team.csv', 'title,asreview_label,asreview_user_name\nNaps,1,Ada\nEditorial,0,Ada\n');
    await click(page, 'Check the file');
    await sees(page, 'It is not clear whose work this is');
    await page.getByLabel('A reviewer’s name, as the file spells it').fill('Ada');
    await page.keyboard.press('Enter');
    await page.locator('[name="member:Ada"]').selectOption(admin.id);
    await click(page, 'Check the file');
    await sees(page, 'Row 3: Editorial');
    await sees(page, 'Several studies may be meant');
    await audit(page, 'leading-doubtful-rows');

    await body(
      admin.post(`${review.path}/studies/${review.studies[0]}/correction`, {
        metadataVersion: 0,
        set: { title: 'Naps at noon' },
      }),
    );
    await visit(page, 'Bulk update');
    await sees(page, 'Either every study');
    await attach(page, 'old.csv', `studyId,title\n${review.studies[0]},Naps\n`);
    await click(page, 'Check the file');
    await sees(page, 'Overwrites a correction');
    await audit(page, 'leading-old-export');
  },
);
