import type { Schemas } from '@evidenced/client';
import { Choice } from '../../ui/controls';
import { Select } from '../../ui/select';
import { TextField } from './text-field';

type Scale = Schemas['FamiliarScale'];
type Props = { isStandardised: boolean; scale?: Scale | null; onChange: (scale: Scale | undefined) => void };

export function ScaleFields({ isStandardised, scale, onChange }: Props) {
  const member = isStandardised ? 'sd' : 'mean';
  return (
    <>
      <Choice checked={!!scale} onChange={() => onChange(scale ? undefined : { unit: '', source: '' })}>
        Show the effect on a familiar scale
      </Choice>
      {scale && (
        <>
          <TextField
            label="Scale or unit"
            required
            value={scale.unit}
            onChange={(unit = '') => onChange({ ...scale, unit })}
          />
          <TextField
            label={isStandardised ? 'Its standard deviation' : 'Its mean in the reference group'}
            kind="decimal"
            required
            value={scale[member]}
            onChange={(value) => onChange({ ...scale, [member]: value })}
          />
          {isStandardised && (
            <Select
              label="Direction of this scale"
              none="As in the analysis"
              options={[
                ['lower', 'Lower is better'],
                ['higher', 'Higher is better'],
              ]}
              value={scale.better ?? undefined}
              onChange={(better) => onChange({ ...scale, better })}
            />
          )}
          <TextField
            label="Source"
            maxLength={130}
            required
            value={scale.source}
            onChange={(source = '') => onChange({ ...scale, source })}
          />
        </>
      )}
    </>
  );
}
