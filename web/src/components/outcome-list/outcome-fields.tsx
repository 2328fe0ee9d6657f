// The fields of one outcome in the review's list, apart from its meaning.
import { useState } from 'preact/hooks';
import { basisOf } from '../../rules/outcome-meaning';
import { FORMATS, type Format } from '../../rules/outcome-table';
import { Field } from '../../ui/controls';
import { Select } from '../../ui/select';
import { parseTimes, RANKS, type ListedOutcome } from './listed-outcome';

type Props = { listed: ListedOutcome; published?: ListedOutcome; onChange: (changed: ListedOutcome) => void };

export function OutcomeFields({ listed, published, onChange }: Props) {
  const { type, unit, times = [], rank } = listed.outcome;
  // Kept while the box has the focus, or a separator would vanish as it is typed.
  const [typedTimes, setTypedTimes] = useState<string>();
  const set = (changes: Partial<ListedOutcome['outcome']>) =>
    onChange({ ...listed, outcome: { ...listed.outcome, ...changes } });

  function enterTimes(text: string) {
    setTypedTimes(text);
    set({ times: parseTimes(text) });
  }

  /** A published meaning still applies to the results that were extracted. */
  function chooseType(chosen: Format = type) {
    const keepsMeaning = published || basisOf(chosen) === basisOf(type);
    set({ type: chosen, ...(!keepsMeaning && { event: undefined, direction: undefined }) });
  }

  return (
    <>
      <Field label="Outcome">
        <input
          id={`outcome/${listed.id}`}
          value={listed.label}
          onInput={(event) => onChange({ ...listed, label: event.currentTarget.value })}
        />
      </Field>
      <Select label="Usually reported as" options={Object.entries(FORMATS)} value={type} onChange={chooseType} />
      <Field label="Unit or scale">
        <input value={unit ?? ''} onInput={(event) => set({ unit: event.currentTarget.value || undefined })} />
      </Field>
      <Field label="Usual time points">
        <input
          placeholder="e.g. 6 weeks, 1 year"
          value={typedTimes ?? times.join(', ')}
          onInput={(event) => enterTimes(event.currentTarget.value)}
          onBlur={() => setTypedTimes(undefined)}
        />
      </Field>
      <Select
        label="Rank"
        none="Not stated"
        options={Object.entries(RANKS)}
        value={rank}
        onChange={(chosen) => set({ rank: chosen })}
      />
    </>
  );
}
