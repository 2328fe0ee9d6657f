// Which difference is the current one, and the keys that settle it and move on.
import { useState } from 'preact/hooks';
import type { Hold } from '../../rules/keystrokes';
import { useWindowEvent } from '../../ui/hooks';
import { useShortcuts } from '../../ui/shortcuts';
import { firstRow, groupOf, nextOpen, rewordings, type Difference } from './difference-list';
import { wasAsked } from './differences';
import type { Reconciling } from './reconciling';

/** Only the first nine columns have a key. */
export const MOST_KEYS = 9;

/** A new one is made for each move, which the page then follows. `isPast`: the next open difference after `id` is meant. */
export type Position = { id?: string; isPast?: boolean; isTyping?: boolean };

export type Settling = ReturnType<typeof useSettling>;

/** How far inside its row's edge a difference begins to be legible. */
const MARGIN_PX = 32;

/** False if its row is scrolled away, or covered by a bar or by the paper. */
function isInView({ id }: Difference): boolean {
  const row = document.querySelector(`[data-difference="${CSS.escape(id)}"]`)!;
  const { left, top, width, height } = row.getBoundingClientRect();
  const margin = Math.min(MARGIN_PX, height / 2);
  return [margin, height / 2, height - margin].some((y) =>
    row.contains(document.elementFromPoint(left + width / 2, top + y)),
  );
}

/** `hasKeys` is false while the page does not show the differences. */
export function useSettling(view: Reconciling, hasKeys: boolean) {
  const { differences, list, action } = view;
  const [position, moveTo] = useState<Position>({});
  const current = (!position.isPast && list.find(({ id }) => id === position.id)) || nextOpen(list, position.id);
  const reworded = differences.own ? rewordings(list, differences.own) : [];
  const pass = (difference?: Difference) => moveTo({ id: difference?.id, isPast: true });

  function canTake(difference: Difference, candidate: string): boolean {
    return groupOf(difference, candidate) !== undefined && wasAsked(firstRow(difference), candidate);
  }

  /** If the key that took them turns out to be typing, `hold` reverts the choice and the move. */
  function take(taken: Difference[], candidate: string, hold?: Hold) {
    const undo = view.pick(
      taken.flatMap(({ groups }) => groups.flat()),
      candidate,
    );
    pass(taken.at(-1));
    if (!hold) return;
    hold.cancel = () => {
      undo();
      moveTo({ id: current?.id });
    };
  }

  function settle(difference: Difference, candidate: string, hold?: Hold) {
    if (difference.kind !== 'pairing') return take([difference], candidate, hold);
    const named = groupOf(difference, candidate)!;
    const others = difference.groups.filter((group) => group !== named);
    void action.run(() =>
      view.pair(...others.map((group): [typeof group, typeof group] => [group, named])).then(() => moveTo({})),
    );
  }

  const keepWording = (hold?: Hold) => take(reworded, differences.own!, hold);
  const canType = (difference: Difference) => ['answer', 'wording', 'name'].includes(difference.kind);
  const typeAnother = ({ id }: Difference) => moveTo({ id, isTyping: true });

  /** The keys work on the whole page, so one only shows a difference that is out of view. */
  const onceSeen = (difference: Difference, command: (hold?: Hold) => void) => (hold?: Hold) =>
    isInView(difference) ? command(hold) : moveTo({ id: difference.id });

  const takers = differences.candidates
    .slice(0, MOST_KEYS)
    .map((candidate, at): [string, ((hold?: Hold) => void) | undefined] => [
      String(at + 1),
      current && canTake(current, candidate)
        ? onceSeen(current, (hold) => settle(current, candidate, hold))
        : undefined,
    ]);
  const bound = (commands: Parameters<typeof useShortcuts>[0]) => (hasKeys ? commands : {});
  const guard = { isBusy: action.busy, standsAlone: true };
  // A pairing goes to the server, so it cannot be reverted.
  useShortcuts(bound(Object.fromEntries(takers)), {
    ...guard,
    kind: current?.kind === 'pairing' ? 'deferred' : 'instant',
  });
  useShortcuts(bound({ w: reworded[0] && onceSeen(reworded[0], keepWording) }), { ...guard, kind: 'instant' });
  // Deferred, or the field would take the rest of a word such as "other".
  useShortcuts(bound({ o: current && canType(current) ? () => typeAnother(current) : undefined }), guard);
  useShortcuts(bound({ n: () => pass(current) }), { kind: 'instant' });
  useWindowEvent('keydown', (event) => {
    if (!hasKeys || !event.altKey || event.code !== 'KeyN' || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    pass(current);
  });
  return { position, current, reworded, moveTo, pass, canTake, canType, settle, keepWording, typeAnother };
}
