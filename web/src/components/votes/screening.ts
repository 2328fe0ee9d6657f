// A study with its criteria and votes.
import type { Schemas } from '@evidenced/client';
import type { ProjectApi } from '../../api/project-api';

export type Screening = {
  record: Schemas['StudyView'];
  profile: Schemas['ProfileView'];
  state: Schemas['ScreeningView'];
};

export async function loadScreening(api: ProjectApi, stage: Schemas['StageView'], study: string): Promise<Screening> {
  const ids = { study, profile: stage.profileId! };
  const [record, profile, state] = await Promise.all([
    api.get('/studies/{study}', ids),
    api.get('/profiles/{profile}', ids),
    api.get('/studies/{study}/profiles/{profile}', ids),
  ]);
  return { record, profile, state };
}
