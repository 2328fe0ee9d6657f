// A script's folder and its runs, without R.
import assert from 'node:assert/strict';
import { strFromU8, unzipSync } from 'fflate';
import type { Caller, Reply, Schemas } from './caller.js';
import { start, taskPath } from './gold.js';
import type { Review } from './review.js';
import { body } from './screening.js';

export type Files = Record<string, string | Uint8Array>;
type Script = Schemas['ScriptDefinitionInput'];

/** The files of an archive below the project, as text. */
export async function unzipped(review: Review, path: string): Promise<Record<string, string>> {
  const headers = { Authorization: `Bearer ${review.admin.token}` };
  const response = await fetch(`${review.daemon.api}${review.path}/${path}`, { headers });
  assert.equal(response.status, 200, response.ok ? '' : await response.text());
  const entries = Object.entries(unzipSync(new Uint8Array(await response.arrayBuffer())));
  return Object.fromEntries(entries.map(([name, bytes]) => [name, strFromU8(bytes)]));
}

export const uploadRunFile = (review: Review, path: string, text: Files[string], caller: Caller = review.admin) =>
  caller.ask('POST', `${review.path}/script-files?path=${encodeURIComponent(path)}`, {
    text,
    headers: { 'Content-Type': 'application/octet-stream' },
  });

export async function uploaded(review: Review, files: Files): Promise<Schemas['RunFile'][]> {
  const listed = [];
  for (const [path, text] of Object.entries(files))
    listed.push({ path, id: (await body(uploadRunFile(review, path, text))).id });
  return listed;
}

export class OwnScript {
  readonly review: Review;
  readonly id: string;
  readonly path: string;

  constructor(review: Review, id: string) {
    this.review = review;
    this.id = id;
    this.path = `${review.path}/syntheses/${id}`;
  }

  static async create(review: Review, script: Script, name = 'The network'): Promise<OwnScript> {
    const { id } = await body(review.admin.post(`${review.path}/syntheses`, { definition: { name, script } }));
    return new OwnScript(review, id);
  }

  result = (): Promise<Schemas['SynthesisResult']> => body(this.review.admin.get(`${this.path}/result`));
  state = async (): Promise<Schemas['ScriptResult']> => (await this.result()).script!;
  folder = () => unzipped(this.review, `syntheses/${this.id}/folder.zip`);

  /** Each input as a script that reads all of it saves it. */
  async copies(): Promise<Record<string, string>> {
    const inputs = Object.entries(await this.folder()).filter(([path]) => path.startsWith('data/'));
    return Object.fromEntries(inputs.map(([path, text]) => [path.replace('data/', 'read/'), text]));
  }

  async edit(members: Partial<Script>, request: object = {}): Promise<Reply> {
    const { version, definition } = (await this.result()).synthesis;
    const next = { name: definition.name, script: { ...definition.script, ...members } };
    return this.review.admin.post(this.path, { baseVersion: version, definition: next, ...request });
  }

  /** Adds a run of today's data with these further files. */
  async run(files: Files, members: Partial<Script> = {}): Promise<void> {
    const run = { files: await uploaded(this.review, { ...(await this.copies()), ...files }) };
    await body(this.edit({ ...members, run }));
  }
}

/** Changes the final answer of a study that is `from`. */
export async function correct(review: Review, study: string, id: string, from: unknown, value: unknown): Promise<void> {
  const path = taskPath(review, study);
  const { view, bases } = await start(review.admin, path);
  const gold: Schemas['GoldView'] = await body(review.admin.get(`${path}/gold`));
  const found = gold.answers.find((answer) => answer.question === id && answer.value === from)!;
  const session = view.task.versionId === null ? null : found.revision;
  const resolution = { answers: [{ question: id, path: found.path, value, baseRevision: session }] };
  await body(review.admin.post(`${path}/task/complete`, { ...bases, resolution, reason: 'A typing error' }));
}
