// The client's results as values and exceptions.
import type { AnyProblem, Client, Schemas } from '@evidenced/client';
import { sentenceOf, UNUSABLE } from './refusals';

export type Fate = Awaited<ReturnType<Client['notices']['markRead']>>;
type Outcome = { outcome: string; detail?: string; cause?: unknown; problem?: AnyProblem | null };

/** For a comparison that a colleague with a name holds. */
function heldSentence(problem: Outcome & { holderName?: string }): string | undefined {
  if (!problem.holderName) return undefined;
  return problem.outcome === 'TaskHeld'
    ? `${problem.holderName} is comparing this study. It is free once they leave it, or after 15 minutes without a change.`
    : `This comparison is assigned to ${problem.holderName}.`;
}

/** Its message is in words for people. */
export class Failure extends Error {
  readonly result: Outcome;

  constructor(result: Outcome, sentence?: string) {
    const { outcome, detail, cause } = result.problem ?? result;
    const ofCode = cause === 'apiMisuse' ? UNUSABLE : cause === 'accountDisabled' ? undefined : sentenceOf(outcome);
    super(
      sentence ??
        heldSentence(result.problem ?? result) ??
        ofCode ??
        result.detail ??
        detail ??
        'The server sent an unexpected response.',
    );
    this.result = result;
  }
}

export function ok<R extends Outcome>(result: R): Extract<R, { outcome: 'Done' }> {
  if (result.outcome !== 'Done') throw new Failure(result);
  return result as Extract<R, { outcome: 'Done' }>;
}

/** The body of a successful call that has no idempotency key. */
export function bodyOf<T>(fate: Fate): T {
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

/** Was the input itself refused, so that sending it again cannot help? */
export const isBadInput = (error: unknown): boolean =>
  error instanceof Failure &&
  ['Malformed', 'ValidationFailed', 'BodyTooLarge', 'SizeLimitExceeded'].includes(error.result.outcome);

/** Was it refused because it would show work that is hidden from the user? */
export const isBlinded = (error: unknown): boolean => problemOf(error, 'Refused')?.reason === 'blinded';

/** Why an operation did not succeed. Its report names the cause more exactly than its outcome does. */
export function failureOf({ refusal, result }: Schemas['OperationView']): Failure {
  const errors = result?.bulkUpdate?.busyStudies ?? result?.adoption?.problems;
  const failure = { outcome: refusal ?? 'Refused', detail: 'This could not be finished.', errors };
  return new Failure(failure, result?.bulkUpdate?.message ?? result?.adoption?.message);
}

export function nullIfMissing(error: unknown): null {
  if (problemOf(error, 'NotFound')) return null;
  throw error;
}

/** The usual message asks for a reload. This is for a page that has already read the new version. */
export function explainStale(error: unknown): never {
  if (!problemOf(error, 'StaleBase')) throw error;
  throw new Error('Not saved, because somebody made another change first. Check it, and try again.', { cause: error });
}
