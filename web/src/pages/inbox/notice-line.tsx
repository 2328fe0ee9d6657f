import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { dateTime } from '../../rules/format';
import { useGet } from '../../api/query';
import { noticeText, operationText } from './notices';
import { ReopenButton } from './reopen-button';
import { StudyLink } from '../../components/study/study-link';

export function NoticeLine({ notice }: { notice: Schemas['NoticeView'] }) {
  const { link, stages, archived, hasRole } = useProject();
  const operation = useGet('/operations/{operation}', { operation: notice.subjectId! }, undefined, {
    enabled: ['operationFinished', 'operationStalled'].includes(notice.kind) && hasRole('admin'),
  });
  const consensus = notice.resolved || notice.consensus?.reopened ? undefined : notice.consensus;
  const stage = stages.find(({ id }) => id === notice.subjectId);
  const screening = useGet(
    '/studies/{study}/profiles/{profile}',
    { study: notice.studyId!, profile: stage?.profileId ?? '' },
    undefined,
    {
      enabled: Boolean(consensus?.decisionId && stage?.profileId),
    },
  );
  const result = consensus && screening.value?.outcome?.finalResult;
  const { sentence, path } = operation.value ? operationText(operation.value) : noticeText(notice, stages, result);
  const mayReopen = stage?.status === 'Active' && !archived && hasRole('admin', 'reconciler');
  return (
    <>
      <div class="grow">
        <p>{notice.read ? sentence : <b>{sentence}</b>}</p>
        {notice.studyId && <StudyLink study={notice.studyId} />} <small>{dateTime(notice.at)}</small>
      </div>
      {path && <a href={link(path)}>Open</a>}
      {consensus && mayReopen && <ReopenButton stage={stage.id} study={notice.studyId!} consensus={consensus} />}
    </>
  );
}
