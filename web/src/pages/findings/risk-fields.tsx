import type { Schemas } from '@evidenced/client';
import type { EffectMeasure } from '../../rules/effect-measures';
import { Button } from '../../ui/controls';
import { TextField } from './text-field';

type Risk = Schemas['AssumedRisk'];
type Assumption = NonNullable<EffectMeasure['assumption']>;
type Props = { assumption?: Assumption; risks: Risk[]; onChange: (risks: Risk[]) => void };

const MOST_RISKS = 3;
const DEFAULTS: Partial<Record<Assumption, string>> = {
  risk: 'Without a stated risk, the table assumes the median of the control arms.',
  riskAtTime:
    'For an absolute effect, state the risk of the event with the comparator, and the follow-up that it is for.',
  rate: 'For an absolute effect, state the rate with the comparator.',
};

export function RiskFields({ assumption, risks, onChange }: Props) {
  const noun = assumption === 'rate' ? 'rate' : 'risk';
  const change = (risk: Risk, next: Risk) =>
    onChange(risks.map((each) => (each === risk ? { ...risk, ...next } : each)));
  return (
    <>
      <small>{assumption && DEFAULTS[assumption]}</small>
      {risks.map((risk, at) => (
        <fieldset key={at} class="stack">
          <legend>
            Assumed {noun} {at + 1}
          </legend>
          {(risks.length > 1 || risk.label) && (
            <TextField
              label="Name"
              hint="Such as “Low risk”"
              required={risks.length > 1}
              value={risk.label}
              onChange={(label) => change(risk, { label })}
            />
          )}
          <TextField
            label={assumption === 'rate' ? 'Events per 1,000 person-years' : 'People with the event, per 1,000'}
            hint={assumption === 'risk' ? 'Leave it empty for the median of the control arms.' : undefined}
            kind="decimal"
            required={assumption !== 'risk'}
            value={risk.per1000}
            onChange={(per1000) => change(risk, { per1000 })}
          />
          <TextField
            label="Source"
            maxLength={130}
            required={!!risk.per1000}
            value={risk.source}
            onChange={(source) => change(risk, { source })}
          />
          <div>
            <Button kind="quiet" onClick={() => onChange(risks.filter((each) => each !== risk))}>
              Remove this {noun}
            </Button>
          </div>
        </fieldset>
      ))}
      {risks.length < MOST_RISKS && (
        <div>
          <Button onClick={() => onChange([...risks, {}])}>State a {noun}</Button>
        </div>
      )}
    </>
  );
}
