// The page that compares extractions.
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { OUTCOMES } from './templates.js';
import type { Caller, Schemas } from '../http/support/caller.js';
import { upload } from '../http/support/full_texts.js';
import { flatten, type Tree } from '../http/support/results.js';
import { Review } from '../http/support/review.js';
import { body } from '../http/support/screening.js';
import { click } from './browser.js';
import { daemon, open } from './stories.js';

/** A row of the list. The form has a group of the same name. */
export const difference = (page: Page, name: string) =>
  page.getByRole('group', { name: 'Differences' }).getByRole('group', { name, exact: true });

/** Unfolds the form of the final answers, unless it is unfolded. */
export async function showForm(page: Page): Promise<void> {
  const fold = page.locator('.agreed-fold');
  if ((await fold.getAttribute('aria-expanded')) === 'false') await fold.click();
}

export const clickInMenu = (page: Page, name: string) => click(page, `More for this comparison › ${name}`);

export type Extracted = {
  arm: string;
  /** Of the first arm, at the last time point. */
  n: number;
  /** It is the arm's n, of which each time point has a copy. */
  isArmSize?: boolean;
  events: number;
  study: Tree;
  /** By the quoted value. */
  quotes?: Record<string, Omit<Schemas['QuoteInput'], 'sha256'>>;
};

const QUESTIONS: Schemas['QuestionInput'][] = [
  { id: 'sites', label: 'Pharmacies', kind: 'integer' },
  ...OUTCOMES.definition.questions,
  { id: 'funder', label: 'Funder', kind: 'text' },
  { id: 'setting', label: 'Setting', kind: 'text' },
  { id: 'dose', label: 'Intervention', kind: 'text' },
];

function answersOf({ arm, n, isArmSize, events, study }: Extracted) {
  const arms = [arm, 'Usual care'].map((name, at) => ({
    $id: randomUUID(),
    arm: name,
    control: at === 1,
    ...(isArmSize && at === 0 && { 'arm.n': n }),
  }));
  const time = (name: string, numbers: Tree[]) => ({
    time: name,
    result: { instances: numbers.map((row, at) => ({ result: 'Result', resultArm: [arms[at]!.$id], ...row })) },
  });
  const times = [
    time('3 months', [
      { events: 12, participants: isArmSize ? n : 150 },
      { events: 20, participants: 151 },
    ]),
    time('6 months', [
      { events, participants: n },
      { events: 38, participants: 144 },
    ]),
  ];
  const outcome = { outcome: 'Exacerbations', listed: 'other', format: 'events', time: { instances: times } };
  return flatten({ design: 'parallel', arm: { instances: arms }, outcome: { instances: [outcome] }, ...study });
}

/** One study that these people have extracted. The first of them is a resolver too, and has the comparison open. */
export async function comparisonOf(extractions: Record<string, Extracted>, pdf = 'tests/console/pdfs/text.pdf') {
  const review = await Review.create(daemon);
  await review.addForm({ target: Object.keys(extractions).length }, QUESTIONS);
  await review.addStudies([{ title: 'An action plan for adults with asthma', authors: 'Morwick', year: 2022 }]);
  await body(review.admin.post(`${review.path}/forms/${review.form}/consensus`, { consensus: true }));
  const { sha256 } = await body(upload(review, review.admin, review.studies[0]!, readFileSync(pdf), 'name=paper.pdf'));
  const people: Caller[] = [];
  for (const [name, extracted] of Object.entries(extractions)) {
    const person = await (people[0] ? review.member('reviewer') : review.member('reviewer', 'reconciler'));
    await body(person.ask('PUT', '/v1/me', { body: { name } }));
    const answers = answersOf(extracted).map((answer) => {
      const quote = extracted.quotes?.[String(answer.value)];
      const isCopy = extracted.isArmSize && answer.question === 'participants' && answer.value === extracted.n;
      return {
        ...answer,
        ...(isCopy && { marks: { fromArm: true } }),
        ...(quote && { quotes: [{ ...quote, sha256 }] }),
      };
    });
    await body(person.post(`${review.session()}/complete`, review.body({}, { answers })));
    people.push(person);
  }
  const show = (person: Caller) =>
    open(person, `/projects/${review.project}/reconcile/${review.stage}/${review.studies[0]}`);
  return { review, people, show };
}

/** Pairs instances under this name, whether or not their numbers suggest it. */
export const pairAs = (page: Page, name: string) =>
  page
    .locator('.difference.pairing > .candidate', { has: page.getByText(name, { exact: true }) })
    .or(page.getByRole('button', { name: `Same as “${name}”` }))
    .first()
    .click();
