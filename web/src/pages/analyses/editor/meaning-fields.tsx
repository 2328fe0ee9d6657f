// The event of an analysis of counts, rates or hazards. A listed outcome's is only shown, because the Protocol has it.
import { useProject } from '../../../api/context';
import { EventFields } from '../../../components/outcome-list/event-fields';
import { useFormOutcomes } from '../../../components/outcome-list/form-outcomes';
import { measureOf } from '../../../rules/analysis';
import { eventConsequence, eventText } from '../../../rules/outcome-meaning';
import { DIRECTIONS } from '../../../rules/outcome-table';
import { ErrorNote } from '../../../ui/layout';
import { Select } from '../../../ui/select';
import { SETTINGS } from '../definition';
import { listedOutcomesOf } from '../meaning/home';
import type { Sorting } from '../sorting/sorting';
import { treatedGroupText } from '../wording';
import type { FieldsProps } from './fields';

export function MeaningFields({ definition, sorting, onChange }: FieldsProps & { sorting: Sorting }) {
  const { link } = useProject();
  const { value: list, error } = useFormOutcomes(definition.formId);
  if (!list) return <ErrorNote error={error} />;
  const stated = listedOutcomesOf(definition, list.outcomes).flatMap(({ id, label, outcome: { event } }) =>
    event ? { id, label, event } : [],
  );
  const measure = measureOf(definition);
  const group = treatedGroupText(definition, sorting);
  const asksEvent = stated.length < definition.outcomes.length;
  // Counts and rates follow a direction until their event is stated. Hazard ratios never do.
  const followsDirection =
    stated.length === 0 && !definition.event && definition.better && measure.source !== 'estimate';
  return (
    <>
      {stated.map(({ id, label, event }) => (
        <p key={id}>
          <strong>{label}.</strong> {eventText(event)}. {eventConsequence(event, group, measure.name, measure.noEffect)}{' '}
          <a href={link('protocol?section=outcomes')}>Change this in the Protocol</a>
        </p>
      ))}
      {asksEvent && (
        <EventFields
          key={definition.outcomes[0]}
          event={definition.event}
          group={group}
          measure={measure}
          onChange={(event) => onChange({ event })}
        />
      )}
      {followsDirection && (
        <div class="analysis-fields">
          <Select
            label={SETTINGS.better}
            none="As extracted"
            options={Object.entries(DIRECTIONS)}
            value={definition.better}
            onChange={(better) => onChange({ better })}
          />
        </div>
      )}
    </>
  );
}
