import { teamSizeOf, type StageTeam } from '../../rules/team-size';
import { useLatestOverview } from '../overview/use-overview';

/** The team size of each stage, by its id. Undefined while it loads. */
export function useTeamSizes(): Map<string, StageTeam | undefined> | undefined {
  const stages = useLatestOverview().value?.review?.stages;
  return (
    stages &&
    new Map(
      stages.map(({ stageId, reviewers, consensus, checking }) => [
        stageId,
        teamSizeOf(reviewers, consensus, checking),
      ]),
    )
  );
}
