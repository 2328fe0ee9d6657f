import { useProject } from '../../api/context';
import type { ProjectApi } from '../../api/project-api';
import { AnswerText } from '../../components/answers/answer-text';
import { readFinalAnswers } from '../../components/answers/final-answer-tree';
import { ErrorNote, Note } from '../../ui/layout';
import { useRead } from '../../api/query';

const readAccepted = (api: ProjectApi, form: string) =>
  api.all('/forms/{form}/queries', { form }, { queryState: 'accepted' });

/** A study's final answers, with the accepted queries on them. Null if it has none. */
export async function readQueriedAnswers(api: ProjectApi, study: string, form: string) {
  const [final, accepted] = await Promise.all([readFinalAnswers(api, study, form), readAccepted(api, form)]);
  const revisions = new Set(final?.answers.map(({ revision }) => revision));
  return final && { ...final, queries: accepted.filter(({ target }) => revisions.has(target.revision)) };
}

/** The accepted queries on answers that are still final. The comparison itself may show no difference there. */
export function AcceptedQueries({ study, form }: { study: string; form: string }) {
  const { api } = useProject();
  const { value, error } = useRead(['accepted queries', study, form], async () => {
    const isQueried = (await readAccepted(api, form)).some(({ studyId }) => studyId === study);
    return isQueried ? readQueriedAnswers(api, study, form) : null;
  });
  return (
    <>
      <ErrorNote error={error} />
      {value?.queries.map(({ id, target, message, reply }) => (
        <Note key={id} tone="warn">
          <div>
            <strong>A query asks to correct this answer</strong>
            <AnswerText answer={target} tree={value.tree} />
            <p class="lines">“{message}”</p>
            {reply && <p class="lines">Reply: {reply}</p>}
          </div>
        </Note>
      ))}
    </>
  );
}
