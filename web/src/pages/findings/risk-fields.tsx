import type { Schemas } from '@evidenced/client';
import type { EffectMeasure } from '../../rules/effect-measures';
import { Button } from '../../ui/controls';
import { Select } from '../../ui/select';
import { TextField } from './text-field';

type Risk = Schemas['AssumedRisk'];
type Assumption = NonNullable<EffectMeasure['assumption']>;
type Props = { assumption?: Assumption; risks: Risk[]; onChange: (risks: Risk[]) => void };

const MOST_RISKS = 3;
const DEFAULTS: Partial<Record<Assumption, string>> = {
  riskAtTime:
    'For an absolute effect, state the risk of the event in the reference group, and the follow-up that it is for.',
  rate: 'For an absolute effect, state the rate in the reference group.',
};

const ORIGINS: [string, string][] = [
  ['overall', 'All control groups together'],
  ['median', 'The median of the control groups'],
  ['stated', 'A risk that I state'],
];

/** A number that is still empty is '', so that the choice to state one lasts. */
const originOf = ({ per1000, overall }: Risk) => (per1000 !== undefined ? 'stated' : overall ? 'overall' : 'median');

const withOrigin = ({ label }: Risk, origin?: string): Risk => ({
  label,
  ...(origin === 'stated' && { per1000: '' }),
  ...(origin === 'overall' && { overall: true }),
});

export function RiskFields({ assumption, risks: stored, onChange }: Props) {
  const noun = assumption === 'rate' ? 'rate' : 'risk';
  const hasControlRisk = assumption === 'risk';
  // No risk means the median.
  const risks: Risk[] = hasControlRisk && stored.length === 0 ? [{}] : stored;
  const replace = (risk: Risk, next: Risk) => onChange(risks.map((each) => (each === risk ? next : each)));
  return (
    <>
      {assumption && DEFAULTS[assumption] && <small>{DEFAULTS[assumption]}</small>}
      {risks.map((risk, at) => (
        <fieldset key={at} class="stack">
          <legend>
            Assumed {noun} {risks.length > 1 && at + 1}
          </legend>
          {(risks.length > 1 || risk.label) && (
            <TextField
              label="Name"
              hint="Such as “Low risk”"
              required={risks.length > 1}
              value={risk.label}
              onChange={(label) => replace(risk, { ...risk, label })}
            />
          )}
          {hasControlRisk && (
            <Select
              label="Take it from"
              options={ORIGINS}
              value={originOf(risk)}
              onChange={(origin) => replace(risk, withOrigin(risk, origin))}
            />
          )}
          {(!hasControlRisk || originOf(risk) === 'stated') && (
            <>
              <TextField
                label={
                  assumption === 'rate' ? 'Events per 1,000 years of follow-up' : 'Number with the event, per 1,000'
                }
                kind="decimal"
                required
                value={risk.per1000}
                onChange={(per1000 = '') => replace(risk, { ...risk, per1000, overall: undefined })}
              />
              <TextField
                label="Source"
                maxLength={130}
                required
                value={risk.source}
                onChange={(source) => replace(risk, { ...risk, source })}
              />
            </>
          )}
          {(!hasControlRisk || risks.length > 1) && (
            <div>
              <Button kind="quiet" onClick={() => onChange(risks.filter((each) => each !== risk))}>
                Remove this {noun}
              </Button>
            </div>
          )}
        </fieldset>
      ))}
      {risks.length < MOST_RISKS && (
        <div>
          <Button onClick={() => onChange([...risks, { per1000: '' }])}>
            {risks.length === 0 ? 'State a' : 'Add another'} {noun}
          </Button>
        </div>
      )}
    </>
  );
}
