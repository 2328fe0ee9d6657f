import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { Card, Empty } from '../../ui/layout';
import { NextWorkLink } from './next-work-link';

const REASONS: Record<Schemas['EmptyReason'], string> = {
  poolEmpty: 'No study needs a reviewer here. More may arrive from an import or an earlier stage.',
  needsOthers: 'You have done your part. The remaining studies need another reviewer.',
  allTaken: 'Your colleagues are working on all the remaining studies.',
  onlySkipped: 'Only the studies you skipped are left.',
  updating: 'The stage is being updated. Check again in a moment.',
  searching: 'No study has been found yet.',
  limitReached: 'Complete some of your unfinished studies first.',
  notPublished: 'This stage has not been published yet.',
  stageCompleted: 'This stage is completed.',
};

const BATCH_DONE = 'You have done your part of the pilot. More records come when an administrator opens them.';

const SHARED_STAGE_COMPLETED =
  'The remaining studies also belong to a completed stage. Ask an administrator to reopen it.';

type Props = {
  stageId: string;
  receipt: Schemas['NextReceipt'];
  onCheck: () => void;
  onSkipped: () => void;
  /** More buttons. */
  children?: ComponentChildren;
};

/** Why a stage has no study for the reviewer. */
export function NothingLeft({
  stageId,
  receipt: { reason, ownWorkLeft, completedStageId },
  onCheck,
  onSkipped,
  children,
}: Props) {
  const { link, hasRole } = useProject();
  const isBatched = useGet('/stages/{stage}/progress', { stage: stageId }).value?.ownScreening?.batched;
  const endsBatch = isBatched && (reason === 'poolEmpty' || reason === 'needsOthers');
  if (!reason) return null;
  return (
    <Card>
      <Empty>
        <strong>Nothing to review right now</strong>
        {completedStageId ? SHARED_STAGE_COMPLETED : endsBatch ? BATCH_DONE : REASONS[reason]}
        {ownWorkLeft && ' You still have unfinished studies in your work list.'}
      </Empty>
      <div class="row centered">
        {endsBatch && hasRole('admin') ? (
          <a class="button primary" href={link('stages', stageId)}>
            Next: See how the pilot went
          </a>
        ) : (
          <NextWorkLink stageId={stageId} finished={['votes', 'forms']} />
        )}
        {reason === 'onlySkipped' ? (
          <button onClick={onSkipped}>Review a skipped study</button>
        ) : (
          <button onClick={onCheck}>Check again</button>
        )}
        {children}
      </div>
    </Card>
  );
}
