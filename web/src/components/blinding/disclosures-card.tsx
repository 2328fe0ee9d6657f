import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { AskButton } from './ask-button';
import { useBlinding } from './use-blinding';
import { nameOf, useMembers } from '../members/members';
import { StudyLink } from '../study/study-link';
import { dateTime } from '../../rules/format';
import { Card, PagedList } from '../../ui/layout';

/** Who has asked to see colleagues' work. */
export function DisclosuresCard() {
  const { api, stages, isStrict } = useProject();
  const members = useMembers();
  const mayAsk = useBlinding().isBlinded({});

  function subjectOf({ stageId, studyId }: Schemas['DisclosureView']): string {
    if (!stageId) return 'all work in the review';
    const name = stages.find(({ id }) => id === stageId)?.name;
    return `${studyId ? 'one study' : 'all work'} in ${name ? `“${name}”` : 'a deleted stage'}`;
  }

  return (
    <Card title="Who asked to see colleagues’ work" actions={mayAsk && <AskButton />}>
      {!isStrict && (
        <p class="muted">
          Until the server’s upgrade is activated, administrators and resolvers need not ask, so nothing records what
          they saw.
        </p>
      )}
      <PagedList load={(page) => api.get('/disclosures', {}, page)} empty={isStrict && 'Nobody has asked.'}>
        {(disclosure) => (
          <div class="grow">
            <p>
              <strong>{nameOf(disclosure.memberId, members)}</strong> asked to see {subjectOf(disclosure)}
            </p>
            {disclosure.studyId && <StudyLink study={disclosure.studyId} />} <small>{dateTime(disclosure.at)}</small>
          </div>
        )}
      </PagedList>
    </Card>
  );
}
