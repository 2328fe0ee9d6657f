import type { Schemas } from '@evidenced/client';
import { Choice, Field } from '../../../ui/controls';

type Estimate = Schemas['OutsideEstimate'];
type Props = { estimate?: Estimate; onChange: (estimate?: Estimate) => void };

const DECIMAL = { pattern: '-?\\d+(\\.\\d+)?', title: 'A number, with a point before any decimals', maxLength: 30 };

export function EstimateFields({ estimate, onChange }: Props) {
  function change(part: Partial<Estimate>) {
    const next = { measure: '', value: '', ...estimate, ...part };
    const isEmpty = !next.measure && !next.value && !next.lower && !next.upper;
    onChange(isEmpty ? undefined : { ...next, lower: next.lower || undefined, upper: next.upper || undefined });
  }
  const hasInterval = Boolean(estimate?.lower || estimate?.upper);
  const number = (label: string, key: 'value' | 'lower' | 'upper', required: boolean) => (
    <Field label={label}>
      <input
        {...DECIMAL}
        required={required}
        value={estimate?.[key] ?? ''}
        onInput={(event) => change({ [key]: event.currentTarget.value.replace('−', '-') })}
      />
    </Field>
  );
  return (
    <>
      <div class="analysis-fields">
        <Field label="Measure">
          <input
            maxLength={50}
            placeholder="Such as Odds ratio"
            required={Boolean(estimate)}
            value={estimate?.measure ?? ''}
            onInput={(event) => change({ measure: event.currentTarget.value })}
          />
        </Field>
        {number('Estimate', 'value', Boolean(estimate))}
        {number('Lower 95% limit', 'lower', hasInterval)}
        {number('Upper 95% limit', 'upper', hasInterval)}
      </div>
      {hasInterval && (
        <Choice checked={estimate?.credible ?? false} onChange={() => change({ credible: !estimate?.credible })}>
          It is a credible interval
        </Choice>
      )}
    </>
  );
}
