// A published screening profile in a stage of a review.
import assert from 'node:assert/strict';
import type { Caller, Reply, Schemas } from './caller.js';
import type { Review } from './review.js';

/** The body of a response that must succeed. */
export async function body(request: Promise<Reply>): Promise<Reply['json']> {
  const { status, text, json } = await request;
  assert.equal(status, 200, text);
  return json;
}

export class Screening {
  private constructor(
    readonly review: Review,
    readonly profile: string,
    readonly stage: string,
  ) {}

  static async add(
    review: Review,
    definition: Schemas['ProfileDefinitionInput'],
    settings: object = {},
  ): Promise<Screening> {
    const { admin, path } = review;
    const profile = await body(admin.post(`${path}/profiles`, { name: 'Criteria', definition }));
    await body(admin.post(`${path}/profiles/${profile.id}/publications`, { baseVersion: 1 }));
    const takesEveryStudy = !review.daemon.released &&
      !('requiresInclude' in settings) && { clear: ['requiresInclude'] };
    const stage = await body(
      admin.post(`${path}/stages`, { name: 'Screening', profileId: profile.id, ...takesEveryStudy, ...settings }),
    );
    return new Screening(review, profile.id, stage.id);
  }

  get path(): string {
    return `${this.review.path}/stages/${this.stage}`;
  }

  next(reviewer: Caller, options: Schemas['NextRequest'] = {}): Promise<Schemas['NextReceipt']> {
    return body(reviewer.post(`${this.path}/next`, options));
  }

  decide(reviewer: Caller, study: string, decision: string, more: object = {}): Promise<Reply> {
    return reviewer.post(`${this.path}/studies/${study}/decision`, { profileVersion: 1, decision, ...more });
  }

  adjudicate(person: Caller, conflict: Schemas['ScreeningView'], decision: string, more: object = {}): Promise<Reply> {
    return person.post(`${this.path}/studies/${conflict.studyId}/adjudication`, {
      profileVersion: 1,
      decision,
      inputs: conflict.outcome!.inputs,
      ...more,
    });
  }

  withdraw(reviewer: Caller, study: string, baseDecision: string): Promise<Reply> {
    return reviewer.post(`${this.path}/studies/${study}/decision/withdraw`, { baseDecision });
  }

  read(person: Caller, study: string): Promise<Schemas['ScreeningView']> {
    return body(person.get(`${this.review.path}/studies/${study}/profiles/${this.profile}`));
  }

  async conflicts(): Promise<Schemas['ScreeningView'][]> {
    return (await body(this.review.admin.get(`${this.review.path}/profiles/${this.profile}/conflicts`))).items;
  }
}
