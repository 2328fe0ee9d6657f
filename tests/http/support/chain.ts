// A review of three stages: abstracts, full texts, and extraction by two reviewers.
import type { Caller, Schemas } from './caller.js';
import type { Daemon } from './daemon.js';
import { Review } from './review.js';
import { Screening, body } from './screening.js';

type Mode = Schemas['ProfileDefinitionInput']['agreement']['mode'];

export class Chain {
  private constructor(
    readonly review: Review,
    readonly abstracts: Screening,
    readonly fullText: Screening,
    readonly ada: Caller,
    readonly ben: Caller,
  ) {}

  /** Abstracts need one vote. `settings` are the extraction stage's. */
  static async ready(daemon: Daemon, studies: number, fullTextMode: Mode = 'single', settings = {}): Promise<Chain> {
    const review = await Review.ready(daemon, studies);
    const abstracts = await Screening.add(review, { agreement: { mode: 'single' } });
    const fullText = await Screening.add(
      review,
      { agreement: { mode: fullTextMode, ...(!daemon.released && { unsureIsConflict: false }) } },
      { requiresInclude: abstracts.profile },
    );
    const chain = new Chain(
      review,
      abstracts,
      fullText,
      await review.member('reviewer'),
      await review.member('reviewer'),
    );
    await body(
      review.admin.finish(`${chain.extraction}/settings`, {
        body: { baseVersion: 1, requiresInclude: fullText.profile, ...settings },
      }),
    );
    return chain;
  }

  get extraction(): string {
    return `${this.review.path}/stages/${this.review.stage}`;
  }

  /** Ada's vote on the abstract, or its correction. */
  async screen(study: string, decision: string): Promise<void> {
    const { own } = await this.abstracts.read(this.ada, study);
    await body(this.abstracts.decide(this.ada, study, decision, own ? { baseDecision: own.id } : {}));
  }

  async include(study: string): Promise<void> {
    await this.screen(study, 'include');
    await body(this.fullText.decide(this.ada, study, 'include'));
  }

  async extract(reviewer: Caller, study: string, how: 'save' | 'complete'): Promise<void> {
    await body(reviewer.post(`${this.review.session(study)}/${how}`, this.review.body({ randomised: false })));
  }

  next(reviewer: Caller): Promise<Schemas['NextReceipt']> {
    return body(reviewer.post(`${this.extraction}/next`, {}));
  }

  work(reviewer: Caller): Promise<Schemas['WorkPage']> {
    return body(reviewer.get(`${this.review.path}/work`));
  }

  readiness(stage = this.extraction): Promise<Schemas['StageReadiness']> {
    return body(this.review.admin.get(`${stage}/readiness`));
  }

  progress(stage = this.extraction): Promise<Schemas['StageProgress']> {
    return body(this.review.admin.get(`${stage}/progress`));
  }
}
