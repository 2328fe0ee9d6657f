// Two reviews get the same work, and only one of them has its names changed. Their reports must stay equal.
import assert from 'node:assert/strict';
import type { Schemas } from './caller.js';
import type { Daemon } from './daemon.js';
import { FINDINGS_OF_NAMES, reportsOf, type Reports } from './labelled_reports.js';
import { LabelledReview, picked, typed, type Paper } from './labelled_review.js';
import type { Labelled } from './labels.js';
import { generator } from './random.js';
import { verified } from './upgrade.js';

/** SEED chooses one seed, and SEEDS how many run. */
export function seeds(usualCount: number): number[] {
  if (process.env['SEED']) return [Number(process.env['SEED'])];
  return Array.from({ length: Number(process.env['SEEDS'] ?? usualCount) }, (_, at) => at + 1);
}

type Action = (made: LabelledReview) => Promise<void>;
/** Work is done in both reviews. A harmless step, such as a rename, is taken in one. */
export type Step = { name: string; isWork: boolean; act: Action };
/** Steps that keep their order. Those of other threads come between them. */
export type Thread = Step[];

export const work = (name: string, act: Action): Step => ({ name, isWork: true, act });
export const harmless = (name: string, act: Action): Step => ({ name, isWork: false, act });

/** Only a confirmation settles it. */
const UNDISMISSABLE = 'outdatedRating';

const ARM_NAMES = ['Drug', 'Placebo', 'Other', 'Zeta', 'Group A'];
const PICKED: Paper = {
  setting: 'home',
  results: [picked('death', 14, 35), picked('cure', 52, 26), picked('pain', 35, 42)],
  isUnjudged: true, // typed judgements would differ in their names
};
const TYPED: Paper = { setting: 'hospital', results: [typed('death', 18, 24), typed('cure', 70, 56)] };

export class Renaming {
  private readonly random: (below: number) => number;
  private readonly history: string[] = [];
  private expected: Reports | undefined;

  private constructor(
    seed: number,
    readonly plain: LabelledReview,
    readonly renamed: LabelledReview,
  ) {
    this.random = generator(seed * 7919);
  }

  /** Even seeds judge a result in its table, and odd ones under a typed name. */
  static async of(daemon: Daemon, seed: number): Promise<Renaming> {
    const create = () => LabelledReview.of(daemon, seed % 2 === 0);
    return new Renaming(seed, ...(await Promise.all([create(), create()])));
  }

  private any = <T>(items: T[]): T => items[this.random(items.length)]!;

  private publish = ({ kind }: Pick<Labelled, 'kind'>) =>
    kind === 'option' ? this.renamed.publishOptions() : this.renamed.publishOutcomes();

  private giveUnusedLabel(one: Labelled): Promise<void> {
    one.label = this.any(this.renamed.labels.unused(one.kind));
    return this.publish(one);
  }

  relabel = (id: string) => harmless(`relabel ${id}`, ({ labels }) => this.giveUnusedLabel(labels.get(id)));

  swap = (id: string, otherId?: string) =>
    harmless(`swap the label of ${id}`, ({ labels }) => {
      const one = labels.get(id);
      const others = labels.listed(one.kind).filter((each) => each !== one);
      labels.swap(one, otherId ? labels.get(otherId) : this.any(others));
      return this.publish(one);
    });

  /** If `from` is listed, it first gets another label. */
  reuse = (id: string, from: string) =>
    harmless(`give ${id} the label of ${from}`, async ({ labels }) => {
      const [one, former] = [labels.get(id), labels.get(from)];
      const { label } = former;
      if (one.label === label) return;
      const holder = labels.listed(one.kind).find((each) => each.label === label);
      if (holder) await this.giveUnusedLabel(holder);
      one.label = label;
      await this.publish(one);
    });

