// The form's appraisal tools, above its questions.
import { useState } from 'preact/hooks';
import type { ShippedTool } from '../../../rules/appraisal';
import { Button } from '../../../ui/controls';
import type { FormDraft } from '../form-draft';
import { ToolDialog } from './tool-dialog';
import { describeTool, toolName, toolsOf, withoutTool } from './tools';

type Props = { draft: FormDraft; catalogue: ShippedTool[]; disabled: boolean };

export function ToolList({ draft, catalogue, disabled }: Props) {
  const [dialog, setDialog] = useState<{ edited?: string }>();
  return (
    <fieldset class="card stack tight" aria-label="Appraisal tools" disabled={disabled}>
      {toolsOf(draft.questions, catalogue).map((tool) => (
        <div key={tool.id} class="row" role="group" aria-label={`Tool: ${toolName(tool)}`}>
          <span class="grow">
            <strong>{toolName(tool)}</strong> <small>{describeTool(tool, draft.questions)}</small>
          </span>
          <Button onClick={() => setDialog({ edited: tool.id })}>Edit the tool</Button>
          <Button kind="quiet" onClick={() => draft.edit(withoutTool(draft.questions, tool))}>
            Remove the tool
          </Button>
        </div>
      ))}
      <div class="row">
        <Button onClick={() => setDialog({})}>Add an appraisal tool</Button>
        <small>For risk of bias or quality. Each design can have its own.</small>
      </div>
      {dialog && (
        <ToolDialog draft={draft} catalogue={catalogue} edited={dialog.edited} onClose={() => setDialog(undefined)} />
      )}
    </fieldset>
  );
}
