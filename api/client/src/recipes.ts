// Recipes say which columns of a sheet make a result. They travel in the request's body, before the file.
import { attempt, type Patience } from './attempts.js';
import type { ReadResult } from './reads.js';
import type { Schemas } from './types.js';
import type { Wire } from './wire.js';

export type Recipe = Schemas['Recipe'];
export type RecipePart = Schemas['RecipePart'];
export type RecipeSlots = Schemas['RecipeSlots'];

export type RecipeOptions = {
  /** Only these give results. */
  recipes?: readonly Recipe[];
  /** Send the answers in the body, so that a preview has the sheets' cells. Those too long for an address go there anyway. */
  answersInBody?: boolean;
};

const PREVIEW_MS = 10 * 60_000;
const ADDRESS_ANSWERS = 100, ADDRESS_BYTES = 6000;

export const headersOf = (line?: string, mediaType = 'application/octet-stream') =>
  ({ 'Content-Type': line === undefined ? mediaType : 'application/vnd.evidenced.import' });

/** Calls `send` with the line of JSON that goes before the file, or with none if the answers go in the address. */
export function sendWithRecipes<R>(
  { recipes, answersInBody }: RecipeOptions,
  answers: readonly { id: string; value: string }[],
  send: (line?: string) => Promise<R>,
): Promise<R> {
  const fitsAddress = answers.length <= ADDRESS_ANSWERS && encodeURIComponent(JSON.stringify(answers)).length <= ADDRESS_BYTES;
  if (recipes === undefined && !answersInBody && fitsAddress) return send();
  return send(JSON.stringify({ recipes, answers }));
}

export const bodyOf = (file: Blob | string, line?: string): Blob | string =>
  line === undefined ? file : typeof file === 'string' ? `${line}\n${file}` : new Blob([line, '\n', file]);

/** Other recipes or answers make another command, so they are the second line of a file's mark. */
export const markWith = (mark: string, line?: string): string => (line === undefined ? mark : `${mark}\n${line}`);

/** A POST that changes nothing, so it has no idempotency key. */
export async function previewFile<T>(wire: Wire, path: string, file: Blob | string, line: string | undefined, patience: Patience): Promise<ReadResult<T>> {
  const fate = await attempt(wire, { method: 'POST', path, headers: headersOf(line), body: bodyOf(file, line), attemptMs: PREVIEW_MS }, patience);
  if (fate.kind === 'unanswered') return { outcome: 'Unanswered', cause: fate.cause };
  if (fate.kind === 'unexpected') return { outcome: 'Unexpected', status: fate.answer.status, text: fate.answer.text };
  if (fate.kind === 'refused') return { ...fate.problem, retryAfterMs: fate.retryAfterMs };
  return { outcome: 'Done', value: fate.answer.json as T, etag: null, fresh: true };
}
