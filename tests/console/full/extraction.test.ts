// What a review lead does while the team extracts.
import assert from 'node:assert/strict';
import { taskPath } from '../../http/support/gold.js';
import { Review } from '../../http/support/review.js';
import { body } from '../../http/support/screening.js';
import { audit, click, sees, visit } from '../browser.js';
import { daemon, open, setUpStories, story } from '../stories.js';

setUpStories();

story(
  'a lead runs an extraction: what an export leaves out, an assignment, a query and a late correction',
  async () => {
    const review = await Review.create(daemon),
      { admin } = review,
      ben = await review.member('reviewer');
    await review.addForm({ target: 1 }, [{ id: 'size', label: 'Participants', kind: 'integer' }]);
    await review.addStudies([{ title: 'Naps' }, { title: 'Shifts' }]);
    await body(ben.post(`${review.session()}/complete`, review.body({ size: 40 })));
    const page = await open(admin, `/projects/${review.project}/checks`);
    await click(page, 'More for the checks › List the unfinished work');
    await sees(page, 'The study has no final answers yet.');
    await audit(page, 'leading-checks');
    await click(page, 'Compare and finalise');
    await click(page, 'Assign');
    await click(page, 'Assign it');
    await sees(page, 'Assigned to');
    await click(page, 'Release');
    await page.getByText('Assigned to').waitFor({ state: 'detached' });
    await click(page, 'Finalise all');
    await sees(page, 'Finalised 1 study');

    const bens = await open(ben, `/projects/${review.project}/queries/${review.stage}/${review.studies[0]}`);
    await click(bens, 'Query');
    await bens.getByLabel('What seems wrong?').fill('Table 1 says 41');
    await click(bens, 'Send the query');
    await sees(bens, 'Table 1 says 41');
    await visit(page, 'Inbox');
    await click(page, 'Open the discussion › The answer stands');
    await page.getByLabel('Your reply').fill('One withdrew');
    await sees(page, 'Participants: 40');
    await audit(page, 'leading-queries');
    await click(page, 'Reject the query');
    await sees(page, 'Reply: One withdrew');
    assert.equal((await body(admin.get(`${taskPath(review)}/gold`))).state, 'current');

    await body(admin.finish(`${review.path}/stages/${review.stage}/complete`, { body: {} }));
    await bens.goto(`${daemon.api}/app/#/projects/${review.project}/extract/${review.stage}/${review.studies[0]}`);
    await bens.getByRole('textbox', { name: 'Participants' }).fill('41');
    await sees(bens, 'Kept for a change request');
    await sees(bens, 'what you type does not count');
    await click(bens, 'Complete');
    await click(bens, 'Request a change');
    await sees(bens, 'Participants: 41');
    await bens.getByLabel('Why is it needed?').fill('An erratum');
    await click(bens, 'Send the request');
    await sees(bens, '“An erratum”');
    await visit(page, 'Inbox');
    await click(page, 'Open the discussion');
    await click(page, 'Accept');
    await sees(page, 'Accepted by you');
    assert.equal((await body(ben.get(review.session()))).answers[0].value, 41);
  },
);
