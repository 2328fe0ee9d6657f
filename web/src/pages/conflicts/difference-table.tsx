// The differences, with a column for each person.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { count } from '../../rules/format';
import { Avatar } from '../../ui/avatar';
import { Button } from '../../ui/controls';
import type { Difference } from './difference-list';
import { DifferenceRow } from './difference-row';
import type { Reconciling } from './reconciling';
import type { Settling } from './use-settling';

type Props = { view: Reconciling; settling: Settling; wasRefused: boolean };

/** The rows move with each choice, so the second click of a double click would land on another button. */
export function ignoreSecondClick(event: MouseEvent): void {
  if (event.detail > 1 && (event.target as Element).closest('button')) event.stopPropagation();
}

export function DifferenceTable({ view, settling, wasRefused }: Props) {
  const { differences, list, action } = view;
  const { position, current, reworded } = settling;
  const root = useRef<HTMLFieldSetElement>(null);
  const opening = useRef(position);
  useLayoutEffect(() => {
    if (position === opening.current) return;
    const row = root.current!.querySelector<HTMLElement>('.current');
    row?.scrollIntoView({ block: 'nearest' });
    if (!position.isTyping) (row ?? root.current!).focus({ preventScroll: true });
  }, [position]);

  const left = list.filter(({ isOpen }) => isOpen).length;
  const pairings = list.filter(({ kind }) => kind === 'pairing');
  const texts = list.filter(({ kind }) => kind === 'wording');
  const pairAll = () =>
    view.pair(
      ...pairings.flatMap(({ groups: [named, ...others] }) =>
        others.map((group): [typeof group, typeof group] => [group, named!]),
      ),
    );
  const rowOf = (difference: Difference) => (
    <DifferenceRow
      key={difference.id}
      difference={difference}
      view={view}
      settling={settling}
      isCurrent={difference === current}
      wasRefused={wasRefused}
    />
  );
  return (
    <fieldset
      ref={root}
      class={`differences ${differences.candidates.length > 2 ? 'several' : ''} ${differences.candidates.length > 3 ? 'many' : ''}`}
      style={{ '--people': differences.candidates.length }}
      aria-label="Differences"
      aria-busy={action.busy}
      tabIndex={-1}
      onClickCapture={ignoreSecondClick}
    >
      <div class="difference people">
        <h2 aria-live="polite">{left === 0 ? 'No differences left' : `${count(left, 'difference')} left`}</h2>
        {differences.candidates.map((candidate) => (
          <span key={candidate} title={differences.who(candidate)}>
            <Avatar name={differences.initialOf(candidate)} /> <span>{differences.who(candidate)}</span>
          </span>
        ))}
      </div>
      {pairings.length > 1 && (
        <div class="row difference-heading">
          <p class="grow">
            <b>{count(pairings.length, 'pairing')}</b>{' '}
            <small>
              {pairings.every(({ groups }) => differences.haveSameNumbers(groups))
                ? 'Their numbers match'
                : 'Check their numbers'}
              . Click the name to keep
            </small>
          </p>
          <Button action={action} onClick={pairAll}>
            Pair them all
          </Button>
        </div>
      )}
      {list.filter(({ kind }) => kind !== 'wording').map(rowOf)}
      {texts.length > 0 && (
        <div class="row difference-heading">
          <p class="grow">
            <b>{texts.length === 1 ? '1 text differs' : `${texts.length} texts differ`}</b>{' '}
            <small>Click the one to keep</small>
          </p>
          {reworded.length > 0 && (
            <button type="button" aria-keyshortcuts="W" disabled={action.busy} onClick={() => settling.keepWording()}>
              {differences.isOwnImported ? 'Keep the imported wording' : 'Keep my wording'} <kbd aria-hidden>W</kbd>
            </button>
          )}
        </div>
      )}
      {texts.map(rowOf)}
    </fieldset>
  );
}
