// Long work: begun by a command, followed until it is settled.
import { attempt, type Patience } from './attempts.js';
import type { CommandOptions, Commands, Result } from './commands.js';
import { pause } from './environment.js';
import type { ReadResult } from './reads.js';
import { bodyOf, headersOf, markWith, previewFile, sendWithRecipes, type RecipeOptions } from './recipes.js';
import type { AnswerOf, AnyProblem, OperationOf, PathOf, RequestOf, Schemas } from './types.js';
import { pathOf, retryAfterOf, type Wire } from './wire.js';

export type OperationView = Schemas['OperationView'];

/** Settled; `operation.status` says how. */
export type Settled = { outcome: 'Done'; operation: OperationView };

export type OperationResult =
  | Settled
  | (AnyProblem & { retryAfterMs: number | null })
  | { outcome: 'Unanswered'; cause: unknown }
  | { outcome: 'Unexpected'; status: number; text: string };

export type FollowOptions = Patience & {
  /** Called with each state of it that is new. */
  onProgress?: (operation: OperationView) => void;
};

type RefusalOption = {
  /** End a refused operation with its problem, such as `NotReady`, instead of `Done`. The problem has the `operation`. */
  refusalAsProblem?: boolean;
};

export type ImportOptions = FollowOptions & Pick<CommandOptions, 'intent' | 'onId'> & {
  /** False: a refused operation is `Done`, for a caller that shows its report either way. */
  refusalAsProblem?: boolean;
  /** Only a hint: the service detects the format from the content. */
  mediaType?: string;
  dryRun?: boolean;
  skipRefused?: boolean;
  delimiter?: 'comma' | 'semicolon' | 'tab';
  /** The field to read from a column or tag, as `{ Heading: 'title', Notes: 'ignore' }`. */
  columns?: Readonly<Record<string, keyof Schemas['StudyRow'] | 'ignore'>>;
  /** For a file that is not UTF-8: one of the `encodings` that its refusal lists. */
  encoding?: string;
  /** Of a workbook; detected unless given. */
  sheet?: string;
  /** The row of a table that has the headings, from 1; detected unless given. */
  headerRow?: number;
  /** Columns to carry along with each study. */
  labels?: readonly string[];
  /** Where the file comes from, as `Embase, 2026-03-01`; the operation keeps it beside its counts. */
  source?: string;
  /** The file's name, for an import whose `source` is something else. */
  fileName?: string;
  /** The kind of source, for the PRISMA flow. */
  sourceType?: Schemas['SourceType'];
  /** False: start no duplicate search. Otherwise, to wait for it too, `follow` the import's `duplicateSearchId`. */
  findDuplicates?: boolean;
};

export type LoadOptions = Omit<ImportOptions, 'labels' | 'fileName' | 'findDuplicates'> & RecipeOptions & {
  /** Load nothing, and import the file's studies that the project lacks. Only then do `source` and `skipRefused` apply. */
  importMissing?: boolean;
  /** With `importMissing`, a row that only resembles a study is a new study. */
  addSimilar?: boolean;
  /** For each doubtful row's number, the id of one of its candidates, 'new' to import it, or 'skip' to leave it out. */
  picks?: Readonly<Record<number, string>>;
  /** What columns hold, as `{ Verdict: 'decision', N: 'question:size' }`. Append `@` and an id for one member's column. */
  targets?: Readonly<Record<string, string>>;
  /** Answers to the questions about a table of results, as `{ control: 'Usual care' }`. */
  answers?: Readonly<Record<string, string>>;
  /** Makes a daemon of 0.9.0 refuse each doubt as an open question, as later ones always do. */
  askDoubts?: true;
  /** The member id for each reviewer name in the file. */
  members?: Readonly<Record<string, string>>;
  /** What the values of a decision column mean, as `{ 1: 'include', 2: 'exclude' }`. */
  coding?: Readonly<Record<string, 'include' | 'exclude' | 'maybe' | 'undecided'>>;
  /** The member whose work a row holds when it names nobody. */
  reviewer?: string;
  /** The decision of every record, for a file without a decision column. */
  decision?: Schemas['Verdict'];
};

/** The paths whose POST begins an operation. */
type OperationPath = { [P in PathOf<'post'>]: AnswerOf<OperationOf<P, 'post'>> extends OperationView ? P : never }[PathOf<'post'>];

type OperationRequest<P extends OperationPath> = RequestOf<OperationOf<P, 'post'>> & { path: { project: string } };

const UPLOAD_MS = 10 * 60_000;
const POLL_MS = 1_000;

const mediaTypes: Record<string, string> = {
  csv: 'text/csv', tsv: 'text/tab-separated-values', tab: 'text/tab-separated-values', ris: 'application/x-research-info-systems',
};

