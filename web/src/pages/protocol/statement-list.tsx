import type { Schemas } from '@evidenced/client';
import type { Statement as Described } from '../../rules/protocol-outline';
import { Statement } from './statement';
import { useEdits } from './use-edits';
import { useMayEdit } from './use-may-edit';

type Props = { name: string; statements: Described[]; protocol: Schemas['Protocol'] };

export function StatementList({ name, statements, protocol }: Props) {
  const draft = useEdits(name);
  if (!useMayEdit() && !statements.some(({ text }) => text)) return <p class="muted">Not stated.</p>;
  return (
    <dl class="statements wide-labels">
      {statements.map((statement) => (
        <Statement key={statement.label} statement={statement} protocol={protocol} draft={draft} />
      ))}
    </dl>
  );
}
