import { nullIfMissing, type ProjectApi } from '../../api/project-api';
import { useProject } from '../../api/context';
import { AnswerText } from '../../components/answers/answer-text';
import { readFinalAnswers } from '../../components/answers/final-answer-tree';
import { FinalForm } from '../../components/answers/final-form';
import { FinalAnswers } from '../../components/answers/final-answers';
import { Badge, Card, ErrorNote } from '../../ui/layout';
import { useRead } from '../../api/query';
import type { Stage, Study } from '../../components/study/filters';
import { isIn, positionIn } from '../../components/study/status';
import { QuotedAnswers } from './quoted-answers';

async function readAnswers(api: ProjectApi, study: string, form: string) {
  const final = await readFinalAnswers(api, study, form);
  const hasQueries = final?.answers.some(({ queried }) => queried);
  const queries = hasQueries ? await api.all('/forms/{form}/queries', { form }).catch(nullIfMissing) : [];
  return final && { ...final, queries: queries?.filter((query) => query.studyId === study && query.state === 'open') };
}

/** The final answers of the stage's form with their open queries, for those who may read them. */
export function AnswersCard({ stage, study }: { stage: Stage; study: Study }) {
  const { api, link, hasRole } = useProject();
  const form = stage.formId!;
  const gold = useRead(
    ['gold', study.id, form],
    () => api.get('/studies/{study}/forms/{form}/gold', { study: study.id, form }).catch(nullIfMissing),
    { enabled: !study.removed && !!positionIn(study, stage)?.hasGold },
  );
  const goldId = gold.value?.goldId;
  const { value, error } = useRead(['answers and queries', goldId], () => readAnswers(api, study.id, form), {
    enabled: !!goldId,
  });
  if (!goldId || !value) return <ErrorNote error={gold.error ?? error} />;
  return (
    <Card
      title={`Final answers: ${stage.name}`}
      actions={<a href={link('queries', stage.id, study.id)}>Raise a query</a>}
    >
      {hasRole('admin', 'reconciler') && (
        <FinalAnswers stage={stage.id} study={study.id} form={form} isInStage={isIn(study, stage)} />
      )}
      <FinalForm tree={value.tree} />
      <QuotedAnswers tree={value.tree} />
      <ul class="list">
        {value.answers
          .filter((answer) => answer.queried || !value.tree.asks(answer))
          .map((answer) => (
            <li class="stack tight">
              <div class="row">
                <div class="grow">
                  <AnswerText answer={answer} tree={value.tree} />
                </div>
                {answer.queried && <Badge tone="warn">Queried</Badge>}
              </div>
              {value.queries
                ?.filter(({ target }) => target.revision === answer.revision)
                .map(({ message }) => (
                  <small>
                    <a href={link('studies', study.id)}>Query:</a> {message}
                  </small>
                ))}
            </li>
          ))}
      </ul>
    </Card>
  );
}
