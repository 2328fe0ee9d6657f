import { useProject } from '../../../api/context';
import { explainStale } from '../../../api/failure';
import { useGet } from '../../../api/query';
import { Button } from '../../../ui/controls';
import { Card } from '../../../ui/layout';
import { SideArms } from '../sorting/side-arms';

/** For an analysis that was planned before any arm was grouped: its two sides, as the marked controls suggest them. */
export function PlannedArms() {
  const { api, link } = useProject();
  const sorting = useGet('/analysis-proposals', {}).value?.protocol?.sorting;
  if (!sorting?.arms.length) return null;
  return (
    <Card title="Do these arms belong together?" actions={<a href={link('arms')}>Group the arms differently</a>}>
      <SideArms sorting={sorting} />
      <div class="row">
        <Button kind="primary" onClick={() => api.post('/interventions', {}, { sorting }).catch(explainStale)}>
          Yes, pool them
        </Button>
      </div>
    </Card>
  );
}
