// A form's questions with their errors, for extraction and reconciliation alike.
import type { Place } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { problemOf } from '../api';
import { askToConfirm } from '../ui/dialog';
import { Button } from '../ui/controls';
import { ErrorNote } from '../ui/layout';
import { Checkboxes, Input } from './inputs';
import {
  elementOf,
  groupBy,
  hasElements,
  keyOf,
  newInstanceId,
  nodeKeyOf,
  type FormTree,
  type Node,
  type Value,
} from './tree';

type Editor = {
  tree: FormTree;
  /** An undefined value withdraws the answer. */
  onChange: (place: Place, value: Value | undefined, notes?: string | null) => void;
  /** Shown between a question's label and its control. */
  compare?: (node: Node) => ComponentChildren;
};
type Props = { node: Node; editor: Editor & { errorsAt: (key: string) => string[] } };

function SingleAnswer({ node: { question, path, answer }, editor, invalid }: Props & { invalid: boolean }) {
  const place = { question: question.id, path };
  const [noteOpen, setNoteOpen] = useState(false),
    noteBox = useRef<HTMLTextAreaElement>(null);
  useLayoutEffect(() => (noteOpen ? noteBox.current?.focus() : undefined), [noteOpen]);
  // Retyping a value withdraws the answer for a moment, which must not cost its note.
  const notes = useRef<string | null>(null);
  if (answer) notes.current = answer.notes ?? null;
  return (
    <>
      <Input
        question={question}
        options={editor.tree.options(question)}
        value={answer?.value}
        invalid={invalid}
        onChange={(value) => editor.onChange(place, value, notes.current)}
      />
      {answer &&
        (noteOpen || answer.notes ? (
          <label>
            <small>Note</small>
            <textarea
              ref={noteBox}
              rows={1}
              value={answer.notes ?? ''}
              onFocus={() => setNoteOpen(true)}
              onInput={(event) => editor.onChange(place, answer.value, event.currentTarget.value || null)}
            />
          </label>
        ) : (
          <button type="button" class="quiet corner" onClick={() => setNoteOpen(true)}>
            Add note
          </button>
        ))}
    </>
  );
}

function Elements({ node: { question, path, elements }, editor }: Props) {
  const placeOf = (element: string) => ({ question: question.id, path: [...path, { question: question.id, element }] });
  async function toggle(id: string) {
    const element = elements.find(({ answer }) => elementOf(answer) === id);
    const filled = element?.children.some((child) => child.answer || child.elements.length > 0);
    const removes =
      element &&
      (!filled ||
        (await askToConfirm(`Remove “${editor.tree.describe(element.answer)}” and the answers under it?`, 'Remove')));
    editor.onChange(placeOf(id), removes ? undefined : (element?.answer.value ?? true), element?.answer.notes);
  }
  return (
    <>
      {question.split && (
        <Checkboxes
          options={question.options ?? []}
          chosen={elements.map(({ answer }) => elementOf(answer)!)}
          onToggle={toggle}
        />
      )}
      {elements
        .filter(({ children }) => !question.split || children.length > 0)
        .map(({ answer, children }) => (
          <div key={keyOf(answer)} class="element" role="group" aria-label={editor.tree.describe(answer) || 'Unnamed'}>
            {question.split ? (
              <strong>{editor.tree.describe(answer)}</strong>
            ) : (
              <div class="row">
                <input
                  class="grow"
                  aria-label={`${question.label}: name`}
                  placeholder="Name"
                  value={String(answer.value)}
                  onInput={(event) => editor.onChange(answer, event.currentTarget.value, answer.notes)}
                />
                <Button kind="quiet" onClick={() => toggle(elementOf(answer)!)}>
                  Remove
                </Button>
              </div>
            )}
            {children.map((child) => (
              <QuestionBlock key={child.question.id} node={child} editor={editor} />
            ))}
          </div>
        ))}
      {!question.split && (
        <div>
          <Button onClick={() => editor.onChange(placeOf(newInstanceId()), '')}>Add to “{question.label}”</Button>
        </div>
      )}
    </>
  );
}

function QuestionBlock({ node, editor }: Props) {
  const id = useId(),
    { label, required, help, min, max } = node.question;
  const errors = editor.errorsAt(keyOf({ question: node.question.id, path: node.path })),
    invalid = errors.length > 0;
  const hint = [help, min && max ? `From ${min} to ${max}.` : min ? `At least ${min}.` : max && `At most ${max}.`]
    .filter(Boolean)
    .join(' ');
  return (
    <div
      class={`question ${invalid ? 'invalid' : ''}`}
      role="group"
      aria-labelledby={id}
      aria-describedby={`${id}-about`}
      tabIndex={-1}
    >
      <div class="label">
        <strong id={id}>{label}</strong> {required && <small>required</small>}
      </div>
      <div id={`${id}-about`}>
        {hint && <small>{hint}</small>}
        {errors.map((message) => (
          <p class="error">{message}</p>
        ))}
      </div>
      {editor.compare?.(node)}
      {hasElements(node.question) ? (
        <Elements node={node} editor={editor} />
      ) : (
        <SingleAnswer node={node} editor={editor} invalid={invalid} />
      )}
    </div>
  );
}

const answerErrors = (error: unknown) =>
  problemOf(error, 'ValidationFailed')?.errors.map((found) => ({ ...found, question: found.question ?? '' })) ?? [];

/** `error` is the failure of the last Save or Complete. Editing a question clears its part of it. */
export function Questions({ error, disabled, ...editor }: Editor & { error?: unknown; disabled?: boolean }) {
  const root = useRef<HTMLFieldSetElement>(null),
    edited = useRef(new Set<string>());
  const errors = groupBy(answerErrors(error), nodeKeyOf);
  if (!error) edited.current.clear();
  useLayoutEffect(() => root.current?.querySelector<HTMLElement>('.invalid')?.focus(), [error]);
  const explain = ({ code, question, message }: ReturnType<typeof answerErrors>[number]) =>
    code === 'wrongType' && editor.tree.questions.get(question)?.kind === 'integer'
      ? 'Enter a whole number, in digits only.'
      : message;
  const tracking: Props['editor'] = {
    ...editor,
    errorsAt: (key) => (edited.current.has(key) ? [] : [...new Set(errors.get(key)?.map(explain))]),
    onChange: (place, value, notes) => {
      edited.current.add(nodeKeyOf(place));
      editor.onChange(place, value, notes);
    },
  };
  return (
    <fieldset ref={root} class="card questions" disabled={disabled}>
      {editor.tree.roots.map((node) => (
        <QuestionBlock key={node.question.id} node={node} editor={tracking} />
      ))}
    </fieldset>
  );
}

/** The failure of a Save or Complete, without repeating what is shown beside the questions. */
export function SubmitError({ error, tree }: { error: unknown; tree: FormTree }) {
  const errors = answerErrors(error),
    allShown = errors.length > 0 && errors.every((found) => found.code === 'required' || tree.asks(found));
  return <ErrorNote error={allShown ? 'Check the marked questions, then try again.' : error} />;
}
