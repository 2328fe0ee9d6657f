// A study's reports and supplements, and matching a folder of them to studies.
import { attempt, type Fate, type Patience } from './attempts.js';
import type { CommandOptions, Commands, Result } from './commands.js';
import { checkedBody, wholeBlob } from './downloads.js';
import type { ExportResult } from './exports.js';
import type { ReadResult, Reads } from './reads.js';
import type { AnyProblem, Schemas } from './types.js';
import { answerOf, lostBy, pathOf, type Exchange, type Sent, type Wire } from './wire.js';

export type UploadOptions = Omit<CommandOptions, 'headers' | 'mark'> & {
  /** The default is the name of a `File`. */
  name?: string;
  kind?: Schemas['FileKind'];
};

/** The bytes from `start` up to, but not including, `end`, as in `Blob.slice`. */
export type ByteRange = { start: number; end: number };

type Failure = Exclude<ExportResult<AnyProblem>, { outcome: 'Done' }>;

/** `sizeBytes` is that of the whole file. */
export type Downloaded = { outcome: 'Done'; bytes: Uint8Array; mediaType: string; sizeBytes: number };

const TRANSFER_MS = 60 * 60_000; // 200 MiB at the slowest rate that the service accepts
const MATCH_BATCH = 500;
const MATCH_MS = 5 * 60_000;

function failureOf(fate: Exclude<Fate, { kind: 'success' }>): Failure {
  switch (fate.kind) {
    case 'refused': return { ...fate.problem, retryAfterMs: fate.retryAfterMs };
    case 'unexpected': return { outcome: 'Unexpected', status: fate.answer.status, text: fate.answer.text };
    case 'unanswered': return { outcome: 'Unanswered', cause: fate.cause };
  }
}

export class Files {
  readonly #wire: Wire;
  readonly #commands: Commands;
  readonly #reads: Reads;

  constructor(wire: Wire, commands: Commands, reads: Reads) {
    this.#wire = wire;
    this.#commands = commands;
    this.#reads = reads;
  }

  /** Attach a file. Repeating it is safe: the same bytes are the same file. */
  upload(project: string, study: string, file: Blob, options: UploadOptions = {}): Promise<Result<Schemas['FileReceipt']>> {
    const { name = 'name' in file ? String(file.name) : undefined, kind, ...rest } = options;
    const path = pathOf('/v1/projects/{project}/studies/{study}/files', { project, study }, { name, kind });
    const headers = { 'Content-Type': file.type === 'application/pdf' ? file.type : 'application/octet-stream' };
    const mark = `${file.size} ${'lastModified' in file ? String(file.lastModified) : ''}`;
    return this.#commands.sendAs('POST', path, file, { attemptMs: TRANSFER_MS, ...rest, headers, mark });
  }

  /** Store a PNG or JPEG file for an outside result. The receipt's id is its `figureId`. Repeating it is safe. */
  uploadFigure(project: string, file: Blob, options: Omit<CommandOptions, 'headers' | 'mark'> = {}): Promise<Result<Schemas['RecordReceipt']>> {
    const path = pathOf('/v1/projects/{project}/outside-figures', { project });
    const headers = { 'Content-Type': 'application/octet-stream' };
    const mark = `${file.size} ${'lastModified' in file ? String(file.lastModified) : ''}`;
    return this.#commands.sendAs('POST', path, file, { attemptMs: TRANSFER_MS, ...options, headers, mark });
  }

  /** Store one file of a script's output, such as `values.csv`. A run lists it by its path and the receipt's id. Repeating it is safe. */
  uploadScriptFile(project: string, name: string, file: Blob, options: Omit<CommandOptions, 'headers' | 'mark'> = {}): Promise<Result<Schemas['RecordReceipt']>> {
    const path = `${pathOf('/v1/projects/{project}/script-files', { project })}?path=${encodeURIComponent(name)}`;
    const headers = { 'Content-Type': 'application/octet-stream' };
    const mark = `${file.size} ${'lastModified' in file ? String(file.lastModified) : ''}`;
    return this.#commands.sendAs('POST', path, file, { attemptMs: TRANSFER_MS, ...options, headers, mark });
  }

  list(project: string, study: string, patience: Patience = {}): Promise<ReadResult<Schemas['FileList']>> {
    return this.#reads.getAs(pathOf('/v1/projects/{project}/studies/{study}/files', { project, study }), patience);
  }

  /** The whole file, or a range of it. A transfer that is cut off is repeated. */
  async get(project: string, file: string, options: Patience & { range?: ByteRange } = {}): Promise<Downloaded | Failure> {
    const { range } = options;
    if (range !== undefined && !(range.start >= 0 && range.start < range.end)) throw new RangeError('the range is empty');
    let bytes = new Uint8Array();
    const exchange = async (sent: Sent, signal?: AbortSignal): Promise<Exchange> => {
      try {
        const response = await this.#wire.open(sent, signal);
        const { ok, status, headers } = response;
        if (!ok || !headers.has('content-disposition')) return { lost: false, answer: await answerOf(response) };
        bytes = new Uint8Array(await (await wholeBlob(checkedBody(response))).arrayBuffer());
        return { lost: false, answer: { status, headers, text: '', json: null, problem: null } };
      } catch (cause) {
        return lostBy(cause);
      }
    };
    const path = pathOf('/v1/projects/{project}/files/{file}', { project, file });
    const headers = { ...(range && { Range: `bytes=${range.start}-${range.end - 1}` }) };
    const fate = await attempt(this.#wire, { method: 'GET', path, headers }, options, exchange);
    if (fate.kind !== 'success') return failureOf(fate);
    const total = fate.answer.headers.get('content-range')?.split('/')[1];
    return {
      outcome: 'Done',
      bytes: range !== undefined && total === undefined ? bytes.subarray(range.start, range.end) : bytes, // a proxy may drop Range
      mediaType: fate.answer.headers.get('content-type') ?? '',
      sizeBytes: total === undefined ? bytes.length : Number(total),
    };
  }

  delete(project: string, file: string, options: CommandOptions = {}): Promise<Result<Schemas['RecordReceipt']>> {
    return this.#commands.sendAs('DELETE', pathOf('/v1/projects/{project}/files/{file}', { project, file }), null, options);
  }

  /** The limits. Check large files first: a browser may report an early refusal as a lost connection. */
  storage(project: string, patience: Patience = {}): Promise<ReadResult<Schemas['FileStorageView']>> {
    return this.#reads.getAs(pathOf('/v1/projects/{project}/file-storage', { project }), patience);
  }

  /** The studies that files belong to, in their order. Changes nothing. */
  async match(
    project: string, files: readonly Schemas['FileClues'][], patience: Patience = {},
  ): Promise<{ outcome: 'Done'; matches: Schemas['FileMatchView'][] } | Failure> {
    const path = pathOf('/v1/projects/{project}/file-matches', { project });
    const matches: Schemas['FileMatchView'][] = [];
    for (let at = 0; at < files.length; at += MATCH_BATCH) {
      const body = JSON.stringify({ files: files.slice(at, at + MATCH_BATCH) });
      const fate = await attempt(this.#wire, { method: 'POST', path, body, attemptMs: MATCH_MS }, patience);
      if (fate.kind !== 'success') return failureOf(fate);
      matches.push(...(fate.answer.json as Schemas['FileMatchList']).items);
    }
    return { outcome: 'Done', matches };
  }
}
