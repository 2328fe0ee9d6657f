// The console's reconciliation logic against the daemon, under random corrections. EVIDENCED_SEEDS=N runs more seeds.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { after, before, test } from 'node:test';
import { suggestPairs } from '../../web/src/pages/conflicts/resolution-pairs.js';
import {
  amend,
  choose,
  finalAnswers,
  openKeys,
  pair,
  withoutHidden,
  type Resolution,
  type Row,
} from '../../web/src/rules/resolution.js';
import { FormTree, keyOf, type Question } from '../../web/src/rules/tree.js';
import { QUESTIONS, Trial, type Changes } from '../http/support/corrections.js';
import { Daemon } from '../http/support/daemon.js';
import { verified } from '../http/support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const STEPS = 30;
/** Two arms at two time points. A result's events are its number here, so a row or gold answer can be traced to it. */
const RESULTS = [0, 1, 2, 3];
const pathOf = (result: number) => `arm=${10 + (result >> 1)}/outcome=${result}`;

const extraction = (who: number): Changes =>
  Object.fromEntries(
    RESULTS.flatMap((result) => [
      [`arm=${10 + (result >> 1)}`, `Arm ${result >> 1} of ${who}`],
      [pathOf(result), `Pain of ${who}`],
      [`${pathOf(result)}/time`, `week ${result % 2}`],
      [`${pathOf(result)}/events`, result],
      [`${pathOf(result)}/n`, 100 + 10 * result],
    ]),
  );

class Run {
  readonly extractions = [extraction(0), extraction(1)];
  readonly candidates = [0, 1];
  /** By result: the last choice, what the candidates said then, and whether any of them has changed it since. */
  readonly choices = new Map<number, { value: unknown; seen: string; isTouched: boolean }>();
  needsPairing = true;
  lastSent: Resolution = { answers: [] };
  #draws = 0;

  constructor(
    readonly trial: Trial,
    readonly seed: number,
  ) {}

  below(limit: number): number {
    return createHash('sha256').update(`${this.seed} ${this.#draws++}`).digest().readUInt32BE() % limit;
  }

  said(result: number): unknown[] {
    return this.candidates.map((who) => this.extractions[who]![`${pathOf(result)}/n`] ?? undefined);
  }

  async correct(): Promise<void> {
    const who = this.candidates[this.below(2)]!,
      result = this.below(4),
      path = `${pathOf(result)}/n`;
    const value = this.below(4) === 0 ? null : 100 + 10 * result + this.below(2),
      choice = this.choices.get(result);
    if (choice && value !== this.extractions[who]![path]) choice.isTouched = true;
    this.extractions[who]![path] = value;
    await this.trial.enter(who, { [path]: value });
  }

  async rename(): Promise<void> {
    const who = this.candidates[this.below(2)]!,
      path = this.below(2) ? pathOf(this.below(4)) : `arm=${10 + this.below(2)}`;
    await this.trial.enter(who, { [path]: `Name ${this.#draws}` });
  }

  async replaceReviewer(): Promise<void> {
    const slot = this.below(2),
      who = this.extractions.length;
    await this.trial.enter(this.candidates[slot]!, {}, { verb: 'withdraw' });
    await this.trial.enter((this.candidates[slot] = who), (this.extractions[who] = extraction(who)));
    for (const choice of this.choices.values()) choice.isTouched = true;
    this.needsPairing = true;
  }

  async openPaired(): Promise<{ rows: Row[]; resolution: Resolution }> {
    const { rows, draft, saved, inputEtag } = await this.trial.open();
    const resolution = { answers: [], ...(draft ?? saved), inputEtag },
      suggested = suggestPairs(rows, QUESTIONS as Question[]);
    if (suggested.length === 0) return { rows, resolution };
    assert.ok(this.needsPairing, 'a pairing was lost');
    await this.trial.send(
      'draft',
      suggested.reduce<Resolution>((all, [row, other]) => pair(all, row, other), resolution),
    );
    return this.openPaired();
  }

  pick(rows: Row[], row: Row): Row['values'][number]['value'] | undefined {
    if (row.question !== 'n') return row.values[0]?.value;
    const result = Number(
      rows.find((other) => keyOf(other) === keyOf({ ...row, question: 'events' }))!.values[0]!.value,
    );
    const value = [...this.said(result), 105 + 10 * result][this.below(3)] as number | undefined;
    assert.notEqual(this.choices.get(result)?.isTouched, false, 'an untouched choice was reopened');
    this.choices.set(result, { value, seen: this.said(result).join(), isTouched: false });
    return value;
  }

  async reconcile(verb: 'draft' | 'save' | 'complete'): Promise<void> {
    const { rows, resolution } = await this.openPaired(),
      open = openKeys(rows, resolution);
    this.needsPairing = false;
    this.lastSent = rows
      .filter((row) => open.has(keyOf(row)) && (verb === 'complete' || this.below(2)))
      .reduce((all, row) => choose(all, row, this.pick(rows, row)), resolution);
    const tree = new FormTree(QUESTIONS as Question[], finalAnswers(rows, this.lastSent));
    assert.deepEqual(
      await this.trial.send(verb, verb === 'complete' ? withoutHidden(rows, this.lastSent, tree) : this.lastSent),
      [],
    );
    if (verb === 'complete') await this.checkGold();
  }

  /** A client that knows nothing of changed rows publishes the stored resolution, or its own copy. */
  async resend(): Promise<void> {
    const { draft, saved } = await this.trial.open();
    const { answers, withdrawn, pairs } = (this.below(2) ? (draft ?? saved) : undefined) ?? this.lastSent;
    if ((await this.trial.send('complete', { answers, withdrawn, pairs })).length === 0) await this.checkGold();
  }

  async checkGold(): Promise<void> {
    const { answers } = await this.trial.gold(),
      results = answers.filter(({ question }) => question === 'events');
    assert.deepEqual(results.map(({ value }) => value).sort(), RESULTS);
    for (const { path, value: result } of results) {
      const value = answers.find((answer) => keyOf(answer) === keyOf({ question: 'n', path }))?.value;
      const said = this.said(Number(result)),
        choice = this.choices.get(Number(result));
      const isChosen = choice?.seen === said.join() && choice.value === value;
      assert.ok(
        isChosen || said.every((given) => given === value),
        `published ${value}, but the reviewers say ${said}`,
      );
    }
  }
}

for (let seed = 1; seed <= Number(process.env['EVIDENCED_SEEDS'] ?? 4); seed++)
  test(`a published value is unanimous, or was chosen on the current values (seed ${seed})`, async () => {
    const run = new Run(await Trial.extracted(daemon, [extraction(0), extraction(1)]), seed);
    const steps = [
      ...Array.from({ length: 5 }, () => () => run.correct()),
      ...(['draft', 'save', 'complete'] as const).map((verb) => () => run.reconcile(verb)),
      () => run.rename(),
      () => run.replaceReviewer(),
      () => run.resend(),
      () => run.resend(),
    ];
    for (let step = 0; step < STEPS; step++) await steps[run.below(steps.length)]!();
    await run.reconcile('complete');
    await verified(run.trial.review);
  });

test('a note on a choice that the reviewers have since corrected leaves it open', () => {
  const place = { question: 'total' },
    rows = [{ ...place, agreed: true, changed: true, values: [] }] as Row[];
  const stale = { answers: [{ ...place, value: 40 }] } as Resolution;
  assert.deepEqual(
    [40, 44].map((value) => openKeys(rows, amend(stale, place, value, 'Table 2')).size),
    [1, 0],
  );
});
