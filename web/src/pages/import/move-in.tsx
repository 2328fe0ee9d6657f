// Moving in: choosing the stage that takes the work of another tool.
import type { Schemas } from '@evidenced/client';
import { problemOf, type ProjectApi } from '../../api/project-api';
import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';
import { useNavigate } from '../../ui/hooks';
import { Badge, Card, Page } from '../../ui/layout';
import { takingFrom } from '../../rules/stage-source';

type Stage = Schemas['StageView'];

/**
 * Only a stage that was created as external takes another tool's work. This creates such a copy of `stage`, which
 * replaces it unless it is in use. Both have the same criteria and form, so their work counts together.
 */
async function externalCopy(api: ProjectApi, stage: Stage): Promise<string> {
  const { name, formId, profileId, requiresInclude, sessionTimeoutMinutes, suspendedGraceMinutes } = stage;
  const { id } = await api.post(
    '/stages',
    {},
    {
      name: `${name} (moved in)`,
      source: 'external',
      formId: formId ?? undefined,
      maxUnfinishedStudies: stage.maxUnfinishedStudies || undefined,
      ...takingFrom(requiresInclude),
      ...{ profileId, sessionTimeoutMinutes, suspendedGraceMinutes },
    },
  );
  try {
    await api.succeeded((await api.delete('/stages/{stage}', { stage: stage.id })).id);
    await api.post('/stages/{stage}/name', { stage: id }, { name });
  } catch (error) {
    if (!problemOf(error, 'InUse')) throw error;
  }
  return id;
}

export function MoveInPage() {
  const { api, link, stages } = useProject();
  const navigate = useNavigate();

  async function begin(stage: Stage) {
    const target = link('move-in', await externalCopy(api, stage));
    navigate(target);
  }

  return (
    <Page
      title="Move in from another tool"
      lead="Bring the decisions that you made in Rayyan, Covidence, ASReview, SyRF or a spreadsheet, and carry on here."
    >
      <Card title="Which stage does the work belong to?">
        <p class="muted">
          First <a href={link('team')}>invite everybody</a> whose work you are bringing. Then move in one stage at a
          time, in order.
        </p>
        <ul class="list">
          {stages.map((stage) => (
            <li key={stage.id} class="row">
              <strong class="grow">{stage.name}</strong>
              {stage.source === 'external' ? (
                <a class="button primary" href={link('move-in', stage.id)}>
                  Continue
                </a>
              ) : stage.status === 'Active' ? (
                <Button
                  confirm={`Reviewers should not work in “${stage.name}” until you have finished moving in. Begin?`}
                  onClick={() => begin(stage)}
                >
                  Move in here
                </Button>
              ) : (
                <Badge>{stage.status}</Badge>
              )}
            </li>
          ))}
        </ul>
      </Card>
    </Page>
  );
}
