// The questions that give a listed outcome its direction. Its type decides which are asked.
import { useState } from 'preact/hooks';
import { basisOf, meaningOf, treatedGroupOf, usualRatioOf, type Scope } from '../../rules/outcome-meaning';
import { Select } from '../../ui/select';
import { DirectionField } from './direction-field';
import { EventFields } from './event-fields';
import type { ListedOutcome } from './listed-outcome';

type Details = ListedOutcome['outcome'];
type Props = { outcome: Details; scope?: Scope; onChange: (outcome: Details) => void };
type Estimate = 'event' | 'score';

const ESTIMATES: Record<Estimate, string> = { event: 'An event (HR, OR, RR)', score: 'A score (MD, SMD)' };

export function MeaningFields({ outcome, scope, onChange }: Props) {
  const { type, event, direction, unit } = outcome;
  const [chosen, setChosen] = useState<Estimate | undefined>(event ? 'event' : unit && direction ? 'score' : undefined);
  const basis = basisOf(type, scope);
  if (basis === 'none') return null;
  const asked = basis === 'either' ? chosen : basis;
  const group = treatedGroupOf(scope);
  const { text } = meaningOf(outcome, scope);

  function chooseEstimate(estimate?: Estimate) {
    setChosen(estimate);
    // With an event, `direction` was only its copy.
    if (event) onChange({ ...outcome, event: undefined, direction: undefined });
  }

  return (
    <div class="meaning-fields listed-meaning">
      {basis === 'either' && (
        <Select
          label="The estimate is of"
          none="Not stated"
          options={Object.entries(ESTIMATES)}
          value={chosen}
          onChange={chooseEstimate}
        />
      )}
      {asked === 'score' && (
        <DirectionField
          direction={direction}
          group={group}
          onChange={(changed) => onChange({ ...outcome, direction: changed })}
        />
      )}
      {(asked === 'event' || event) && (
        <EventFields
          event={event}
          group={group}
          measure={{ name: usualRatioOf(type) }}
          meanwhile={basis === 'event' && text ? `Until you state the event: ${text.toLowerCase()}.` : undefined}
          onChange={(changed) => onChange({ ...outcome, event: changed })}
        />
      )}
      {!asked && text && <p class="muted">{text}.</p>}
    </div>
  );
}
