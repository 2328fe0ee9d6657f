import { useProject } from '../../api/context';
import type { ProjectApi } from '../../api/project-api';
import { AnswerText } from '../../components/answers/answer-text';
import { readFinalAnswers } from '../../components/answers/final-answer-tree';
import { ErrorNote, Note } from '../../ui/layout';
import { useRead } from '../../api/query';

export async function readAcceptedQueries(api: ProjectApi, form: string, answers: { revision: string }[]) {
  const accepted = await api.all('/forms/{form}/queries', { form }, { queryState: 'accepted' });
  const revisions = new Set(answers.map(({ revision }) => revision));
  return accepted.filter(({ target }) => revisions.has(target.revision));
}

/** The accepted queries on answers that are still final. The comparison itself may show no difference there. */
export function AcceptedQueries({ study, form }: { study: string; form: string }) {
  const { api } = useProject();
  const { value, error } = useRead(['accepted queries', study, form], async () => {
    const final = await readFinalAnswers(api, study, form);
    if (!final) return null;
    return { tree: final.tree, queries: await readAcceptedQueries(api, form, final.answers) };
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
