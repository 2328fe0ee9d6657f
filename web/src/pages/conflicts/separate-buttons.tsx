import { separate, type Row } from '../../rules/resolution';
import { Button } from '../../ui/controls';
import type { Reconciling } from './reconciling';

/** Takes one reviewer's instance out of a pairing. */
export function SeparateButtons({ rows, view: { differences, action, realign } }: { rows: Row[]; view: Reconciling }) {
  const { values, agreed } = rows[0]!;
  const title = differences.titleOf(rows[0]!);
  return (
    <>
      {(values.length <= 2 ? values.slice(1) : values).map(({ candidate, value }) => (
        <Button
          key={candidate}
          action={action}
          kind="quiet"
          onClick={() => realign((paired) => rows.reduce((rest, row) => separate(rest, row, candidate), paired))}
        >
          Separate {differences.whose(candidate)} “{agreed ? title : String(value)}”
        </Button>
      ))}
    </>
  );
}
