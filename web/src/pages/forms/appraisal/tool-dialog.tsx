// Adds an appraisal tool to the draft, or edits one of its tools.
import { useState } from 'preact/hooks';
import type { ShippedTool } from '../../../rules/appraisal';
import { Field } from '../../../ui/controls';
import { Dialog } from '../../../ui/dialog';
import type { FormDraft } from '../form-draft';
import { ToolFields } from './tool-fields';
import { ownTool, shippedTool, toolName, toolsOf } from './tools';

const OWN = 'own';

/** `edited` is the id of one of the form's tools. */
type Props = { draft: FormDraft; catalogue: ShippedTool[]; edited?: string; onClose: () => void };

export function ToolDialog({ draft, catalogue, edited, onClose }: Props) {
  const [chosen, setChosen] = useState('');
  const { questions } = draft;
  const tools = toolsOf(questions, catalogue);
  const stored = tools.find(({ id }) => id === edited);
  const shipped = catalogue.find(({ id }) => id === chosen);
  const start = stored ?? (shipped ? shippedTool(shipped, questions) : chosen === OWN && ownTool(questions));
  return (
    <Dialog title={stored ? `Edit ${toolName(stored)}` : 'Add an appraisal tool'} onClose={onClose}>
      {!stored && (
        <Field label="Start from">
          <select value={chosen} onChange={(event) => setChosen(event.currentTarget.value)}>
            <option value="" disabled>
              Choose a tool
            </option>
            {catalogue.map(({ id, tool }) => (
              <option value={id}>{tool.name}</option>
            ))}
            <option value={OWN}>Our own items</option>
          </select>
        </Field>
      )}
      {shipped && (
        <small>
          Made for: {shipped.serves.toLowerCase()}. The items have our short labels. {shipped.guidance}
        </small>
      )}
      {start && (
        <ToolFields
          key={chosen}
          start={start}
          isNew={!stored}
          others={tools.filter((tool) => tool !== stored)}
          questions={questions}
          onSave={(next) => (draft.edit(next), onClose())}
        />
      )}
      <form method="dialog">
        <button>Cancel</button>
      </form>
    </Dialog>
  );
}
