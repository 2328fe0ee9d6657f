// Getting a study, and holding its claim while a page shows it.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { ok, type ProjectApi } from '../api';
import { useProject } from '../context';
import { QueuePage } from '../screening/queue-page';
import { onAbort, useLoad, useNavigate } from '../ui/hooks';
import { Loaded, Page } from '../ui/layout';
import { NothingLeft } from './nothing-left';

/** Claims the study until `signal` aborts. Call the result once a vote, Save or skip has ended the claim. */
export async function holdClaim(
  api: ProjectApi,
  stage: string,
  study: string,
  signal: AbortSignal,
  onClaimed?: (view: Schemas['ClaimView']) => void,
): Promise<() => void> {
  let { claim } = ok(await api.client.claims.open({ project: api.project, stage, study }, { signal }));
  if (claim) onClaimed?.(claim.view);
  onAbort(signal, () => claim?.leave(true));
  return () => {
    claim?.stop();
    claim = null;
  };
}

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
      <Loaded from={next}>
        {(receipt) => <NothingLeft receipt={receipt} onCheck={next.reload} onSkipped={() => setIncludeSkipped(true)} />}
      </Loaded>
    </Page>
  );
}

export const NextPage = ({ stage }: { stage: Schemas['StageView'] }) =>
  stage.profileId ? <QueuePage stage={stage} /> : <NextFormPage stage={stage} />;
