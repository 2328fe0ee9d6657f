// Two pooled trials in a stage that takes every study, and a screening that was added afterwards.
import { confirm, pooled } from './analyses.js';
import type { Schemas } from './caller.js';
import type { Daemon } from './daemon.js';
import { approve } from './gold.js';
import { posted, read } from './publishing.js';
import { complete, exported } from './results.js';
import { Review } from './review.js';
import { body, Screening } from './screening.js';
import { TRIAL_QUESTIONS, trialWith } from './trials.js';

/** The mean differences are -10 and -2. */
export async function openForm(daemon: Daemon) {
  const review = await Review.create(daemon);
  const { admin, path } = review;
  await review.addForm({ target: 1 }, [...TRIAL_QUESTIONS, { id: 'blinded', label: 'Blinded?', kind: 'boolean' }]);
  await review.addStudies([0, 1].map((n) => ({ title: `Trial ${n}`, authors: `Author${n}, A.`, year: 2000 + n })));
  const [first, second] = review.studies as [string, string];
  const ada = await review.member('reviewer');
  await complete(review, ada, first, { ...trialWith({ '8 weeks': [30, 40] })(), blinded: true });
  await complete(review, ada, second, { ...trialWith({ '8 weeks': [38, 40] })(), blinded: true });
  await approve(review);
  const analysis = await confirm(review, { model: 'inverseVariance' });
  const counts = { formId: review.form, rows: { questionId: 'blinded' }, display: 'table' };
  const count = (await posted(admin, `${path}/syntheses`, { definition: { name: 'Blinding', counts } })).id;
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  await body(screening.decide(ada, second, 'include'));
  const holdsFirst = async (file: string, query: string) => (await exported(review, file, query)).includes(first);

  /** `asOf` is a parameter with its value, or empty. */
  const totals = async (asOf = '') => ({
    pooled: Math.round(Number((await pooled(review, analysis, `?${asOf}`)).pooled!.estimate)),
    counted: (await read(review, `/syntheses/${count}/result?${asOf}`)).summary.groups.flatMap(
      (group: Schemas['SynthesisGroup']) => group.studies,
    ).length,
    inEffects: await holdsFirst('effects.csv', `?${asOf}`),
    inGold: await holdsFirst('answers.csv', `?gold=true&${asOf}`),
  });
  return { review, ada, first, screening, totals };
}

export const BOTH = { pooled: -6, counted: 2, inEffects: true, inGold: true };
export const SECOND_ONLY = { pooled: -2, counted: 1, inEffects: false, inGold: false };
