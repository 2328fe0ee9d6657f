import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { readTeamSize } from '../stages/stage-team';

/** For administrators: the team size of each stage. */
export function useTeamSizes() {
  const { api, stages, hasRole } = useProject();
  return useRead(
    ['team sizes', stages.map(({ id }) => id)],
    () => Promise.all(stages.map((stage) => readTeamSize(api, stage))),
    { enabled: hasRole('admin') },
  );
}
