import { useState } from 'preact/hooks';
import { Button, Choice } from '../../../ui/controls';
import { withoutSigns } from '../conversions/conversions';
import { SETTINGS } from '../definition';
import { timeText } from '../wording';
import { chosenOutcomes, formOf, type FieldsProps } from './fields';
import { NameChoices } from './name-choices';
import { WindowFields } from './window-fields';

export function OutcomeFields(props: FieldsProps) {
  const { definition, onChange } = props;
  const { times } = definition;
  // A window without ends or a preferred time takes each study's latest result.
  const takesLongest = Boolean(definition.window && !Object.values(definition.window).some(Boolean));
  const [startsWithWindow] = useState(Boolean(definition.window) && !takesLongest);

  /** Another outcome must not inherit the unit, direction and judgements of the one that it replaces. */
  function chooseOutcomes(outcomes: string[]) {
    const [first] = chosenOutcomes(props, outcomes.slice(0, 1));
    if (!first || outcomes[0] === definition.outcomes[0]) return onChange({ outcomes });
    onChange({
      outcomes,
      name: definition.name || first.name,
      times: times.length > 0 || definition.window ? times : first.times.slice(0, 1).map(({ name }) => name),
      unit: first.units[0]?.name || undefined,
      better: first.units[0]?.better,
      event: undefined,
      scales: undefined,
      changes: undefined,
      biasResults: undefined,
      ...withoutSigns(definition),
    });
  }

  return (
    <>
      <NameChoices
        label={SETTINGS.outcomes}
        hint="Tick several only if they mean the same, or to show them as subgroups."
        reported={formOf(props)?.outcomes ?? []}
        chosen={definition.outcomes}
        onChange={chooseOutcomes}
      />
      <NameChoices
        label={SETTINGS.times}
        hint="Tick those that are close enough to pool."
        reported={chosenOutcomes(props).flatMap((outcome) => outcome.times)}
        chosen={times}
        textOf={timeText}
        onChange={(next) => onChange({ times: next })}
      />
      {times.length > 1 && definition.subgroupsWithin !== 'time' && (
        <div class="row" role="group" aria-label="Order of the time points">
          <small>Each study gives the first of these that it reports:</small>
          {times.map((time, at) => (
            <span key={time}>
              ({at + 1}) {timeText(time)}{' '}
              {at > 0 && (
                <Button kind="quiet" onClick={() => onChange({ times: [...new Set([time, ...times])] })}>
                  Put first
                </Button>
              )}
            </span>
          ))}
        </div>
      )}
      <Choice checked={takesLongest} onChange={() => onChange({ window: takesLongest ? undefined : {} })}>
        A study without a ticked time gives its longest follow-up
      </Choice>
      <details open={startsWithWindow}>
        <summary>{SETTINGS.window}</summary>
        <p class="muted">
          A study without a ticked time gives its result in this window that is nearest to the preferred time.
        </p>
        <div class="analysis-fields">
          <WindowFields window={definition.window} onChange={(window) => onChange({ window })} />
        </div>
      </details>
    </>
  );
}
