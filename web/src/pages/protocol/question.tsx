import type { Schemas } from '@evidenced/client';
import { useLatestOverview } from '../../components/overview/use-overview';
import { elementsOf, questionOf, scopeOf } from '../../rules/protocol-outline';
import { hasWork } from '../../rules/stage-setup';
import { Statement } from './statement';
import { useEdits } from './use-edits';
import { useMayEdit } from './use-may-edit';

export function Question({ protocol }: { protocol: Schemas['Protocol'] }) {
  const mayEdit = useMayEdit();
  const { steps = [], review } = useLatestOverview().value ?? {};
  const isBinding = review?.stages.some(hasWork) && !steps.some(({ asImported }) => asImported);
  const shared = { protocol, draft: useEdits('question') };
  const scope = scopeOf(protocol.statements);
  const question = questionOf(protocol.statements);
  const elements = elementsOf(protocol.statements);
  return (
    <>
      <Statement {...shared} statement={scope}>
        <p class="eyebrow">
          {scope.text}
          {mayEdit && <> · {scope.gap ? <span class="gap">{scope.gap}</span> : 'Click any text to change it'}</>}
        </p>
      </Statement>
      <div class="review-question">
        <Statement {...shared} statement={question} isBinding={isBinding}>
          <p class="lines">{question.text}</p>
        </Statement>
        {!question.text && !mayEdit && <p class="muted">The review question is not stated.</p>}
      </div>
      {(mayEdit || elements.some(({ text }) => text)) && (
        <dl class="statements">
          {elements.map((element) => (
            <Statement key={element.fields[0]!.name} {...shared} statement={element} isBinding={isBinding} />
          ))}
        </dl>
      )}
    </>
  );
}
