import type { Schemas } from '@evidenced/client';
import { DeleteButton } from '../../components/stages/delete-button';
import { useProject } from '../../api/context';
import { OrderCard } from './order-card';
import { Card, Note, Page } from '../../ui/layout';
import { Batches } from './batches';
import { OpenStudies } from './open-studies';
import { RenameForm } from '../../ui/rename-form';
import { StageSettings } from './stage-settings';
import { StageTeam } from '../../components/stages/stage-team';

export function StagePage({ stage }: { stage: Schemas['StageView'] }) {
  const { api, link } = useProject();
  const ids = { stage: stage.id };
  // By then the refresh has unmounted this page.
  const leave = () => location.hash === link('stages', stage.id) && location.replace(link('stages'));
  return (
    <Page
      title={stage.name}
      lead={<a href={link('stages')}>All stages</a>}
      actions={<DeleteButton name={stage.name} begin={() => api.delete('/stages/{stage}', ids)} onDeleted={leave} />}
    >
      <Card>
        <RenameForm
          label="Name of the stage"
          name={stage.name}
          onRename={(request) => api.post('/stages/{stage}/name', ids, request)}
        />
      </Card>
      <OrderCard stage={stage} />
      {stage.status === 'Completed' ? (
        <Note>
          <span class="grow">This stage is completed, so its settings cannot change.</span>
          <a href={link('stages')}>Reopen the stage</a>
        </Note>
      ) : (
        <>
          <div class="columns">
            <StageTeam stage={stage} />
            <StageSettings stage={stage} />
          </div>
          <Batches stage={stage.id} />
          <OpenStudies stage={stage.id} />
        </>
      )}
    </Page>
  );
}
