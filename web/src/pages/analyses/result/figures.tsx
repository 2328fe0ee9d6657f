import { useProject } from '../../../api/context';
import { Terms } from '../../../components/terms/terms';
import { modelOf } from '../../../rules/analysis';
import { methodTerms } from '../../../rules/statistical-terms';
import { Button } from '../../../ui/controls';
import { Note } from '../../../ui/layout';
import { useQueryState } from '../../../ui/location';
import { FunnelView } from './funnel-view';
import { LeaveOneOut } from './leave-one-out';
import { Plot } from './plot';
import { Regression } from './regression';
import { RowTable } from './row-table';
import { useUpdate, type Result } from './use-result';

const VIEWS = {
  forest: 'Forest plot',
  table: 'Table',
  influence: 'Leave one out',
  funnel: 'Funnel plot',
  regression: 'Meta-regression',
};

export function Figures({ result }: { result: Result }) {
  const { archived } = useProject();
  const update = useUpdate(result);
  const { definition } = result.analysis;
  const [query] = useQueryState();
  const views = Object.entries(VIEWS).filter(([name]) => name !== 'regression' || result.regression);
  const view = views.find(([name]) => name === query['view'])?.[0] ?? 'forest';
  return (
    <>
      <div class="tabs analysis-views" role="group" aria-label="Views">
        {views.map(([name, label]) => (
          <a href={`${location.hash.split('?')[0]}?view=${name}`} aria-current={name === view && 'page'}>
            {label}
          </a>
        ))}
        <small>
          Click any number to see it in its paper.{' '}
          {view !== 'funnel' && <span class="when-narrow">Scroll sideways for the rest.</span>}
        </small>
      </div>
      {view === 'forest' && <Plot label={VIEWS.forest} svg={result.forestSvg} result={result} />}
      {view === 'table' && <RowTable result={result} />}
      {view === 'influence' && <LeaveOneOut result={result} />}
      {view === 'regression' && <Regression result={result} regression={result.regression!} />}
      {view === 'funnel' && <FunnelView result={result} />}
      {result.rows.length > 1 && <Terms of={methodTerms(modelOf(definition), definition.hartungKnapp)} />}
      {result.suggestsHartungKnapp && (
        <Note>
          <span class="grow">
            The studies’ effects vary, so the confidence interval may be too narrow. The Hartung-Knapp interval allows
            for not knowing how much they vary.
          </span>
          <Button disabled={archived} onClick={() => update({ hartungKnapp: true })}>
            Use Hartung-Knapp
          </Button>
        </Note>
      )}
    </>
  );
}
