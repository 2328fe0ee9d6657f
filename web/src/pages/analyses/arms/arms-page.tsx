import { useGet } from '../../../api/query';
import { Loaded, Page } from '../../../ui/layout';
import { NoData } from '../proposals/no-data';
import { ArmSorter } from './arm-sorter';

export function ArmsPage() {
  const survey = useGet('/analysis-proposals', {});
  const list = useGet('/analyses', {});
  return (
    <Page
      title="Sort the arms"
      lead="Tick the names that mean the same, and put them into one intervention. This applies to all analyses."
    >
      <Loaded from={list}>
        {({ items }) => (
          <Loaded from={survey}>
            {({ sorting, arms, forms }) =>
              arms.length > 0 ? <ArmSorter current={sorting} arms={arms} analyses={items} /> : <NoData forms={forms} />
            }
          </Loaded>
        )}
      </Loaded>
    </Page>
  );
}
