// The fields of one outcome in the review's list.
import { useState } from 'preact/hooks';
import { DIRECTIONS, FORMATS } from '../../rules/outcome-table';
import { Field } from '../../ui/controls';
import { parseTimes, type ListedOutcome } from './listed-outcome';

type Details = ListedOutcome['outcome'];
type Props = { listed: ListedOutcome; onChange: (changed: ListedOutcome, member: string) => void };

const optionsOf = (labels: Record<string, string>) =>
  Object.entries(labels).map(([id, label]) => <option value={id}>{label}</option>);

export function OutcomeFields({ listed, onChange }: Props) {
  const { type, unit, direction, times = [] } = listed.outcome;
  // Kept while the box has the focus, or a separator would vanish as it is typed.
  const [typedTimes, setTypedTimes] = useState<string>();
  const set = (changes: Partial<Details>) =>
    onChange({ ...listed, outcome: { ...listed.outcome, ...changes } }, Object.keys(changes).join());

  function enterTimes(text: string) {
    setTypedTimes(text);
    set({ times: parseTimes(text) });
  }

  return (
    <>
      <Field label="Outcome">
        <input
          id={`outcome/${listed.id}`}
          maxLength={100}
          value={listed.label}
          onInput={(event) => onChange({ ...listed, label: event.currentTarget.value }, 'label')}
        />
      </Field>
      <Field label="Usually reported as">
        <select value={type} onChange={(event) => set({ type: event.currentTarget.value as Details['type'] })}>
          {optionsOf(FORMATS)}
        </select>
      </Field>
      <Field label="Unit or scale">
        <input
          maxLength={100}
          value={unit ?? ''}
          onInput={(event) => set({ unit: event.currentTarget.value || undefined })}
        />
      </Field>
      <Field label="Benefit">
        <select
          value={direction ?? ''}
          onChange={(event) => set({ direction: (event.currentTarget.value as Details['direction']) || undefined })}
        >
          {optionsOf({ '': 'Not stated', ...DIRECTIONS })}
        </select>
      </Field>
      <Field label="Usual time points">
        <input
          placeholder="e.g. 6 weeks, 1 year"
          maxLength={400}
          value={typedTimes ?? times.join(', ')}
          onInput={(event) => enterTimes(event.currentTarget.value)}
          onBlur={() => setTypedTimes(undefined)}
        />
      </Field>
    </>
  );
}
