import { svgUrl } from '../../../components/exports/raster';
import { Empty } from '../../../ui/layout';
import type { ViewProps } from '../syntheses/kind';
import type { RatedRow } from './rated-rows';
import { RunItem } from './run-item';
import { RunTable } from './run-table';
import { RunValues } from './run-values';

export function ResultsTab({ rated, ...props }: ViewProps & { rated: RatedRow[] }) {
  const { values, tables, figures } = props.result.script!;
  if (values.length + tables.length + figures.length === 0)
    return <Empty>The run has no values, tables or figures.</Empty>;
  return (
    <div class="run-results">
      {values.length + tables.length > 0 && (
        <div class="stack">
          {values.length > 0 && <RunValues {...props} rated={rated} />}
          {tables.map((table) => (
            <RunItem key={table.name} {...props} kind="table" item={table}>
              <RunTable table={table} />
            </RunItem>
          ))}
        </div>
      )}
      {figures.length > 0 && (
        <div class="stack">
          {figures.map((figure) => (
            <RunItem key={figure.name} {...props} kind="figure" item={figure}>
              {figure.svg && <img src={svgUrl(figure.svg)} alt={figure.caption ?? figure.name} />}
            </RunItem>
          ))}
        </div>
      )}
    </div>
  );
}
