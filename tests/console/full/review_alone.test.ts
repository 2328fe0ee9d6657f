// The main story in a team of one.
import { click, sees, visit } from '../browser.js';
import { searches } from '../searches.js';
import {
  ABSTRACTS,
  buildForm,
  changeForm,
  checkExports,
  checkPrisma,
  extract,
  FULL_TEXTS,
  importSearches,
  onAbstract,
  onFullText,
  screen,
  setUpWholeReview,
  startReview,
  story,
  updateForms,
} from '../whole_review.js';

const { studies } = searches;

setUpWholeReview();

story('one person takes her searches to PRISMA and the export', async (t) => {
  const ada = await startReview(t, 'I alone');
  await importSearches(ada);
  await screen(ada, ABSTRACTS, studies, onAbstract('m'));
  await screen(ada, FULL_TEXTS, 3, onFullText);
  await buildForm(ada, 1);
  await extract(ada, 1);
  await changeForm(ada);
  await updateForms(ada);
  await visit(ada, 'Comparisons');
  await click(ada, 'Finalise all');
  await sees(ada, 'Finalised 2 studies');
  await checkPrisma(ada);
  await checkExports(ada, studies + 3);
});
