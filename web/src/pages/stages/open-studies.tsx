import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';
import { Fold } from '../../ui/fold';
import { titleOf } from '../../rules/format';
import { PagedList } from '../../ui/layout';
import { nameOf, useMembers } from '../../components/members/members';

/** The claims of a stage. */
export function OpenStudies({ stage }: { stage: string }) {
  const { api, link } = useProject();
  const members = useMembers();
  const release = (study: string, reviewerId: string) =>
    api.post('/stages/{stage}/studies/{study}/claim/release', { stage, study }, { reviewerId });
  return (
    <Fold summary="Open right now">
      <PagedList load={(page) => api.get('/stages/{stage}/claims', { stage }, page)} empty="Nobody has a study open.">
        {(study) => (
          <>
            <a class="grow" href={link('studies', study.studyId)}>
              {titleOf(study)}
            </a>
            {[...new Set(study.claims.map(({ reviewerId }) => reviewerId))].map((reviewer) => (
              <Button
                kind="quiet"
                confirm="Offer this study to the other reviewers? What was typed is kept."
                onClick={() => release(study.studyId, reviewer)}
              >
                Release from {nameOf(reviewer, members)}
              </Button>
            ))}
          </>
        )}
      </PagedList>
    </Fold>
  );
}
