import type { Schemas } from '@evidenced/client';
import { elementsOf, questionOf, scopeOf } from '../../rules/protocol-outline';
import { Statement } from './statement';
import { useEdits } from './use-edits';
import { useMayEdit } from './use-may-edit';

export function Question({ protocol }: { protocol: Schemas['Protocol'] }) {
  const mayEdit = useMayEdit();
  const shared = { protocol, draft: useEdits('question'), isBinding: protocol.fixed };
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
        <Statement {...shared} statement={question}>
          <p class="lines">{question.text}</p>
        </Statement>
        {!question.text && !mayEdit && <p class="muted">The review question is not stated.</p>}
      </div>
      {(mayEdit || elements.some(({ text }) => text)) && (
        <dl class="statements">
          {elements.map((element) => (
            <Statement key={element.fields[0]!.name} {...shared} statement={element} />
          ))}
        </dl>
      )}
    </>
  );
}
