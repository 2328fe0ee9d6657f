// The review of counselling to stop smoking, which the tests of scripts analyse.
import type { Daemon } from '../http/support/daemon.js';
import { approve } from '../http/support/gold.js';
import { QUESTIONS } from '../http/support/outcome-form.js';
import { analyse } from '../http/support/outside.js';
import { trial } from '../http/support/pooling.js';
import { complete } from '../http/support/results.js';
import { Review } from '../http/support/review.js';
import { dataSet } from './r.js';

const TREATMENTS: Record<string, string> = {
  ind_counseling: 'Individual counselling',
  grp_counseling: 'Group counselling',
  self_help: 'Self-help',
  no_contact: 'No contact',
};

/** dat.hasselblad1998, with an analysis of individual counselling against no contact. `studies` has their ids by first author. */
export async function smokingReview(daemon: Daemon) {
  const review = await Review.create(daemon);
  const person = await review.member('reviewer');
  await review.addForm({ target: 1 }, QUESTIONS);
  const lines = dataSet('dat.hasselblad1998');
  const studies = new Map<string, string>();
  for (const study of new Set(lines.map((line) => line['study']))) {
    const arms = Object.entries(TREATMENTS).flatMap(([code, name]) =>
      lines.filter((line) => line['study'] === study && line['trt'] === code).map((line) => ({ name, line })),
    );
    const { authors, year } = arms[0]!.line;
    const author = authors!.split(/,| et al| &/)[0]!;
    await review.addStudies([{ title: `Trial ${study}`, authors: author, year: Number(year) }]);
    studies.set(`${author} ${year}`, review.studies.at(-1)!);
    const counts = arms.map(({ name, line }) => [
      name,
      { events: Number(line['xi']), participants: Number(line['ni']) },
    ]);
    const tree = trial(
      { outcome: 'Smoking cessation', format: 'events', direction: 'higher' },
      Object.fromEntries(counts),
    );
    await complete(review, person, review.studies.at(-1)!, tree());
  }
  await approve(review);
  const settings = { name: 'Smoking cessation', outcomes: ['Smoking cessation'] };
  return { review, studies, analysisId: await analyse(review, Object.values(TREATMENTS), settings) };
}
