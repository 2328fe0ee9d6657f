// The team that the start card sets, and what Undo says of a vote.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { aboutLaterStages, stagesThatFollow, type SizedStage, type TeamSize } from '../../web/src/rules/team-size.js';
import { until } from '../http/locks/cluster.js';
import type { Schemas } from '../http/support/caller.js';
import { Review } from '../http/support/review.js';
import { body, Screening } from '../http/support/screening.js';
import { audit, click, picture, sees } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

test('later stages follow the first if they had its size, but none drops to one person', () => {
  function about(sizes: [TeamSize, TeamSize], from: TeamSize, to: TeamSize) {
    const later = sizes.map((size, at): SizedStage => ({ id: `${at}`, name: 'AB'[at]!, size }));
    return aboutLaterStages(later, stagesThatFollow(later, from, to), to);
  }
  assert.equal(about(['solo', 'solo'], 'solo', 'solo'), '');
  assert.equal(about(['solo', 'solo'], 'solo', 'pair'), 'This choice also applies to “A” and “B”.');
  assert.equal(about(['solo', 'team'], 'solo', 'pair'), 'This choice also applies to “A”.');
  assert.equal(about(['pair', 'pair'], 'pair', 'solo'), '“A” and “B” will still be done by two people.');
  assert.equal(
    about(['pair', 'solo'], 'pair', 'team'),
    'This choice also applies to “A”. “B” will still be done by one person.',
  );
});

story('Two on the start card of a solo project sets the later stages too, in one command', async () => {
  const { admin } = await Review.create(daemon);
  const page = await open(admin, '/new');
  await page.getByLabel('Title of the review').fill('Aspirin');
  await page.getByLabel('Your name').fill('Ada');
  await page.getByLabel('I alone').check();
  await click(page, 'Create project');
  await page.waitForURL(/projects\//);
  const review = Review.of(daemon, admin, /projects\/([\w-]+)/.exec(page.url())![1]!);
  await review.addStudies([{ title: 'A trial' }]);
  await page.goto(`${daemon.api}/app/#/projects/${review.project}/screening`);
  await page.getByLabel('Two, who settle conflicts together').check();
  await sees(page, 'This choice also applies to “Full text” and “Data extraction”.');
  await audit(page, 'start-card-team');
  await picture(page, 'start-card', 768, 1366);

  const commands: string[] = [];
  page.on('request', (request) => request.method() === 'POST' && commands.push(request.url().split('/').at(-1)!));
  await click(page, 'Start screening');
  await page.locator('.vote-bar').waitFor();
  assert.deepEqual(
    commands.filter((name) => /settings|team-size|draft|publications|consensus/.test(name)),
    ['settings', 'team-size'],
  );
  const overview: Schemas['Overview'] = await body(admin.get(`${review.path}/overview?review=true`));
  assert.deepEqual(
    overview.review!.stages.map(({ reviewers, consensus }) => `${reviewers} ${consensus}`),
    ['2 true', '2 true', '2 true'],
  );
});

story('Undo says that a vote can still count, but only after a colleague’s', async () => {
  const review = await Review.create(daemon);
  const [ada, bea] = [await review.member('reviewer'), await review.member('reviewer')];
  await review.addStudies([{ title: 'A trial', abstract: 'Adults were randomised to aspirin or placebo.' }]);
  const screening = await Screening.add(review, { agreement: { mode: 'dual' } });
  const study = review.studies[0]!;
  const page = await open(bea, `/projects/${review.project}/next/${screening.stage}`);
  async function voteAndUndo() {
    await click(page, 'Exclude E');
    await until('her vote is saved', async () => (await screening.read(bea, study)).own !== null);
    await page.locator('.vote-bar').waitFor({ state: 'detached' });
    await click(page, 'Undo U');
    await page.locator('.vote-bar').waitFor();
  }
  await voteAndUndo();
  assert.equal(await page.getByText('can still count').count(), 0);
  await body(screening.decide(ada, study, 'include'));
  await voteAndUndo();
  await sees(page, 'It can still count in the agreement, because a colleague had already worked on this study.');
  await audit(page, 'undo-stays-rated');
  await picture(page, 'undo', 768, 1366);
});
