// One person's answer in a difference, as the button that makes it the final one.
import { remarksOf } from '../../rules/doubts';
import { Icon } from '../../ui/icon';
import { firstRow, groupOf } from './difference-list';
import type { DifferenceProps } from './difference-row';
import { givenBy, wasAsked } from './differences';
import { MOST_KEYS } from './use-settling';

type Props = DifferenceProps & { candidate: string; column: number };

export function CandidateCell({ difference, view, settling, isCurrent, candidate, column }: Props) {
  const { differences, form, action } = view;
  const { kind, isOpen } = difference;
  const who = <small class="who">{differences.who(candidate)}</small>;
  if (!settling.canTake(difference, candidate))
    return (
      <p class="candidate not-asked">
        {who} {wasAsked(firstRow(difference), candidate) ? 'Not entered' : 'Not asked'}
      </p>
    );
  const group = groupOf(difference, candidate)!;
  const row = group[0]!;
  const given = givenBy(row, candidate);
  const isInstance = kind === 'pairing' || kind === 'unmatched';
  const text = isInstance && given ? differences.titleOf(row) : differences.textOf(row, candidate);
  const { before, after } = differences.contextOf(row, candidate);
  const previous = differences.previous(row, candidate);
  const isTaken = !isOpen && differences.isTaken(row, candidate, form.tree);
  const lines = isInstance && isOpen && given ? differences.numbersOf(group, candidate) : [];
  const shownLines = isCurrent ? lines : lines.slice(0, 1);
  const note = remarksOf(given);
  const hasKey = isCurrent && column < MOST_KEYS;
  return (
    <button
      type="button"
      class={`candidate ${isTaken ? 'taken' : ''}`}
      aria-pressed={kind === 'pairing' ? undefined : isTaken}
      aria-keyshortcuts={hasKey ? String(column + 1) : undefined}
      aria-disabled={action.busy || undefined}
      onClick={() => !action.busy && settling.settle(difference, candidate)}
    >
      {who}
      <span class="given">
        {before && <span aria-hidden>{before}</span>}
        {text === undefined ? <i class="blank">{isInstance ? 'Not entered' : 'Left blank'}</i> : <b>{text}</b>}
        {after && <span aria-hidden>{after}</span>}
        {isTaken && <Icon name="check" />}
      </span>
      {hasKey && <kbd aria-hidden>{column + 1}</kbd>}
      {view.arms.isControl(row, candidate) && <small>Marked as the control</small>}
      {previous && (
        <small>was {previous.value === undefined ? 'empty' : differences.describe(row, previous.value)}</small>
      )}
      {given?.correctedTo !== undefined && (
        <small>now {differences.describe(row, given.correctedTo)} in another form</small>
      )}
      {note && (isCurrent || !isInstance) && <small class="noted">Note: {note}</small>}
      {shownLines.map(({ label, numbers }) => (
        <small class="numbers" title={label}>
          {isCurrent && label && <span>{label}: </span>}
          <span>{numbers}</span>
        </small>
      ))}
      {isCurrent &&
        given?.quotes
          ?.filter(({ figure }) => !figure)
          .map((quote) => (
            <small class="quoted" title={`Page ${quote.page}: ${quote.text}`}>
              “{quote.text}”
            </small>
          ))}
    </button>
  );
}
