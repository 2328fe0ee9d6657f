// The pages of a lead from whom work is hidden.
import assert from 'node:assert/strict';
import { Review } from '../../http/support/review.js';
import { body, Screening } from '../../http/support/screening.js';
import { audit, card, click, download, sees, visit, visitStage } from '../browser.js';
import { unfoldExports } from '../exports.js';
import { startedReview } from '../new_review.js';
import { daemon, open, setUpStories, story } from '../stories.js';

setUpStories();

story('a lead who does not review asks once, and the Team page and the audit log show it', async () => {
  const { review, lead, ben, abstracts, show } = await startedReview();
  const study = review.studies[2]!;
  const vote = { profileVersion: 1, decision: 'exclude', notes: 'In mice' };
  await body(ben.post(`${review.path}/stages/${abstracts.id}/studies/${study}/decision`, vote));
  await sees(await show(review.admin, 'adjudicate', abstracts.id, study), 'The votes on this study are hidden');
  await lead.reload();
  await sees(lead, 'hidden, because, as an administrator, you could still make yourself a reviewer');
  await audit(lead, 'blinding-overview');
  await click(lead, 'Ask to see all work');
  await lead.getByText('are hidden').waitFor({ state: 'detached' });

  await visitStage(lead, 'Title and abstract');
  await lead.getByText('Each reviewer’s work').click();
  await lead.getByRole('table').waitFor();
  assert.equal(await lead.getByText(/hidden/i).count(), 0);
  await sees(card(await show(review.admin, 'studies', study), 'Colleagues’ work: Title and abstract'), 'In mice');
  await visit(lead, 'Team');
  await sees(lead, 'Ada asked to see all work in the review');
  await sees(await show(review.admin, 'audit'), 'Asked to see colleagues’ work: every stage');
});

story('a project that a program created hides work in the exports, and its complete copy needs a request', async () => {
  const review = await Review.create(daemon);
  await review.addForm({ target: 2 }, [{ id: 'n', label: 'Participants', kind: 'integer' }]);
  await review.addStudies([{ title: 'A trial' }]);
  const screening = await Screening.add(review, { agreement: { mode: 'dual' } });
  const lead = await review.member('admin', 'reviewer');
  const partner = await review.member('reviewer', 'reconciler');
  const project = `/projects/${review.project}`;
  await body(partner.post(`${review.session()}/complete`, review.body({ n: 987654 })));
  const voting = await open(partner, `${project}/screen/${screening.stage}/${review.studies[0]}`);
  await sees(voting, 'Others vote without seeing yours. Exceptions are recorded.');

  const page = await open(lead, `${project}/exports`);
  await unfoldExports(page);
  const answers = page.getByRole('listitem').filter({ hasText: 'Reviewers’ answers' });
  await click(answers, 'CSV');
  await sees(answers, 'This file would lack colleagues’ work');
  await audit(page, 'blinding-export-refused');
  await click(answers, 'Ask to see all work');
  await answers.getByText('This file would lack').waitFor({ state: 'detached' });
  assert.match(await download(page, answers, 'CSV'), /987654/);

  await body(review.admin.post(`${review.path}/enrolment`, { enrolled: false }));
  const settings = await open(await review.member('admin'), `${project}/settings`);
  await sees(card(settings, 'Complete copy'), 'you must first ask to see it');
  await click(settings, 'Ask to see all work');
  await Promise.all([settings.waitForEvent('download'), click(settings, 'Download a complete copy')]);
});

story('the stopping test is hidden while it would reveal a vote, until the lead asks for the stage', async () => {
  const { review, ben, abstracts, show } = await startedReview();
  const stage = `${review.path}/stages/${abstracts.id}`;
  await body(review.admin.finish(`${stage}/settings`, { body: { baseVersion: 1, order: 'priority' } }));
  await body(ben.post(`${stage}/studies/${review.studies[2]}/decision`, { profileVersion: 1, decision: 'include' }));
  const page = await show(review.admin, 'stopping', abstracts.id);
  await sees(page, 'The inclusions found and the stopping test are hidden');
  await audit(page, 'blinding-stopping');
  await click(page, 'Ask to see this stage');
  await card(page, 'Can you stop?').waitFor();
});
