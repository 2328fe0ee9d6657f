import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import type { FormOutcomes } from '../../components/outcome-list/form-outcomes';
import { measureOf, measureWithId, modelOf, type ModelChoice } from '../../rules/analysis';
import type { Scope } from '../../rules/outcome-meaning';
import { useRestrictionText } from '../../components/plots/use-restriction-text';
import { Passage } from './passage';
import { PlanEditor } from './plan-editor';
import { plannableOutcomes } from './planned-analysis';

const MODELS: Record<ModelChoice, string> = {
  reml: 'Random effects',
  derSimonianLaird: 'Random effects',
  mantelHaenszelRandom: 'Random effects',
  threeLevel: 'Three levels',
  resultsApart: 'Three levels',
  correlated: 'Correlated rows',
  glmm: 'Random effects',
  inverseVariance: 'Common effect',
  mantelHaenszel: 'Common effect',
};

function methodText(definition: Schemas['AnalysisDefinition']) {
  const { name, scale, stored } = measureOf(definition);
  const correlation = definition.rowCorrelation ? ` (ρ = ${definition.rowCorrelation})` : '';
  // The stored name would misdescribe a variant on another scale.
  return `${MODELS[modelOf(definition)]}${correlation}, ${scale === measureWithId(stored)!.scale ? stored : name}`;
}

const COLUMNS = ['Analysis', 'Comparison', 'Outcomes', 'Method'];

type Props = {
  plan: Schemas['AnalysisList'];
  /** Those that the registered protocol had. Without a mark, nothing says which were planned. */
  plannedIds?: string[];
  forms: FormOutcomes[];
  scope: Scope;
};

export function PlannedAnalyses({ plan: { items, sorting, methods }, plannedIds, forms, scope }: Props) {
  const { archived, link } = useProject();
  const [isPlanning, setPlanning] = useState(false);
  const { nameOf } = useRestrictionText(items);
  const outcomes = plannableOutcomes(forms);
  const comparisonOf = ({ interventionId, comparatorId }: Schemas['AnalysisDefinition']) =>
    [interventionId, comparatorId]
      .flatMap((id) => sorting.interventions.find((each) => each.id === id)?.name ?? [])
      .join(' versus ');
  const planned = items.filter(({ id }) => plannedIds?.includes(id) ?? true);
  const later = items.filter((each) => !planned.includes(each));
  const table = (listed: typeof items) => (
    <table class="protocol-table">
      <thead class="visually-hidden">
        <tr>
          {COLUMNS.map((column) => (
            <th scope="col">{column}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {listed.map(({ id, definition }, at) => (
          <tr key={id}>
            <td>
              <a href={archived ? link('analyses', id) : link('analyses', id, 'edit')}>{nameOf(listed[at]!)}</a>
            </td>
            <td>{comparisonOf(definition)}</td>
            <td>{definition.outcomes.join(', ')}</td>
            <td>{methodText(definition)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
  const editor = isPlanning && (
    <PlanEditor
      outcomes={outcomes}
      sorting={sorting}
      methods={methods}
      scope={scope}
      onClose={() => setPlanning(false)}
    />
  );
  return (
    <>
      <h3>{plannedIds ? 'Planned analyses' : 'Analyses'}</h3>
      {planned.length === 0 ? (
        <p class="muted">
          {later[0] ? 'The registered protocol had none of those below.' : 'No analysis is stored.'}
          {items.length + outcomes.length === 0 && ' To plan one ahead, first list the outcomes above.'}
        </p>
      ) : (
        table(planned)
      )}
      {!archived && outcomes.length > 0 && (
        <Passage action="Plan an analysis" absent="optional" onEdit={() => setPlanning(true)} editor={editor} />
      )}
      {later[0] && (
        <>
          <h3>Analyses added later</h3>
          {table(later)}
        </>
      )}
    </>
  );
}
