import { useProject } from '../../api/context';
import { count } from '../../rules/format';
import { Note } from '../../ui/layout';
import { useChecks } from './use-checks';

/** The number of open findings. It has its size while loading, so that no button moves under the pointer. */
export function ChecksNote() {
  const { link } = useProject();
  const { value, error } = useChecks();
  let text = error ? 'The review could not be checked.' : 'Checking the review…';
  if (value)
    text =
      value.open > 0
        ? `${count(value.open, 'problem')} to fix before you submit your paper.`
        : 'The checks found no problems.';
  return (
    <Note tone={error || value?.open ? 'warn' : value && 'good'}>
      <span class="grow">{text}</span>
      <a href={link('checks')}>See the checks</a>
    </Note>
  );
}
