import { count } from '../../../rules/format';
import type { ViewProps } from '../syntheses/kind';
import type { RatedRow } from './rated-rows';
import { ValueTable } from './value-table';

const PLACE_TEXTS = { paper: 'in the paper', supplement: 'in the supplement', nowhere: 'not reported' };

/** The paper's values, with the others folded away. If the paper has none, those of the supplement come first. */
export function RunValues(props: ViewProps & { rated: RatedRow[] }) {
  const { values } = props.result.script!;
  const [first, ...others] = Object.entries(PLACE_TEXTS)
    .map(([place, words]) => ({ place, words, values: values.filter((value) => value.place === place) }))
    .filter((group) => group.values.length > 0);
  return (
    <div class="run-values">
      <ValueTable {...props} values={first!.values} placeText={first!.words} />
      {first!.place !== 'paper' && (
        <small>No value is in the paper yet. The arrow at the end of a row moves it there.</small>
      )}
      {others.map((group) => (
        <details key={group.place}>
          <summary>
            <b>{count(group.values.length, 'more value')}</b> <small>{group.words}</small>
          </summary>
          <ValueTable {...props} values={group.values} placeText={group.words} />
        </details>
      ))}
    </div>
  );
}
