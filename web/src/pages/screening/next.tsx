// Getting a study.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { Redirect } from 'wouter-preact';
import { ok } from '../../api/project-api';
import { useProject } from '../../api/context';
import { QueuePage } from './queue-page';
import { useLoad, useNavigate } from '../../ui/hooks';
import { Loaded, Page } from '../../ui/layout';
import { NothingLeft } from './nothing-left';
import { UnfinalisedNote } from './unfinalised-note';
import { useNeedsStartCard } from './use-start-card';

function NextFormPage({ stage }: { stage: Schemas['StageView'] }) {
  const { api, link } = useProject();
  const navigate = useNavigate();
  const [includeSkipped, setIncludeSkipped] = useState(false);
  const next = useLoad(
    async (signal) => {
      const { claim, receipt } = ok(
        await api.client.claims.next({ project: api.project, stage: stage.id }, { includeSkipped, signal }),
      );
      claim?.stop();
      if (claim && !signal.aborted) navigate(link('extract', stage.id, claim.view.studyId), 'replace');
      return receipt;
    },
    [includeSkipped],
  );
  return (
    <Page title={stage.name}>
      {next.value?.reason && <UnfinalisedNote stageId={stage.id} />}
      <Loaded from={next}>
        {(receipt) => (
          <NothingLeft
            stageId={stage.id}
            receipt={receipt}
            onCheck={next.reload}
            onSkipped={() => setIncludeSkipped(true)}
          />
        )}
      </Loaded>
    </Page>
  );
}

export function NextPage({ stage }: { stage: Schemas['StageView'] }) {
  const { link } = useProject();
  const needsStartCard = useNeedsStartCard(stage);
  if (needsStartCard === undefined)
    return (
      <p class="loading" role="status">
        Loading…
      </p>
    );
  if (needsStartCard) return <Redirect to={link('start-screening', stage.id).slice(1)} replace />;
  return stage.profileId ? <QueuePage stage={stage} /> : <NextFormPage stage={stage} />;
}
