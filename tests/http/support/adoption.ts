// An external stage of a review.
import { fileOf, summaryOf } from './bulk.js';
import { newKey, type Schemas } from './caller.js';
import type { Review } from './review.js';
import { body } from './screening.js';

/** Awaits the re-evaluation that a new stage starts. */
export async function idle(review: Review): Promise<void> {
  while ((await review.admin.get(`${review.path}/operations`)).text.includes('"running"'));
}

export class External {
  readonly path: string;

  constructor(
    readonly review: Review,
    readonly stage: string,
  ) {
    this.path = `${review.path}/stages/${stage}`;
  }

  /** A further stage for a published form. */
  static async ofForm(review: Review, formId = review.form): Promise<External> {
    const { id } = await body(
      review.admin.post(`${review.path}/stages`, {
        name: 'External',
        source: 'external',
        formId,
        ...(!review.daemon.released && { clear: ['requiresInclude'] }),
      }),
    );
    await idle(review);
    return new External(review, id);
  }

  /** Each parameter is NAME=VALUE. */
  loadPath(...parameters: string[]): string {
    return `${this.path}/external-data?${parameters.map((pair) => encodeURIComponent(pair).replace('%3D', '=')).join('&')}`;
  }

  /** Doubts that the parameters leave open are confirmed as the preview reads them. */
  async load(lines: string[], ...parameters: string[]): ReturnType<typeof summaryOf> {
    const reply = await this.review.admin.finish(this.loadPath(...parameters), fileOf(lines.join('\n')));
    const errors: Schemas['ValidationError'][] = reply.json.errors ?? [];
    const confirmed = errors.flatMap(({ asks }) => (asks?.assumed ? `answer=${asks.id}=${asks.assumed}` : []));
    return confirmed.length > 0 ? this.load(lines, ...parameters, ...confirmed) : summaryOf(Promise.resolve(reply));
  }

  /** The ids of the questions for which the load is refused. */
  async questions(lines: string[], ...parameters: string[]): Promise<string[]> {
    const path = this.loadPath(...parameters);
    const problem = await this.review.admin.refused('ValidationFailed', 'POST', path, fileOf(lines.join('\n')));
    return (problem['errors'] as Schemas['ValidationError'][]).map(({ asks }) => asks!.id);
  }

  async adopt(query = '', key = newKey()): Promise<Schemas['OperationView'] & Schemas['AdoptionReport']> {
    const operation = await body(this.review.admin.finish(`${this.path}/adoption${query}`, { key }));
    return { ...operation, ...operation.result.adoption };
  }
}
