import type { Schemas } from '@evidenced/client';
import type { FormOutcomes } from '../../components/outcome-list/form-outcomes';
import type { Scope } from '../../rules/outcome-meaning';
import { NoOutcomeTables } from './no-outcome-tables';
import { OutcomesOfForm } from './outcomes-of-form';
import { Section } from './section';

type Props = { forms: FormOutcomes[]; scope: Scope; plan?: Schemas['AnalysisList'] };

export function OutcomesSection({ forms, scope, plan }: Props) {
  const definitions = plan?.items.map(({ definition }) => definition) ?? [];
  const listing = forms.filter(({ question }) => question);
  if (listing.length === 0 && scope.kind === 'scoping') return null;
  return (
    <Section id="outcomes" title="Outcomes">
      {listing.length === 0 && <NoOutcomeTables forms={forms} />}
      {listing.map((list) => (
        <div key={list.form} class="stack">
          {listing.length > 1 && <h3>{list.name}</h3>}
          <OutcomesOfForm
            list={list}
            scope={scope}
            analyses={definitions.filter(({ formId }) => formId === list.form)}
          />
        </div>
      ))}
    </Section>
  );
}
