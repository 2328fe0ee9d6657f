import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { dateTime } from '../../rules/format';
import { useGet } from '../../api/query';
import { noticeText, operationText } from './notices';
import { StudyLink } from '../../components/study/study-link';

export function NoticeLine({ notice }: { notice: Schemas['NoticeView'] }) {
  const { link, stages, hasRole } = useProject();
  const operation = useGet('/operations/{operation}', { operation: notice.subjectId! }, undefined, {
    enabled: ['operationFinished', 'operationStalled'].includes(notice.kind) && hasRole('admin'),
  });
  const { sentence, path } = operation.value ? operationText(operation.value) : noticeText(notice, stages);
  return (
    <>
      <div class="grow">
        <p>{notice.read ? sentence : <b>{sentence}</b>}</p>
        {notice.studyId && <StudyLink study={notice.studyId} />} <small>{dateTime(notice.at)}</small>
      </div>
      {path && <a href={link(path)}>Open</a>}
    </>
  );
}
