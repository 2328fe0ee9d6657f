// Chooses what the PRISMA flow and the exports count: today, or an earlier day.
import { Field } from '../../ui/controls';
import { Note } from '../../ui/layout';
import { useQueryState } from '../../ui/location';

/** Whether `day`, such as 2026-01-31, is over in UTC. */
export const hasEnded = (day: string): boolean => Date.parse(`${day}T23:59:59.999Z`) < Date.now();

/** The chosen day, once it has ended. */
export function useAsOf(): string | undefined {
  const day = useQueryState()[0].asOf;
  return day && hasEnded(day) ? day : undefined;
}

export function FlowScope() {
  const [{ asOf }, change] = useQueryState();
  return (
    <div class="row">
      <Field label="As of an earlier day" hint="The end of that day, in UTC.">
        <input
          type="date"
          data-unguarded
          value={asOf ?? ''}
          onChange={(event) => change({ asOf: event.currentTarget.value })}
        />
      </Field>
      {asOf && !hasEnded(asOf) && <Note>That day has not ended yet, so these are the current numbers.</Note>}
    </div>
  );
}
