// The studies whose extractions wait to be compared and finalised.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { ApproveButton } from '../../components/disputes/approve-button';
import { PartnerNote } from '../../components/members/partner-note';
import { count, titleOf } from '../../rules/format';
import { Badge, Card, Empty, Note, Page, PagedList } from '../../ui/layout';
import { useQueryState } from '../../ui/location';
import { Assignment } from './assignment';
import { FormConsensus } from './form-consensus';

function Tasks({ stage, form }: { stage: Schemas['StageView']; form: string }) {
  const { api, link, hasRole } = useProject();
  const [approval, setApproval] = useState<Schemas['ApprovalCounts']>();
  const [{ finalised }] = useQueryState();
  const { capacity, consensus, checking } = useGet('/forms/{form}', { form }).value ?? {};
  const solo = capacity?.target === 1;
  const empty = (
    <>
      No extractions are waiting to be {checking ? 'checked' : 'compared'}.
      {(finalised || Boolean(approval?.approved)) && (
        <a class="button primary to-results" href={link('analyses')}>
          See the results
        </a>
      )}
    </>
  );
  return (
    <Card
      title={stage.name}
      actions={
        capacity &&
        !checking &&
        (hasRole('admin') || consensus) && <ApproveButton form={form} isSolo={solo} onApproved={setApproval} />
      }
    >
      {hasRole('admin') && (!solo || checking) && <FormConsensus form={form} />}
      {approval && (
        <Note tone="good">
          Finalised {count(approval.approved, 'study', 'studies')}; {approval.differing} with differences,{' '}
          {approval.skipped} skipped.
          {approval.skipped > 0 &&
            ' A study is skipped if it is reserved or queried, if too few reviewers have answered, if its events exceed its n, if its final answers were retracted, or if it is in a completed stage.'}
        </Note>
      )}
      <PagedList load={(page) => api.get('/forms/{form}/tasks', { form }, page)} empty={empty}>
        {(task) => (
          <>
            <span class="grow">{titleOf(task)}</span>
            {task.reviewRequested && <Badge tone="warn">Review requested</Badge>}
            {task.needsCheck && <Badge>Finalised, not checked</Badge>}
            <Assignment task={task} />
            <a class="button" href={link('reconcile', stage.id, task.studyId)}>
              {task.needsCheck || (checking && solo) ? 'Check' : 'Compare'}
            </a>
          </>
        )}
      </PagedList>
    </Card>
  );
}

export function ComparisonsPage() {
  const { stages } = useProject();
  return (
    <Page
      title="Comparisons"
      lead="Compare each study’s extractions, and finalise its answers. Only final answers reach the results."
    >
      <PartnerNote />
      {stages.map((stage) => stage.formId && <Tasks key={stage.id} stage={stage} form={stage.formId} />)}
      {!stages.some(({ formId }) => formId) && <Empty>This project has no extraction stage.</Empty>}
    </Page>
  );
}
