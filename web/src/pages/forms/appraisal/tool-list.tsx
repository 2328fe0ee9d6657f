// The form's appraisal tools.
import { useRef, useState } from 'preact/hooks';
import type { ShippedTool } from '../../../rules/appraisal';
import type { Question } from '../../../rules/tree';
import { Button } from '../../../ui/controls';
import type { FormDraft } from '../form-draft';
import { OWN, ToolChooser } from './tool-chooser';
import { ToolDialog } from './tool-dialog';
import { describeTool, missingVariants, toolName, toolsOf, withoutTool, withShippedTool } from './tools';

type Props = { draft: FormDraft; catalogue: ShippedTool[]; disabled: boolean };

export function ToolList({ draft, catalogue, disabled }: Props) {
  const [isChoosing, setIsChoosing] = useState(false);
  const [dialog, setDialog] = useState<{ edited?: string }>();
  // It is shown until the next edit.
  const [report, setReport] = useState<{ text: string; of: Question[] }>();
  const addButton = useRef<HTMLButtonElement>(null);
  const variants = missingVariants(draft.questions, catalogue);

  function add(shipped: ShippedTool) {
    const { tool, displaced, questions } = withShippedTool(draft.questions, shipped, catalogue);
    const names = displaced.map(toolName).join(' and ');
    const instead =
      names &&
      `, and replaces ${names} for its designs. Judgements under ${names} no longer apply to a study that has one of those designs. To change that, edit the tool’s “Used for”`;
    draft.edit(questions);
    setReport({ text: `${toolName(tool)} is added${instead}.`, of: draft.questions });
    addButton.current?.focus();
  }

  function choose(chosen: string) {
    const shipped = catalogue.find(({ id }) => id === chosen);
    setIsChoosing(false);
    if (shipped) add(shipped);
    if (chosen === OWN) setDialog({});
  }

  return (
    <fieldset class="builder-part stack tight" aria-label="Appraisal tools" disabled={disabled}>
      <h2>Appraisal</h2>
      {toolsOf(draft.questions, catalogue).map((tool) => (
        <div key={tool.id} class="row" role="group" aria-label={`Tool: ${toolName(tool)}`}>
          <span class="grow tool-name">
            <strong>{toolName(tool)}</strong> <small>{describeTool(tool, draft.questions)}</small>
          </span>
          <Button onClick={() => setDialog({ edited: tool.id })}>Edit the tool</Button>
          <Button kind="quiet" onClick={() => draft.edit(withoutTool(draft.questions, tool))}>
            Remove the tool
          </Button>
        </div>
      ))}
      {variants.length > 0 && (
        <div class="row">
          <small>These designs have a further domain:</small>
          {variants.map((variant) => (
            <Button key={variant.id} kind="quiet" onClick={() => add(variant)}>
              Add {variant.tool.name}
            </Button>
          ))}
        </div>
      )}
      <div class="row">
        <button ref={addButton} type="button" onClick={() => setIsChoosing(true)}>
          Add an appraisal tool
        </button>
        <small role="status">{report?.of === draft.questions && report.text}</small>
      </div>
      {isChoosing && <ToolChooser catalogue={catalogue} onClose={choose} />}
      {dialog && (
        <ToolDialog draft={draft} catalogue={catalogue} edited={dialog.edited} onClose={() => setDialog(undefined)} />
      )}
    </fieldset>
  );
}
