// The state of a study's final answers, and the ways to correct them.
import type { Schemas } from '@evidenced/client';
import { nullIfMissing } from '../../api/project-api';
import { useProject } from '../../api/context';
import { Field, Form, textOf } from '../../ui/controls';
import { ErrorNote, Note } from '../../ui/layout';
import { useGet, useRead } from '../../api/query';

const STATES: Record<Schemas['GoldState'] | 'withdrawn', string> = {
  current: 'The final answers are up to date.',
  outdated: 'An extraction or the form has changed, so a comparison is due. The results use these final answers.',
  withdrawn: 'Every extraction behind these final answers was withdrawn, so no result or export uses them.',
  queried: 'A query disputes the final answers. The results use them until they are replaced.',
};

type Props = { stage: string; study: string; form: string; isInStage: boolean };

export function FinalAnswers({ stage, study, form, isInStage }: Props) {
  const { api, link } = useProject();
  const read = useRead(['gold', study, form], () =>
    api.get('/studies/{study}/forms/{form}/gold', { study, form }).catch(nullIfMissing),
  );
  const progress = useGet('/studies/{study}', { study }).value?.forms.find(({ formId }) => formId === form);
  if (!read.value) return <ErrorNote error={read.error} />;
  const baseGold = read.value.goldId;
  const state = read.value.withdrawn ? 'withdrawn' : (read.value.state ?? 'current');

  async function retract(data: FormData) {
    const reason = textOf(data, 'reason');
    await api.post('/studies/{study}/forms/{form}/gold/retract', { study, form }, { baseGold, reason });
  }

  return (
    <>
      {isInStage ? (
        <Note tone={state === 'current' ? 'good' : 'warn'}>
          <span class="grow">{STATES[state]}</span>
          {progress?.ready === false && state !== 'current' ? (
            <span>
              Too few forms are completed to compare again. Have a reviewer complete one, or retract these answers.
            </span>
          ) : (
            <a href={link('reconcile', stage, study)}>Compare again</a>
          )}
        </Note>
      ) : (
        <Note tone="warn">The exports leave these answers out, because the study is not in this stage now.</Note>
      )}
      <details>
        <summary>Retract the final answers</summary>
        <Form inline submit="Retract" onSubmit={retract}>
          <Field
            label="Reason"
            hint="The study leaves the plots and the exports until somebody finalises its answers again."
          >
            <input name="reason" required maxLength={2000} />
          </Field>
        </Form>
      </details>
    </>
  );
}
