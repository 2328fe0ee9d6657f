// A browser cannot reopen a file after a reload, so the files that did not arrive can only be named.
import type { OperationView } from '@evidenced/client';
import { useEffect } from 'preact/hooks';
import { useAll } from '../../api/query';
import { Button } from '../../ui/controls';
import { ErrorNote, Note } from '../../ui/layout';

/** A file that the user chose to import, with the digest and the time of its dry run. */
export type ExpectedFile = { name: string; digest?: string; checkedAt: string };

const imports = ({ digest, checkedAt }: ExpectedFile, { dryRun, report, requestedAt }: OperationView) =>
  !dryRun && report?.fileDigest === digest && requestedAt >= checkedAt;

/** Asks the server, because a file may have arrived although its response did not. */
export function MissingFiles({ expected, onSettled }: { expected: ExpectedFile[]; onSettled: () => void }) {
  const { value: operations, error } = useAll('/operations', {});
  const missing = expected.filter((file) => !operations?.some((operation) => imports(file, operation)));
  useEffect(() => {
    if (missing.length === 0) onSettled();
  }, [missing.length]);
  if (!operations || missing.length === 0) return <ErrorNote error={error} />;
  return (
    <Note tone="warn">
      <span class="grow">
        Not imported: {missing.map(({ name }) => name).join(', ')}. The upload did not finish. Choose{' '}
        {missing.length > 1 ? 'these files' : 'this file'} again.
      </span>
      <Button onClick={onSettled}>Dismiss</Button>
    </Note>
  );
}
