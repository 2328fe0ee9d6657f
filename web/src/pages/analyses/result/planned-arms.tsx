import { useProject } from '../../../api/context';
import { explainStale } from '../../../api/failure';
import { useGet } from '../../../api/query';
import { Button } from '../../../ui/controls';
import { Facts } from '../../../ui/facts';
import { Card } from '../../../ui/layout';
import { armsOf } from '../sorting/sorting';
import { armText } from '../wording';

/** For an analysis that was planned before any arm was grouped: its two sides, as the marked controls suggest them. */
export function PlannedArms() {
  const { api, link } = useProject();
  const sorting = useGet('/analysis-proposals', {}).value?.protocol?.sorting;
  if (!sorting?.arms.length) return null;
  const sides = sorting.interventions.map(({ id, name }) => [name, armsOf(sorting, id).map(armText).join('; ')]);
  return (
    <Card title="Do these arms belong together?" actions={<a href={link('arms')}>Group the arms differently</a>}>
      <Facts facts={Object.fromEntries(sides)} />
      <div class="row">
        <Button kind="primary" onClick={() => api.post('/interventions', {}, { sorting }).catch(explainStale)}>
          Yes, pool them
        </Button>
      </div>
    </Card>
  );
}
