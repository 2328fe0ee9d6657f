// A review of interview studies, whose findings are extracted as statements.
import type { Caller, Schemas } from './caller.js';
import type { Daemon } from './daemon.js';
import { pdf, sha256, upload } from './full_texts.js';
import { approve, reconcile, taskPath } from './gold.js';
import { flatten } from './results.js';
import { Review } from './review.js';
import { body, Screening } from './screening.js';

const QUESTIONS: Schemas['QuestionInput'][] = [
  { id: 'interviews', label: 'Interviews', kind: 'integer' },
  { id: 'finding', label: 'Findings', kind: 'unit' },
  { id: 'statement', label: 'What the study found', kind: 'text', unit: 'finding' },
];

export const COST = 'Patients skip doses to save money';
export const TRAVEL = 'The clinic is too far away';
export const TRUST = 'Patients trust a nurse whom they know';
export const QUOTES: Record<string, string> = { [COST]: 'I cut the pills in half at the end of the month.' };

export class Interviews {
  private constructor(
    readonly review: Review,
    readonly reviewer: Caller,
    readonly screening: Screening,
  ) {}

  /** One study for each list of statements. The first is labelled "Author0 2010". */
  static async of(daemon: Daemon, studies: string[][]): Promise<Interviews> {
    const review = await Review.create(daemon);
    const { admin, path } = review;
    const screening = await Screening.add(review, { agreement: { mode: 'single' } });
    const form = { name: 'Data', capacity: { target: 1 }, questions: QUESTIONS };
    review.form = (await body(admin.post(`${path}/forms`, form))).id;
    const stage = { name: 'Extraction', formId: review.form, requiresInclude: screening.profile };
    review.stage = (await body(admin.post(`${path}/stages`, stage))).id;
    await body(admin.post(`${path}/forms/${review.form}/publications`, { baseVersion: 2 }));
    const made = new Interviews(review, await review.member('reviewer'), screening);
    for (const statements of studies) await made.extract(statements);
    await approve(review);
    return made;
  }

  get = (path: string, person = this.review.admin) => body(person.get(`${this.review.path}/${path}`));
  post = (path: string, request?: object) => body(this.review.admin.post(`${this.review.path}/${path}`, request));
  text = async (path: string) => (await this.review.admin.get(`${this.review.path}/${path}`)).text;

  /** Includes and extracts a new study. Its answers are not final yet. */
  async extract(statements: string[]): Promise<string> {
    const { review, reviewer } = this;
    const n = review.studies.length;
    await review.addStudies([{ title: `Interviews ${n}`, authors: `Author${n}, A.`, year: 2010 + n }]);
    const study = review.studies[n]!;
    await body(this.screening.decide(reviewer, study, 'include'));
    const paper = pdf();
    await body(upload(review, review.admin, study, paper, 'name=paper.pdf'));
    const instances = statements.map((statement, at) => ({ finding: `Finding ${at + 1}`, statement }));
    const answers = flatten({ interviews: 12, finding: { instances } }).map((answer) => {
      const text = QUOTES[answer.value as string];
      return text ? { ...answer, quotes: [{ sha256: sha256(paper), page: 4, text }] } : answer;
    });
    await body(reviewer.post(`${review.session(study)}/complete`, review.body({}, { answers })));
    return study;
  }

  /** The reviewer rewords a statement, and it is made final. */
  async correct(study: string, from: string, to: string): Promise<void> {
    const { review, reviewer } = this;
    const session = await body(reviewer.get(review.session(study)));
    const { question, path, revision } = session.answers.find(({ value }: Schemas['AnswerView']) => value === from);
    const answers = [{ question, path, baseRevision: revision, value: to }];
    const request = { stage: review.stage, formVersion: 1, baseVersion: session.versionId, draft: null, answers };
    await body(reviewer.post(`${review.session(study)}/complete`, request));
    await reconcile(review.admin, taskPath(review, study), { answers: [] });
  }
}
