import { count } from '../../rules/format';
import { anchorOf, JumpLink } from './jump-link';
import { gapsOf, sectionsOf, shownText, type Parts } from './model';

/** On a narrow screen it stays above the text, and is closed except while a section is chosen. */
const isBesideText = () => matchMedia('(min-width: 68.01rem)').matches;

function closeAfterJump({ currentTarget, target }: MouseEvent) {
  if (isBesideText() || !(target as Element).closest('a')) return;
  (currentTarget as HTMLDetailsElement).open = false;
}

export function Outline({ parts }: { parts: Parts }) {
  return (
    <details class="manuscript-outline" open={isBesideText()} onClickCapture={closeAfterJump}>
      <summary>Outline</summary>
      <ul>
        {sectionsOf(parts).map((section) => {
          const gaps = gapsOf(section).length;
          return (
            <li key={section.id} class={`level-${section.level}`}>
              <JumpLink to={anchorOf('item', section.id)}>{shownText(section.title)}</JumpLink>{' '}
              {gaps > 0 && <mark>{count(gaps, 'gap')}</mark>}
            </li>
          );
        })}
      </ul>
    </details>
  );
}
