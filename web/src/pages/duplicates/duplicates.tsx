import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';
import { Page } from '../../ui/layout';
import { useQueryState } from '../../ui/location';
import { DismissedPairs } from './dismissed-pairs';
import { DoubtfulMerges } from './doubtful-merges';
import { useDuplicateSearch } from '../../components/duplicates/duplicate-search';
import { LinkSuggestions } from './link-suggestions';
import { PairQueue } from './pair-queue';

const LEADS = {
  pairs:
    'After each import, clear duplicates are merged and the doubtful ones come here. Words that differ are marked.',
  reports:
    'These records name the same trial registration. Link them, so that the study is extracted and counted once.',
};

export function DuplicatesPage() {
  const { api } = useProject();
  const search = useDuplicateSearch();
  const [reopened, setReopened] = useState(0);
  async function reopen(pair: string) {
    await api.post('/duplicates/{pair}/reopen', { pair }, {});
    setReopened((count) => count + 1);
  }
  const [{ show }, choose] = useQueryState();
  const showsReports = show === 'reports';
  return (
    <Page
      title="Duplicates"
      lead={showsReports ? LEADS.reports : LEADS.pairs}
      actions={!showsReports && <Button onClick={search.start}>Find duplicates</Button>}
    >
      <div class="row tight chips" role="group" aria-label="Show">
        <button type="button" aria-pressed={!showsReports} onClick={() => choose({ show: '' })}>
          Duplicate records
        </button>
        <button type="button" aria-pressed={showsReports} onClick={() => choose({ show: 'reports' })}>
          Reports of one study
        </button>
      </div>
      {showsReports ? (
        <LinkSuggestions />
      ) : (
        <>
          {search.status}
          <PairQueue key={reopened} />
          <DoubtfulMerges />
          <DismissedPairs onReopen={reopen} />
        </>
      )}
    </Page>
  );
}
