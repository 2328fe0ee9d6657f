import type { Schemas } from '@evidenced/client';
import { compares, levelsOf, spreadOf } from '../../rules/findings-columns';
import type { Sides } from './use-names';

type Props = { row: Schemas['GradeRowView']; table: Schemas['GradeTableView']; sides: Sides };

const LONGEST_BAR_PERCENT = 40;

export function GroupsCell({ row, table, sides }: Props) {
  const entries = compares(table)
    ? levelsOf(row).map(({ side, text, share }) => (
        <div class={side}>
          <dt>{sides[side]}</dt>
          <dd>
            {share !== undefined && <i style={{ width: `${LONGEST_BAR_PERCENT * share}%` }} />}
            {text}
          </dd>
        </div>
      ))
    : spreadOf(row, table).map(([heading, text]) => (
        <div>
          <dt>{heading}</dt>
          <dd>{text}</dd>
        </div>
      ));
  return entries.length > 0 ? <dl class="risks">{entries}</dl> : null;
}
