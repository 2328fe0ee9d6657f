// Reviews with listed outcomes of every kind, whose names and meanings a test chooses.
import { randomUUID } from 'node:crypto';
import { proposed } from './analyses.js';
import type { Caller, Schemas } from './caller.js';
import type { Daemon } from './daemon.js';
import { approve, start, taskPath } from './gold.js';
import { ask, choice, QUESTIONS } from './outcome-form.js';
import { republish } from './publishing.js';
import { complete, type Tree } from './results.js';
import { Review } from './review.js';
import { body } from './screening.js';

export type Listed = { id: string; label: string; outcome: Schemas['ListedOutcome'] };
/** An outcome's own answers, and a row for each arm or one estimate. */
export type Table = { outcome: Tree; rows: Tree[]; time?: string };
/** The last arm is the control, or the last `controls` are. An estimate compares the first arm with the last, unless it is `inverted`. */
export type Study = { id?: string; arms: string[]; controls?: number; tables: Table[]; more?: Tree };

export const JUDGED = [
  { id: 'assessed', label: 'Results assessed', kind: 'unit' },
  choice('biasOverall', 'assessed', 'Low', 'High'),
];

export const questionsOf = (outcomes: Listed[], judged: object[] = JUDGED) =>
  [
    ...QUESTIONS.filter(({ id }) => id !== 'biasOverall').map((question) => {
      if (question.id === 'estimateType') return choice('estimateType', 'outcome', 'HR', 'RR', 'OR', 'MD');
      return question.id === 'listed' ? { ...question, options: outcomes } : question;
    }),
    ask('eventCount', 'integer', 'result'),
    ask('personTime', 'decimal', 'result'),
    ...judged,
  ] as Schemas['QuestionInput'][];

export function treeOf({ arms: names, controls = 1, tables, more }: Study): Tree {
  const arms = names.map((arm, at) => ({ $id: randomUUID(), arm, control: at >= names.length - controls }));
  const rowOf = ({ inverted, ...row }: Tree, at: number) => {
    const [first, last] = inverted ? [arms.at(-1)!, arms[0]!] : [arms[0]!, arms.at(-1)!];
    const compared: Tree = row['estimate']
      ? { treatmentArm: [first.$id], controlArm: [last.$id] }
      : { resultArm: [arms[at]!.$id] };
    return { result: 'Result', ...compared, ...row };
  };
  const instances = tables.map(({ outcome, rows, time = '1 year' }, at) => ({
    outcome: `Table ${at + 1}`,
    ...outcome,
    time: { instances: [{ time, result: { instances: rows.map(rowOf) } }] },
  }));
  return { design: 'parallel', arm: { instances: arms }, outcome: { instances }, ...more };
}

export const counts = (outcome: Tree, ...events: number[]): Table => ({
  outcome,
  rows: events.map((each) => ({ events: each, participants: 100 })),
});

export const means = (outcome: Tree, ...values: number[]): Table => ({
  outcome,
  rows: values.map((mean) => ({ mean: `${mean}`, sd: '10', participants: 50 })),
});

export const hazardRatio = (outcome: Tree, estimate: number, more: Tree = {}): Table => ({
  outcome: { estimateType: 'HR', ...outcome },
  rows: [
    { estimate: `${estimate}`, ciLower: (estimate / 1.2).toFixed(4), ciUpper: (estimate * 1.2).toFixed(4), ...more },
  ],
});

export class Meanings {
  private formVersion = 1;

  constructor(
    readonly review: Review,
    readonly reviewer: Caller,
    private readonly judged?: object[],
  ) {}

  static async of(daemon: Daemon, outcomes: Listed[], studies: Study[], judged?: object[]): Promise<Meanings> {
    const review = await Review.create(daemon);
    await review.addForm({ target: 1 }, questionsOf(outcomes, judged));
    const statements = { kind: 'intervention', subjects: 'people' };
    await body(review.admin.post(`${review.path}/protocol`, { baseVersion: 0, statements }));
    const made = new Meanings(review, await review.member('reviewer'), judged);
    await made.add(studies);
    return made;
  }

  get = (path: string) => body(this.review.admin.get(`${this.review.path}/${path}`));
  post = (path: string, request: object) => body(this.review.admin.post(`${this.review.path}/${path}`, request));

