// The review's outcomes to tick, and a table for each one that the study reports.
import { useState } from 'preact/hooks';
import { Choice } from '../../../ui/controls';
import { useNeedsWholePage } from '../../../ui/long-lists';
import { OutcomeAppraisal } from '../appraisal/outcome-appraisal';
import { needsAttention, type NodeProps } from '../editor';
import { removeInstances } from '../remove';
import { hasNewQuestion, showsOutcome } from '../../../rules/additions';
import type { Option } from '../../../rules/tree';
import { TABLES_TOPIC, useTopic } from '../use-form';
import { addOutcome, listedOutcomes, outcomesOf } from './by-outcome';
import { FarTable } from './far-table';
import { NameInput } from './name-input';
import { folded, measuring, type Outcome } from './outcome';
import { OutcomeTable } from './outcome-table';

/** A form with more tables starts with those that fill a screen. */
const MOST_TABLES_AT_ONCE = 6;
const FIRST_TABLES = 2;

export function Outcomes({ node, editor }: NodeProps) {
  const { form, readOnly } = editor;
  useTopic(form, TABLES_TOPIC);
  const [addedSubgroups, setAddedSubgroups] = useState<Record<string, string[]>>({});
  const outcomes = outcomesOf(form.tree, node, {
    needsAttention: (inner) => needsAttention(editor, inner),
    addedSubgroups,
  });
  const names = outcomes.map(({ name }) => name);
  const only = editor.only && !hasNewQuestion(form.tree, editor.only, node.question) ? editor.only : undefined;
  const isShown = (listed?: Option) => !only || showsOutcome(only, listed);
  const hasTable = ({ listed, instances }: Outcome) =>
    isShown(listed) && !(only && form.tree.isUnderRemovedOutcome(instances[0]!));
  const tables = outcomes.filter(hasTable);
  const far = tables.length > MOST_TABLES_AT_ONCE ? tables.slice(FIRST_TABLES) : [];
  // An outcome that is added later is drawn at once.
  const [farKeys] = useState(() => new Set(far.map(({ key }) => key)));
  // A refusal puts the focus on the first marked answer.
  const isWhole = useNeedsWholePage() || form.isDrawnWhole || readOnly || Boolean(editor.refusal);
  const add = (name: string) => form.apply(addOutcome(form.tree, node, name));
  const instancesOf = (option: Option) =>
    outcomes.filter(({ listed }) => listed === option).flatMap(({ instances }) => instances);

  function toggle(option: Option) {
    const instances = instancesOf(option);
    // The reviewer may have named this outcome before it was listed.
    const named = outcomes.find(({ name, listed }) => !listed && folded(name) === folded(option.label));
    const choice = named && measuring(named.fields, 'listedOutcome');
    if (instances.length > 0) void removeInstances(form, option.label, instances);
    else if (choice) form.apply([{ question: choice.question.id, path: choice.path, value: option.id }]);
    else add(option.label);
  }

  return (
    <>
      {!readOnly && (
        <div class="row tight outcome-list">
          {listedOutcomes(form.tree, node.question)
            .filter(isShown)
            .map((option) => (
              <Choice key={option.id} checked={instancesOf(option).length > 0} onChange={() => toggle(option)}>
                {option.label}
              </Choice>
            ))}
        </div>
      )}
      {tables.map((outcome) => (
        <FarTable key={outcome.key} name={outcome.title ?? outcome.name} isFar={!isWhole && farKeys.has(outcome.key)}>
          <OutcomeTable
            outcome={outcome}
            taken={names}
            editor={editor}
            onSubgroups={(subgroups) => setAddedSubgroups({ ...addedSubgroups, [outcome.key]: subgroups })}
          />
        </FarTable>
      ))}
      {!readOnly && !only && (
        <NameInput label="Add an outcome" placeholder="+ Add an outcome" taken={names} onCommit={add} />
      )}
      <OutcomeAppraisal outcomes={tables} editor={editor} />
    </>
  );
}
