import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { readTeamSize } from '../stages/stage-team';

/** For administrators: is some stage reviewed by two people who settle their own differences? */
export function useIsPair() {
  const { api, stages, hasRole } = useProject();
  return useRead(
    ['is pair', stages.map(({ id }) => id)],
    async () => (await Promise.all(stages.map((stage) => readTeamSize(api, stage)))).includes('pair'),
    { enabled: hasRole('admin') },
  );
}
