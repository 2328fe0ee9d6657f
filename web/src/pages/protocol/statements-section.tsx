import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { useProject } from '../../api/context';
import { TextEditor } from '../../components/protocol/text-editor';
import { TextList } from '../../components/protocol/text-list';
import type { TextField } from '../../rules/protocol';
import { Section } from './section';

type Props = {
  id: string;
  title: string;
  fields: TextField[];
  protocol: Schemas['Protocol'];
  children?: ComponentChildren;
};

export function StatementsSection({ id, title, fields, protocol: { version, statements }, children }: Props) {
  const { api } = useProject();
  const isEmpty = !fields.some(({ name }) => name in statements);
  const hasText = fields.some(({ name, kind }) => kind !== 'choice' && name in statements);
  // The daemon keeps these if they are omitted.
  const cleared = Object.fromEntries(
    ['subjectsName', 'proportionName', 'aiUse'].filter((name) => name in statements).map((name) => [name, '']),
  );
  return (
    <Section id={id} title={title}>
      {children}
      <TextEditor
        name={id}
        fields={fields}
        stored={statements}
        editLabel={`${hasText ? 'Edit' : 'Add'} the ${title.toLowerCase()}`}
        onSave={(values) => api.post('/protocol', {}, { baseVersion: version, statements: { ...cleared, ...values } })}
      >
        {isEmpty ? <p class="muted">Not stated.</p> : <TextList fields={fields} values={statements} />}
      </TextEditor>
    </Section>
  );
}
