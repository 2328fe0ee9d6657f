import { useProject } from '../../../api/context';
import { useGet } from '../../../api/query';
import { Icon } from '../../../ui/icon';
import type { Synthesis } from '../syntheses/kind';
import { stateText } from './run';

/** A script in the side list, with the state of its run. */
export function ScriptLink({ synthesis: { id, definition }, isShown }: { synthesis: Synthesis; isShown: boolean }) {
  const { link } = useProject();
  const run = useGet('/syntheses/{synthesis}/result', { synthesis: id }).value?.script;
  const isOutdated = run?.hasRun && run.outdated;
  return (
    <a
      class={`item script-link ${isOutdated ? 'warn' : ''}`}
      href={link('syntheses', id)}
      aria-current={isShown && 'page'}
    >
      <span class="grow">
        {definition.name} <small>{run ? stateText(run) : '…'}</small>
      </span>
      {isOutdated && <Icon name="warning" />}
    </a>
  );
}
