import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';
import { Page } from '../../ui/layout';
import { DismissedPairs } from './dismissed-pairs';
import { DoubtfulMerges } from './doubtful-merges';
import { useDuplicateSearch } from '../../components/duplicates/duplicate-search';
import { PairQueue } from './pair-queue';

export function DuplicatesPage() {
  const { api } = useProject();
  const search = useDuplicateSearch();
  const [reopened, setReopened] = useState(0);
  async function reopen(pair: string) {
    await api.post('/duplicates/{pair}/reopen', { pair }, {});
    setReopened((count) => count + 1);
  }
  return (
    <Page
      title="Duplicates"
      lead="After each import, clear duplicates are merged and the doubtful ones come here. Words that differ are marked."
      actions={<Button onClick={search.start}>Find duplicates</Button>}
    >
      {search.status}
      <PairQueue key={reopened} />
      <DoubtfulMerges />
      <DismissedPairs onReopen={reopen} />
    </Page>
  );
}
