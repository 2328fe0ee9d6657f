// One answer in a table. Its note and quotes are marks here, and are edited in the cell tools.
import { useId, useRef } from 'preact/hooks';
import type { Editor } from '../editor';
import { Input } from '../inputs';
import { Messages } from '../messages';
import { keyOf, placeOf, type Value } from '../../../rules/tree';
import { useTopic } from '../use-form';
import { editsFor, readCell, unreportedList } from './cells';
import type { CellPosition } from './cursor';
import { useCell } from './use-cell';

export function Cell({ editor, ...position }: CellPosition & { editor: Editor }) {
  const { form, comparison, readOnly } = editor;
  const { row, node } = position;
  const { question } = node;
  const id = useId();
  const key = keyOf(placeOf(node));
  const list = unreportedList(row, question);
  useTopic(form, key);
  useTopic(form, list && keyOf(placeOf(list)));
  useTopic(form, question.target);
  const handlers = useCell(form, position);
  const { value, answer } = readCell(form.tree, row, node);
  const invalid = editor.errorsAt(key).length > 0;
  // Retyping a value withdraws the answer for a moment, which must not cost its note and quotes.
  const last = useRef(node.answer);

  function change(next: Value | undefined) {
    last.current = node.answer ?? (last.current && keyOf(last.current) === key ? last.current : undefined);
    const quotes = next === undefined ? undefined : form.cursor.takeQuotes(key, last.current?.quotes);
    const entry = { node, value: next, notes: last.current?.notes ?? null, quotes };
    for (const edit of editsFor(form.tree, row, [entry])) form.change(edit, edit.value, edit.notes, edit.quotes);
  }

  return (
    <div
      class={`cell ${invalid ? 'invalid' : ''} ${form.cursor.wasFilled(key) ? 'filled' : ''}`}
      role="group"
      aria-label={`${row.label}: ${question.label}`}
      aria-describedby={id}
      data-cell={key}
      data-question={question.id}
      tabIndex={-1}
      {...(!readOnly && handlers)}
    >
      {comparison?.show([node], true)}
      <div class="value">
        {readOnly ? (
          <span>{node.answer ? form.tree.describe(node.answer) : String(value ?? '')}</span>
        ) : (
          <Input
            question={question}
            options={form.tree.options(question)}
            value={value}
            invalid={invalid}
            compact
            canBeUnreported={Boolean(list)}
            onChange={change}
          />
        )}
        {answer?.notes && <i class="mark noted" role="img" aria-label={`Note: ${answer.notes}`} title={answer.notes} />}
        {answer?.quotes?.[0] && (
          <i
            class="mark quoted"
            role="img"
            aria-label="Has a quote"
            title={`Page ${answer.quotes[0].page}: ${answer.quotes[0].text}`}
          />
        )}
      </div>
      <div id={id}>
        <Messages nodes={[node]} editor={editor} />
      </div>
    </div>
  );
}
