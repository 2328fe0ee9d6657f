// Two trials with final answers, and what happens to the first one afterwards.
import { randomUUID } from 'node:crypto';
import { pooled, proposed } from './analyses.js';
import type { Caller, Schemas } from './caller.js';
import { parseRecords } from './csv.js';
import type { Daemon } from './daemon.js';
import { approve, start, taskPath } from './gold.js';
import { ask } from './outcome-form.js';
import { read, republish } from './publishing.js';
import { exported, flatten, type Tree } from './results.js';
import { Review } from './review.js';
import { body } from './screening.js';

type Question = Schemas['QuestionInput'];
type Changes = NonNullable<Schemas['SaveRequest']['answers']>;
type Withdrawals = NonNullable<Schemas['SaveRequest']['withdrawn']>;
export type Form = { outcomes?: string[]; funders?: string[]; more?: Question[] };

export const ASK = { policy: { completed: 'keepCounted', askAdditions: true } };
export const KEEP = { policy: { completed: 'keepCounted' } };

const questionsOf = ({ outcomes = ['Death', 'Stroke'], funders = ['Charity', 'State'], more = [] }: Form = {}) =>
  [
    { id: 'funding', label: 'Funding', kind: 'choice', options: funders.map((id) => ({ id, label: id })) },
    ask('arm', 'unit'),
    ask('control', 'boolean', 'arm'),
    ask('outcome', 'unit'),
    ask('listed', 'choice', 'outcome', {
      measures: 'listedOutcome',
      options: outcomes.map((id) => ({ id, label: id, outcome: { type: 'events', direction: 'lower' } })),
    }),
    ask('time', 'text', 'outcome'),
    { id: 'result', label: 'Results', kind: 'unit', unit: 'outcome' },
    ask('resultArm', 'reference', 'result', { measures: 'arm', target: 'arm' }),
    ask('events', 'integer', 'result', { label: 'Events' }),
    ask('participants', 'integer', 'result'),
    ...more,
  ] as Question[];

/** The events among 100 participants with the drug, and among 100 with placebo. */
const table = (outcome: string, events: number[], arms: string[]): Tree => ({
  outcome,
  listed: outcome,
  time: '1 year',
  result: {
    instances: arms.map((id, at) => ({ result: 'Result', resultArm: [id], events: events[at]!, participants: 100 })),
  },
});

/** Deaths pool to (10 + 30) / (20 + 30) = 0.80, and to 1.00 without the first trial. Strokes pool to 0.50. */
const EVENTS = [
  { Death: [10, 20], Stroke: [4, 8] },
  { Death: [30, 30], Stroke: [3, 6] },
];

export function trial(at: number, more: Record<string, number[]> = {}): Tree {
  const arms = ['Drug', 'Placebo'].map((arm) => ({ $id: randomUUID(), arm, control: arm === 'Placebo' }));
  const ids = arms.map(({ $id }) => $id);
  const instances = Object.entries({ ...EVENTS[at], ...more }).map(([name, events]) => table(name, events, ids));
  return { funding: 'Charity', arm: { instances: arms }, outcome: { instances } };
}

/** A further table, for the arms among these answers. */
function tableFor(answers: Pick<Changes[number], 'path' | 'value'>[], outcome: string, events: number[]): Changes {
  const arms = ['Drug', 'Placebo'].map((name) => answers.find(({ value }) => value === name)!.path![0]!.element);
  return flatten({ outcome: { instances: [table(outcome, events, arms)] } });
}

export class Standing {
  readonly #analyses = new Map<string, string>();

  private constructor(
    readonly review: Review,
    readonly ada: Caller,
    readonly ben: Caller,
  ) {}

  /** Ada and Ben have extracted First 2001 and Second 2002 alike. */
  static async of(daemon: Daemon, { strict = false, form = {} as Form, more = {} as Tree } = {}): Promise<Standing> {
    const review = await (strict ? Review.blinded(daemon) : Review.create(daemon));
    await review.addForm({ target: 2 }, questionsOf(form));
    await review.addStudies(['First', 'Second'].map((name, at) => ({ title: name, authors: name, year: 2001 + at })));
    const made = new Standing(review, await review.member('reviewer'), await review.member('reviewer'));
    for (const at of [0, 1])
      for (const person of [made.ada, made.ben])
        await made.send(person, 'complete', flatten({ ...trial(at), ...more }), at);
    await approve(review);
    await made.analyse();
    return made;
  }

  task = (at = 0) => taskPath(this.review, this.review.studies[at]);
  get = (path: string, viewer = this.review.admin) => body(viewer.get(`${this.review.path}/${path}`));
  post = (path: string, request: object) => body(this.review.admin.post(`${this.review.path}/${path}`, request));
  session = (person: Caller, at = 0): Promise<Schemas['SessionView']> => body(person.get(`${this.task(at)}/session`));
  publish = (form: Form, options: object) => republish(this.review, questionsOf(form), options);
  now = async () => `?asOf=${JSON.parse(await exported(this.review, 'manifest.json')).cut.asOf}`;

  /** Stores an analysis of each outcome that has none. */
  async analyse(): Promise<void> {
    for (;;) {
      const { proposals, sorting } = await proposed(this.review);
      if (proposals.length === 0) return;
      const definition = { ...proposals[0]!.definition, measure: 'RR', model: 'mantelHaenszel' };
      this.#analyses.set(definition.outcomes[0]!, (await this.post('analyses', { definition, sorting })).id);
    }
  }

