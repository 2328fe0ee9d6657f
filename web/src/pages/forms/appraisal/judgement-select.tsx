import { JUDGEMENTS, type Judgement } from '../../../rules/appraisal';

type Props = { label: string; value?: Judgement; risksOnly?: boolean; onChange: (value: Judgement) => void };

export function JudgementSelect({ label, value, risksOnly, onChange }: Props) {
  return (
    <select
      aria-label={label}
      required
      value={value ?? ''}
      onChange={(event) => onChange(event.currentTarget.value as Judgement)}
    >
      <option value="" disabled>
        Choose
      </option>
      {Object.entries(JUDGEMENTS)
        .filter(([id]) => !risksOnly || id !== 'notApplicable')
        .map(([id, name]) => (
          <option value={id}>{name}</option>
        ))}
    </select>
  );
}
