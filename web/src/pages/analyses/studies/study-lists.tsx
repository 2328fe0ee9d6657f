import type { Schemas } from '@evidenced/client';
import { useEffect } from 'preact/hooks';
import { groupBy } from '../../../rules/tree';
import { Fold } from '../../../ui/fold';
import { Card } from '../../../ui/layout';
import { useQueryState } from '../../../ui/location';
import type { Sorting } from '../sorting/sorting';
import type { Result } from '../result/use-result';
import { StudyRow } from './study-row';

const LISTS = [
  { key: 'waiting', title: 'Need your attention', isOpen: true },
  { key: 'leftOut', title: 'Left out by choice', isOpen: true },
  { key: 'pooled', title: 'In the plot' },
  { key: 'otherAnswer', title: 'Outside the restriction' },
  { key: 'staleRestriction', title: 'Wait for a corrected restriction' },
  { key: 'notSought', title: 'Extracted without looking for this outcome' },
  { key: 'other', title: 'Without this outcome, time or comparison' },
];

function listOf({ needsAttention, reason }: Schemas['AnalysisStudy']): string {
  if (needsAttention) return 'waiting';
  if (reason === 'excluded' || reason === 'highRisk' || reason === 'criticalRisk') return 'leftOut';
  if (!reason) return 'pooled';
  return LISTS.some(({ key }) => key === reason) ? reason : 'other';
}

export function StudyLists({ result, sorting }: { result: Result; sorting: Sorting }) {
  const [{ study: wanted }] = useQueryState();
  const lists = groupBy(result.studies, listOf);
  // A study in a folded list takes no focus, which then stays on its row of the plot.
  useEffect(() => document.getElementById(wanted ?? '')?.focus(), [wanted]);
  return (
    <Card title={`Included studies (${result.studies.length})`}>
      {LISTS.filter(({ key }) => lists.has(key)).map(({ key, title, isOpen }) => (
        <Fold key={key} summary={`${title} (${lists.get(key)!.length})`} startsOpen={isOpen}>
          <ul class="list">
            {lists.get(key)!.map((study) => (
              <StudyRow key={study.id} result={result} study={study} sorting={sorting} />
            ))}
          </ul>
        </Fold>
      ))}
    </Card>
  );
}
