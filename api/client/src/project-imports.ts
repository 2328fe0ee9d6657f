// Making a project from a sheet of results or a RevMan file.
import type { Patience } from './attempts.js';
import type { CommandOptions, Commands, Result } from './commands.js';
import type { ReadResult } from './reads.js';
import { bodyOf, headersOf, markWith, previewFile, sendWithRecipes, type RecipeOptions } from './recipes.js';
import type { Schemas } from './types.js';
import { pathOf, type Wire } from './wire.js';

export type ProjectImportOptions = Patience & RecipeOptions & {
  /** Of the project. By default the review's title, or else the file's name. */
  name?: string;
  /** By default the name of a `File`. */
  fileName?: string;
  /** For a file that is not UTF-8: one of the `encodings` that its refusal lists. */
  encoding?: string;
  /** To the preview's questions. */
  answers?: readonly { id: string; value: string }[];
  /** A daemon that supports only a lower level refuses the request, because it may read the file differently. */
  minLevel?: number;
};

const IMPORT_MS = 10 * 60_000;

function queryOf(file: Blob | string, { name, fileName, encoding, answers = [], minLevel }: ProjectImportOptions, line?: string) {
  const ownName = typeof file !== 'string' && 'name' in file ? String(file.name) : undefined;
  return {
    name: name || undefined,
    fileName: fileName || ownName || undefined,
    answers: line === undefined && answers.length > 0 ? JSON.stringify(answers) : undefined,
    minLevel,
    encoding,
  };
}

export class ProjectImports {
  readonly #wire: Wire;
  readonly #commands: Commands;

  constructor(wire: Wire, commands: Commands) {
    this.#wire = wire;
    this.#commands = commands;
  }

  /** How the file is read, what it leaves open, and the totals of its analyses. Changes nothing. */
  preview(file: Blob | string, options: ProjectImportOptions = {}): Promise<ReadResult<Schemas['ProjectImportReport']>> {
    return sendWithRecipes(options, options.answers ?? [], line =>
      previewFile<Schemas['ProjectImportReport']>(this.#wire, pathOf('/v1/project-imports/preview', {}, queryOf(file, options, line)), file, line, options));
  }

  /** Creates the project. With an `intent`, the same file chosen again after a reload makes no second one. */
  run(
    file: Blob | string,
    options: ProjectImportOptions & Pick<CommandOptions, 'intent' | 'onId'> = {},
  ): Promise<Result<Schemas['ProjectImportReceipt']>> {
    return sendWithRecipes(options, options.answers ?? [], line => {
      const path = pathOf('/v1/project-imports', {}, queryOf(file, options, line));
      const mark =
        typeof file === 'string'
          ? {}
          : { mark: markWith(`${file.size} ${'lastModified' in file ? String(file.lastModified) : ''}`, line) };
      return this.#commands.sendAs<Schemas['ProjectImportReceipt']>('POST', path, bodyOf(file, line), {
        attemptMs: IMPORT_MS,
        patienceMs: IMPORT_MS,
        ...options,
        ...mark,
        headers: headersOf(line),
      });
    });
  }
}
