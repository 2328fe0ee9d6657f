// The review's outcomes to tick, and a table for each one that the study reports.
import { useState } from 'preact/hooks';
import { Choice } from '../../../ui/controls';
import { needsAttention, type NodeProps } from '../editor';
import { removeInstances } from '../remove';
import type { Option } from '../../../rules/tree';
import { TABLES_TOPIC, useTopic } from '../use-form';
import { addOutcome, listedOutcomes, outcomesOf } from './by-outcome';
import { NameInput } from './name-input';
import { OutcomeTable } from './outcome-table';

export function Outcomes({ node, editor }: NodeProps) {
  const { form, readOnly } = editor;
  useTopic(form, TABLES_TOPIC);
  const [addedSubgroups, setAddedSubgroups] = useState<Record<string, string[]>>({});
  const outcomes = outcomesOf(form.tree, node, {
    needsAttention: (inner) => needsAttention(editor, inner),
    addedSubgroups,
  });
  const names = outcomes.map(({ name }) => name);
  const add = (name: string) => form.apply(addOutcome(form.tree, node, name));
  const instancesOf = (option: Option) =>
    outcomes.filter(({ listed }) => listed === option).flatMap(({ instances }) => instances);

  function toggle(option: Option) {
    const instances = instancesOf(option);
    if (instances.length > 0) void removeInstances(form, option.label, instances);
    else add(option.label);
  }

  return (
    <>
      {!readOnly && (
        <div class="row tight outcome-list">
          {listedOutcomes(form.tree, node.question).map((option) => (
            <Choice key={option.id} checked={instancesOf(option).length > 0} onChange={() => toggle(option)}>
              {option.label}
            </Choice>
          ))}
        </div>
      )}
      {outcomes.map((outcome, at) => (
        <OutcomeTable
          key={outcome.key}
          outcome={outcome}
          previous={outcomes[at - 1]}
          taken={names}
          editor={editor}
          onSubgroups={(subgroups) => setAddedSubgroups({ ...addedSubgroups, [outcome.key]: subgroups })}
        />
      ))}
      {!readOnly && <NameInput label="Add an outcome" placeholder="+ Add an outcome" taken={names} onCommit={add} />}
    </>
  );
}
