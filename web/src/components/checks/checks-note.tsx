import { useProject } from '../../api/context';
import { backlogOf, backlogText } from '../../rules/findings';
import { Note } from '../../ui/layout';
import { useOverview } from '../overview/use-overview';
import { useChecks } from './use-checks';

/** The number of problems, as in the to-do list. It has its size while loading, so that no button moves under the pointer. */
export function ChecksNote() {
  const { link } = useProject();
  const checks = useChecks();
  const overview = useOverview();
  const error = checks.error ?? overview.error;
  const value = overview.value && checks.value;
  let text = error ? 'The review could not be checked.' : 'Checking the review…';
  if (value) text = backlogText(backlogOf(value.findings, overview.value!));
  return (
    <Note tone={error || value?.open ? 'warn' : value && 'good'}>
      <span class="grow">{text}</span>
      <a href={link('checks')}>See the checks</a>
    </Note>
  );
}
