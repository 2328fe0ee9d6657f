// Beside a questioned exclusion: the run's others.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { titleOf } from '../../../rules/format';
import { Icon } from '../../../ui/icon';
import type { Difference } from './differences';

type Props = {
  differences: Difference[];
  shown: string;
  questioned: number;
  left: number;
  linkTo: (study: string) => string;
};

const LOOKS = {
  open: { tone: '', icon: 'reading', label: '' },
  kept: { tone: 'bad', icon: 'cross', label: 'Kept excluded' },
  reversed: { tone: 'good', icon: 'check', label: 'Now included' },
  conflict: { tone: 'warn', icon: 'conflict', label: 'Now a conflict' },
} as const;

export function LookSide({ differences, shown, questioned, left, linkTo }: Props) {
  const list = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => list.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' }), [shown]);
  return (
    <>
      <p class="side-title">Second reading</p>
      <div class="own-progress conflict-progress">
        <p>
          <span>{questioned.toLocaleString('en')} questioned</span> <strong>{left.toLocaleString('en')} left</strong>
        </p>
        <progress aria-label="Looked at again" value={questioned - left} max={Math.max(questioned, 1)} />
      </div>
      <div ref={list} class="recent-votes conflict-list" role="group" aria-label="Questioned exclusions">
        {differences.map(({ studyId, title, state }) => (
          <a
            key={studyId}
            class={`item ${LOOKS[state].tone}`}
            href={linkTo(studyId)}
            aria-current={studyId === shown ? 'page' : undefined}
          >
            <Icon name={LOOKS[state].icon} />
            <span class="grow">
              <span class="clamped">{titleOf({ title })}</span>
              <small>{LOOKS[state].label}</small>
            </span>
          </a>
        ))}
      </div>
      <div class="side-foot" />
    </>
  );
}
