// Beside a conflict: the stage's others, and the other stages that have some.
import type { Schemas } from '@evidenced/client';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useLatestOverview } from '../../components/overview/use-overview';
import { VOTE_LOOKS } from '../../components/votes/vote-badge';
import { titleOf, words } from '../../rules/format';
import { reasonText } from '../../rules/vote';
import { Button } from '../../ui/controls';
import { useNavigate } from '../../ui/hooks';
import { Icon } from '../../ui/icon';
import { conflictAfter, mayResolve, readConflicts, withResolved, type Conflict, type Conflicts } from './conflict-list';

type Props = {
  stage: Schemas['StageView'];
  shown: string;
  conflicts: Conflicts;
  resolved: Conflict[];
  onMore: () => void;
};

export function ConflictSide({ stage, shown, conflicts: { open, profile, hasMore }, resolved, onMore }: Props) {
  const { api, stages, link } = useProject();
  const navigate = useNavigate();
  const list = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => list.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' }), [shown]);
  const rows = withResolved(open, resolved);
  const left = rows.length - resolved.length;
  const steps = useLatestOverview().value?.steps ?? [];
  const others = stages.filter(
    ({ id, profileId }) =>
      profileId !== stage.profileId &&
      steps.some(({ stageId, waiting }) => stageId === id && waiting.some(({ kind }) => kind === 'conflicts')),
  );

  async function openStage({ id, profileId }: Schemas['StageView']) {
    const theirs = await readConflicts(api, profileId!);
    const study = conflictAfter(theirs) ?? theirs.open[0]?.studyId;
    navigate(study ? link('adjudicate', id, study) : link('conflicts'));
  }

  return (
    <>
      <p class="side-title">Conflicts</p>
      <div class="own-progress conflict-progress">
        <p>
          <span>{stage.name}</span>{' '}
          <strong>
            {left.toLocaleString('en')}
            {hasMore && '+'} left
          </strong>
        </p>
        <progress aria-label="Resolved conflicts" value={resolved.length} max={Math.max(rows.length, 1)} />
      </div>
      <div ref={list} class="recent-votes conflict-list" role="group" aria-label="Conflicts">
        {rows.map(({ studyId, title, own, resolved: decision }) => (
          <a
            key={studyId}
            class={`item ${decision ? VOTE_LOOKS[decision.decision].tone : ''}`}
            href={link('adjudicate', stage.id, studyId)}
            aria-current={studyId === shown ? 'page' : undefined}
          >
            <Icon name={decision ? VOTE_LOOKS[decision.decision].icon : 'conflict'} />
            <span class="grow">
              {decision && <span class="visually-hidden">{words(decision.decision)}: </span>}
              <span class="clamped">{titleOf({ title })}</span>
              <small>
                {decision ? reasonText(decision, profile) : !mayResolve({ own }, profile) && 'For a third person'}
              </small>
            </span>
          </a>
        ))}
        {hasMore && (
          <Button kind="quiet" onClick={onMore}>
            Show more
          </Button>
        )}
      </div>
      <div class="side-foot">
        {others.map((other) => (
          <button key={other.id} type="button" class="item" onClick={() => openStage(other)}>
            <Icon name="conflict" /> <span class="grow">{other.name}</span>
          </button>
        ))}
      </div>
    </>
  );
}
