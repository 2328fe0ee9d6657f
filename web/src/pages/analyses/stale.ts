import { problemOf } from '../../api/project-api';

/** The usual message asks for a reload, but these pages have already read the new version. */
export function explainStale(error: unknown): never {
  if (!problemOf(error, 'StaleBase')) throw error;
  throw new Error('Not saved, because somebody made another change first. Check it, and try again.', { cause: error });
}
