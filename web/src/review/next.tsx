// Getting a study, and holding its claim while a page shows it.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { ok, type ProjectApi } from '../api';
import { useProject } from '../context';
import { onAbort, useLoad } from '../ui/hooks';
import { Card, Empty, Loaded, Page } from '../ui/layout';
import { LastVote } from './last-vote';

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

const SHARED_STAGE_COMPLETED =
  'The remaining studies also belong to a completed stage. Ask an administrator to reopen it.';

/** Claims the study until `signal` aborts. Call the result once a vote, Save or skip has ended the claim. */
export async function holdClaim(
  api: ProjectApi,
  stage: string,
  study: string,
  signal: AbortSignal,
): Promise<() => void> {
  let { claim } = ok(await api.client.claims.open({ project: api.project, stage, study }, { signal }));
  onAbort(signal, () => claim?.leave(true));
  return () => {
    claim?.stop();
    claim = null;
  };
}

export function NextPage({ stage }: { stage: Schemas['StageView'] }) {
  const { api, link } = useProject();
  const [includeSkipped, setIncludeSkipped] = useState(false);
  const next = useLoad(
    async (signal) => {
      const { claim, receipt } = ok(
        await api.client.claims.next({ project: api.project, stage: stage.id }, { includeSkipped, signal }),
      );
      claim?.stop();
      if (claim && !signal.aborted)
        location.replace(link(claim.view.kind === 'formSlot' ? 'extract' : 'screen', stage.id, claim.view.studyId));
      return receipt;
    },
    [includeSkipped],
  );
  return (
    <Page title={stage.name} lead={<LastVote stage={stage.id} />}>
      <Loaded from={next}>
        {({ reason, ownWorkLeft, completedStageId }) =>
          reason && (
            <Card>
              <Empty>
                <strong>Nothing to review right now</strong>
                {completedStageId ? SHARED_STAGE_COMPLETED : REASONS[reason]}
                {ownWorkLeft && ' You still have unfinished studies in your work list.'}
              </Empty>
              <div class="row centered">
                <a class="button primary" href={link()}>
                  Back to my work
                </a>
                {reason === 'onlySkipped' ? (
                  <button onClick={() => setIncludeSkipped(true)}>Review a skipped study</button>
                ) : (
                  <button onClick={next.reload}>Check again</button>
                )}
              </div>
            </Card>
          )
        }
      </Loaded>
    </Page>
  );
}
