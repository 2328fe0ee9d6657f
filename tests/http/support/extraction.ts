// Two reviewers who screen abstracts and full texts, extract, and then change their minds.
import type { Caller, Schemas } from './caller.js';
import { parseRecords } from './csv.js';
import type { Daemon } from './daemon.js';
import { taskPath } from './gold.js';
import { posted, read, republish } from './publishing.js';
import { Review } from './review.js';
import { body, Screening } from './screening.js';

type Answers = Record<string, Schemas['AnswerValue']>;

const asked = (...ids: string[]): Schemas['QuestionInput'][] => [
  { id: 'n', label: 'Participants', kind: 'integer' },
  { id: 'design', label: 'Design', kind: 'choice', options: ids.map((id) => ({ id, label: id })) },
];

export class Extraction {
  private constructor(
    readonly review: Review,
    readonly pair: [Caller, Caller],
    readonly abstracts: Screening,
    readonly fullTexts: Screening,
  ) {}

  /** Each study is titled by its number, included twice, and extracted alike: n = 100, design = rct unless given. */
  static async done(daemon: Daemon, count: number, designs: Record<number, string> = {}): Promise<Extraction> {
    const review = await Review.create(daemon),
      single = { agreement: { mode: 'single' } } as const;
    const abstracts = await Screening.add(review, single);
    const fullTexts = await Screening.add(review, single, { requiresInclude: abstracts.profile });
    review.form = (
      await body(
        review.admin.post(`${review.path}/forms`, {
          name: 'Data',
          capacity: { target: 2 },
          questions: asked('rct', 'quasi'),
        }),
      )
    ).id;
    review.stage = (
      await body(
        review.admin.post(`${review.path}/stages`, {
          name: 'Extraction',
          formId: review.form,
          requiresInclude: fullTexts.profile,
        }),
      )
    ).id;
    await body(review.admin.post(`${review.path}/forms/${review.form}/publications`, { baseVersion: 2 }));
    await review.addStudies(Array.from({ length: count }, (_, at) => ({ title: `${at}` })));
    await body(review.admin.finish(`${review.path}/duplicates/find`, { body: {} }));
    const made = new Extraction(
      review,
      [await review.member('reviewer'), await review.member('reviewer')],
      abstracts,
      fullTexts,
    );
    for (const [at, study] of review.studies.entries()) {
      for (const screening of [abstracts, fullTexts]) await made.vote(at, 'include', screening);
      for (const person of made.pair)
        await body(
          person.post(`${review.session(study)}/complete`, review.body({ n: 100, design: designs[at] ?? 'rct' })),
        );
    }
    return made;
  }

  task(at: number): string {
    return taskPath(this.review, this.review.studies[at]);
  }

  async vote(at: number, decision: string, screening = this.abstracts): Promise<void> {
    const study = this.review.studies[at]!,
      { own } = await screening.read(this.pair[0], study);
    await body(screening.decide(this.pair[0], study, decision, { baseDecision: own?.id }));
  }

  /** Both reviewers correct these answers, or else withdraw. */
  async change(at: number, changes?: Answers): Promise<void> {
    const session = `${this.task(at)}/session`;
    for (const person of this.pair) {
      const now = await body(person.get(session)),
        bases = { stage: this.review.stage, baseVersion: now.versionId, draft: null };
      const answers = Object.entries(changes ?? {}).map(([question, value]) => ({
        question,
        value,
        baseRevision: now.answers.find((answer: { question: string }) => answer.question === question).revision,
      }));
      await body(
        changes
          ? person.post(`${session}/complete`, { ...bases, formVersion: 1, answers })
          : person.post(`${session}/withdraw`, bases),
      );
    }
  }

  /** Queries the study's gold, and resolves the query if `accept` is given. Returns the query's path. */
  async query(at: number, accept?: boolean): Promise<string> {
    const { admin } = this.review,
      { answers } = await body(admin.get(`${this.task(at)}/gold`));
    const { query } = await body(
      admin.post(`${this.task(at)}/queries`, { revision: answers[0].revision, message: 'See table 2.' }),
    );
    const path = `${this.task(at)}/queries/${query.id}`;
    if (accept === undefined) return path;
    await body(admin.post(`${path}/claim`, {}));
    await body(admin.post(`${path}/resolve`, { generation: 1, accept, reply: 'Checked.' }));
    return path;
  }

  /** Publishes a version in which `quasi` becomes `cohort`. */
  mapOption(others: object = {}): Promise<unknown> {
    return republish(this.review, asked('rct', 'cohort'), {
      optionMappings: [{ questionId: 'design', from: 'quasi', to: 'cohort' }],
      ...others,
    });
  }

  markNotRetrieved(at: number): Promise<unknown> {
    const study = `/studies/${this.review.studies[at]}`;
    return read(this.review, study).then(({ retrieval }) =>
      posted(this.review.admin, `${this.review.path}${study}/retrieval`, {
        status: 'notRetrieved',
        baseStatus: retrieval,
      }),
    );
  }

  async file(name: string, query = ''): Promise<string> {
    const reply = this.review.admin.get(
      `${this.review.path}/forms/${this.review.form}/exports/${name}?gold=true${query}`,
    );
    await body(reply);
    return (await reply).text;
  }

  /** `title state` of each exported study. */
  async states(query = ''): Promise<string[]> {
    return parseRecords(await this.file('answers.csv', query))
      .map((row) => `${row['study/title']} ${row['gold/state'] ?? ''}`.trim())
      .sort();
  }

  async manifest(query = ''): Promise<Schemas['ExportManifest']> {
    return JSON.parse(await this.file('manifest.json', query));
  }
}
