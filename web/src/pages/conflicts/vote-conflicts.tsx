// The studies of one stage whose votes conflict.
import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { MergedOutcomes } from './merged-outcomes';
import { maySettle } from './next-conflict';
import { titleOf } from '../../rules/format';
import { Card, PagedList } from '../../ui/layout';
import { useGet } from '../../api/query';

export function VoteConflicts({ stage, profile }: { stage: Schemas['StageView']; profile: string }) {
  const { api, link } = useProject();
  const { value } = useGet('/profiles/{profile}', { profile });
  return (
    <Card title={stage.name}>
      <PagedList
        load={(page) => api.get('/profiles/{profile}/conflicts', { profile }, page)}
        empty="No votes are in conflict."
      >
        {(conflict) => (
          <>
            <div class="grow">
              {titleOf(conflict)}
              <MergedOutcomes study={conflict.studyId} profile={profile} />
            </div>
            {conflict.own && (
              <a class="button" href={link('screen', stage.id, conflict.studyId)}>
                Revisit my vote
              </a>
            )}
            {maySettle(conflict, value) && (
              <a class="button" href={link('adjudicate', stage.id, conflict.studyId)}>
                {conflict.own ? 'Record our consensus' : 'Resolve'}
              </a>
            )}
          </>
        )}
      </PagedList>
    </Card>
  );
}
