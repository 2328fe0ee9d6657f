import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { Table } from '../../ui/layout';
import { Section } from './section';

const MODELS: Record<Schemas['PoolingModel'], string> = {
  reml: 'Random effects',
  derSimonianLaird: 'Random effects',
  inverseVariance: 'Common effect',
  mantelHaenszel: 'Common effect',
};

function methodText({ measure, model, peto, mantelHaenszelRandom, ratioOfMeans }: Schemas['AnalysisDefinition']) {
  const effects = MODELS[model ?? (peto && !mantelHaenszelRandom ? 'inverseVariance' : 'reml')];
  return `${effects}, ${ratioOfMeans ? 'ratio of means' : measure}`;
}

export function AnalysesSection({ plan: { items, sorting } }: { plan: Schemas['AnalysisList'] }) {
  const { archived, link } = useProject();
  const comparisonOf = ({ interventionId, comparatorId }: Schemas['AnalysisDefinition']) =>
    [interventionId, comparatorId]
      .flatMap((id) => sorting.interventions.find((each) => each.id === id)?.name ?? [])
      .join(' versus ');
  return (
    <Section id="analyses" title="Planned analyses">
      {items.length === 0 ? (
        <p class="muted">No analysis is stored.</p>
      ) : (
        <Table
          columns={['Analysis', 'Comparison', 'Outcomes', 'Method']}
          rows={items.map(({ id, definition }) => [
            <a href={archived ? link('analyses', id) : link('analyses', id, 'edit')}>{definition.name}</a>,
            comparisonOf(definition),
            definition.outcomes.join(', '),
            methodText(definition),
          ])}
        />
      )}
      {!archived && (
        <div class="row">
          <a class="button" href={link('analyses')}>
            Open the analyses
          </a>
        </div>
      )}
    </Section>
  );
}
