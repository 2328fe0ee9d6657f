// The reviewers' answers in one row, as buttons that choose the final one.
import { QuoteList } from '../../components/quotes/quote-list';
import { givenBy } from './differences';
import type { Reconciling } from './reconciling';
import { previousValue, type Row } from '../../rules/resolution';

/** `rows` have the same answers, and are decided together. */
type Props = { rows: Row[]; view: Reconciling; compact?: boolean };

function Candidate({ rows, view, compact, candidate }: Props & { candidate: string }) {
  const { differences, form } = view;
  const row = rows[0]!;
  const given = givenBy(row, candidate);
  const text = differences.textOf(row, candidate);
  const previous = previousValue(row, candidate);
  const isOpen = rows.some(view.isOpen);
  return (
    <button
      type="button"
      aria-pressed={!isOpen && JSON.stringify(given?.value) === JSON.stringify(form.tree.answerAt(row)?.value)}
      onClick={() => view.pick(rows, candidate)}
    >
      <small>{compact && candidate !== differences.own ? candidate : differences.who(candidate)}</small>
      {text === undefined ? <em>{compact ? 'none' : 'No answer'}</em> : <span>{text}</span>}
      {previous && (
        <small class="remark">
          was {previous.value === undefined ? 'empty' : differences.describe(row, previous.value)}
        </small>
      )}
      {given?.correctedTo !== undefined && (
        <small class="remark">now {differences.describe(row, given.correctedTo)} in another form</small>
      )}
      {given?.notes && <small class="remark">Note: {given.notes}</small>}
    </button>
  );
}

export function Candidates(props: Props) {
  const { rows, view, compact } = props;
  const { differences, form } = view;
  const row = rows[0]!;
  const isOpen = rows.some(view.isOpen);
  const chosen = form.tree.answerAt(row);
  return (
    <>
      <div class={`candidates ${isOpen ? 'undecided' : ''} ${compact ? 'compact' : ''}`}>
        {differences.candidates.map((candidate) => (
          <Candidate key={candidate} {...props} candidate={candidate} />
        ))}
      </div>
      {isOpen && row.changed && (
        <p class="caution">
          Corrected since {chosen ? `${form.tree.describe(chosen)} was chosen` : 'it was left empty'}.{' '}
          <button
            type="button"
            class="quiet"
            onClick={() => form.apply([chosen ?? { question: row.question, path: row.path }])}
          >
            Keep that
          </button>
        </p>
      )}
      {row.values.map(({ candidate, quotes }) => (
        <QuoteList quotes={quotes} author={differences.who(candidate)} />
      ))}
    </>
  );
}
