// The arms of a study, each named once. Typing into the empty last row adds one.
import { useMemo } from 'preact/hooks';
import { needsAttention, type NodeProps } from '../editor';
import { QuestionBlock } from '../question-block';
import { AnswerTable } from '../table/answer-table';
import { columnsOf, isNumeric, type Row } from '../table/cells';
import { isArmSize } from '../../../rules/arm-copies';
import { keyOf, type FormTree, type Node, type Question } from '../../../rules/tree';
import { TABLES_TOPIC, useTopic } from '../use-form';
import { ArmOutcomes } from './arm-outcomes';
import { resultsUnit } from './by-arm';
import { nestsByOutcome, resultsOf } from './by-outcome';
import { nameOf, newInstance, type ResultRow } from './outcome';

/** Whether the unit's instances are the rows of outcome tables. */
export const isArmList = (tree: FormTree, unit: Question): boolean =>
  unit.kind === 'unit' &&
  unit.measures === 'arm' &&
  (resultsUnit(tree, unit) !== undefined || tree.inside('').some((other) => nestsByOutcome(tree, other)));

const isColumn = ({ question }: Node) =>
  question.measures === 'control' || question.measures === 'sham' || isNumeric(question);

export function Arms({ node, editor }: NodeProps) {
  const { form, readOnly } = editor;
  const { tree } = form;
  const { question, path, elements } = node;
  useTopic(form, TABLES_TOPIC);
  const next = useMemo(() => newInstance(question, path, ''), [elements.length]);
  const unit = resultsUnit(tree, question);
  const control = tree
    .inside(question.id)
    .find(({ measures, kind, parent }) => measures === 'control' && kind === 'boolean' && !parent);
  const controls = elements.filter(({ children }) =>
    children.some((child) => child.question === control && child.answer?.value),
  );
  const rows: ResultRow[] = elements.map(({ answer, children }) => ({
    key: keyOf(answer),
    label: nameOf(answer),
    arm: nameOf(answer),
    instance: answer,
    makesNoCopies: Boolean(editor.comparison),
    nodes: children,
  }));
  // With one control, there is no doubt what an arm is compared with. A sham is a third arm.
  const isNeeded = (child: Node) =>
    child.question.kind !== 'reference' ||
    (child.question.measures === 'sham' ? elements.length > 2 : controls.length > 1) ||
    Boolean(child.answer) ||
    needsAttention(editor, child);
  const isBlankSize = (child: Node) => readOnly && isArmSize(child.question) && !child.answer;

  function rename({ instance }: Row, value: string) {
    if (instance) form.change(instance, value, instance.notes, instance.quotes, instance.marks);
    else
      form.apply([{ ...next, value }, ...(control ? [{ question: control.id, path: next.path, value: false }] : [])]);
  }

  const nameInput = (row: Row) => (
    <input
      aria-label={row.instance ? `${question.label}: name` : row.label}
      placeholder={row.instance ? 'Name' : '+ Add an arm'}
      value={String(row.instance?.value ?? '')}
      onInput={(event) => rename(row, event.currentTarget.value)}
    />
  );

  return (
    <>
      <AnswerTable
        label={question.label}
        headings={{ row: 'Name' }}
        columns={columnsOf(tree, rows, (child) => isColumn(child) && isNeeded(child) && !isBlankSize(child))}
        groups={[{ key: '', rows: readOnly ? rows : [...rows, { key: keyOf(next), label: 'Add an arm', nodes: [] }] }]}
        headOf={readOnly ? ({ label }) => <span>{label}</span> : nameInput}
        dependentsOf={(arm) => resultsOf(form.tree, arm)}
        editor={editor}
      />
      {control && rows.length > 1 && controls.length === 0 && (
        <small class="caution">No arm is marked as the control.</small>
      )}
      {rows.map(({ key, label, nodes }) => {
        const others = nodes.filter((child) => !isColumn(child) && child.question !== unit);
        return (
          others.length > 0 && (
            <div key={key} class="element" role="group" aria-label={label}>
              <strong>{label}</strong>
              {others.map((child) => (
                <QuestionBlock key={child.question.id} node={child} editor={editor} />
              ))}
            </div>
          )
        );
      })}
      {unit && <ArmOutcomes node={node} editor={editor} unit={unit} />}
    </>
  );
}
