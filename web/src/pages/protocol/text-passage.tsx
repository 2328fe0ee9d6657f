import type { ComponentChildren } from 'preact';
import { explainStale } from '../../api/failure';
import { TextInput } from '../../components/protocol/text-input';
import {
  edited,
  isContested,
  lengthProblem,
  REASON,
  storedValue,
  typedIn,
  withEdit,
  without,
  type TextField,
  type Values,
} from '../../rules/protocol';
import { Button } from '../../ui/controls';
import { Note } from '../../ui/layout';
import { Passage, type PassageProps } from './passage';
import { PassageForm } from './passage-form';
import type { Draft } from './use-edits';
import { useMayEdit } from './use-may-edit';

type Props = Pick<PassageProps, 'action' | 'absent' | 'children'> & {
  /** The passage is open while this has one of its fields. */
  draft: Draft;
  fields: TextField[];
  stored: Values;
  /** A change is an amendment, so the editor asks for its reason. */
  amends?: boolean;
  /** Sends the values with the version that `stored` has. */
  onSave: (values: Values, reason: string) => Promise<unknown>;
  footer?: ComponentChildren;
};

/** Texts that an administrator edits in place. What was typed stays until it is saved or discarded. */
export function TextPassage({ draft: { edits, update }, fields, stored, amends, onSave, footer, ...passage }: Props) {
  const mayEdit = useMayEdit();
  const first = fields[0]!.name;
  const reasonName = `reason for ${first}`;
  const reason = String(edits[reasonName]?.value ?? '');
  const names = [...fields.map(({ name }) => name), reasonName];
  const current = edited(stored, typedIn(edits, fields));
  const shown = fields.filter(({ isAsked }) => isAsked?.(current) ?? true);
  const typed = typedIn(edits, shown);

  const type = (name: string, value: string | boolean) =>
    update((all) => ({ ...all, [name]: withEdit(typed, stored, name, value)[name]! }));
  const settle = (name: string, value: string | boolean) =>
    update((all) => ({ ...all, [name]: { seen: storedValue(stored, name), value } }));
  const close = () => update((all) => without(all, names));

  async function save() {
    const values = edited(stored, typed);
    const contested = shown.find(({ name }) => isContested(typed, stored, name));
    if (contested) throw new Error(`First choose which “${contested.label}” to keep.`);
    const problem = lengthProblem(shown, values) ?? lengthProblem([REASON], { reason });
    if (problem) throw new Error(problem);
    if (reason.trim() && shown.every(({ name }) => storedValue(values, name) === storedValue(stored, name)))
      throw new Error('This is the saved text. The reason for an earlier change goes under Amendments.');
    await onSave(values, reason.trim()).catch(explainStale);
    close();
  }

  const reasonField = (
    <input
      class="grow"
      aria-label="Reason for the amendment"
      placeholder="Give a reason, now or later"
      value={reason}
      onInput={({ currentTarget }) => type(reasonName, currentTarget.value)}
    />
  );
  const editor = mayEdit && names.some((name) => name in edits) && (
    <PassageForm
      isUnsaved={Object.keys(typed).length > 0 || reason !== ''}
      onSave={save}
      onCancel={close}
      footer={amends ? reasonField : footer}
    >
      {shown.map((field) => (
        <div key={field.name} class={fields.length === 1 ? 'stack only-field' : 'stack'}>
          <TextInput
            field={field}
            value={typed[field.name]?.value ?? storedValue(stored, field.name)}
            onChange={(value) => type(field.name, value)}
          />
          {isContested(typed, stored, field.name) && (
            <Note tone="warn">
              <p class="grow lines">Meanwhile, this was saved: {stored[field.name] || '(nothing)'}</p>
              <Button onClick={() => settle(field.name, typed[field.name]!.value)}>Keep mine</Button>
              <Button onClick={() => settle(field.name, storedValue(stored, field.name))}>Take that</Button>
            </Note>
          )}
        </div>
      ))}
      {amends && (
        <p class="warn toned">The protocol is fixed, so the paper lists what differs from it as an amendment.</p>
      )}
    </PassageForm>
  );
  return (
    <Passage
      {...passage}
      editor={editor}
      onEdit={mayEdit ? () => settle(first, storedValue(stored, first)) : undefined}
    />
  );
}
