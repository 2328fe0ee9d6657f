// The instances of a unit, or the chosen options of a split question, each with the questions that it repeats.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Button } from '../ui/controls';
import { askToConfirm } from '../ui/dialog';
import type { NodeProps } from './editor';
import { Grid } from './grid';
import { Checkboxes } from './inputs';
import { QuestionBlock } from './question-block';
import { isGrid, linksOf, missingRows } from './rows';
import { elementOf, keyOf, newInstanceId, type Answer } from './tree';
import { useTopic } from './use-form';

export function Elements({ node, editor }: NodeProps) {
  const { question, path, elements } = node;
  const { form } = editor;
  const links = linksOf(form.tree, question);
  const placeOf = (element: string) => ({ question: question.id, path: [...path, { question: question.id, element }] });
  useTopic(form, question.id);
  const actions = useRef<HTMLDivElement>(null);
  const added = useRef('');
  useLayoutEffect(() => {
    if (added.current) document.getElementById(added.current)?.focus();
    added.current = '';
  });

  async function toggle(id: string) {
    const element = elements.find(({ answer }) => elementOf(answer) === id);
    const filled = element?.children.some((child) => child.answer || child.elements.length > 0);
    const removes =
      element &&
      (!filled ||
        (await askToConfirm(`Remove “${form.tree.describe(element.answer)}” and the answers under it?`, 'Remove')));
    form.change(
      placeOf(id),
      removes ? undefined : (element?.answer.value ?? true),
      element?.answer.notes,
      element?.answer.quotes,
    );
    if (removes) actions.current?.querySelector('button')?.focus();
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
    question.split ? (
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
        <Button kind="quiet" onClick={() => toggle(elementOf(answer)!)}>
          Remove
        </Button>
      </div>
    );

  const shown = elements.filter(({ children }) => !question.split || children.length > 0);
  const targets = links.map(({ target }) => `“${form.tree.label({ question: target! })}”`).join(' × ');
  return (
    <>
      {question.split && (
        <Checkboxes
          options={question.options ?? []}
          chosen={elements.map(({ answer }) => elementOf(answer)!)}
          onToggle={toggle}
        />
      )}
      {shown.length > 0 && isGrid(form.tree.inside(question.id)) ? (
        <Grid question={question} rows={shown} editor={editor} nameOf={nameOf} />
      ) : (
        shown.map(({ answer, children }) => (
          <div key={keyOf(answer)} class="element" role="group" aria-label={form.tree.describe(answer) || 'Unnamed'}>
            {nameOf(answer)}
            {children.map((child) => (
              <QuestionBlock key={child.question.id} node={child} editor={editor} />
            ))}
          </div>
        ))
      )}
      {!question.split && (
        <div class="row" ref={actions}>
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
