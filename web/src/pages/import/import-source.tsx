import { useProject } from '../../api/context';
import { Form } from '../../ui/controls';
import { Loaded } from '../../ui/layout';
import { SourceFields, sourceOf } from '../../components/import/source-fields';
import { useLoad } from '../../ui/hooks';

/** Corrects the source of a finished import. */
export function ImportSource({ operation }: { operation: string }) {
  const { api, link } = useProject();
  const read = useLoad(() => api.get('/imports/{operation}/source', { operation }));
  const save = (data: FormData, baseVersion: number) =>
    api.post('/imports/{operation}/source', { operation }, { ...sourceOf(data), baseVersion }).then(read.reload);
  return (
    <Loaded from={read}>
      {({ version, source, sourceType }) => (
        <details key={version}>
          <summary>Change the source that PRISMA shows{source && ` (${source})`}</summary>
          <Form submit="Save the source" onSubmit={(data) => save(data, version)}>
            <SourceFields source={source} sourceType={sourceType} />
          </Form>
          <p>
            The date and strategy of its search are <a href={`${link('protocol')}?section=searches`}>in the protocol</a>
            .
          </p>
        </details>
      )}
    </Loaded>
  );
}
