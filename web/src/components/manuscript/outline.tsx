import { count } from '../../rules/format';
import { anchorOf, JumpLink } from './jump-link';
import { gapsOf, shownText, type Manuscript } from './model';

/** On a narrow screen it is above the text, and starts closed. */
const isBesideText = () => matchMedia('(min-width: 68.01rem)').matches;

export function Outline({ document: { sections } }: { document: Manuscript }) {
  return (
    <details class="manuscript-outline" open={isBesideText()}>
      <summary>Outline</summary>
      <ul>
        {sections.map((section) => {
          const gaps = gapsOf(section).length;
          return (
            <li key={section.id} class={`level-${section.level}`}>
              <JumpLink to={anchorOf('section', section.id)}>{shownText(section.title)}</JumpLink>{' '}
              {gaps > 0 && <mark>{count(gaps, 'gap')}</mark>}
            </li>
          );
        })}
      </ul>
    </details>
  );
}
