// What can be done with a difference, besides taking one person's answer.
import { keyOf } from '../../rules/tree';
import { Button } from '../../ui/controls';
import { firstRow } from './difference-list';
import type { DifferenceProps } from './difference-row';
import { givenBy } from './differences';
import { QuotePages } from './quote-pages';
import { SeparateButtons } from './separate-buttons';

export function DifferenceActions({ difference, view, settling, isCurrent }: DifferenceProps) {
  const { differences, list, form, action } = view;
  const { kind, groups, isOpen } = difference;
  if (!isCurrent && kind !== 'unmatched') return null;
  const row = firstRow(difference);
  const group = groups[0]!;
  const partners = list
    .flatMap((other) => (kind === 'unmatched' && ['pairing', 'unmatched'].includes(other.kind) ? other.groups : []))
    .filter((other) => differences.pairsOf(group, other).length > 0);
  const keepButton = (keeps: boolean) => (
    <button
      type="button"
      class="quiet"
      aria-pressed={!isOpen && keeps === Boolean(form.tree.answerAt(row))}
      disabled={action.busy}
      onClick={() =>
        settling.settle(
          difference,
          differences.asked(row).find((candidate) => keeps === Boolean(givenBy(row, candidate)))!,
        )
      }
    >
      {keeps ? 'Keep' : 'Leave out'}
    </button>
  );
  return (
    <div class="row difference-actions">
      {partners.map((other) => (
        <Button key={keyOf(other[0]!)} action={action} kind="quiet" onClick={() => view.pair([group, other])}>
          Same as “{differences.titleOf(other[0]!)}”
        </Button>
      ))}
      {kind === 'unmatched' && keepButton(true)}
      {kind === 'unmatched' && keepButton(false)}
      {kind === 'pairing' && (
        <button type="button" class="quiet" onClick={() => view.declinePairing(difference)}>
          Not the same
        </button>
      )}
      {settling.canType(difference) && (
        <button type="button" class="quiet" aria-keyshortcuts="O" onClick={() => settling.typeAnother(difference)}>
          Another answer <kbd aria-hidden>O</kbd>
        </button>
      )}
      {isCurrent && (kind === 'name' || kind === 'unmatched') && <SeparateButtons rows={group} view={view} />}
      {isCurrent && <QuotePages difference={difference} differences={differences} />}
      {isCurrent && list.some((other) => other.isOpen && other !== difference) && (
        <button type="button" class="quiet next" aria-keyshortcuts="N Alt+N" onClick={() => settling.pass(difference)}>
          Next <kbd aria-hidden>N</kbd>
        </button>
      )}
    </div>
  );
}
