// A screened and pooled review that is published, and then changed.
import { confirm } from './analyses.js';
import type { Caller, Schemas } from './caller.js';
import type { Daemon } from './daemon.js';
import { approve, reconcile, taskPath } from './gold.js';
import { complete } from './results.js';
import { Review } from './review.js';
import { body, Screening } from './screening.js';
import { TRIAL_QUESTIONS, trialWith } from './trials.js';

export const QUOTE = { sha256: 'a'.repeat(64), page: 4, text: 'Mean pain at 8 weeks' };
export const PLACEBO = 40;
const REASONS = [{ id: 'design', label: 'Not randomised' }];

export class Published {
  analysis = '';

  private constructor(
    readonly review: Review,
    readonly reviewer: Caller,
    readonly abstracts: Screening,
    readonly fullTexts: Screening,
  ) {}

  /** One trial for each mean with the drug. */
  static async of(daemon: Daemon, means: number[], definition: object = {}): Promise<Published> {
    const review = await Review.create(daemon);
    const { admin, path } = review;
    const single = { agreement: { mode: 'single' } } as const;
    const abstracts = await Screening.add(review, single);
    const fullTexts = await Screening.add(
      review,
      { ...single, exclusionReasons: REASONS },
      { requiresInclude: abstracts.profile },
    );
    const form = { name: 'Data', capacity: { target: 1 }, questions: TRIAL_QUESTIONS };
    review.form = (await body(admin.post(`${path}/forms`, form))).id;
    const stage = { name: 'Extraction', formId: review.form, requiresInclude: fullTexts.profile };
    review.stage = (await body(admin.post(`${path}/stages`, stage))).id;
    await body(admin.post(`${path}/forms/${review.form}/publications`, { baseVersion: 2 }));
    const made = new Published(review, await review.member('reviewer'), abstracts, fullTexts);
    for (const mean of means) await made.add(mean);
    made.analysis = await confirm(review, definition);
    return made;
  }

  get = (path: string) => body(this.review.admin.get(`${this.review.path}/${path}`));
  post = (path: string, request?: object) => body(this.review.admin.post(`${this.review.path}/${path}`, request));
  text = async (path: string) => (await this.review.admin.get(`${this.review.path}/${path}`)).text;
  save = async (name: string): Promise<string> => (await this.post('versions', { name })).id;
  changes = (version: string, query = ''): Promise<Schemas['ReviewChanges']> =>
    this.get(`versions/${version}/changes${query}`);

  /** A record that nobody has screened. The first is labelled "Author0 2000". */
  async record(): Promise<string> {
    const n = this.review.studies.length;
    await this.review.addStudies([
      { title: `Trial ${n}`, authors: `Author${n}, A.`, year: 2000 + n, doi: `10.1000/${this.review.project}.${n}` },
    ]);
    return this.review.studies[n]!;
  }

  /** The default arms are Drug and Placebo. */
  async add(mean: number, arms?: string[]): Promise<string> {
    return this.include(await this.record(), mean, arms);
  }

  /** Screens and extracts a record. */
  async include(study: string, mean: number, arms?: string[]): Promise<string> {
    for (const screening of [this.abstracts, this.fullTexts])
      await body(screening.decide(this.reviewer, study, 'include'));
    await complete(this.review, this.reviewer, study, trialWith({ '8 weeks': [mean, PLACEBO] }, arms && { arms })());
    await approve(this.review);
    return study;
  }

  async exclude(study: string): Promise<void> {
    const { own } = await this.fullTexts.read(this.reviewer, study);
    await body(this.fullTexts.decide(this.reviewer, study, 'exclude', { baseDecision: own!.id, reason: 'design' }));
  }

  /** A query is accepted, and the reviewer corrects the drug's mean with a quote. */
  async correct(study: string, mean: number, quote = QUOTE): Promise<void> {
    const { admin, stage } = this.review;
    const task = taskPath(this.review, study);
    const isOfDrug = ({ question, value }: { question: string; value: unknown }) =>
      question === 'mean' && value !== `${PLACEBO}`;
    const { revision } = (await body(admin.get(`${task}/gold`))).answers.find(isOfDrug);
    const { query } = await body(admin.post(`${task}/queries`, { revision, message: 'Table 2 differs.' }));
    await body(admin.post(`${task}/queries/${query.id}/claim`, {}));
    await body(admin.post(`${task}/queries/${query.id}/resolve`, { generation: 1, accept: true, reply: 'A typo.' }));
    const session = await body(this.reviewer.get(`${task}/session`));
    const { question, path, revision: baseRevision } = session.answers.find(isOfDrug);
    await body(
      this.reviewer.post(`${task}/session/complete`, {
        stage,
        formVersion: 1,
        baseVersion: session.versionId,
        draft: null,
        answers: [{ question, path, baseRevision, value: `${mean}`, quotes: [quote] }],
      }),
    );
    await reconcile(admin, task, { answers: [] });
  }

  async redefine(changes: object): Promise<void> {
    const { items }: Schemas['AnalysisList'] = await this.get('analyses');
    const { version, definition } = items.find(({ id }) => id === this.analysis)!;
    await this.post(`analyses/${this.analysis}`, { baseVersion: version, definition: { ...definition, ...changes } });
  }
}

export const labels = (studies: { label: string; reason?: string }[]) =>
  studies.map(({ label, reason }) => (reason ? `${label}: ${reason}` : label));

export const stepsOf = ({ steps }: Schemas['AnalysisChange']) =>
  steps.map(({ kind, totals, studies }) => [kind, totals.text, ...labels(studies)]);
