// Two people settle an extraction between them.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { test } from 'node:test';
import { Daemon } from '../../http/support/daemon.js';
import { taskPath } from '../../http/support/gold.js';
import { Review } from '../../http/support/review.js';
import { body } from '../../http/support/screening.js';
import { audit, click, launch, newProfile, sees, skip, visit } from '../browser.js';
import { studyTab } from '../study_page.js';

test(
  'an administrator who extracted allows consensus, separates instances, publishes and retracts',
  { skip },
  async (t) => {
    const daemon = await Daemon.start({ 'console-directory': 'web/dist' }),
      browser = await launch();
    t.after(() => Promise.all([browser.close(), daemon.done()]));
    const review = await Review.create(daemon);
    await review.addForm({ target: 2 }, [{ id: 'outcome', label: 'Outcome', kind: 'unit' }]);
    await review.addStudies([{ title: 'A trial' }]);
    const ada = await review.member('admin', 'reviewer');
    for (const person of [ada, await review.member('reviewer')]) {
      const answers = [
        {
          question: 'outcome',
          path: [{ question: 'outcome', element: randomUUID() }],
          value: 'Pain',
          baseRevision: null,
        },
      ];
      await body(person.post(`${review.session()}/complete`, review.body({}, { answers })));
    }
    const page = await newProfile(browser);
    await page.goto(`${daemon.api}/app/#/projects/${review.project}/comparisons?token=${ada.token}`);
    await Promise.all([page.waitForResponse('**/consensus'), page.getByText('By consensus: an administrator').click()]);
    await click(page, 'Compare');
    await page.getByText('Change the pairing').click();
    await page.getByRole('button', { name: /^Separate (your|your partner’s) “Pain”$/ }).click();
    await sees(page, '2 differences left');
    await click(page, 'Undo separating');
    await sees(page, 'No differences left');
    await click(page, 'Finalise');
    await sees(page, 'No extractions are waiting');
    assert.equal((await body(ada.get(`${taskPath(review)}/gold`))).consensus, true);

    await visit(page, 'Studies');
    await click(page, 'A trial');
    await studyTab(page, 'Answers');
    await sees(page, 'The final answers are up to date.');
    await sees(page, 'Compare again');
    await studyTab(page, 'Summary');
    await sees(page.locator('.stage-steps'), 'Final answers');
    await studyTab(page, 'Answers');

    const { versionId } = await body(ada.get(review.session()));
    await body(ada.post(`${review.session()}/withdraw`, { stage: review.stage, baseVersion: versionId, draft: null }));
    await page.reload();
    await sees(page, 'Too few forms are completed to compare again');
    assert.equal(await page.getByRole('link', { name: 'Compare again' }).count(), 0);
    await studyTab(page, 'Summary');
    await sees(page.locator('.stage-steps'), 'Comparison due');
    await studyTab(page, 'Answers');
    await audit(page, 'final-answers-without-forms');
    await page.getByText('Retract the final answers').click();
    await page.getByLabel('Reason').fill('Wrong paper');
    await click(page, 'Retract');
    await page.getByText('so a comparison is due').waitFor({ state: 'detached' });
    await ada.refused('NotFound', 'GET', `${taskPath(review)}/gold`);
  },
);
