// Reviewers who correct their extraction of one study, and the administrator who reconciles it.
import type { Caller, Schemas } from './caller.js';
import type { Daemon } from './daemon.js';
import { start, taskPath } from './gold.js';
import { Review } from './review.js';
import { body } from './screening.js';

/** By path, as in `arm=1/outcome=2/n`. Null withdraws. */
export type Changes = Record<string, Schemas['AnswerValue'] | null>;
type Place = { question: string; path?: Schemas['PathStep'][] };

const elementOf = (text: string) => (/^\d+$/.test(text) ? `00000000-0000-4000-8000-${text.padStart(12, '0')}` : text);
const nameOf = ({ question, path = [] }: Place) => [question, ...path.map(({ element }) => element)].join();

export function placeOf(text: string): Required<Place> {
  const steps = text.split('/').map((step) => step.split('=') as [string, string?]);
  return {
    question: steps.at(-1)![0],
    path: steps.flatMap(([question, element]) => (element ? [{ question, element: elementOf(element) }] : [])),
  };
}

export const QUESTIONS: Schemas['QuestionInput'][] = [
  { id: 'total', label: 'Randomised', kind: 'integer' },
  { id: 'dose', label: 'Dose', kind: 'decimal' },
  { id: 'arm', label: 'Arms', kind: 'unit', measures: 'arm' },
  { id: 'control', label: 'Control', kind: 'boolean', unit: 'arm', measures: 'control' },
  { id: 'outcome', label: 'Outcomes', kind: 'unit', unit: 'arm', measures: 'outcome' },
  { id: 'time', label: 'Time point', kind: 'text', unit: 'outcome', measures: 'time' },
  { id: 'events', label: 'Events', kind: 'integer', unit: 'outcome', measures: 'events' },
  { id: 'n', label: 'Analysed', kind: 'integer', unit: 'outcome', measures: 'participants' },
];

/** Its groups are not arms, so one that a reviewer renames has to be paired again. */
export const GROUPS = QUESTIONS.map((each) => ({ ...each, measures: each.id === 'time' ? each.measures : undefined }));

export class Trial {
  readonly reviewers: Caller[] = [];
  readonly path: string;
  readonly #revisions = new Map<string, string>();

  private constructor(readonly review: Review) {
    this.path = taskPath(review);
  }

  static async extracted(daemon: Daemon, extractions: Changes[], questions = QUESTIONS): Promise<Trial> {
    const review = await Review.create(daemon);
    await review.addForm({ target: Math.max(2, extractions.length) }, questions);
    await review.addStudies([{ title: 'A trial' }]);
    const trial = new Trial(review);
    for (const [who, answers] of extractions.entries()) await trial.enter(who, answers);
    return trial;
  }

  async enter(
    who: number,
    changes: Changes,
    { form = this.review.form, stage = this.review.stage, verb = 'complete' } = {},
  ): Promise<void> {
    const person = (this.reviewers[who] ??= await this.review.member('reviewer')),
      session = this.review.session(undefined, form);
    const bases = { stage, baseVersion: (await person.get(session)).json.versionId ?? null, draft: null };
    const given = Object.entries(changes).map(([path, value]) => ({ place: placeOf(path), value }));
    const answers = given
      .filter(({ value }) => value !== null)
      .map(({ place, value }) => ({ ...place, value, baseRevision: this.#revisions.get(who + nameOf(place)) ?? null }));
    const withdrawn = given.filter(({ value }) => value === null).map(({ place }) => place);
    const receipt = await body(
      person.post(`${session}/${verb}`, verb === 'withdraw' ? bases : { ...bases, formVersion: 1, answers, withdrawn }),
    );
    for (const answer of receipt.answers ?? []) this.#revisions.set(who + nameOf(answer), answer.revision);
  }

  async open(): Promise<Schemas['ComparisonView']> {
    return (await start(this.review.admin, this.path)).view;
  }

  /** Starts the task and writes. Resolves to the codes of a refusal's errors. */
  async send(verb: 'draft' | 'save' | 'complete', resolution: object): Promise<string[]> {
    const { admin } = this.review,
      { bases } = await start(admin, this.path),
      { generation, draftEtag, baseVersion } = bases;
    const reply =
      verb === 'draft'
        ? admin.ask('PUT', `${this.path}/task/draft`, { body: { generation, draftEtag, baseVersion, resolution } })
        : admin.post(`${this.path}/task/${verb}`, { ...bases, resolution });
    return (await reply).json.errors?.map(({ code }: { code: string }) => code) ?? body(reply).then(() => []);
  }

  gold(): Promise<Schemas['GoldView']> {
    return body(this.review.admin.get(`${this.path}/gold`));
  }

  async published(question: string): Promise<unknown[]> {
    return (await this.gold()).answers
      .filter((answer) => answer.question === question)
      .map(({ value }) => value)
      .sort();
  }
}

/** One outcome at two time points, with 40 and then `late` participants. */
export const twoTimes = (name: string, late: number): Changes => ({
  'arm=1': 'Aspirin',
  'arm=1/outcome=2': name,
  'arm=1/outcome=2/time': 'week 4',
  'arm=1/outcome=2/n': 40,
  'arm=1/outcome=3': name,
  'arm=1/outcome=3/time': 'week 52',
  'arm=1/outcome=3/n': late,
});

/** Pairs the outcomes of `twoTimes`, and stores a draft that takes the first value in alphabetical order. */
export async function pairByHand(trial: Trial): Promise<Schemas['ResolutionInput']> {
  const { rows } = await trial.open();
  const pairs = ['week 4', 'week 52'].map((time) => {
    const [instance, sameAs] = rows.filter((row) => row.values[0]!.value === time).map((row) => row.path![1]!.element);
    return { instance: instance!, sameAs: sameAs! };
  });
  await trial.send('draft', { answers: [], pairs });
  const answers = (await trial.open()).rows
    .filter((row) => !row.agreed)
    .map(({ question, path, values }) => ({
      question,
      path,
      value: values.map(({ value }) => value).sort()[0]!,
      baseRevision: null,
    }));
  await trial.send('draft', { answers, pairs });
  return { answers, pairs };
}

/** `question: old values > new values` of each changed row. */
export function changedRows({ rows }: Schemas['ComparisonView']): string[] {
  const listed = (answers: { value: unknown }[] = []) =>
    answers
      .map(({ value }) => value)
      .sort()
      .join(' ');
  return rows
    .filter((row) => row.changed)
    .map((row) => `${row.question}: ${listed(row.previous)} > ${listed(row.values)}`)
    .sort();
}