  remove = (id: string) =>
    harmless(`remove ${id}`, async ({ labels }) => {
      const one = labels.get(id);
      if (labels.namesakes(one).length > 0) await this.giveUnusedLabel(one);
      one.state = 'removed';
      await this.publish(one);
    });

  private list = (id: string) =>
    harmless(`list the typed outcome ${id}`, async ({ labels }) => {
      const one = labels.get(id);
      for (const holder of labels.namesakes(one)) await this.giveUnusedLabel(holder);
      one.state = 'listed';
      // Asking the finished studies for it would be work that the plain review lacks.
      await this.renamed.publishOutcomes({ completed: 'keepCounted', askAdditions: false });
    });

  /** Without a name, the treated arm gets one that may be another intervention's. `swap` gives it the control's. */
  renameArm = (study: number, by: 'reviewers' | 'lead', name?: string) =>
    harmless(`rename an arm of S${study} (${by}, ${name ?? 'any name'})`, async (made) => {
      const before = made.arms[study]![by === 'lead' ? 'final' : 'extracted'];
      const treated = name ?? this.any(ARM_NAMES.filter((each) => !Object.values(before).includes(each)));
      const arms = {
        ...before,
        ...(name === 'swap' ? { treated: before.control, control: before.treated } : { treated }),
      };
      if (by === 'reviewers') await made.correctArms(study, arms);
      await made.reconcile(study, arms);
    });

  /** After all steps. In a study of one table, a corrected count is half of the arm's numbers. */
  renameWhileCorrecting = (): Step[] => [
    work('extract and reconcile S6', async (made) => {
      await made.extract(6, { ...PICKED, results: [picked('death', 2, 8)] }, [0, 1]);
      await made.reconcile(6);
    }),
    work('one reviewer corrects a count of S6, and renames its arm', (made) =>
      made.correctAlone(6, [2, 3], made === this.renamed ? 'Drug 10 mg' : undefined),
    ),
  ];

  private rename = (part: 'form' | 'stage') =>
    harmless(`rename the ${part}`, async (made) => {
      await made.post(`${part}s/${made.review[part]}/name`, { name: `Another ${part}` });
    });

  private renames(): Thread[] {
    const kept = () => this.any(['death', 'cure', 'pain', 'sleep']);
    const by = () => this.any(['reviewers', 'lead'] as const);
    const study = () => this.any([1, 2]);
    return [
      [this.relabel(kept()), this.swap('death'), this.reuse('cure', 'death')],
      [this.swap('stroke'), this.remove('stroke'), this.reuse(kept(), 'stroke')],
      [this.remove('survival')],
      [this.reuse(kept(), 'rash'), this.list('rash'), this.swap('rash')],
      [this.relabel('hospital'), this.swap('hospital'), this.remove('clinic'), this.reuse('home', 'clinic')],
      [this.relabel('mm'), this.swap('mm')],
      [this.rename('form'), this.rename('stage')],
      [this.renameArm(study(), by()), this.renameArm(1, by(), 'swap'), this.renameArm(study(), by())],
    ];
  }

  private works(linesUpByOutcome: boolean): Thread[] {
    const extract = (study: number, paper: Paper, ...reviewers: number[]) =>
      work(`extract S${study} (reviewers ${reviewers})`, (made) => made.extract(study, paper, reviewers));
    const reconcile = (study: number) => work(`reconcile S${study}`, (made) => made.reconcile(study));
    return [
      [
        ...(linesUpByOutcome ? [extract(4, PICKED, 0), extract(4, PICKED, 1)] : [extract(4, PICKED, 0, 1)]),
        reconcile(4),
        extract(5, TYPED, 0, 1),
        reconcile(5),
      ],
      [work('correct a number of S3', (made) => made.correct(3, 'events', { 33: 36 })), reconcile(3)],
      [
        harmless('correct a remark of S1', async (made) => {
          await made.correct(1, 'remarks', { None: 'Checked' });
          await made.reconcile(1);
        }),
      ],
      [
        work('remove an arm of S2', async (made) => {
          await made.removeOtherArm(2);
          await made.reconcile(2);
        }),
      ],
      [harmless('save again as returned', (made) => made.saveAgain(true))],
      [harmless('save again with names only', (made) => made.saveAgain(false))],
      [work('rate and compute', (made) => made.conclude()), work('save a version', (made) => made.saveVersion())],
    ];
  }