  async add(studies: Study[], approves = true): Promise<void> {
    const { review } = this;
    for (const study of studies) {
      await review.addStudies([{ customId: study.id ?? `S${review.studies.length}` }]);
      await complete(review, this.reviewer, review.studies.at(-1)!, treeOf(study), this.formVersion);
    }
    if (approves) await approve(review);
  }

  /** Finished extractions keep counting. */
  async list(outcomes: Listed[], judged = this.judged): Promise<void> {
    await republish(this.review, questionsOf(outcomes, judged), { policy: { completed: 'keepCounted' } });
    this.formVersion++;
  }

  /** Each group of names becomes an intervention, named like its first arm. Their ids are i0, i1 and so on. */
  async sortArms(...groups: string[][]): Promise<void> {
    const { version } = (await proposed(this.review)).sorting;
    const interventions = groups.map((names, at) => ({ id: `i${at}`, name: names[0] }));
    const arms = groups.flatMap((names, at) => names.map((arm) => ({ arm, interventionId: `i${at}` })));
    await this.post('interventions', { sorting: { version, interventions, arms } });
  }

  async analyse(outcome: string, measure: string, more: object = {}): Promise<string> {
    const { form } = this.review;
    const compared = { interventionId: 'i0', comparatorId: 'i1', formId: form, biasFormId: form };
    const definition = { name: `${outcome} at 1 year`, outcomes: [outcome], times: ['1 year'], measure };
    return (await this.post('analyses', { definition: { ...compared, ...definition, ...more } })).id;
  }

  renameArms = (study: number, names: Record<string, string>, events: Record<number, number> = {}) =>
    this.correct(study, { arm: names, events });

  /** The reviewer replaces values of these questions, and the lead takes her answers. */
  async correct(study: number, changes: Record<string, Record<string, string | number>>): Promise<void> {
    const task = taskPath(this.review, this.review.studies[study]);
    const session = await body(this.reviewer.get(`${task}/session`));
    const answers = (session.answers as Schemas['GoldAnswer'][])
      .map(({ question, path, revision, value }) => ({
        question,
        path,
        baseRevision: revision,
        value: changes[question]?.[String(value)],
      }))
      .filter(({ value }) => value !== undefined);
    await this.extend(study, answers);
  }

  /** The reviewer adds answers, and the lead takes them. */
  async extend(study: number, answers: object[]): Promise<void> {
    const task = taskPath(this.review, this.review.studies[study]);
    const session = await body(this.reviewer.get(`${task}/session`));
    const bases = { stage: this.review.stage, formVersion: this.formVersion, baseVersion: session.versionId };
    await body(this.reviewer.post(`${task}/session/complete`, { ...bases, draft: null, answers }));
    await this.publish(study, () => []);
  }

  renameFinalArm = (study: number, from: string, to: string) => this.correctFinal(study, { arm: { [from]: to } });

  /** The lead replaces values of these questions in the final answers. */
  async correctFinal(study: number, changes: Record<string, Record<string, string | number>>): Promise<void> {
    await this.publish(study, (rows) =>
      rows
        .map(({ question, path, values }) => ({
          question,
          path,
          value: changes[question]?.[String(values[0]!.value)],
          baseRevision: null,
        }))
        .filter(({ value }) => value !== undefined),
    );
  }

  private async publish(study: number, choose: (rows: Schemas['ComparisonView']['rows']) => object[]) {
    const task = taskPath(this.review, this.review.studies[study]);
    const { view, bases } = await start(this.review.admin, task);
    const request = { ...bases, resolution: { answers: choose(view.rows) }, reason: 'As in the paper' };
    await body(this.review.admin.post(`${task}/task/complete`, request));
  }

  /** As `kind: detail`. */
  async findings(...kinds: string[]): Promise<string[]> {
    const { findings }: Schemas['ReviewChecks'] = await this.get('checks');
    return findings.filter(({ kind }) => kinds.includes(kind)).map(({ kind, detail }) => `${kind}: ${detail}`);
  }
}

/** Whom the left and the right of a forest plot favour. */
export const sidesOf = ({ forestSvg }: Schemas['AnalysisResult']): string[] =>
  [...forestSvg.matchAll(/>([^<]*Favours [^<]*)</g)].map(([, text]) => text!.replace(/[\u200e←→]/g, '').trim());
