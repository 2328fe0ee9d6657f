// A table for each outcome, for a form that stores results inside the arms.
import { useState } from 'preact/hooks';
import { OutcomeAppraisal } from '../appraisal/outcome-appraisal';
import { needsAttention, type NodeProps } from '../editor';
import type { Question } from '../../../rules/tree';
import { TABLES_TOPIC, useTopic } from '../use-form';
import { addResult, armResults, outcomesAcross } from './by-arm';
import { ListStatus } from './list-status';
import { NameInput } from './name-input';
import { OutcomeTable } from './outcome-table';

/** In forms made from old templates. The table does this by itself. */
const OBSOLETE_HELP = 'Give an outcome the same name in every arm. Add it again for each further time point.';

/** `node` has the arms, and `unit` is their list of results. */
export function ArmOutcomes({ node, editor, unit }: NodeProps & { unit: Question }) {
  const { form, readOnly } = editor;
  useTopic(form, TABLES_TOPIC);
  const [perRow, setPerRow] = useState<string[]>([]);
  const arms = armResults(node, unit);
  const outcomes = outcomesAcross(form.tree, arms, {
    needsAttention: (inner) => needsAttention(editor, inner),
    isPerRow: (key) => perRow.includes(key),
  });
  const names = outcomes.map(({ name }) => name);
  if (arms.length === 0) return null;
  return (
    <div class="question" role="group" aria-label="Outcomes" data-question={unit.id} tabIndex={-1}>
      <strong>Outcomes</strong>
      {unit.help && !readOnly && <small>{unit.help.replace(OBSOLETE_HELP, '')}</small>}
      <ListStatus lists={arms.map(({ list }) => list)} editor={editor} />
      {outcomes.map((outcome) => (
        <OutcomeTable
          key={outcome.key}
          outcome={outcome}
          taken={names}
          editor={editor}
          onPerRow={() => setPerRow([...perRow, outcome.key])}
        />
      ))}
      {!readOnly && (
        <NameInput
          label="Add an outcome"
          placeholder="+ Add an outcome"
          taken={names}
          onCommit={(name) => form.apply(arms.flatMap((arm) => addResult(arm, name)))}
        />
      )}
      <OutcomeAppraisal outcomes={outcomes} editor={editor} />
    </div>
  );
}
