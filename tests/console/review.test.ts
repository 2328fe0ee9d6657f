// The main story. It audits each page, and takes the guide's pictures.
import { audit, picture } from './browser.js';
import { searches } from './searches.js';
import {
  ABSTRACTS,
  buildForm,
  changeForm,
  checkExports,
  checkPrisma,
  extract,
  FULL_TEXTS,
  importSearches,
  invite,
  onAbstract,
  onFullText,
  reconcile,
  recordConsensus,
  screen,
  setUpWholeReview,
  startReview,
  story,
  tour,
  updateForms,
} from './whole_review.js';

const { studies } = searches;

setUpWholeReview(async (page, name, pictureHeight) => {
  await audit(page, `review-${name}`);
  if (pictureHeight) await picture(page, name, pictureHeight);
});

story('two people take their searches to PRISMA and the export, by consensus', async (t) => {
  const ada = await startReview(t, 'Two of us'),
    ben = await invite(ada);
  await importSearches(ada);
  await screen(ada, ABSTRACTS, studies, onAbstract('m'), 'screening');
  await screen(ben, ABSTRACTS, studies, onAbstract('5e'));
  await recordConsensus(ada);
  for (const page of [ada, ben]) await screen(page, FULL_TEXTS, 3, onFullText);
  await buildForm(ada, 2);
  await extract(ada, 1);
  await changeForm(ada);
  await updateForms(ada);
  await extract(ben, 2, '625');
  await reconcile(ada);
  await checkPrisma(ada);
  await checkExports(ada, 2 * (studies + 3) + 1); // the consensus is a decision too
  if (process.env['SCREENSHOTS']) await tour(ada);
});
