import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { Field, Form, textOf } from '../../ui/controls';
import { useNavigate } from '../../ui/hooks';
import { Badge, type Tone } from '../../ui/layout';
import { AnswerText } from '../answers/answer-text';
import { readFinalAnswers } from '../answers/final-answer-tree';
import { EntryFrame } from './entry-frame';

const QUERY = '/studies/{study}/forms/{form}/queries/{concern}';
const STATES: Record<Schemas['QueryState'], [string, Tone?]> = {
  open: ['Open', 'warn'],
  accepted: ['Accepted for correction', 'info'],
  rejected: ['The answer stands'],
  addressed: ['The answer was changed', 'good'],
};

type Props = { stage?: Schemas['StageView']; entry: Schemas['DiscussedQuery'] };

export function QueryItem({ stage, entry: { query, formId, own, raisedAt } }: Props) {
  const { api, link, hasRole, archived } = useProject();
  const navigate = useNavigate();
  const ids = { study: query.studyId, form: formId, concern: query.id };
  const final = useRead(['final answer tree', ids.study, ids.form], () => readFinalAnswers(api, ids.study, ids.form));
  const [verdict, setVerdict] = useState<'accept' | 'reject'>();
  const [label, tone] = STATES[query.state];
  const mayAnswer = query.state === 'open' && !archived && hasRole('admin', 'reconciler', 'queryReviewer');
  const comparison = stage && !archived && hasRole('admin', 'reconciler') && link('reconcile', stage.id, ids.study);

  async function resolve(data: FormData) {
    const { generation } = (await api.post(`${QUERY}/claim`, ids, {})).query;
    await api.post(`${QUERY}/resolve`, ids, { generation, accept: verdict === 'accept', reply: textOf(data, 'reply') });
    if (verdict === 'accept' && comparison) navigate(comparison);
  }

  return (
    <EntryFrame
      name="A colleague"
      isOwn={own}
      at={raisedAt}
      action={own ? 'question an answer' : 'questions an answer'}
    >
      {final.value && (
        <div class="queried-answer">
          <AnswerText answer={query.target} tree={final.value.tree} />
        </div>
      )}
      <p class="lines" dir="auto">
        {query.message}
      </p>
      {query.reply && <p class="muted lines">Reply: {query.reply}</p>}
      {!mayAnswer && (
        <div class="row tight">
          <Badge tone={tone}>{label}</Badge>
          {query.state === 'accepted' && comparison && <a href={comparison}>Compare again</a>}
        </div>
      )}
      {mayAnswer && (
        <div class="row tight">
          <button
            type="button"
            class={verdict ? undefined : 'primary'}
            aria-pressed={verdict === 'accept'}
            onClick={() => setVerdict('accept')}
          >
            {comparison ? 'Correct it' : 'It needs correcting'}
          </button>
          <button type="button" aria-pressed={verdict === 'reject'} onClick={() => setVerdict('reject')}>
            The answer stands
          </button>
        </div>
      )}
      {mayAnswer && verdict && (
        <Form submit={verdict === 'accept' ? 'Accept the query' : 'Reject the query'} onSubmit={resolve}>
          <Field label="Your reply">
            <input name="reply" required />
          </Field>
        </Form>
      )}
    </EntryFrame>
  );
}
