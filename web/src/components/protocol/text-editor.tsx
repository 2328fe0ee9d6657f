import type { ComponentChildren } from 'preact';
import { useProject } from '../../api/context';
import { explainStale } from '../../api/project-api';
import {
  edited,
  isContested,
  lengthProblem,
  storedValue,
  withEdit,
  type Edits,
  type TextField,
  type Values,
} from '../../rules/protocol';
import { Button } from '../../ui/controls';
import { useAction } from '../../ui/hooks';
import { ErrorNote, Note } from '../../ui/layout';
import { useUnsent } from '../../ui/unsent';
import { TextInput } from './text-input';

type Props = {
  /** Names the unsent text within the project. */
  name: string;
  fields: TextField[];
  stored: Values;
  editLabel: string;
  /** Sends the values with the version that `stored` has. */
  onSave: (values: Values) => Promise<unknown>;
  /** Shown while nothing is being edited. */
  children?: ComponentChildren;
  actions?: ComponentChildren;
};

/** Texts that an administrator can edit. What was typed stays until it is saved or cancelled. */
export function TextEditor({ name, fields, stored, editLabel, onSave, children, actions }: Props) {
  const { archived, hasRole } = useProject();
  const [edits, setEdits] = useUnsent<Edits>(`protocol ${name}`);
  const action = useAction();
  if (archived || !hasRole('admin')) return <>{children}</>;
  if (!edits)
    return (
      <>
        {children}
        <div class="row">
          <Button onClick={() => setEdits({})}>{editLabel}</Button>
          {actions}
        </div>
      </>
    );

  const settle = (field: string, value: string | boolean) =>
    setEdits({ ...edits, [field]: { seen: storedValue(stored, field), value } });

  async function save(typed: Edits) {
    const values = edited(stored, typed);
    const contested = fields.find((field) => isContested(typed, stored, field.name));
    const problem = contested ? `First choose which “${contested.label}” to keep.` : lengthProblem(fields, values);
    if (problem) throw new Error(problem);
    await onSave(values).catch(explainStale);
    setEdits(undefined);
  }

  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        void action.run(() => save(edits));
      }}
    >
      <fieldset class="stack" disabled={action.busy}>
        {fields.map((field) => (
          <div key={field.name} class="stack">
            <TextInput
              field={field}
              value={edits[field.name]?.value ?? storedValue(stored, field.name)}
              onChange={(value) => setEdits(withEdit(edits, stored, field.name, value))}
            />
            {isContested(edits, stored, field.name) && (
              <Note tone="warn">
                <p class="grow lines">Meanwhile, this was saved: {stored[field.name] || '(nothing)'}</p>
                <Button onClick={() => settle(field.name, edits[field.name]!.value)}>Keep mine</Button>
                <Button onClick={() => settle(field.name, storedValue(stored, field.name))}>Take that</Button>
              </Note>
            )}
          </div>
        ))}
        <div class="row">
          <button class="primary">Save</button>
          <Button
            confirm={Object.keys(edits).length > 0 ? 'Discard what you typed?' : undefined}
            onClick={() => setEdits(undefined)}
          >
            {Object.keys(edits).length > 0 ? 'Discard' : 'Cancel'}
          </Button>
        </div>
        <ErrorNote error={action.error} />
      </fieldset>
    </form>
  );
}
