// The review's outcomes, to read.
import { RANKS, type ListedOutcome } from '../../components/outcome-list/listed-outcome';
import { analysesOf, basisOf, meaningOf, type Analysed, type Basis, type Scope } from '../../rules/outcome-meaning';
import { FORMATS } from '../../rules/outcome-table';
import { useMayEdit } from './use-may-edit';

type Props = { outcomes: ListedOutcome[]; scope?: Scope; analyses?: Analysed[] };

const COLUMNS = ['Outcome', 'Rank', 'Times', 'What is measured'];

const GAPS: Partial<Record<Basis, string>> = {
  event: 'Say whether the event is wanted',
  score: 'Say which way is better',
  either: 'Say which event or score it is of',
};

export function OutcomeTable({ outcomes, scope, analyses }: Props) {
  const mayEdit = useMayEdit();
  return (
    <table class="protocol-table">
      <thead class="visually-hidden">
        <tr>
          {COLUMNS.map((column) => (
            <th scope="col">{column}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {outcomes.map(({ id, label, outcome }) => {
          const { text, isConfirmed } = meaningOf(outcome, scope, analysesOf(label, analyses));
          return (
            <tr key={id}>
              <td>
                {label}
                {outcome.subgroups && <small>Subgroups: {outcome.subgroups.join('; ')}</small>}
              </td>
              <td>{outcome.rank && RANKS[outcome.rank]}</td>
              <td>{outcome.times?.join(', ')}</td>
              <td>
                {[FORMATS[outcome.type], outcome.unit, text].filter(Boolean).join(' · ')}{' '}
                {!isConfirmed && mayEdit && <span class="gap">{GAPS[basisOf(outcome.type, scope)]}</span>}
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
