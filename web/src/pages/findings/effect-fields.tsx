import type { Schemas } from '@evidenced/client';
import { useGet } from '../../api/query';
import { measureOf } from '../../rules/analysis';
import { Choice } from '../../ui/controls';
import { Select } from '../../ui/select';
import { RiskFields } from './risk-fields';
import { hasEvents, hasMeans, hasRisks, hasScale, type StoredRow } from './row-settings';
import { ScaleFields } from './scale-fields';
import { TextField } from './text-field';

type Props = { analysis: Schemas['Analysis']; row: StoredRow; onChange: (change: Partial<StoredRow>) => void };

const IMPORTANT = 'A smaller effect is trivial, unless the rating chooses another size.';

/** The settings of a row that has an analysis. */
export function EffectFields({ analysis: { id, definition }, row, onChange }: Props) {
  const measure = measureOf(definition);
  const subgroups = useGet('/analyses/{analysis}/result', { analysis: id }).value?.subgroups ?? [];
  const unit = hasScale(measure)
    ? (row.scale?.unit ?? (measure.isStandardised && 'standard deviations'))
    : measure.isNormalised
      ? 'percentage points'
      : definition.unit;
  return (
    <>
      {(subgroups.length > 0 || row.subgroup) && (
        <Select
          label="Subgroup"
          none="All studies"
          options={subgroups.map(({ name }) => [name, name])}
          value={row.subgroup ?? undefined}
          onChange={(subgroup) => onChange({ subgroup })}
        />
      )}
      {hasEvents(measure) && (
        <Choice checked={!!row.eventFree} onChange={() => onChange({ eventFree: !row.eventFree })}>
          Count those without the event, such as survivors. Name the outcome accordingly.
        </Choice>
      )}
      {hasRisks(measure) && (
        <>
          <RiskFields
            assumption={measure.assumption}
            risks={row.risks ?? []}
            onChange={(risks) => onChange({ risks })}
          />
          <TextField
            label={`Smallest important effect, per 1,000${measure.assumption === 'rate' ? ' years of follow-up' : ''}`}
            hint={IMPORTANT}
            kind="decimal"
            value={row.importantPer1000}
            onChange={(importantPer1000) => onChange({ importantPer1000 })}
          />
        </>
      )}
      {hasScale(measure) && (
        <ScaleFields
          isStandardised={measure.isStandardised}
          scale={row.scale}
          onChange={(scale) => onChange({ scale })}
        />
      )}
      {hasMeans(measure) && (!measure.isRatio || row.scale) && (
        <TextField
          label={`Smallest important effect${unit ? `, in ${unit}` : ''}`}
          hint={IMPORTANT}
          kind="decimal"
          value={row.importantDifference}
          onChange={(importantDifference) => onChange({ importantDifference })}
        />
      )}
    </>
  );
}