  /** Saves or completes these changes, on the published form. */
  async send(
    person: Caller,
    verb: 'save' | 'complete',
    answers: Changes = [],
    at = 0,
    withdrawn?: Withdrawals,
  ): Promise<void> {
    const path = `${this.task(at)}/session`;
    const baseVersion = (await person.get(path)).json.versionId ?? null;
    const { publishedVersion: formVersion } = await read(this.review, `/forms/${this.review.form}`);
    await body(
      person.post(
        `${path}/${verb}`,
        this.review.body({}, { answers, baseVersion, formVersion, ...(withdrawn && { withdrawn }) }),
      ),
    );
  }

  /** The change of her answer that has this value. */
  async change(person: Caller, from: unknown, value: Schemas['AnswerValue']): Promise<Changes> {
    const { question, path, revision } = (await this.session(person)).answers.find((each) => each.value === from)!;
    return [{ question, ...(path && { path }), value, baseRevision: revision }];
  }

  async correct(person: Caller, from: unknown, value: Schemas['AnswerValue']): Promise<void> {
    await this.send(person, 'complete', await this.change(person, from, value));
  }

  async addition(person: Caller, outcome: string, events: number[], at = 0): Promise<Changes> {
    return tableFor((await this.session(person, at)).answers, outcome, events);
  }

  /** A successor completes her form with the arms that it offers, and one table. */
  async succeed(person: Caller, outcome: string, events: number[], at = 0): Promise<void> {
    const { answers }: { answers: Changes } = await body(person.get(`${this.task(at)}/session/prerequisites`));
    const offered = answers.map((answer) => ({ ...answer, baseRevision: null }));
    await this.send(person, 'complete', [...offered, ...tableFor(answers, outcome, events)], at);
  }

  /** A new reviewer, of whom a review of the first study is requested. */
  async third(...roles: Schemas['Role'][]): Promise<Caller> {
    const person = await this.review.member('reviewer', ...roles);
    const { generation } = (await start(this.review.admin, this.task())).bases;
    await body(this.review.admin.post(`${this.task()}/task/request-review`, { generation, reviewerId: person.id }));
    await body(this.review.admin.post(`${this.task()}/task/release`, { generation }));
    return person;
  }

  async withdraw(person: Caller): Promise<void> {
    const bases = { stage: this.review.stage, baseVersion: (await this.session(person)).versionId, draft: null };
    await body(person.post(`${this.task()}/session/withdraw`, bases));
  }

  /** Queries the final answer that has this value, and returns the query's path. */
  async query(value: unknown, at = 0): Promise<string> {
    const { answers }: Schemas['GoldView'] = await body(this.review.admin.get(`${this.task(at)}/gold`));
    const request = { revision: answers.find((each) => each.value === value)!.revision, message: 'See table 2.' };
    const { query } = await body(this.review.admin.post(`${this.task(at)}/queries`, request));
    return `${this.task(at)}/queries/${query.id}`;
  }

  /** The values of each row of the comparison that needs a choice. */
  async differences(at = 0): Promise<unknown[][]> {
    const { rows }: Schemas['ComparisonView'] = await body(this.review.admin.get(`${this.task(at)}/task`));
    return rows.filter(({ agreed }) => !agreed).map(({ values }) => values.map(({ value }) => value).sort());
  }

  /** Finalises the first study with this value for each difference. */
  async settle(value: Schemas['AnswerValue']): Promise<void> {
    const { view, bases } = await start(this.review.admin, this.task());
    const answers = view.rows
      .filter(({ agreed }) => !agreed)
      .map(({ question, path }) => ({ question, path, value, baseRevision: null }));
    await body(this.review.admin.post(`${this.task()}/task/complete`, { ...bases, resolution: { answers } }));
  }

  result = (outcome = 'Death', query = '') => pooled(this.review, this.#analyses.get(outcome)!, query);
  resultFor = (viewer: Caller): Promise<Schemas['AnalysisResult']> =>
    this.get(`analyses/${this.#analyses.get('Death')}/result`, viewer);
  total = async (outcome = 'Death', query = '') => totalOf(await this.result(outcome, query));

  /** The marked rows of effects.csv, or null if it has no column for that. */
  async markedEffects(query = '', viewer = this.review.admin): Promise<string[] | null> {
    const { text } = await viewer.get(`${this.review.path}/forms/${this.review.form}/exports/effects.csv${query}`);
    const rows = parseRecords(text);
    if (rows.every((row) => !('disputed' in row))) return null;
    return rows.flatMap((row) => (row['disputed'] === 'true' ? `${row['study']} ${row['outcome']}` : [])).sort();
  }

  /** Those about final answers, as `kind study: detail`. */
  async findings(viewer = this.review.admin): Promise<string[]> {
    const { findings }: Schemas['ReviewChecks'] = await this.get('checks', viewer);
    return findings
      .filter(({ kind }) => /gold/i.test(kind))
      .map(({ kind, studies, detail }) => `${kind} ${studies.map(({ title }) => title).sort()}: ${detail}`)
      .sort();
  }
}

/** Such as `0.80 First 2001?`: the estimate, and the marked rows. */
export function totalOf({ pooled: total, rows }: Pick<Schemas['AnalysisResult'], 'pooled' | 'rows'>): string {
  const estimate = total?.estimate ?? rows[0]?.estimate;
  const marked = rows.flatMap(({ label, disputed }) => (disputed ? `${label}?` : []));
  return [estimate === undefined ? 'empty' : Number(estimate).toFixed(2), ...marked].join(' ');
}
