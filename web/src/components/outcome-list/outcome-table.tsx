// The review's outcomes, to read.
import { analysesOf, meaningOf, type Analysed, type Scope } from '../../rules/outcome-meaning';
import { FORMATS } from '../../rules/outcome-table';
import { Badge, Table } from '../../ui/layout';
import { RANKS, type ListedOutcome } from './listed-outcome';

type Props = { outcomes: ListedOutcome[]; scope?: Scope; analyses?: Analysed[] };

export function OutcomeTable({ outcomes, scope, analyses }: Props) {
  const rows = outcomes.map(({ label, outcome }) => {
    const { text, isConfirmed } = meaningOf(outcome, scope, analysesOf(label, analyses));
    return [
      <>
        {label}
        {outcome.subgroups && <small>Subgroups: {outcome.subgroups.join('; ')}</small>}
      </>,
      outcome.rank && RANKS[outcome.rank],
      FORMATS[outcome.type],
      outcome.unit,
      outcome.times?.join(', '),
      <>
        {!isConfirmed && <Badge tone="warn">Unconfirmed</Badge>} {text}
      </>,
    ];
  });
  return (
    <div class="listed-outcomes">
      <Table columns={['Outcome', 'Rank', 'Reported as', 'Unit or scale', 'Times', 'Meaning']} rows={rows} />
    </div>
  );
}
