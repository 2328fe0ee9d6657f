import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { count, titleOf } from '../../rules/format';
import { useGet } from '../../api/query';
import { Badge, Card, Empty, Loaded, Note, Page, PagedList } from '../../ui/layout';
import { ProgressBars, ReviewerProgress } from '../../components/stages/progress';

const REFRESH_MS = 30_000;

function StageCard({ stage }: { stage: Schemas['StageView'] }) {
  const { archived, link, hasRole } = useProject();
  const progress = useGet('/stages/{stage}/progress', { stage: stage.id }, undefined, { refetchInterval: REFRESH_MS });
  const own = progress.value?.ownScreening;
  const conflicts = progress.value?.screening?.conflict ?? 0;
  const start = !archived && hasRole('reviewer') && stage.source !== 'external' && (
    <a class={`button ${(own ? own.left : progress.value?.studies) ? 'primary' : ''}`} href={link('next', stage.id)}>
      {stage.profileId ? 'Screen studies' : 'Extract data'}
    </a>
  );
  return (
    <Card
      title={stage.name}
      actions={
        <>
          {conflicts > 0 && <a href={link('conflicts')}>{count(conflicts, 'conflict')} to resolve</a>}
          {Boolean(own?.screened) && <a href={link('votes', stage.id)}>My votes</a>}
          {stage.status === 'Active' ? start : <Badge tone="good">{stage.status}</Badge>}
        </>
      }
    >
      <Loaded from={progress}>
        {(value) =>
          own && stage.source !== 'external' ? (
            <ReviewerProgress progress={value} />
          ) : (
            <ProgressBars progress={value} blinded={hasRole('reviewer')} />
          )
        }
      </Loaded>
    </Card>
  );
}

export function WorkPage() {
  const { api, stages, link, hasRole } = useProject();
  const first = useGet('/studies', {}, { limit: 1 });
  function formLink({ studyId, formId }: Schemas['RequestedReviewView']): string {
    const stage = stages.find((one) => one.formId === formId);
    return stage ? link('extract', stage.id, studyId) : link('studies', studyId);
  }
  return (
    <Page title="Overview" lead="Where the review stands, and what is waiting for you.">
      {hasRole('admin') && first.value?.items.length === 0 && (
        <Note>
          <p>
            To get started, <a href={link('import')}>import your search results</a> and{' '}
            <a href={link('team')}>invite your team</a>.
          </p>
        </Note>
      )}
      {stages.length === 0 && (
        <Card>
          <Empty>This project has no stages yet.</Empty>
        </Card>
      )}
      {stages.map((stage) => (
        <StageCard key={stage.id} stage={stage} />
      ))}
      {hasRole('admin') && !hasRole('reviewer') && (
        <p class="muted">
          To review studies yourself, <a href={link('team')}>add the Reviewer role</a> to your name.
        </p>
      )}
      {hasRole('reviewer') && (
        <Card title="Unfinished forms">
          <PagedList load={(page) => api.get('/work', {}, page)} empty="You have no unfinished forms.">
            {(work) => (
              <>
                <a
                  class="grow"
                  href={work.stageId ? link('extract', work.stageId, work.studyId) : link('studies', work.studyId)}
                >
                  {titleOf(work)}
                </a>
                <Badge tone={work.needsUpdating ? 'warn' : 'info'}>
                  {work.needsUpdating ? 'Needs updating' : work.hasDraft ? 'Draft' : 'Saved'}
                </Badge>
              </>
            )}
          </PagedList>
          <PagedList load={(page) => api.get('/requested-reviews', {}, page)} empty={null}>
            {(request) => (
              <>
                <div class="grow">
                  <a href={formLink(request)}>{titleOf(request)}</a>
                  <p>{request.message}</p>
                </div>
                <Badge tone="warn">Review requested</Badge>
              </>
            )}
          </PagedList>
        </Card>
      )}
    </Page>
  );
}
