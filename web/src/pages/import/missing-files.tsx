// A browser cannot reopen a file after a reload, so the files that did not arrive can only be named.
import { useEffect } from 'preact/hooks';
import { useAll } from '../../api/query';
import { hasArrived, type ExpectedFile } from '../../rules/import-files';
import { Button } from '../../ui/controls';
import { ErrorNote, Note } from '../../ui/layout';

/** Asks the server, because a file may have arrived although its response did not. */
export function MissingFiles({ expected, onSettled }: { expected: ExpectedFile[]; onSettled: () => void }) {
  const { value: operations, error } = useAll('/operations', {});
  const missing = expected.filter((file) => !hasArrived(file, operations ?? []));
  useEffect(() => {
    if (missing.length === 0) onSettled();
  }, [missing.length]);
  if (!operations || missing.length === 0) return <ErrorNote error={error} />;
  return (
    <Note tone="warn">
      <span class="grow">
        Not imported: {missing.map(({ name }) => name).join(', ')}. Choose{' '}
        {missing.length > 1 ? 'these files' : 'this file'} again.
      </span>
      <Button onClick={onSettled}>Dismiss</Button>
    </Note>
  );
}
