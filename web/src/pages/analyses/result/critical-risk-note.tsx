import { useProject } from '../../../api/context';
import { isUpgradePending } from '../../../api/upgrade';
import { Button } from '../../../ui/controls';
import { Note } from '../../../ui/layout';
import { useUpdate, type Result } from './use-result';

/** Names the results that ROBINS-I judged critical, and lets the lead leave them out or include them. */
export function CriticalRiskNote({ result }: { result: Result }) {
  const { archived } = useProject();
  const update = useUpdate(result);
  const labels = result.studies.filter((study) => study.criticalRisk).map(({ label }) => label);
  if (labels.length === 0) return null;
  const rule = result.analysis.definition.criticalRisk;
  const disabled = archived || isUpgradePending();
  return (
    <Note tone={rule ? undefined : 'warn'}>
      <span class="grow">
        Results at critical risk of bias are {rule === 'leftOut' ? 'left out' : 'pooled'}: {labels.join('; ')}. ROBINS-I
        advises against pooling them.
      </span>
      {rule !== 'leftOut' && (
        <Button disabled={disabled} onClick={() => update({ criticalRisk: 'leftOut' })}>
          Leave them out
        </Button>
      )}
      {rule !== 'included' && (
        <Button disabled={disabled} onClick={() => update({ criticalRisk: 'included' })}>
          Include them anyway
        </Button>
      )}
    </Note>
  );
}
