import { useProject } from '../../api/context';
import type { ProjectApi } from '../../api/project-api';
import { LATEST_OVERVIEW, queryClient, useRead } from '../../api/query';
import { backlogOf, backlogText, countedBacklog, sizeOfBacklog } from '../../rules/findings';
import { Note } from '../../ui/layout';
import { readCompleteOverview } from '../overview/use-overview';
import { readChecks } from './use-checks';

/** Either request runs the checks on the whole project, so the second is sent only if the first has not. */
async function readBacklogSize(api: ProjectApi) {
  const overview = await readCompleteOverview(api);
  queryClient.setQueryData([api.project, LATEST_OVERVIEW], overview);
  return countedBacklog(overview) ?? sizeOfBacklog(backlogOf((await readChecks(api)).findings, overview));
}

/** The number of problems, as in the to-do list. It has its size while loading, so that no button moves under the pointer. */
export function ChecksNote() {
  const { api, link } = useProject();
  const { value, error } = useRead(['backlog size'], () => readBacklogSize(api));
  let text = error ? 'The review could not be checked.' : 'Checking the review…';
  if (value) text = backlogText(value);
  return (
    <Note tone={error || value?.problems || value?.ofWork ? 'warn' : value && 'good'}>
      <span class="grow">{text}</span>
      <a href={link('checks')}>See the checks</a>
    </Note>
  );
}
