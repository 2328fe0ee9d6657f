import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Button, Field } from '../../ui/controls';
import { useAction } from '../../ui/hooks';
import { Badge, ErrorNote, type Tone } from '../../ui/layout';
import { useRead } from '../../api/query';
import { AnswerText } from '../../components/answers/answer-text';
import { readFinalAnswers } from '../../components/answers/final-answer-tree';
import { StudyLink } from '../../components/study/study-link';

const QUERY = '/studies/{study}/forms/{form}/queries/{concern}';
export const QUERY_STATES: Record<Schemas['QueryState'], [string, Tone?]> = {
  open: ['Open', 'warn'],
  accepted: ['Accepted for correction', 'info'],
  rejected: ['The answer stands'],
  addressed: ['The answer was changed', 'good'],
};

type Props = {
  stage: Schemas['StageView'];
  query: Schemas['QueryView'];
  onResolved: (state: Schemas['QueryState']) => void;
};

export function QueryItem({ stage, query, onResolved }: Props) {
  const { api, link, hasRole } = useProject();
  const ids = { study: query.studyId, form: stage.formId!, concern: query.id };
  const final = useRead(['final answer tree', ids.study, ids.form], () => readFinalAnswers(api, ids.study, ids.form));
  const action = useAction();
  const [generation, setGeneration] = useState<number>();
  const [reply, setReply] = useState('');
  const [label, tone] = QUERY_STATES[query.state];

  const claim = async () => setGeneration((await api.post(`${QUERY}/claim`, ids, {})).query.generation);

  async function resolve(claimed: number, accept: boolean) {
    if (!reply.trim()) throw new Error('Write a reply first.');
    onResolved((await api.post(`${QUERY}/resolve`, ids, { generation: claimed, accept, reply })).query.state);
  }

  return (
    <>
      <div class="grow stack tight">
        <StudyLink study={query.studyId} />
        {final.value && <AnswerText answer={query.target} tree={final.value.tree} />}
        <p class="lines">“{query.message}”</p>
        {query.reply && <p class="muted lines">Reply: {query.reply}</p>}
        {generation !== undefined && (
          <div class="row inline" data-guarded>
            <Field label="Your reply">
              <input value={reply} onInput={(event) => setReply(event.currentTarget.value)} />
            </Field>
            <Button action={action} kind="primary" onClick={() => resolve(generation, true)}>
              It needs correcting
            </Button>
            <Button action={action} onClick={() => resolve(generation, false)}>
              The answer stands
            </Button>
          </div>
        )}
        <ErrorNote error={action.error} />
      </div>
      <Badge tone={tone}>{label}</Badge>
      {query.state === 'open' && generation === undefined && hasRole('admin', 'reconciler', 'queryReviewer') && (
        <Button action={action} onClick={claim}>
          Answer
        </Button>
      )}
      {query.state === 'accepted' && hasRole('admin', 'reconciler') && (
        <a class="button" href={link('reconcile', stage.id, query.studyId)}>
          Correct it
        </a>
      )}
    </>
  );
}
