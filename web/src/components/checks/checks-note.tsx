import { useProject } from '../../api/context';
import type { ProjectApi } from '../../api/project-api';
import { useRead } from '../../api/query';
import { backlogOf, backlogText, countedBacklog, sizeOfBacklog } from '../../rules/findings';
import { Note } from '../../ui/layout';
import { recountOverview } from '../overview/use-overview';
import { readChecks } from './use-checks';

/** Either request runs the checks on the whole project, so the second is sent only if the first has not. */
async function readBacklogSize(api: ProjectApi) {
  const overview = await recountOverview(api);
  return countedBacklog(overview) ?? sizeOfBacklog(backlogOf((await readChecks(api)).findings, overview));
}

/** The number of problems, as in the to-do list. It has its size while loading, so that no button moves under the pointer. */
export function ChecksNote({ waits = false }) {
  const { api, link } = useProject();
  const { value, error } = useRead(['backlog size'], () => readBacklogSize(api), { enabled: !waits });
  let text = error ? 'The review could not be checked.' : 'Checking the review…';
  if (value) text = backlogText(value);
  return (
    <Note tone={error || value?.problems || value?.ofWork ? 'warn' : value && 'good'}>
      <span class="grow" aria-busy={!value && !error}>
        {text}
      </span>
      <a href={link('checks')}>See the checks</a>
    </Note>
  );
}
