// Where the table has its outcomes, arms, time points and statistics.
import { FACETS, type Axis } from '../../../rules/grid/mapping';
import { Choice } from '../../../ui/controls';
import { FACET_LABELS, FacetField, FormatField } from './meaning-fields';
import type { GridState } from './use-grid';

type Props = { state: GridState; rowsHaveStatistic: boolean; onRowStatistics: () => void };

const AXES: Record<Axis, string> = { rows: 'by row', columns: 'by column', table: 'one for all' };

export function GridLayout({ state, rowsHaveStatistic, onRowStatistics }: Props) {
  const { axes } = state.mapping;
  const field = { state, position: { axis: 'table' as const, at: 0 }, name: 'the whole table' };
  return (
    <div class="grid-layout">
      {FACETS.map((facet) => (
        <div key={facet}>
          <label>
            <b>{FACET_LABELS[facet]}</b>
            <select
              value={axes[facet]}
              onChange={({ currentTarget }) => state.setAxis(facet, currentTarget.value as Axis)}
            >
              {Object.entries(AXES).map(([axis, label]) => (
                <option key={axis} value={axis}>
                  {label}
                </option>
              ))}
            </select>
          </label>
          {axes[facet] === 'table' && <FacetField {...field} facet={facet} />}
          {axes[facet] === 'table' && facet === 'outcome' && <FormatField {...field} />}
        </div>
      ))}
      <Choice checked={rowsHaveStatistic} onChange={onRowStatistics}>
        Statistic by row too
      </Choice>
    </div>
  );
}
