// The reading tips of the current domain, and the paper's passages with its terms.
import { createContext } from 'preact';
import { useContext, useLayoutEffect, useMemo } from 'preact/hooks';
import { useProject } from '../../../api/context';
import { useTemplates } from '../../../api/templates';
import { mergeQuotes, type Quote } from '../../../rules/quote';
import { guideOf } from '../../../rules/reading-guide';
import { keyOf, placeOf } from '../../../rules/tree';
import type { NodeProps } from '../editor';
import { useTopic } from '../use-form';
import { Passages } from './passages';
import { Tips } from './tips';

/** A domain is `offered` if it is open although the reviewer has not come to it yet. */
export type DomainState = 'closed' | 'offered' | 'visited';
/** A context, because the judgement's radio buttons must not be rendered again when their domain opens. */
export const DomainContext = createContext<DomainState>('closed');

export function ItemGuide({ node, editor: { form } }: NodeProps) {
  const { question, answer } = node;
  const place = placeOf(node);
  const key = keyOf(place);
  useTopic(form, key);
  const state = useContext(DomainContext);
  const catalogue = useTemplates(useProject().api.client).value?.tools;
  const { tips, terms } = useMemo(() => guideOf(question, catalogue ?? []), [question, catalogue]);
  const waiting = form.waitingQuotes.get(key) ?? [];
  function setWaiting(quotes: Quote[]) {
    form.waitingQuotes.set(key, quotes);
    form.notify(key);
  }
  useLayoutEffect(() => {
    if (!answer || waiting.length === 0) return;
    form.waitingQuotes.delete(key);
    form.change(place, answer.value, answer.notes, mergeQuotes([[...(answer.quotes ?? []), ...waiting]]));
  });
  const setQuotes = (quotes: Quote[]) =>
    answer ? form.change(place, answer.value, answer.notes, quotes) : setWaiting(quotes);
  const reminder = waiting.length > 0 && (
    <p class="caution" data-unsaved>
      Judge this domain, or its quotes are not saved.
    </p>
  );
  if (state === 'closed' || tips.length + terms.length === 0) return reminder && <div class="guide">{reminder}</div>;
  const tool = [...form.tree.questions.values()].find((each) => each.tool && each.toolId === question.toolId)?.tool;
  return (
    <div class="guide">
      {tips.length > 0 && <Tips tips={tips} tool={tool} />}
      {terms.length > 0 && (
        <Passages
          terms={terms}
          underlines={state === 'visited'}
          quotes={answer ? (answer.quotes ?? []) : waiting}
          onChange={setQuotes}
        />
      )}
      <div role="status">{reminder}</div>
    </div>
  );
}
