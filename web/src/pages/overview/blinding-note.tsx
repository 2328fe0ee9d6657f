import { useProject } from '../../api/context';
import { useMembers } from '../../components/members/members';
import { AskNote } from './ask-note';
import type { Step } from '../../rules/overview';

/** For an administrator with colleagues, while reviewing goes on. */
export function BlindingNote({ steps }: { steps: Step[] }) {
  const { isStrict, link, hasRole } = useProject();
  const hasColleagues = useMembers().length > 1;
  if (!hasColleagues || steps.every(({ stageId, state }) => !stageId || state === 'done')) return null;
  if (!isStrict)
    return (
      <p class="muted">
        Administrators and resolvers can read colleagues’ work before doing their own. To prevent that,{' '}
        <a href={link('settings')}>turn on strict blinding</a>.
      </p>
    );
  return hasRole('reviewer') ? null : <AskNote />;
}
