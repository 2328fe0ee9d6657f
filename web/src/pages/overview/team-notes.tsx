import { useProject } from '../../api/context';
import { useMembers } from '../../components/members/members';
import type { Step } from '../../rules/overview';
import { Note } from '../../ui/layout';

/** For an administrator: why work may wait for nobody. */
export function TeamNotes({ steps }: { steps: Step[] }) {
  const { link, hasRole } = useProject();
  const isAlone = useMembers().length === 1;
  const needsOthers = steps.some(({ stageId, waiting }) => stageId && waiting.some(({ forOthers }) => forOthers > 0));
  const isNew = steps.every(({ stageId, done }) => !stageId || done === 0);
  return (
    <>
      {isAlone && (needsOthers || isNew) && (
        <Note tone={needsOthers ? 'warn' : 'info'}>
          <p>
            You are the only member{needsOthers && ', and some work needs another person'}. You can{' '}
            <a href={link('team')}>invite your team</a>.
          </p>
        </Note>
      )}
      {!hasRole('reviewer') && (
        <p class="muted">
          To review studies yourself, <a href={link('team')}>add the Reviewer role</a> to your name.
        </p>
      )}
    </>
  );
}
