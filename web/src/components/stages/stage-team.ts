// The team size of a stage. It is stored with the stage's criteria or form.
import type { Schemas } from '@evidenced/client';
import type { ProjectApi } from '../../api/project-api';
import { isUpgradePending } from '../../api/upgrade';
import { STAGE_TEAMS, teamSizeOf, votesOf, type StageTeam } from '../../rules/team-size';

type Stage = Schemas['StageView'];

export async function readTeamSize(api: ProjectApi, { profileId, formId }: Stage): Promise<StageTeam | null> {
  if (profileId) {
    const agreement = (await api.get('/profiles/{profile}', { profile: profileId })).definition?.agreement;
    return (agreement && teamSizeOf(votesOf(agreement), agreement.consensus)) ?? null;
  }
  const form = formId ? await api.get('/forms/{form}', { form: formId }) : undefined;
  return teamSizeOf(form?.capacity.target, form?.consensus, form?.checking) ?? null;
}

export async function setCapacity(api: ProjectApi, stage: string, capacity: Schemas['Capacity']) {
  const { settingsVersion } = await api.get('/stages/{stage}', { stage });
  const settings = { baseVersion: settingsVersion, capacity, force: true };
  await api.succeeded((await api.post('/stages/{stage}/settings', { stage }, settings)).id);
}

/** Checking is turned on or off only if `size` or the earlier size, `from`, is the one with checks. */
export async function resizeTeam(api: ProjectApi, stages: string[], size: StageTeam, from?: StageTeam | null) {
  const { reviewers, consensus } = STAGE_TEAMS[size];
  const checks = [size, from].includes('checked') && { checking: size === 'checked' };
  await api.succeeded((await api.post('/team-size', {}, { stages, reviewers, consensus, ...checks })).id);
}

/** Lets the two reviewers of these stages settle their own differences. */
export async function allowConsensus(api: ProjectApi, stages: string[]) {
  const together = isUpgradePending() ? stages.map((stage) => [stage]) : [stages];
  for (const some of together) await resizeTeam(api, some, 'pair');
}
