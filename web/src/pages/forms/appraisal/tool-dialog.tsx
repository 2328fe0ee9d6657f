// Edits one of the draft's appraisal tools, or defines a new one.
import { useState } from 'preact/hooks';
import type { ShippedTool } from '../../../rules/appraisal';
import { Dialog } from '../../../ui/dialog';
import type { FormDraft } from '../form-draft';
import { ToolFields } from './tool-fields';
import { ownTool, toolName, toolsOf } from './tools';

/** `edited` is the id of one of the form's tools. */
type Props = { draft: FormDraft; catalogue: ShippedTool[]; edited?: string; onClose: () => void };

export function ToolDialog({ draft, catalogue, edited, onClose }: Props) {
  const { questions } = draft;
  const [fresh] = useState(() => ownTool(questions));
  const tools = toolsOf(questions, catalogue);
  const stored = tools.find(({ id }) => id === edited);
  return (
    <Dialog title={stored ? `Edit ${toolName(stored)}` : 'Add our own items'} onClose={onClose}>
      <ToolFields
        start={stored ?? fresh}
        isNew={!stored}
        others={tools.filter((tool) => tool !== stored)}
        questions={questions}
        catalogue={catalogue}
        onSave={(next) => (draft.edit(next), onClose())}
      />
      <form method="dialog">
        <button>Cancel</button>
      </form>
    </Dialog>
  );
}
