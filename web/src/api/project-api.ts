// Shorthand over the client: paths relative to one project, and failures as exceptions.
import type { AnswerOf, Client, OperationOf, PathOf, paths, RequestOf, Schemas } from '@evidenced/client';
import { pathOf, wholeBlob, type Patience } from '@evidenced/client';
import { command, type CommandOptions } from './commands';
import { failureOf, ok } from './failure';
import { DELETE_LABELS, POST_LABELS } from './labels';
import { refreshReads } from './query';

export * from './failure';

export const PROJECT = '/v1/projects/{project}';
/** For a read that keeps an editor disabled. */
export const BRIEFLY: Patience = { patienceMs: 1000 };
type Relative<P> = P extends `${typeof PROJECT}${infer Rest}` ? Rest : never;
type Operation<P extends string, M extends 'get' | 'post' | 'delete'> = OperationOf<
  `${typeof PROJECT}${P}` & keyof paths,
  M
>;
export type Ids<P> = P extends `${string}{${infer Name}}${infer Rest}` ? Record<Name, string> & Ids<Rest> : object;
export type Query<P extends string> = RequestOf<Operation<P, 'get'>>['query'];
type Item<T> = T extends { items: (infer I)[] } ? I : never;
export type Readable = Relative<PathOf<'get'>>;
type PostOptions<P extends string> = CommandOptions & {
  /** Says more than the path's label does. */
  label?: string;
  query?: RequestOf<Operation<P, 'post'>>['query'];
  resumes?: boolean;
};
type FileProgress = Pick<Patience, 'onWait'> & { onStart?: () => void };

/** `isUnsealed`: its parts may disagree about work that was being saved. `withheld`: the kinds of hidden work that it lacks. */
export type FileCaveats = { isUnsealed?: boolean; withheld?: string[]; undrawn?: string[] };
export const fileCaveats = new WeakMap<Blob, FileCaveats>();

export class ProjectApi {
  constructor(
    readonly client: Client,
    readonly project: string,
  ) {}

  async get<P extends Readable>(
    path: P,
    ids: Ids<P>,
    query?: Query<P>,
    patience: Patience = { patienceMs: 15_000 },
  ): Promise<AnswerOf<Operation<P, 'get'>>> {
    return ok(await this.client.reads.get(this.#template(path), this.#request(ids, { query }), patience)).value;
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

  /** Waits in the outbox until it is done, refused or discarded. A dry run changes nothing, and goes directly. */
  async post<P extends keyof typeof POST_LABELS>(
    path: P,
    ids: Ids<P>,
    body?: RequestOf<Operation<P, 'post'>>['body'],
    { label, query, resumes, ...options }: PostOptions<P> = {},
  ): Promise<AnswerOf<Operation<P, 'post'>>> {
    const name = label ?? POST_LABELS[path];
    if (name === null || [body, query].some((part) => (part as { dryRun?: boolean } | undefined)?.dryRun))
      return ok(await this.client.commands.send('post', this.#template(path), this.#request(ids, { body, query })))
        .receipt;
    return command({ ...this.#target(path, ids, query), label: name, body, resumes }, options);
  }

  delete<P extends keyof typeof DELETE_LABELS>(path: P, ids: Ids<P>): Promise<AnswerOf<Operation<P, 'delete'>>> {
    return command({ ...this.#target(path, ids), label: DELETE_LABELS[path], method: 'delete' });
  }

  /** Rejects if the download is cut off. */
  async file<P extends Readable>(
    path: P,
    ids: Ids<P>,
    query?: Query<P>,
    { onWait, onStart }: FileProgress = {},
  ): Promise<Blob> {
    const { body, isUnsealed, withheld } = ok(
      await this.client.exports.open(this.#template(path), this.#request(ids, { query }), { onWait }),
    );
    onStart?.();
    const file = await wholeBlob(body);
    fileCaveats.set(file, { isUnsealed, withheld });
    return file;
  }

  async questions(form: string, formVersion: number): Promise<Schemas['Question'][]> {
    return this.questionsOf(await this.get('/forms/{form}', { form }), formVersion);
  }

  async questionsOf(
    { id: form, versionIds }: Schemas['FormView'],
    formVersion: number,
  ): Promise<Schemas['Question'][]> {
    const version = versionIds?.[formVersion - 1];
    return version ? (await this.get('/forms/{form}/versions/{version}', { form, version })).questions : [];
  }

  async follow(
    operation: string,
    onProgress?: (view: Schemas['OperationView']) => void,
  ): Promise<Schemas['OperationView']> {
    const view = ok(
      await this.client.operations.follow(this.project, operation, { onProgress, patienceMs: Infinity }),
    ).operation;
    if (!view.dryRun) await refreshReads(this.project);
    return view;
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

  #target(path: string, ids: object, query?: unknown) {
    const { project } = this;
    return { project, path: pathOf(PROJECT + path, { ...ids, project }, query as never) };
  }

  // The public signatures have checked these; the compiler cannot follow a path through the concatenation.
  #template(path: string): never {
    return (PROJECT + path) as never;
  }

  #request(ids: object, rest: object = {}): never {
    return { path: { ...ids, project: this.project }, ...rest } as never;
  }
}
