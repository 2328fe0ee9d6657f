// The fields that say what a row, a column or the whole table means.
import { changed, meaningsOn, renamed, withFormat, type Position } from '../../../rules/grid/corrections';
import type { Axis, Facet, Meaning } from '../../../rules/grid/mapping';
import { STATISTICS, type Kind, type Statistic } from '../../../rules/grid/wording';
import { FORMATS, type Format } from '../../../rules/outcome-table';
import { NamePicker } from './name-picker';
import { QUESTIONS } from './plan';
import type { GridState } from './use-grid';

/** `name` is that of the row or column, for a screen reader. */
type Props = { state: GridState; position: Position; name: string };

export const FACET_LABELS: Record<Facet, string> = { outcome: 'Outcome', arm: 'Arm', time: 'Time point' };

const KINDS: Record<Kind, string> = { final: 'Value', change: 'Change from baseline', estimate: 'Between arms' };
const PARTS: Statistic[] = ['result', 'participants', 'sd', 'se', 'ci', 'ciLower', 'ciUpper', 'iqr'];

const indexOn = (axis: Axis, { row, column }: { row: number; column: number }) =>
  ({ rows: row, columns: column, table: 0 })[axis];
const cellsAt = ({ plan }: GridState, { axis, at }: Position) =>
  plan.cells.filter(({ entry }) => indexOn(axis, entry) === at);

export function FacetField({ state, position, name, facet }: Props & { facet: Facet }) {
  const { mapping, known } = state;
  const all = meaningsOn(mapping, position.axis);
  const meaning = all[position.at]!;
  const others = facet === 'outcome' ? [] : all.map((other) => other[facet]);
  return (
    <NamePicker
      label={`${FACET_LABELS[facet]} of ${name}`}
      none={facet === 'time' ? 'No time' : `No ${facet}`}
      value={meaning[facet]}
      known={{ outcome: known.outcomes, arm: known.arms, time: known.times }[facet]}
      fresh={[meaning.printed[facet], ...others]}
      isMissing={!meaning[facet] && cellsAt(state, position).some(({ problem }) => problem === QUESTIONS[facet])}
      onChange={(value) => state.setMapping(renamed(mapping, position, facet, value))}
    />
  );
}

export function FormatField({ state, position, name }: Props) {
  const { grid, mapping, plan, formats } = state;
  const cells = cellsAt(state, position).filter(({ entry }) => entry.statistic !== 'participants');
  const cell = cells.find(({ entry }) => entry.kind !== 'estimate') ?? cells[0];
  if (!cell || formats.length === 0) return null;
  const open = plan.cells.filter(({ format }) => !format).map(({ entry }) => indexOn(position.axis, entry));
  return (
    <select
      aria-label={`Reported as, for ${name}`}
      aria-invalid={!cell.format}
      disabled={cell.isFixed || cell.entry.kind === 'estimate'}
      title={cell.isFixed ? 'The form already has numbers for this outcome.' : undefined}
      value={cell.format ?? ''}
      onChange={({ currentTarget: { value } }) =>
        state.setMapping(withFormat(grid, mapping, position, (value as Format) || undefined, open))
      }
    >
      <option value="">Reported as…</option>
      {formats.map((format) => (
        <option key={format} value={format}>
          {FORMATS[format]}
        </option>
      ))}
    </select>
  );
}

function labelOf(kind: Kind, statistic: Statistic): string {
  if (kind === 'final') return STATISTICS[statistic];
  const short = kind === 'change' ? 'Change' : 'Effect estimate';
  return statistic === 'result' ? short : `${short}: ${STATISTICS[statistic]}`;
}

export function StatisticField({ state: { mapping, setMapping }, position: { axis, at }, name }: Props) {
  const meaning = meaningsOn(mapping, axis)[at]!;
  const offered = (kind: Kind) =>
    (Object.keys(STATISTICS) as Statistic[]).filter(
      (statistic) => kind === 'final' || PARTS.includes(statistic) || statistic === meaning.statistic,
    );
  function choose(value: string) {
    const [kind, statistic] = value.split(' ') as [Meaning['kind'], Statistic];
    setMapping(changed(mapping, axis, (other) => other === meaning && { kind, statistic }));
  }
  return (
    <select
      aria-label={`Statistic of ${name}`}
      value={`${meaning.kind} ${meaning.statistic}`}
      onChange={({ currentTarget }) => choose(currentTarget.value)}
    >
      {(Object.keys(KINDS) as Kind[]).map((kind) => (
        <optgroup key={kind} label={KINDS[kind]}>
          {offered(kind).map((statistic) => (
            <option key={statistic} value={`${kind} ${statistic}`}>
              {labelOf(kind, statistic)}
            </option>
          ))}
        </optgroup>
      ))}
    </select>
  );
}
