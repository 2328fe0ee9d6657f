import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { TextEditor } from '../../components/protocol/text-editor';
import { TextList } from '../../components/protocol/text-list';
import type { TextField } from '../../rules/protocol';
import { Section } from './section';

type Props = { id: string; title: string; fields: TextField[]; protocol: Schemas['Protocol'] };

export function StatementsSection({ id, title, fields, protocol: { version, statements } }: Props) {
  const { api } = useProject();
  const isEmpty = !fields.some(({ name }) => name in statements);
  return (
    <Section id={id} title={title}>
      <TextEditor
        name={id}
        fields={fields}
        stored={statements}
        editLabel={`${isEmpty ? 'Add' : 'Edit'} the ${title.toLowerCase()}`}
        onSave={(values) => api.post('/protocol', {}, { baseVersion: version, statements: values })}
      >
        {isEmpty ? <p class="muted">Not stated.</p> : <TextList fields={fields} values={statements} />}
      </TextEditor>
    </Section>
  );
}
