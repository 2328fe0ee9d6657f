import { useProject } from '../../api/context';
import { HiddenNote } from '../../components/blinding/hidden-note';
import { useBlinding } from '../../components/blinding/use-blinding';
import { useMembers } from '../../components/members/members';
import type { Step } from '../../rules/overview';

/** For an administrator with colleagues, while reviewing goes on. */
export function BlindingNote({ steps }: { steps: Step[] }) {
  const { stages, isStrict, link, hasRole } = useProject();
  const { isBlinded } = useBlinding();
  const hasColleagues = useMembers().length > 1;
  if (!hasColleagues || steps.every(({ stageId, state }) => !stageId || state === 'done')) return null;
  if (!isStrict)
    return (
      <p class="muted">
        Administrators and reconcilers can read colleagues’ work before doing their own. To prevent that,{' '}
        <a href={link('settings')}>turn on strict blinding</a>.
      </p>
    );
  if (hasRole('reviewer') || !stages.some(({ id }) => isBlinded({ stage: id }))) return null;
  return <HiddenNote what="Votes and answers on open studies" until="If you will not review, ask once to see them." />;
}