const nameOf = (file: Blob | string) => typeof file !== 'string' && 'name' in file ? String(file.name) : '';

const mediaTypeOf = (file: Blob | string) => mediaTypes[nameOf(file).replace(/^.*\./, '').toLowerCase()] ?? 'text/csv';

/** What tells this file from another when the page is loaded again and the person chooses it anew. */
function markOf(file: Blob | string): string | undefined {
  if (typeof file === 'string') return undefined;
  return `${nameOf(file)} ${file.size} ${'lastModified' in file ? String(file.lastModified) : ''}`;
}

const answersOf = ({ answers = {} }: LoadOptions) => Object.entries(answers).map(([id, value]) => ({ id, value }));

/** The parameters that say how a load reads its file. A `line` before the file has the answers. */
function readingOf(options: LoadOptions, line?: string) {
  const { delimiter, encoding, sheet, headerRow, reviewer, decision } = options;
  const [map, column, member, coding, answer] = [options.columns, options.targets, options.members, options.coding, line === undefined ? options.answers : {}]
    .map(pairs => Object.entries(pairs ?? {}).map(pair => pair.join('=')));
  const pick = Object.entries(options.picks ?? {}).map(pair => pair.join('=')).join() || undefined;
  return { delimiter, encoding, sheet, headerRow, reviewer, decision, map, column, member, coding, pick, answer };
}

export class Operations {
  readonly #wire: Wire;
  readonly #commands: Commands;

  constructor(wire: Wire, commands: Commands) {
    this.#wire = wire;
    this.#commands = commands;
  }

  /**
   * Import a file of references, and follow it to its end. With an `intent`, the same file chosen again after a reload or
   * a lost answer is the same import, not a second one.
   */
  async importFile(project: string, file: Blob | string, options: ImportOptions = {}): Promise<OperationResult> {
    const { dryRun, skipRefused, delimiter, labels, source, fileName, sourceType, findDuplicates, columns, encoding, sheet, headerRow, mediaType = mediaTypeOf(file) } = options;
    const map = Object.entries(columns ?? {}).map(([column, field]) => `${column}=${field}`);
    const path = pathOf('/v1/projects/{project}/imports', { project }, { dryRun, skipRefused, delimiter, label: labels, source, fileName, sourceType, map, encoding, sheet, headerRow, findDuplicates });
    return this.#upload(project, path, file, mediaType, options);
  }

  /** Change studies from a spreadsheet with a `studyId` column, all or nothing, and follow that to its end. */
  bulkUpdate(project: string, file: Blob | string, options: Omit<ImportOptions, 'skipRefused' | 'labels' | 'source' | 'fileName' | 'sourceType' | 'columns' | 'findDuplicates' | 'headerRow'> = {}): Promise<OperationResult> {
    const { dryRun, delimiter, encoding, sheet, mediaType = mediaTypeOf(file) } = options;
    const path = pathOf('/v1/projects/{project}/bulk-updates', { project }, { dryRun, delimiter, encoding, sheet });
    return this.#upload(project, path, file, mediaType, options);
  }

  /** Load another tool's decisions and answers into an external stage, all or nothing. */
  loadExternalData(project: string, stage: string, file: Blob | string, options: LoadOptions = {}): Promise<OperationResult> {
    const { dryRun, askDoubts, mediaType = mediaTypeOf(file) } = options;
    const importing = options.importMissing ? { importMissing: true, addSimilar: options.addSimilar, source: options.source, skipRefused: options.skipRefused } : {};
    return sendWithRecipes(options, answersOf(options), line => {
      const query = { dryRun, ...readingOf(options, line), askDoubts, ...importing };
      return this.#upload(project, pathOf('/v1/projects/{project}/stages/{stage}/external-data', { project, stage }, query), file, mediaType, options, line);
    });
  }