  /**
   * Every kind of step and those of `more`, in the seed's order. Without `linesUpByOutcome`, which needs level 8, no
   * rename comes between a study's two reviewers.
   */
  steps({ linesUpByOutcome = true, more = [] as Thread[] } = {}): Step[] {
    const threads = [...this.renames(), ...this.works(linesUpByOutcome), ...more];
    const turns = threads.flatMap((thread) => thread.map(() => thread));
    return [...turns].map(() => turns.splice(this.random(turns.length), 1)[0]!.shift()!);
  }

  async takeUnchecked(...steps: Step[]): Promise<void> {
    for (const { name, isWork, act } of steps) {
      this.history.push(name);
      if (isWork) this.expected = undefined;
      await this.explained(Promise.all((isWork ? [this.plain, this.renamed] : [this.renamed]).map(act)));
    }
  }

  async take(...steps: Step[]): Promise<void> {
    for (const step of steps) {
      await this.takeUnchecked(step);
      await this.explained(this.compare());
    }
  }

  /** As `take`, and every finding is dismissed before each harmless step, which must reopen none. Returns their kinds. */
  async takeDismissing(...steps: Step[]): Promise<Set<string>> {
    const kinds = new Set<string>();
    const open = async () =>
      ((await this.renamed.get('checks')) as Schemas['ReviewChecks']).findings.filter(
        ({ kind, accepted }) => !accepted && ![UNDISMISSABLE, ...FINDINGS_OF_NAMES].includes(kind),
      );
    const assertNoneOpen = async () => assert.deepEqual(await open(), []);
    let isDismissed = false;
    for (const step of steps) {
      for (const { id, kind } of step.isWork || isDismissed ? [] : await open()) {
        await this.renamed.post('checks/accept', { findingId: id, reason: 'Intended' });
        kinds.add(kind);
      }
      await this.take(step);
      isDismissed = !step.isWork;
      if (isDismissed) await this.explained(assertNoneOpen());
    }
    return kinds;
  }

  async compare(): Promise<void> {
    const [actual, expected] = await Promise.all([reportsOf(this.renamed), this.expected ?? reportsOf(this.plain)]);
    this.expected = expected;
    const linesOnlyIn = (one: Reports, other: Reports) =>
      Object.entries(one).flatMap(([name, lines]) =>
        lines.filter((line) => !other[name]!.includes(line)).map((line) => `${name}: ${line}`),
      );
    assert.deepEqual(linesOnlyIn(actual, expected), linesOnlyIn(expected, actual));
    assert.deepEqual(actual, expected);
  }

  /** After all steps. Equal reports prove little unless they have the studies. */
  async assertComplete(): Promise<void> {
    const estimates = async (analysis: string) =>
      (await this.renamed.get(`analyses/${this.renamed.analyses[analysis]}/result`)).rows.map(
        ({ estimate }: { estimate: string }) => Number(estimate),
      );
    assert.deepEqual(await estimates('death'), [0.5, 0.25, 0.75, 1.1, 0.4, 0.75]);
    assert.deepEqual(await estimates('rash'), [3, 2]);
    assert.deepEqual(await estimates('pain'), [-10, -3, -7]);
    await verified(this.renamed.review);
  }

  private async explained(attempt: Promise<unknown>): Promise<void> {
    try {
      await attempt;
    } catch (cause) {
      const steps = this.history.map((name, at) => `${at + 1}. ${name}`).join('\n');
      throw new Error(`after these steps:\n${steps}\nwith the labels ${this.renamed.labels}`, { cause });
    }
  }
}
