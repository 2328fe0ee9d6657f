// A browser cannot reopen a file after a reload, so the files that did not arrive can only be named.
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { Button } from '../../ui/controls';
import { useAction } from '../../ui/hooks';
import { ErrorNote, Note } from '../../ui/layout';

/** The files that were checked or reported, and neither imported nor dismissed. */
export function MissingFiles() {
  const { api } = useProject();
  const action = useAction();
  const { value: overview, error } = useGet('/overview', {});
  const names = overview?.steps.flatMap(({ missingFiles = [] }) => missingFiles) ?? [];
  if (names.length === 0) return <ErrorNote error={error} />;
  return (
    <>
      <Note tone="warn">
        <span class="grow">
          Not imported: {names.join(', ')}. Choose {names.length > 1 ? 'these files' : 'this file'} again.
        </span>
        <Button action={action} onClick={() => api.post('/missing-files/dismiss', {}, { names })}>
          Dismiss
        </Button>
      </Note>
      <ErrorNote error={action.error} />
    </>
  );
}
