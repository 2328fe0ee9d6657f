// Leads to the reviewer's next study that lacks what was added to the form.
import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import type { ProjectApi } from '../../api/project-api';
import { Button } from '../../ui/controls';
import { useLoad, useNavigate } from '../../ui/hooks';
import { Card, Loaded, Page } from '../../ui/layout';

/** Setting a policy again excuses those who can no longer extract. */
async function excuseLeavers(api: ProjectApi, form: string) {
  const { policies = [] } = await api.get('/forms/{form}', { form });
  for (const { seq, completed, incomplete, overridesEarlier, askAdditions } of policies) {
    if (!askAdditions) continue;
    const { policyGeneration } = await api.get('/forms/{form}', { form });
    const policy = { completed, incomplete, overridesEarlier, askAdditions };
    const request = { publishedVersion: seq, baseGeneration: policyGeneration!, policy };
    await api.succeeded((await api.post('/forms/{form}/policy', { form }, request)).id);
  }
}

export function AdditionsPage({ stage }: { stage: Schemas['StageView'] }) {
  const { api, link, hasRole, archived } = useProject();
  const navigate = useNavigate();
  const form = stage.formId!;
  const page = useLoad(async (signal) => {
    const work = hasRole('reviewer') ? await api.all('/work', {}) : [];
    const next = work.find(({ formId, needsAdditions }) => formId === form && needsAdditions);
    if (next && !signal.aborted) navigate(link('extract', stage.id, next.studyId), 'replace');
    return { next };
  });
  const stopWaiting = () => excuseLeavers(api, form).then(() => navigate(link('overview')));
  return (
    <Page title={stage.name}>
      <Loaded from={page}>
        {({ next }) =>
          !next && (
            <Card title="You have nothing more to add">
              <p>A study is compared again when all its reviewers have answered what is new. Its other results stay.</p>
              <div class="row">
                <a class="button primary" href={link('overview')}>
                  Back to the Overview
                </a>
                {hasRole('admin', 'reconciler') && (
                  <a class="button" href={link('comparisons')}>
                    Open the comparisons
                  </a>
                )}
                {hasRole('admin') && !archived && (
                  <Button
                    confirm="Stop waiting for those who are no longer reviewers?"
                    consequences={['Whoever compares their studies enters what is missing.']}
                    onClick={stopWaiting}
                  >
                    Stop waiting for former reviewers
                  </Button>
                )}
              </div>
            </Card>
          )
        }
      </Loaded>
    </Page>
  );
}
