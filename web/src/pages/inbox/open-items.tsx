// The queries and change requests that wait, each with a link to its study's discussion.
import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import type { ProjectApi } from '../../api/project-api';
import { useRead } from '../../api/query';
import { ChangeRequestItem } from '../../components/discussion/change-request-item';
import { StudyTitle } from '../../components/study/study-link';
import { Card, ErrorNote } from '../../ui/layout';
import { FrozenWork } from './frozen-work';
import { POLL_MS } from './use-inbox';

/** An accepted query still marks its results, until the answer is corrected. */
const WAITING = ['open', 'accepted'] as const;

async function readOpenItems(api: ProjectApi, stages: Schemas['StageView'][]) {
  const forms = [...new Set(stages.flatMap(({ formId }) => formId ?? []))];
  const [queries, requests] = await Promise.all([
    Promise.all(
      WAITING.flatMap((queryState) => forms.map((form) => api.all('/forms/{form}/queries', { form }, { queryState }))),
    ),
    Promise.all(stages.map(({ id }) => api.all('/stages/{stage}/change-requests', { stage: id }))),
  ]);
  return { queries: queries.flat(), requests: requests.flat().filter(({ state }) => state === 'open') };
}

export function OpenItems() {
  const { api, link, stages, hasRole } = useProject();
  const { value, error } = useRead(['open items'], () => readOpenItems(api, stages), { refetchInterval: POLL_MS });
  const completed = hasRole('admin') ? stages.filter(({ status }) => status === 'Completed') : [];
  const requests = value?.requests ?? [];
  const rows = [
    ...(value?.queries ?? []).map(({ id, studyId, state, message }) => ({
      id,
      studyId,
      kind: state === 'open' ? 'Query' : 'To correct',
      text: message,
    })),
    ...requests.flatMap(({ id, studyId, reason }) =>
      studyId ? { id, studyId, kind: 'Change request', text: reason } : [],
    ),
  ];
  // A request to change a stage's settings has no study, and so no discussion.
  const ofStages = requests.filter(({ studyId }) => !studyId);
  return (
    <>
      <ErrorNote error={error} />
      {completed.map((stage) => (
        <FrozenWork key={stage.id} stage={stage} />
      ))}
      {rows.length + ofStages.length > 0 && (
        <Card title="Open queries and change requests">
          <ul class="list">
            {rows.map(({ id, studyId, kind, text }) => (
              <li key={id} class="row">
                <div class="grow">
                  <p class="lines" dir="auto">
                    <span class="muted">{kind}:</span> {text}
                  </p>
                  <small>
                    <StudyTitle study={studyId} />
                  </small>
                </div>
                <a class="button" href={link('studies', studyId)}>
                  Open the discussion
                </a>
              </li>
            ))}
            {ofStages.map((request) => (
              <ChangeRequestItem
                key={request.id}
                stage={stages.find(({ id }) => id === request.stageId)!}
                request={request}
              />
            ))}
          </ul>
        </Card>
      )}
    </>
  );
}
