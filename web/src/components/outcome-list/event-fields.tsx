// Asks what a count, a rate or a hazard is of, and shows what follows from the answer.
import { useState } from 'preact/hooks';
import { eventConsequence, type OutcomeEvent } from '../../rules/outcome-meaning';
import { Field } from '../../ui/controls';
import { Select } from '../../ui/select';

type Props = {
  event?: OutcomeEvent;
  /** The group that a consequence names. */
  group: string;
  measure: { name: string; noEffect?: string };
  /** What holds until the event is stated. */
  meanwhile?: string;
  required?: boolean;
  onChange: (event?: OutcomeEvent) => void;
};

const ADVICE = 'Name what is counted. A hazard ratio for survival counts deaths.';

export function EventFields({ event, group, measure, meanwhile, required, onChange }: Props) {
  // An event is not complete until somebody says whether it is wanted.
  const [typed, setTyped] = useState('');
  const name = event ? (event.name ?? '') : typed;

  function change(text: string, is?: OutcomeEvent['is']) {
    setTyped(text);
    if (is || event) onChange(is && { name: text || undefined, is });
  }

  return (
    <div class="meaning-fields">
      <Field label="Event">
        <input
          placeholder="e.g. death"
          value={name}
          onInput={(typing) => change(typing.currentTarget.value, event?.is)}
        />
      </Field>
      <Select
        label="This event is"
        none="Not stated"
        options={Object.entries({ unwanted: 'Unwanted', wanted: 'Wanted' })}
        required={required || Boolean(name.trim())}
        value={event?.is}
        onChange={(is) => change(name, is)}
      />
      <p class={event ? 'consequence' : 'muted'} aria-live="polite">
        {event ? eventConsequence(event, group, measure.name, measure.noEffect) : (meanwhile ?? ADVICE)}
      </p>
    </div>
  );
}
