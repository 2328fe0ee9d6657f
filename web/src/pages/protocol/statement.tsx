import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { useProject } from '../../api/context';
import type { Values } from '../../rules/protocol';
import type { Statement as Described } from '../../rules/protocol-outline';
import { TextPassage } from './text-passage';
import type { Draft } from './use-edits';
import { useMayEdit } from './use-may-edit';

type Props = {
  statement: Described;
  protocol: Schemas['Protocol'];
  draft: Draft;
  /** A change of what was stated is an amendment. */
  isBinding?: boolean;
  /** Otherwise the text stands beside its label, in a `dl`. */
  children?: ComponentChildren;
};

/** An omitted statement is refused, so those without a value are sent blank. The scope cannot be cleared. */
function clearedStatements({ kind, subjects, ...rest }: Schemas['ProtocolStatements']) {
  const blanks = Object.entries(rest).map(([name, value]) => [name, typeof value === 'string' ? '' : false] as const);
  return { kind, subjects, ...Object.fromEntries(blanks) };
}

/** One of the protocol's statements, or a few that belong together. */
export function Statement({ statement, protocol, draft, isBinding, children }: Props) {
  const { api } = useProject();
  const mayEdit = useMayEdit();
  const { label, noun, fields, text, gap } = statement;
  const { version, statements } = protocol;

  async function save(values: Values, reason: string) {
    const request = { baseVersion: version, statements: { ...clearedStatements(statements), ...values } };
    const { stamp } = await api.post('/protocol', {}, request);
    if (!reason) return;
    // Undoing an unexplained change leaves no amendment, and this reason must not explain an earlier one.
    const made = (await api.get('/protocol', {})).amendments.find((amendment) => amendment.stamp === stamp);
    if (made)
      await api.post('/protocol/reasons', {}, { amendmentId: made.id, baseVersion: made.reasonVersion, reason });
  }

  const passage = (
    <TextPassage
      draft={draft}
      fields={fields}
      stored={statements}
      action={text ? `Edit ${noun}` : (gap ?? `Add ${noun}`)}
      absent={text ? undefined : gap ? 'gap' : 'optional'}
      amends={isBinding && Boolean(text)}
      onSave={save}
    >
      {children ?? (
        <p class="lines">
          {text} {gap && mayEdit && <span class="gap">{gap}</span>}
        </p>
      )}
    </TextPassage>
  );
  if (children) return passage;
  if (!text && !mayEdit) return null;
  return (
    <div>
      <dt>{label}</dt>
      <dd>{passage}</dd>
    </div>
  );
}