  /** How such a load would read a table of results: its cells, recipes and questions. Changes nothing. */
  previewExternalData(project: string, stage: string, file: Blob | string, options: LoadOptions = {}): Promise<ReadResult<Schemas['ResultsPreview']>> {
    const line = JSON.stringify({ recipes: options.recipes, answers: answersOf(options) });
    const path = pathOf('/v1/projects/{project}/stages/{stage}/external-data/preview', { project, stage }, readingOf(options, line));
    return previewFile(this.#wire, path, file, line, options);
  }

  /** Turn an external stage's data into votes and sessions, and open it to reviewers. `force` adopts claimed studies too. */
  async adoptStage(project: string, stage: string, options: FollowOptions & Pick<ImportOptions, 'intent' | 'dryRun'> & { force?: boolean } = {}): Promise<OperationResult> {
    const path = pathOf('/v1/projects/{project}/stages/{stage}/adoption', { project, stage }, { dryRun: options.dryRun, force: options.force });
    return this.#toTheEnd(project, await this.#commands.sendAs('POST', path, null, options), options);
  }

  /** Revert a committed bulk update, all or nothing. */
  async undoBulkUpdate(project: string, operation: string, options: FollowOptions & Pick<CommandOptions, 'intent'> = {}): Promise<OperationResult> {
    const path = pathOf('/v1/projects/{project}/bulk-updates/{operation}/undo', { project, operation });
    return this.#toTheEnd(project, await this.#commands.sendAs('POST', path, null, options), options);
  }

  async #upload(project: string, path: string, file: Blob | string, mediaType: string, options: ImportOptions, line?: string): Promise<OperationResult> {
    const mark = markOf(file);
    const begun: Result<OperationView> = await this.#commands.sendAs('POST', path, bodyOf(file, line), {
      attemptMs: UPLOAD_MS, patienceMs: UPLOAD_MS, ...options, headers: headersOf(line, mediaType),
      ...(mark === undefined ? {} : { mark: markWith(mark, line) }),
    });
    return this.#toTheEnd(project, begun, options);
  }

  /** Take an import back, and follow that to its end. */
  async undoImport(
    project: string, operation: string, options: FollowOptions & Pick<CommandOptions, 'intent'> = {},
  ): Promise<OperationResult> {
    const path = pathOf('/v1/projects/{project}/imports/{operation}/undo', { project, operation });
    const begun: Result<OperationView> = await this.#commands.sendAs('POST', path, null, options);
    return this.#toTheEnd(project, begun, options);
  }

  /**
   * Begin any operation, such as a preview, a settings change or a stage completion, and follow it to its end. If it is
   * refused, the result is its problem, such as `NotReady`, which has the `operation`.
   */
  async run<P extends OperationPath>(template: P, request: OperationRequest<P>, options: FollowOptions & CommandOptions & { refusalAsProblem?: true } = {}): Promise<OperationResult> {
    const begun = await this.#commands.send('post', template, request, options);
    return this.#toTheEnd(request.path.project, begun as Result<OperationView>, options);
  }

  /** Cancel an operation, and follow its rollback to the end. */
  async cancel(project: string, operation: string, options: FollowOptions = {}): Promise<OperationResult> {
    const sent = await this.#commands.send('post', '/v1/projects/{project}/operations/{operation}/cancel', { path: { project, operation } }, options);
    return sent.outcome === 'Done' ? this.follow(project, operation, options) : sent;
  }

  /** Until it is settled, however long that takes; until the signal, or nobody answers any more. */
  async follow(project: string, operation: string, options: FollowOptions & RefusalOption = {}): Promise<OperationResult> {
    const path = pathOf('/v1/projects/{project}/operations/{operation}', { project, operation });
    const prefer = options.refusalAsProblem ? { Prefer: 'refusal-as-problem' } : {};
    for (let etag: string | null = null; ;) {
      const fate = await attempt(this.#wire, { method: 'GET', path, headers: { ...prefer, ...(etag === null ? {} : { 'If-None-Match': etag }) } }, options);
      if (fate.kind === 'unanswered') return { outcome: 'Unanswered', cause: fate.cause };
      if (fate.kind === 'unexpected') return { outcome: 'Unexpected', status: fate.answer.status, text: fate.answer.text };
      if (fate.kind === 'refused') return { ...fate.problem, retryAfterMs: fate.retryAfterMs };
      if (fate.answer.status !== 304) {
        const view = fate.answer.json as OperationView;
        etag = fate.answer.headers.get('etag');
        options.onProgress?.(view);
        if (view.status !== 'running') return { outcome: 'Done', operation: view };
      }
      if (!await pause(this.#wire.timers, retryAfterOf(fate.answer.headers) ?? POLL_MS, options.signal)) {
        return { outcome: 'Unanswered', cause: options.signal?.reason };
      }
    }
  }

  async #toTheEnd(project: string, begun: Result<OperationView>, options: FollowOptions & RefusalOption): Promise<OperationResult> {
    const { refusalAsProblem = true } = options;
    if (begun.outcome !== 'Done') return begun;
    options.onProgress?.(begun.receipt);
    const wantsProblem = refusalAsProblem && begun.receipt.status === 'refused';
    if (begun.receipt.status !== 'running' && !wantsProblem) return { outcome: 'Done', operation: begun.receipt };
    return this.follow(project, begun.receipt.id, { ...options, refusalAsProblem });
  }
}
