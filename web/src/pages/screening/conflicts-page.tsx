// The menu's Conflicts: opens the first one, or says that there is none.
import type { Schemas } from '@evidenced/client';
import { Redirect } from 'wouter-preact';
import { useProject } from '../../api/context';
import type { ProjectApi } from '../../api/project-api';
import { PartnerNote } from '../../components/members/partner-note';
import { useLoad } from '../../ui/hooks';
import { Empty, Loaded, Page } from '../../ui/layout';
import { conflictAfter, readConflicts } from './conflict-list';

/** Prefers one that the user may resolve. */
async function firstConflict(api: ProjectApi, stages: Schemas['StageView'][]): Promise<string[] | null> {
  let forOthers: string[] | null = null;
  const isFrozen = ({ status }: Schemas['StageView']) => Number(status === 'Completed');
  for (const { id, profileId } of [...stages].sort((a, b) => isFrozen(a) - isFrozen(b))) {
    const conflicts = await readConflicts(api, profileId!);
    const study = conflictAfter(conflicts);
    if (study) return [id, study];
    if (conflicts.open[0]) forOthers ??= [id, conflicts.open[0].studyId];
  }
  return forOthers;
}

export function ConflictsPage() {
  const { api, stages, link } = useProject();
  const screenings = stages.filter(({ profileId }) => profileId);
  const first = useLoad(() => firstConflict(api, screenings));
  if (first.value) return <Redirect to={link('adjudicate', ...first.value).slice(1)} replace />;
  return (
    <Page title="Conflicts">
      <Loaded from={first}>
        {() => (
          <>
            <PartnerNote />
            <Empty>No votes are in conflict.</Empty>
          </>
        )}
      </Loaded>
    </Page>
  );
}
