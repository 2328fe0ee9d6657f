// One trial whose arms have an n, as this release's console stores it and as that of 0.9.0 did.
import { randomUUID } from 'node:crypto';
import { pooled, proposed } from './analyses.js';
import type { Caller, Schemas } from './caller.js';
import type { Daemon } from './daemon.js';
import { start, taskPath } from './gold.js';
import { ask } from './outcome-form.js';
import { read, republish } from './publishing.js';
import { flatten, type Tree } from './results.js';
import { Review } from './review.js';
import { body } from './screening.js';

export type Change = Schemas['AnswerChangeInput'];
type Shown = Pick<Schemas['AnswerView'], 'question' | 'path' | 'value'>;

export const SIZE = 'arm.n';
export const COPY = { fromArm: true };

export const questionsOf = (...more: object[]) =>
  [
    ask('arm', 'unit'),
    ask('control', 'boolean', 'arm'),
    ask('outcome', 'unit'),
    { id: 'result', label: 'Results', kind: 'unit', unit: 'outcome' },
    ask('resultArm', 'reference', 'result', { measures: 'arm', target: 'arm' }),
    ask('subgroup', 'text', 'result'),
    ask('events', 'integer', 'result'),
    ask('participants', 'integer', 'result'),
    ask('notReported', 'multichoice', 'result', { options: [{ id: 'participants', label: 'n' }] }),
    ...more,
  ] as Schemas['QuestionInput'][];

/** 30 deaths with the drug, whose arm and result get these answers too, and 20 of 100 with placebo. */
export function answersOf(arm: Tree, result: Tree): Change[] {
  const [drug, placebo] = [randomUUID(), randomUUID()];
  const arms: Tree[] = [
    { $id: drug, arm: 'Drug', control: false, ...arm },
    { $id: placebo, arm: 'Placebo', control: true },
  ];
  const subgroup: Tree = result['subgroup'] ? { subgroup: result['subgroup'] } : {};
  const results: Tree[] = [
    { result: 'Result', resultArm: [drug], events: 30, ...result },
    { result: 'Result', resultArm: [placebo], events: 20, participants: 100, ...subgroup },
  ];
  return flatten({
    arm: { instances: arms },
    outcome: { instances: [{ outcome: 'Death', result: { instances: results } }] },
  });
}

const isCopyOf = (n: number, { question, value }: Change) => question === 'participants' && value === n;

export const withCopy = (n: number): Change[] =>
  answersOf({ [SIZE]: n }, { participants: n }).map((each) => (isCopyOf(n, each) ? { ...each, marks: COPY } : each));

export const withOldNotes = (n: number): Change[] =>
  answersOf({}, { participants: n }).map((each) => {
    if (each.value === 'Drug') return { ...each, notes: `n = ${n}\nOral` };
    return isCopyOf(n, each) ? { ...each, notes: 'The arm’s n' } : each;
  });

export const valuesOf = (answers: Shown[], question: string) =>
  answers.flatMap((answer) => (answer.question === question ? [answer.value] : [])).sort();

export class SizedTrial {
  private constructor(readonly review: Review) {}

  static async of(daemon: Daemon, target: number): Promise<SizedTrial> {
    const review = await Review.create(daemon);
    await review.addForm({ target }, questionsOf());
    await review.addStudies([{ customId: 'S' }]);
    return new SizedTrial(review);
  }

  get task(): string {
    return taskPath(this.review);
  }

  get = (path: string, viewer = this.review.admin) => body(viewer.get(`${this.task}/${path}`));
  session = (person: Caller): Promise<Schemas['SessionView']> => this.get('session', person);
  gold = (): Promise<Schemas['GoldView']> => this.get('gold');
  publish = (options: object, ...more: object[]) => republish(this.review, questionsOf(...more), options);

  async published(): Promise<Schemas['Question'][]> {
    const { publishedVersionId } = await read(this.review, `/forms/${this.review.form}`);
    return (await read(this.review, `/forms/${this.review.form}/versions/${publishedVersionId}`)).questions;
  }

  /** Completes her session with these changes, on the published form. */
  async complete(person: Caller, answers: Change[], more = {}): Promise<Schemas['SessionReceipt']> {
    const baseVersion = (await person.get(`${this.task}/session`)).json.versionId ?? null;
    const { publishedVersion: formVersion } = await read(this.review, `/forms/${this.review.form}`);
    const request = this.review.body({}, { answers, baseVersion, formVersion, ...more });
    return body(person.post(`${this.task}/session/complete`, request));
  }

  async extract(answers: Change[]): Promise<Caller> {
    const person = await this.review.member('reviewer');
    await this.complete(person, answers);
    return person;
  }

  /** The rows that need a choice. */
  async differences(): Promise<Schemas['ComparisonRow'][]> {
    const { rows }: Schemas['ComparisonView'] = await this.get('task');
    return rows.filter(({ agreed, followsArm }) => !agreed && !followsArm);
  }

  /** Finalises with the candidate's answer that has this value, in each difference. */
  async choose(value: number): Promise<void> {
    const { bases } = await start(this.review.admin, this.task);
    const answers = (await this.differences()).map(({ question, path, values }) => {
      const { notes, marks } = values.find((given) => given.value === value)!;
      return { question, path, value, notes, marks, baseRevision: null };
    });
    await body(this.review.admin.post(`${this.task}/task/complete`, { ...bases, resolution: { answers } }));
  }

  /** The risk ratio of the final answers: 0.50 if the drug's n is 300, and 0.53 if it is 285. */
  async ratio(): Promise<string> {
    const { items } = await read(this.review, '/analyses');
    let id: string | undefined = items[0]?.id;
    if (!id) {
      const { proposals, sorting } = await proposed(this.review);
      const definition = { ...proposals[0]!.definition, measure: 'RR' };
      id = (await body(this.review.admin.post(`${this.review.path}/analyses`, { definition, sorting }))).id;
    }
    return Number((await pooled(this.review, id!)).rows[0]!.estimate).toFixed(2);
  }
}
