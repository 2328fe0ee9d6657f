// What the review set out to do. The criteria, outcomes and analyses are read from where they are stored.
import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { Loaded, PageTitle } from '../../ui/layout';
import { SideLoading } from '../../ui/slot';
import { ProtocolDocument } from './protocol-document';
import { useDefinitions } from './use-definitions';

export function ProtocolPage() {
  const { api, hasRole } = useProject();
  const mayExport = hasRole('admin', 'reconciler');
  const definitions = useDefinitions();
  const stored = useRead(['protocol', mayExport], () =>
    Promise.all([api.get('/protocol', {}), mayExport ? api.get('/analyses', {}) : undefined]),
  );
  return (
    <>
      <PageTitle title="Protocol" isHidden />
      {!(stored.value && definitions.value) && <SideLoading />}
      <Loaded from={stored}>
        {([protocol, plan]) => (
          <Loaded from={definitions}>
            {({ profiles, forms }) => (
              <ProtocolDocument protocol={protocol} plan={plan} profiles={profiles} forms={forms} />
            )}
          </Loaded>
        )}
      </Loaded>
    </>
  );
}
