// One answer in a table. Its note and quotes are marks here, and are edited in the cell tools.
import { useId, useRef } from 'preact/hooks';
import { isCopy } from '../../../rules/arm-copies';
import { doubtsOf } from '../../../rules/doubts';
import type { Editor } from '../editor';
import { Input } from '../inputs';
import { Messages } from '../messages';
import { keyOf, placeOf, type Value } from '../../../rules/tree';
import { useTopic } from '../use-form';
import { offeredSize } from './arm-size';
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
  const offered = value === undefined ? offeredSize(form.tree, row, node) : undefined;
  const note = answer?.notes;
  const [doubt] = doubtsOf(answer);
  const states = { invalid, filled: form.cursor.wasFilled(key), doubted: doubt, inherited: offered ?? isCopy(answer) };

  function change(next: Value | undefined) {
    last.current =
      form.tree.answerAt(placeOf(node)) ?? (last.current && keyOf(last.current) === key ? last.current : undefined);
    // Typing settles the cell's doubts, and a result's own n does not rest on the arm's quote.
    const old = isCopy(last.current) ? [] : last.current?.quotes;
    const quotes = next === undefined ? undefined : form.cursor.takeQuotes(key, old);
    const entry = { node, value: next, notes: last.current?.notes ?? null, quotes };
    for (const edit of editsFor(form.tree, row, [entry]))
      form.change(edit, edit.value, edit.notes, edit.quotes, edit.marks);
  }

  return (
    <div
      class={['cell', ...Object.entries(states).flatMap(([name, holds]) => (holds ? name : []))].join(' ')}
      role="group"
      aria-label={`${row.label}: ${question.label}`}
      aria-describedby={id}
      data-cell={key}
      data-question={question.id}
      data-measures={question.measures}
      tabIndex={-1}
      {...(!readOnly && handlers)}
    >
      {comparison?.show([node], true)}
      <div
        class="value"
        data-offered={readOnly ? undefined : offered?.value}
        title={states.inherited ? 'The arm’s n' : undefined}
      >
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
        {note && <i class="mark noted" role="img" aria-label={`Note: ${note}`} title={note} />}
        {doubt && (
          <i class="flag" role="img" aria-label={`To check: ${doubt}`} title={doubt}>
            ?
          </i>
        )}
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
