// Shorthand over the client: paths relative to one project, and failures as exceptions.
import type { AnswerOf, AnyProblem, Client, OperationOf, PathOf, paths, RequestOf, Schemas } from '@evidenced/client';
import { wholeBlob, type Patience } from '@evidenced/client';
import { delayedCommands } from './delayed-commands';
import { sentenceOf } from './refusals';

type Outcome = { outcome: string; detail?: string; problem?: AnyProblem | null };

export class Failure extends Error {
  constructor(
    readonly result: Outcome,
    sentence?: string,
  ) {
    const { outcome, detail } = result.problem ?? result;
    super(sentence ?? sentenceOf(outcome) ?? result.detail ?? detail ?? 'The server sent an unexpected response.');
  }
}

export function ok<R extends Outcome>(result: R): Extract<R, { outcome: 'Done' }> {
  if (result.outcome !== 'Done') throw new Failure(result);
  return result as Extract<R, { outcome: 'Done' }>;
}

/** The body of a successful call that has no idempotency key. */
export function bodyOf<T>(fate: Awaited<ReturnType<Client['notices']['markRead']>>): T {
  if (fate.kind === 'success') return fate.answer.json as T;
  throw new Failure(fate.kind === 'refused' ? fate.problem : { outcome: 'Unanswered' });
}

/** The problem behind `error`, if it has this outcome. */
export function problemOf<O extends AnyProblem['outcome']>(
  error: unknown,
  outcome: O,
): Extract<AnyProblem, { outcome: O }> | null {
  return error instanceof Failure && error.result.outcome === outcome
    ? (error.result as Extract<AnyProblem, { outcome: O }>)
    : null;
}

/** Why an operation did not succeed. Its report names the cause more exactly than its outcome does. */
export function failureOf({ refusal, result }: Schemas['OperationView']): Failure {
  const failure = { outcome: refusal ?? 'Refused', detail: 'This could not be finished.' };
  return new Failure(failure, result?.bulkUpdate?.message ?? result?.adoption?.message);
}

export function nullIfMissing(error: unknown): null {
  if (problemOf(error, 'NotFound')) return null;
  throw error;
}

export const PROJECT = '/v1/projects/{project}';
type Relative<P> = P extends `${typeof PROJECT}${infer Rest}` ? Rest : never;
type Operation<P extends string, M extends 'get' | 'post' | 'delete'> = OperationOf<
  `${typeof PROJECT}${P}` & keyof paths,
  M
>;
type Ids<P> = P extends `${string}{${infer Name}}${infer Rest}` ? Record<Name, string> & Ids<Rest> : object;
type Query<P extends string> = RequestOf<Operation<P, 'get'>>['query'];
type Item<T> = T extends { items: (infer I)[] } ? I : never;
type Readable = Relative<PathOf<'get'>>;
type FileProgress = Pick<Patience, 'onWait'> & { onStart?: () => void };

export class ProjectApi {
  constructor(
    readonly client: Client,
    readonly project: string,
  ) {}

  async get<P extends Readable>(path: P, ids: Ids<P>, query?: Query<P>): Promise<AnswerOf<Operation<P, 'get'>>> {
    return ok(await this.client.reads.get(this.#template(path), this.#request(ids, { query }), { patienceMs: 15_000 }))
      .value;
  }

  /** Every item of a list that is known to be short. */
  async all<P extends Readable>(
    path: P,
    ids: Ids<P>,
    query?: Query<P>,
  ): Promise<Item<AnswerOf<Operation<P, 'get'>>>[]> {
    const items: never[] = [];
    for await (const item of this.client.reads.each(this.#template(path), this.#request(ids, { query })))
      items.push(item);
    return items;
  }

  /** Repeating a command whose response was lost reuses its idempotency key. */
  async post<P extends Relative<PathOf<'post'>>>(
    path: P,
    ids: Ids<P>,
    body?: RequestOf<Operation<P, 'post'>>['body'],
  ): Promise<AnswerOf<Operation<P, 'post'>>> {
    const intent = `${this.project} ${path} ${JSON.stringify(ids)}`;
    const sent = delayedCommands.track((patience) =>
      this.client.commands.send('post', this.#template(path), this.#request(ids, { body }), { ...patience, intent }),
    );
    return ok(await sent).receipt;
  }

  async delete<P extends Relative<PathOf<'delete'>>>(path: P, ids: Ids<P>): Promise<AnswerOf<Operation<P, 'delete'>>> {
    const intent = `${this.project} delete ${path} ${JSON.stringify(ids)}`;
    const sent = delayedCommands.track((patience) =>
      this.client.commands.send('delete', this.#template(path), this.#request(ids), { ...patience, intent }),
    );
    return ok(await sent).receipt;
  }

  /** Rejects if the download is cut off. */
  async file<P extends Readable>(
    path: P,
    ids: Ids<P>,
    query?: Query<P>,
    { onWait, onStart }: FileProgress = {},
  ): Promise<Blob> {
    const { body } = ok(
      await this.client.exports.open(this.#template(path), this.#request(ids, { query }), { onWait }),
    );
    onStart?.();
    return wholeBlob(body);
  }

  async questions(form: string, formVersion: number): Promise<Schemas['Question'][]> {
    const version = (await this.get('/forms/{form}', { form })).versionIds?.[formVersion - 1];
    return version ? (await this.get('/forms/{form}/versions/{version}', { form, version })).questions : [];
  }

  async follow(
    operation: string,
    onProgress?: (view: Schemas['OperationView']) => void,
  ): Promise<Schemas['OperationView']> {
    return ok(await this.client.operations.follow(this.project, operation, { onProgress })).operation;
  }

  /** Waits for an operation, and rejects unless it succeeds. */
  async succeeded(
    operation: string,
    onProgress?: (view: Schemas['OperationView']) => void,
  ): Promise<Schemas['OperationView']> {
    const view = await this.follow(operation, onProgress);
    if (view.status !== 'succeeded') throw failureOf(view);
    return view;
  }

  // The public signatures have checked these; the compiler cannot follow a path through the concatenation.
  #template(path: string): never {
    return (PROJECT + path) as never;
  }

  #request(ids: object, rest: object = {}): never {
    return { path: { ...ids, project: this.project }, ...rest } as never;
  }
}
