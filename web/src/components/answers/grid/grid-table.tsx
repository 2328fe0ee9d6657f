// The grid: each printed cell, with the numbers that it would give or what stands in their way.
import { changed } from '../../../rules/grid/corrections';
import type { Cell } from '../../../rules/grid/grid';
import type { Plan } from './plan';
import { PrintedText, spoken } from './printed-text';
import { TrackHead } from './track-head';
import type { GridState } from './use-grid';

type Planned = Plan['cells'][number];
type Props = {
  state: GridState;
  rowsHaveStatistic: boolean;
  onPoint: (cell: Cell | undefined) => void;
  onAsk: (cell: Cell) => void;
};

function toneOf(planned: Planned | undefined): string {
  if (!planned) return 'left-out';
  return !planned.isFilled || planned.replaces || planned.warnings?.[0] ? 'warn' : 'good';
}

function Status({ planned, onAsk }: { planned: Planned; onAsk: Props['onAsk'] }) {
  const { entry, numbers, warnings = [], doubt, problem, replaces, isFilled } = planned;
  if (doubt)
    return (
      <button
        type="button"
        aria-label={`Answer the question about ${spoken(entry.cell.text)}`}
        onClick={() => onAsk(entry.cell)}
      >
        Answer
      </button>
    );
  return (
    <>
      <small class="numbers">{problem ?? numbers}</small>
      {replaces && <small>{isFilled ? `Replaces ${replaces}.` : `The form has ${replaces}.`}</small>}
      {!isFilled && !problem && !replaces && <small>Waits for another cell.</small>}
      {warnings[0] && <small>{warnings.join(' ')}</small>}
    </>
  );
}

export function GridTable({ state, rowsHaveStatistic, onPoint, onAsk }: Props) {
  const { grid, mapping, setMapping, plan } = state;
  const planned = new Map(plan.cells.map((each) => [each.entry.cell, each]));
  const takesAll = mapping.rows.every(({ isTaken }) => isTaken);
  return (
    <div class="grid-table" role="region" aria-label="Grid" tabIndex={0}>
      <table onPointerLeave={() => onPoint(undefined)}>
        <thead>
          <tr>
            <th scope="col">
              <div class="track">
                <label>
                  <input
                    type="checkbox"
                    checked={takesAll}
                    onChange={() => setMapping(changed(mapping, 'rows', () => ({ isTaken: !takesAll })))}
                  />
                  <span>All rows</span>
                </label>
              </div>
            </th>
            {grid.columns.map((_, at) => (
              <TrackHead key={at} state={state} side="columns" at={at} hasStatistic />
            ))}
          </tr>
        </thead>
        <tbody>
          {grid.cells.map((cells, row) => (
            <tr key={row}>
              <TrackHead state={state} side="rows" at={row} hasStatistic={rowsHaveStatistic} />
              {cells.map((cell, column) => {
                const own = cell && planned.get(cell);
                return (
                  <td key={column} class={toneOf(own)} onPointerEnter={() => onPoint(cell)}>
                    <span>{cell && <PrintedText text={cell.text} />}</span>
                    {own && <Status planned={own} onAsk={onAsk} />}
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
