import { useProject } from '../../api/context';
import { DIRECTIONS, FORMATS } from '../../rules/outcome-table';
import { Table } from '../../ui/layout';
import { Section } from './section';
import type { FormOutcomes } from './use-definitions';

export function OutcomesSection({ forms }: { forms: FormOutcomes[] }) {
  const { archived, link, hasRole } = useProject();
  const listing = forms.filter(({ outcomes }) => outcomes.length > 0);
  const shown = listing.length > 0 ? listing : forms;
  return (
    <Section id="outcomes" title="Outcomes">
      {listing.length === 0 && <p class="muted">No form lists outcomes.</p>}
      {shown.map(({ form, name, outcomes }) => (
        <div key={form} class="stack">
          {shown.length > 1 && <h3>{name}</h3>}
          {outcomes.length > 0 && (
            <Table
              columns={['Outcome', 'Reported as', 'Unit or scale', 'Times', 'Direction']}
              rows={outcomes.map(({ label, outcome }) => [
                label,
                outcome && FORMATS[outcome.type],
                outcome?.unit,
                outcome?.times?.join(', '),
                outcome?.direction && DIRECTIONS[outcome.direction],
              ])}
            />
          )}
          {hasRole('admin') && !archived && (
            <div class="row">
              <a class="button" href={link('forms', form)}>
                {outcomes.length > 0 ? 'Edit the outcomes' : 'Open the form'}
              </a>
            </div>
          )}
        </div>
      ))}
    </Section>
  );
}
