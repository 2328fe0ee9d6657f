import { SignInRefused } from '@evidenced/client';
import { Failure, problemOf } from '../../api/project-api';

/** The first validation error behind a failure, whether or not its request had a token. */
export const firstError = (error: unknown) =>
  problemOf(error instanceof SignInRefused ? new Failure(error.problem) : error, 'ValidationFailed')?.errors?.[0];

/** These forms have one error at a time, and its message is a whole sentence. */
export function throwAsSentence(error: unknown): never {
  const invalid = firstError(error);
  throw invalid ? new Error(invalid.message) : error;
}
