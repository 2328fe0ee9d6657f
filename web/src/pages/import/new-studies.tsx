import { useProject } from '../../api/context';
import { rowName } from '../../rules/sheet-rows';
import { Badge, PagedList } from '../../ui/layout';

/** The rows that an import adds as studies, so that a mistyped title is noticed. */
export function NewStudies({ operation }: { operation: string }) {
  const { api } = useProject();
  return (
    <details>
      <summary>The new studies</summary>
      <PagedList
        load={(page) => api.get('/operations/{operation}/rows', { operation }, { ...page, result: 'added' })}
        empty={null}
      >
        {({ place, title }) => (
          <>
            <Badge>{rowName(place)}</Badge>
            <p class="grow">{title}</p>
          </>
        )}
      </PagedList>
    </details>
  );
}
