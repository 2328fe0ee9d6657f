// The instances of a unit, or the chosen options of a split question, each with the questions that it repeats.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Button } from '../../ui/controls';
import type { NodeProps } from './editor';
import { Checkboxes } from './inputs';
import { QuestionBlock } from './question-block';
import { removeInstances } from './remove';
import { isGrid, linksOf, missingRows } from './rows';
import { AnswerTable } from './table/answer-table';
import { columnsOf } from './table/cells';
import { elementOf, keyOf, newInstanceId, type Answer } from '../../rules/tree';
import { useTopic } from './use-form';

export function Elements({ node, editor }: NodeProps) {
  const { question, path, elements } = node;
  const { form, readOnly } = editor;
  const links = linksOf(form.tree, question);
  const placeOf = (element: string) => ({ question: question.id, path: [...path, { question: question.id, element }] });
  useTopic(form, question.id);
  const isTable = isGrid(form.tree.inside(question.id));
  const added = useRef('');
  useLayoutEffect(() => {
    if (added.current) document.getElementById(added.current)?.focus();
    added.current = '';
  });

  async function toggle(id: string) {
    const element = elements.find(({ answer }) => elementOf(answer) === id);
    if (element) await removeInstances(form, form.tree.describe(element.answer), [element.answer]);
    else form.change(placeOf(id), true);
  }

  function addMissingRows() {
    for (const { name, answers } of missingRows(form.tree, node)) {
      const id = newInstanceId();
      added.current ||= id;
      form.change(placeOf(id), name);
      for (const [inner, value] of answers) form.change({ question: inner, path: placeOf(id).path }, value);
    }
  }

  const nameOf = (answer: Answer) =>
    question.split || readOnly ? (
      <strong>{form.tree.describe(answer)}</strong>
    ) : (
      <div class="row name">
        <input
          id={elementOf(answer)}
          class="grow"
          aria-label={`${question.label}: name`}
          placeholder="Name"
          value={String(answer.value)}
          onInput={(event) => form.change(answer, event.currentTarget.value, answer.notes, answer.quotes)}
        />
        {!isTable && (
          <Button kind="quiet" onClick={() => toggle(elementOf(answer)!)}>
            Remove
          </Button>
        )}
      </div>
    );

  const rows = elements
    .filter(({ children }) => !question.split || readOnly || children.length > 0)
    .map(({ answer, children }) => ({
      key: keyOf(answer),
      label: form.tree.describe(answer) || 'Unnamed',
      instance: answer,
      nodes: children,
    }));
  const targets = links.map(({ target }) => `“${form.tree.label({ question: target! })}”`).join(' × ');
  return (
    <>
      {question.split && !readOnly && (
        <Checkboxes
          options={question.options ?? []}
          chosen={elements.map(({ answer }) => elementOf(answer)!)}
          onToggle={toggle}
        />
      )}
      {rows.length > 0 && isTable ? (
        <AnswerTable
          label={question.label}
          headings={{ row: 'Name' }}
          columns={columnsOf(form.tree, rows)}
          groups={[{ key: '', rows }]}
          headOf={({ instance }) => nameOf(instance)}
          editor={editor}
        />
      ) : (
        rows.map(({ key, label, instance, nodes }) => (
          <div key={key} class="element" role="group" aria-label={label}>
            {nameOf(instance)}
            {nodes.map((child) => (
              <QuestionBlock key={child.question.id} node={child} editor={editor} />
            ))}
          </div>
        ))
      )}
      {!question.split && !readOnly && (
        <div class="row">
          <Button onClick={() => form.change(placeOf((added.current = newInstanceId())), '')}>
            Add to “{question.label}”
          </Button>
          {missingRows(form.tree, node).length > 0 && (
            <Button onClick={addMissingRows}>
              {targets ? `Add a row for each of ${targets}` : 'Add those entered elsewhere'}
            </Button>
          )}
        </div>
      )}
    </>
  );
}
