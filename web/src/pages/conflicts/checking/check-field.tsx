// One answer of the line that is being corrected.
import { useRef } from 'preact/hooks';
import { Input } from '../../../components/answers/inputs';
import { editsFor, readCell, unreportedList } from '../../../components/answers/table/cells';
import type { LiveForm } from '../../../components/answers/use-form';
import { isCopy } from '../../../rules/arm-copies';
import type { Value } from '../../../rules/tree';
import type { Cell, Line } from './lines';

export function CheckField({ form, line, cell: { node, name } }: { form: LiveForm; line: Line; cell: Cell }) {
  const { instance } = line;
  const row = { key: line.id, label: line.label, nodes: instance?.children ?? [], makesNoCopies: true };
  const { value, answer } = readCell(form.tree, row, node);
  // Retyping a value withdraws the answer for a moment, which must not cost its note and quotes.
  const last = useRef(answer);
  if (answer) last.current = answer;

  function change(next: Value | undefined) {
    const quotes = next === undefined || isCopy(last.current) ? undefined : last.current?.quotes;
    form.apply(editsFor(form.tree, row, [{ node, value: next, notes: last.current?.notes ?? null, quotes }]));
  }

  return (
    <div class="check-field" role="group" aria-label={name || line.label}>
      {name && <small>{name}</small>}
      <Input
        question={node.question}
        options={form.tree.options(node.question)}
        value={value}
        invalid={false}
        canBeUnreported={Boolean(unreportedList(row, node.question))}
        onChange={change}
      />
    </div>
  );
}
