// The team size of a stage. It is stored with the stage's criteria or form.
import type { Schemas } from '@evidenced/client';
import type { ProjectApi } from '../../api/project-api';
import { agreementOf, TEAM_SIZES, teamSizeOf, votesOf, type TeamSize } from '../../rules/team-size';
import { listedIfCutOff } from '../../api/unfinished';

const RESIZING = { label: 'Change the team size', advice: 'Check the size, and choose it again if necessary.' };

type Stage = Schemas['StageView'];

export async function readTeamSize(api: ProjectApi, { profileId, formId }: Stage): Promise<TeamSize | null> {
  if (profileId) {
    const agreement = (await api.get('/profiles/{profile}', { profile: profileId })).definition?.agreement;
    return (agreement && teamSizeOf(votesOf(agreement), agreement.consensus)) ?? null;
  }
  const form = formId ? await api.get('/forms/{form}', { form: formId }) : undefined;
  return teamSizeOf(form?.capacity.target, form?.consensus) ?? null;
}

const withoutTeamSize = (definition: Schemas['ProfileDefinition']) =>
  JSON.stringify({
    ...definition,
    agreement: { ...definition.agreement, mode: undefined, reviewers: undefined, consensus: undefined },
  });

async function resizeScreening(api: ProjectApi, profile: string, size: TeamSize) {
  const { definition, draft, version } = await api.get('/profiles/{profile}', { profile });
  // An interrupted change of the size leaves a draft too.
  if (!definition || (draft && withoutTeamSize(draft) !== withoutTeamSize(definition)))
    throw new Error('The criteria have unpublished changes. Save them in the protocol first.');
  const agreement = { ...definition.agreement, reviewers: undefined, ...agreementOf(size) };
  const edit = { baseVersion: version, definition: { ...definition, agreement } };
  const edited = await api.post('/profiles/{profile}/draft', { profile }, edit);
  const { operationId } = await api.post(
    '/profiles/{profile}/publications',
    { profile },
    { baseVersion: edited.version },
  );
  if (operationId) await api.succeeded(operationId);
}

export async function setCapacity(api: ProjectApi, stage: string, capacity: Schemas['Capacity']) {
  const { settingsVersion } = await api.get('/stages/{stage}', { stage });
  const settings = { baseVersion: settingsVersion, capacity, force: true };
  await api.succeeded((await api.post('/stages/{stage}/settings', { stage }, settings)).id);
}

async function resizeExtraction(api: ProjectApi, stage: Stage, form: string, size: TeamSize) {
  const { reviewers, consensus } = TEAM_SIZES[size];
  await api.post('/forms/{form}/consensus', { form }, { consensus });
  const { importedSuffices } = (await api.get('/forms/{form}', { form })).capacity;
  await setCapacity(api, stage.id, { target: reviewers, importedSuffices });
}

export async function resizeTeam(api: ProjectApi, stage: Stage, size: TeamSize) {
  if (stage.profileId) await resizeScreening(api, stage.profileId, size);
  if (stage.formId) await resizeExtraction(api, stage, stage.formId, size);
}

/** Lets the two reviewers of each stage that expects a third person settle their own differences. */
export const allowConsensus = (api: ProjectApi, stages: Stage[]) =>
  listedIfCutOff(RESIZING, async () => {
    for (const stage of stages) {
      // Read in turn, because stages can share their criteria or form.
      if ((await readTeamSize(api, stage)) !== 'team') continue;
      if (stage.formId) await api.post('/forms/{form}/consensus', { form: stage.formId }, { consensus: true });
      if (stage.profileId) await resizeScreening(api, stage.profileId, 'pair');
    }
  });
