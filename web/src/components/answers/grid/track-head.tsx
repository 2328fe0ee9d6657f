// The head of a row or column of the grid: its printed headings, whether it is taken, and what it means.
import { changed } from '../../../rules/grid/corrections';
import type { Track } from '../../../rules/grid/grid';
import { FACETS, type Side } from '../../../rules/grid/mapping';
import { FacetField, FormatField, StatisticField } from './meaning-fields';
import { PrintedText, spoken } from './printed-text';
import type { GridState } from './use-grid';

type Props = { state: GridState; side: Side; at: number; hasStatistic: boolean };

const textsOf = ({ headings }: Track) => headings.map(({ text }) => text);

export function TrackHead({ state, side, at, hasStatistic }: Props) {
  const { grid, mapping, setMapping } = state;
  const meaning = mapping[side][at]!;
  const texts = textsOf(grid[side][at]!);
  const number = `${side === 'rows' ? 'row' : 'column'} ${at + 1}`;
  const field = { state, position: { axis: side, at }, name: spoken([number, ...texts].join(', ')) };
  // Choosing one of the form's outcomes takes the row in the same step.
  const facets = FACETS.filter(
    (facet) => mapping.axes[facet] === side && (meaning.isTaken || (facet === 'outcome' && side === 'rows')),
  );
  const isRepeated =
    side === 'rows' && at > 0 && String(textsOf(grid.rows[at - 1]!).slice(0, -1)) === String(texts.slice(0, -1));
  return (
    <th scope={side === 'rows' ? 'row' : 'col'} class={meaning.isTaken ? undefined : 'left-out'}>
      <div class="track">
        <label>
          <input
            type="checkbox"
            aria-label={`Take ${field.name}`}
            checked={meaning.isTaken}
            onChange={() =>
              setMapping(changed(mapping, side, (other) => other === meaning && { isTaken: !other.isTaken }))
            }
          />
          <span>
            {texts[1] && !isRepeated && (
              <small>
                <PrintedText text={texts.slice(0, -1).join(' › ')} />
              </small>
            )}
            {texts[0] ? <PrintedText text={texts.at(-1)!} /> : <small>No heading</small>}
          </span>
        </label>
        <div class="fields">
          {facets.map((facet) => (
            <FacetField key={facet} {...field} facet={facet} />
          ))}
          {meaning.isTaken && mapping.axes.outcome === side && <FormatField {...field} />}
          {meaning.isTaken && hasStatistic && <StatisticField {...field} />}
        </div>
      </div>
    </th>
  );
}
