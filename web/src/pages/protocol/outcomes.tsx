import type { Schemas } from '@evidenced/client';
import type { FormOutcomes } from '../../components/outcome-list/form-outcomes';
import type { Scope } from '../../rules/outcome-meaning';
import { NoOutcomeTables } from './no-outcome-tables';
import { OutcomesOfForm } from './outcomes-of-form';

type Props = { forms: FormOutcomes[]; scope: Scope; analyses: Schemas['AnalysisDefinition'][] };

export function Outcomes({ forms, scope, analyses }: Props) {
  const listing = forms.filter(({ question }) => question);
  if (listing.length === 0) return <NoOutcomeTables forms={forms} />;
  return (
    <>
      {listing.map((list) => (
        <div key={list.form}>
          {listing.length > 1 && <h3>{list.name}</h3>}
          <OutcomesOfForm list={list} scope={scope} analyses={analyses.filter(({ formId }) => formId === list.form)} />
        </div>
      ))}
    </>
  );
}
