import { useChecks } from '../../components/checks/use-checks';
import { useOverview } from '../../components/overview/use-overview';
import { UpdateNote } from '../../components/versions/update-note';
import { Loaded, PageTitle } from '../../ui/layout';
import { ChecksView } from './checks-view';

export function ChecksPage() {
  const checks = useChecks();
  const overview = useOverview();
  const reload = () => Promise.all([checks.reload(), overview.reload()]);
  return (
    <>
      <PageTitle title="Checks" isHidden />
      <UpdateNote />
      <Loaded from={checks}>
        {({ findings }) => (
          <Loaded from={overview}>
            {(value) => <ChecksView findings={findings} overview={value} onReload={reload} />}
          </Loaded>
        )}
      </Loaded>
    </>
  );
}
