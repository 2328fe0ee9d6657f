import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Button, Field, Form, textOf } from '../../ui/controls';
import { useNavigate } from '../../ui/hooks';
import { Badge, Card, Empty, Loaded, Page } from '../../ui/layout';
import { useRead } from '../../api/query';
import { AnswerText } from '../../components/answers/answer-text';
import { readFinalAnswers } from '../../components/answers/final-answer-tree';
import { StudyLink } from '../../components/study/study-link';

export function RaiseQueryPage({ stage, study }: { stage: Schemas['StageView']; study: string }) {
  const { api, link } = useProject();
  const navigate = useNavigate();
  const form = stage.formId!;
  const final = useRead(['final answer tree', study, form], () => readFinalAnswers(api, study, form));
  const [chosen, setChosen] = useState<string>();

  async function raise(revision: string, data: FormData) {
    const query = { revision, message: textOf(data, 'message') };
    await api.post('/studies/{study}/forms/{form}/queries', { study, form }, query);
    navigate(link('studies', study));
  }

  return (
    <Page title="Query a final answer" lead={<StudyLink study={study} />}>
      <Card title={stage.name}>
        <p class="muted">
          The results keep using a queried answer. Plots mark it as disputed until the query is settled.
        </p>
        <Loaded from={final}>
          {(value) =>
            !value?.answers.length ? (
              <Empty>This study has no final answers yet.</Empty>
            ) : (
              <ul class="list">
                {value.answers.map((answer) => (
                  <li class="stack tight">
                    <div class="row">
                      <div class="grow">
                        <AnswerText answer={answer} tree={value.tree} />
                      </div>
                      {answer.queried && <Badge tone="warn">Queried</Badge>}
                      <Button kind="quiet" onClick={() => setChosen(answer.revision)}>
                        Query
                      </Button>
                    </div>
                    {chosen === answer.revision && (
                      <Form inline submit="Send the query" onSubmit={(data) => raise(answer.revision, data)}>
                        <Field label="What seems wrong?">
                          <input name="message" required />
                        </Field>
                      </Form>
                    )}
                  </li>
                ))}
              </ul>
            )
          }
        </Loaded>
      </Card>
    </Page>
  );
}
