import { useEffect, useRef } from 'preact/hooks';
import { useChecks } from '../../components/checks/use-checks';
import { useOverview } from '../../components/overview/use-overview';
import { UpdateNote } from '../../components/versions/update-note';
import { Loaded, PageTitle } from '../../ui/layout';
import { ChecksView } from './checks-view';

export function ChecksPage() {
  const checks = useChecks();
  const overview = useOverview();
  const reload = () => Promise.all([checks.reload(), overview.reload()]);
  // A command does not restart the complete overview, which gives the menu its count of problems.
  const openCount = checks.value?.open;
  const counted = useRef(openCount);
  useEffect(() => {
    if (counted.current !== undefined && counted.current !== openCount) void overview.reload();
    counted.current = openCount;
  }, [openCount]);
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
