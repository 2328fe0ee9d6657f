// A scoping review whose studies are counted.
import type { Caller, Schemas } from './caller.js';
import type { Daemon } from './daemon.js';
import { approve } from './gold.js';
import { complete, type Tree } from './results.js';
import { Review } from './review.js';
import { body } from './screening.js';

export const options = (...labels: string[]) => labels.map((label) => ({ id: label.toLowerCase(), label }));

export const CHARTED: Schemas['QuestionInput'][] = [
  { id: 'design', label: 'Design', kind: 'choice', options: options('Trial', 'Cohort', 'Survey') },
  { id: 'blinded', label: 'Blinded', kind: 'boolean', parent: { questionId: 'design', anyOf: ['trial'] } },
  { id: 'topics', label: 'Topics', kind: 'multichoice', options: options('Sleep', 'Pain', 'Mood') },
  { id: 'country', label: 'Country', kind: 'text' },
  { id: 'size', label: 'Size', kind: 'integer' },
  { id: 'arm', label: 'Arms', kind: 'unit' },
  { id: 'route', label: 'Route', kind: 'choice', unit: 'arm', options: options('Oral', 'Topical') },
  { id: 'daily', label: 'Daily', kind: 'boolean', unit: 'arm' },
  { id: 'compared', label: 'Compared with', kind: 'reference', target: 'arm' },
];

type Counts = Omit<Schemas['CountDefinition'], 'formId'>;
export type Result = Schemas['SynthesisResult'];

export const by = (rows: string, columns?: string, display: Counts['display'] = 'table'): Counts => ({
  rows: { questionId: rows },
  columns: columns ? { questionId: columns } : undefined,
  display,
});

export class Charted {
  private constructor(
    readonly review: Review,
    readonly reviewer: Caller,
  ) {}

  /** The studies are labelled "A0 2010", "A1 2012" and so on. */
  static async of(daemon: Daemon, studies: Tree[], questions = CHARTED): Promise<Charted> {
    return Charted.in(await Review.create(daemon), studies, questions);
  }

  static async in(review: Review, studies: Tree[], questions = CHARTED): Promise<Charted> {
    await body(review.admin.post(`${review.path}/protocol`, { baseVersion: 0, statements: { kind: 'scoping' } }));
    await review.addForm({ target: 1 }, questions);
    const made = new Charted(review, await review.member('reviewer'));
    await made.add(studies);
    return made;
  }

  get = (path: string) => body(this.review.admin.get(`${this.review.path}/${path}`));
  post = (path: string, request?: object) => body(this.review.admin.post(`${this.review.path}/${path}`, request));
  text = async (path: string) => (await this.review.admin.get(`${this.review.path}/${path}`)).text;
  definition = (counts: Counts, name = 'Count') => ({ name, counts: { formId: this.review.form, ...counts } });
  result = (id: string, query = ''): Promise<Result> => this.get(`syntheses/${id}/result${query}`);
  count = async (counts: Counts) => this.result(await this.store(counts));

  async store(counts: Counts, name?: string): Promise<string> {
    return (await this.post('syntheses', { definition: this.definition(counts, name) })).id;
  }

  async record(): Promise<string> {
    const n = this.review.studies.length;
    await this.review.addStudies([{ title: `Study ${n}`, authors: `A${n}, B.`, year: 2010 + 2 * (n % 4) }]);
    return this.review.studies[n]!;
  }

  async add(studies: Tree[], formVersion = 1): Promise<void> {
    for (const answers of studies)
      await complete(this.review, this.reviewer, await this.record(), answers, formVersion);
    await approve(this.review);
  }
}

export const totalsOf = (dimension?: Schemas['CountDimension']) =>
  dimension?.categories.map(({ label, studyCount }) => `${label} ${studyCount}`);

export const cellsOf = ({ summary }: Result) =>
  summary.groups.map(({ name, studies }) => `${name}: ${studies.map(({ label }) => label.split(' ')[0]).join(' ')}`);
