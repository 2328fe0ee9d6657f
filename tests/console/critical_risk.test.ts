// A result that ROBINS-I judged critical stays out of the plot until the lead includes it.
import { judgedCohorts } from '../http/support/default_analyses.js';
import { pooled } from './analyses.js';
import { audit, click, sees } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

story('the proposal and the plot name a study at critical risk, and one click includes it', async () => {
  const { review } = await judgedCohorts(daemon);
  const page = await open(review.admin, `/projects/${review.project}/analyses`);
  await sees(page, 'Results at critical risk of bias are left out: C n.d.');
  await click(page, 'Create the forest plot');
  await pooled(page, /0\.88 .*2 studies/);
  await audit(page, 'analysis-critical-risk');
  await click(page, 'Include them anyway');
  await pooled(page, /0\.59 .*3 studies/);
  await click(page, 'Leave them out');
  await pooled(page, /0\.88 .*2 studies/);
});
