// The files and records that were meant for the project, and are not in it. Pure.
import type { Schemas } from '@evidenced/client';

type Operation = Schemas['OperationView'];

/** A file that the user chose to import, with the time of its dry run, and its digest if it could be read. */
export type ExpectedFile = { name: string; digest?: string; checkedAt: string };
export type ImportLosses = { missingFiles: string[]; skippedRecords: number };

/** A file that could not be read is replaced by one of its name. An import that was undone did arrive. */
export const hasArrived = ({ name, digest, checkedAt }: ExpectedFile, operations: Operation[]): boolean =>
  operations.some(
    ({ kind, dryRun, status, report, source, requestedAt }) =>
      kind === 'import' &&
      !dryRun &&
      status !== 'refused' &&
      requestedAt >= checkedAt &&
      (digest ? report?.fileDigest === digest : source === name),
  );

/**
 * The server knows the files that were checked or refused, and this browser also the `expected` ones that never got
 * that far. Files from before `dismissedAt` are left out.
 */
export function importLosses(operations: Operation[], expected: ExpectedFile[], dismissedAt = ''): ImportLosses {
  const imports = operations.filter(({ kind }) => kind === 'import');
  const tried = imports
    .filter(({ dryRun, status, report }) => (dryRun || status === 'refused') && !report?.repeats)
    .filter(({ requestedAt }) => requestedAt > dismissedAt)
    .map(({ source, report, counts, requestedAt }) => ({
      name: source ?? 'a file',
      digest: counts.added + counts.matched > 0 ? report?.fileDigest : undefined,
      checkedAt: requestedAt,
    }));
  const missing = [...expected, ...tried]
    .filter((file) => !hasArrived(file, imports))
    .filter(({ digest }, at, all) => !digest || all.findIndex((other) => other.digest === digest) === at);
  return {
    missingFiles: [...new Set(missing.map(({ name }) => name))],
    skippedRecords: imports
      .filter(({ dryRun, status, undoneBy }) => !dryRun && status === 'succeeded' && !undoneBy)
      .reduce((sum, { counts }) => sum + counts.refused, 0),
  };
}
