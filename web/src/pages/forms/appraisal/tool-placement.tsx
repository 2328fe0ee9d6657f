// Which studies a tool is used for, and whether it judges each of their outcomes.
import { Checkboxes } from '../../../components/answers/inputs';
import { toggled } from '../../../rules/format';
import type { Question } from '../../../rules/tree';
import { Field } from '../../../ui/controls';
import { nameOf } from '../edit';
import { assigningQuestions, outcomeGroupOf, type Tool } from './tools';

type Props = { tool: Tool; questions: Question[]; onChange: (tool: Tool) => void };

export function ToolPlacement({ tool, questions, onChange }: Props) {
  const { condition, unit } = tool;
  const current = questions.find(({ id }) => id === condition?.questionId);
  const parents = [...new Set([...assigningQuestions(questions), current ?? []].flat())];
  const groups = [...new Set([outcomeGroupOf(questions) ?? [], questions.find(({ id }) => id === unit) ?? []].flat())];
  return (
    <>
      <div class="pair">
        <Field label="Used for">
          <select
            value={condition?.questionId ?? ''}
            onChange={({ currentTarget: { value } }) =>
              onChange({ ...tool, condition: value ? { questionId: value, anyOf: [] } : undefined })
            }
          >
            <option value="">All studies</option>
            {parents.map((parent) => (
              <option value={parent.id}>Some, by “{nameOf(parent)}”</option>
            ))}
          </select>
        </Field>
        <Field label="Reviewers judge">
          <select
            value={unit ?? ''}
            onChange={(event) => onChange({ ...tool, unit: event.currentTarget.value || undefined })}
          >
            <option value="">The study as a whole</option>
            {groups.map((group) => (
              <option value={group.id}>Each entry of “{nameOf(group)}”</option>
            ))}
          </select>
        </Field>
      </div>
      {parents.length === 0 && (
        <small>To use a tool for only some studies, first add a question on their design.</small>
      )}
      {condition && current?.options && (
        <fieldset>
          <legend>Only for</legend>
          <Checkboxes
            options={current.options}
            chosen={condition.anyOf ?? []}
            onToggle={(id) =>
              onChange({ ...tool, condition: { ...condition, anyOf: toggled(condition.anyOf ?? [], id) } })
            }
          />
        </fieldset>
      )}
    </>
  );
}
