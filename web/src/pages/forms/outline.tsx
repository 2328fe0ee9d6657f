// The builder's list of questions. One is open at a time.
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { FormTree, hasElements, type Question } from '../../rules/tree';
import { Button } from '../../ui/controls';
import { count } from '../../rules/format';
import { add, containerOf, inOrder, KINDS, move, nameOf, provisionalId, remove } from './edit';
import type { FormDraft } from './form-draft';
import { isFolded, questionNumbers } from './numbering';
import { QuestionEditor } from './question-editor';
import { answersOf } from './question-placement';

const MOVES = [
  { direction: 'up', step: -1, key: 'ArrowUp', sign: '↑' },
  { direction: 'down', step: 1, key: 'ArrowDown', sign: '↓' },
] as const;

function summaryOf(tree: FormTree, { kind, required, parent }: Question): string {
  const above = tree.questions.get(parent?.questionId ?? '');
  const answers = parent?.anyOf?.map(
    (id) => answersOf(above).find((one) => one.id === id)?.label ?? 'a removed option',
  );
  const condition = answers?.length ? answers.join(' or ') : above && !hasElements(above) && 'answered';
  return [KINDS[kind], required && 'required', condition && `if “${nameOf(above)}” is ${condition}`]
    .filter(Boolean)
    .join(' · ');
}

function removalWarning(tree: FormTree, question: Question): string | undefined {
  const inside = inOrder(tree, question.id).length;
  const shown = [...tree.questions.values()].filter(({ parent }) => parent?.questionId === question.id).length;
  if (inside > 0) return `Remove “${nameOf(question)}” and the ${count(inside, 'question')} inside it?`;
  return shown > 0 ? `Remove “${nameOf(question)}”? ${count(shown, 'question')} will then always be shown.` : undefined;
}

type Props = {
  draft: FormDraft;
  open?: string;
  onOpen: (id?: string) => void;
  /** The texts, by question id. */
  problems: Map<string, string>;
};

export function Outline({ draft, open, onOpen, problems }: Props) {
  const tree = useMemo(() => new FormTree(draft.questions, []), [draft.questions]);
  const numbers = useMemo(() => questionNumbers(draft.questions), [draft.questions]);
  const [announcement, setAnnouncement] = useState('');
  // Moving an element in the document takes the focus from it, and nesting draws it again.
  const focusNext = useRef('');
  useLayoutEffect(() => {
    const lost = document.activeElement === document.body && open ? `title/${open}` : '';
    if (focusNext.current || lost) document.getElementById(focusNext.current || lost)?.focus();
    focusNext.current = '';
  }, [tree]);

  function addQuestion(container: string, after?: string, like?: Question) {
    const id = provisionalId();
    focusNext.current = `label/${id}`;
    draft.edit(add(draft.questions, { kind: 'text', label: '', ...like, section: undefined, id }, container, after));
    onOpen(id);
  }

  function moveQuestion(question: Question, step: 1 | -1) {
    const moved = move(draft.questions, question.id, step);
    if (moved === draft.questions) return setAnnouncement('It cannot move further in its group.');
    focusNext.current = document.activeElement?.id ?? '';
    draft.edit(moved);
    setAnnouncement(`“${nameOf(question)}” is now question ${questionNumbers(moved).get(question.id)}.`);
  }

  function removeQuestion(question: Question) {
    const container = containerOf(tree, question);
    const siblings = tree.inside(container);
    const neighbour = siblings[siblings.indexOf(question) + 1] ?? siblings.at(-2);
    focusNext.current = neighbour ? `title/${neighbour.id}` : `add/${container}`;
    draft.edit(remove(draft.questions, question.id));
    setAnnouncement(`“${nameOf(question)}” is removed.`);
  }

  function onTitleKey(event: KeyboardEvent, question: Question) {
    const { step } = MOVES.find(({ key }) => event.altKey && key === event.key) ?? {};
    if (!step) return;
    event.preventDefault();
    moveQuestion(question, step);
  }

  const item = (question: Question, container: string) => (
    <li key={question.id}>
      {question.section && <p class="section">{question.section}</p>}
      <div class={`outline-item ${open === question.id ? 'open' : ''}`}>
        <div class="label-row">
          <button
            id={`title/${question.id}`}
            class="title"
            aria-expanded={open === question.id}
            onClick={() => onOpen(open === question.id ? undefined : question.id)}
            onKeyDown={(event) => onTitleKey(event, question)}
          >
            {numbers.get(question.id)}. {nameOf(question)} <small>{summaryOf(tree, question)}</small>
          </button>
          {MOVES.map(({ direction, step, sign }) => (
            <button
              id={`${direction}/${question.id}`}
              class="quiet"
              aria-label={`Move “${nameOf(question)}” ${direction}`}
              onClick={() => moveQuestion(question, step)}
            >
              {sign}
            </button>
          ))}
        </div>
        {problems.has(question.id) && <p class="error">{problems.get(question.id)}</p>}
        {open === question.id && (
          <div class="stack" role="group" aria-label="Settings of the question">
            <QuestionEditor draft={draft} tree={tree} question={question} />
            <div class="row">
              <Button onClick={() => addQuestion(container, question.id)}>Add a question below</Button>
              {!hasElements(question) && (
                <Button kind="quiet" onClick={() => addQuestion(container, question.id, question)}>
                  Duplicate
                </Button>
              )}
              <Button kind="quiet" confirm={removalWarning(tree, question)} onClick={() => removeQuestion(question)}>
                Remove
              </Button>
            </div>
          </div>
        )}
      </div>
      {hasElements(question) && contents(question)}
    </li>
  );

  const contents = (group: Question) =>
    isFolded(tree, group) ? (
      <details open={inOrder(tree, group.id).some(({ id }) => id === open || problems.has(id))}>
        <summary>The questions of the outcome tables</summary>
        {list(group)}
      </details>
    ) : (
      list(group)
    );

  const list = (group?: Question) => (
    <ol class="outline">
      {tree.inside(group?.id ?? '').map((question) => item(question, group?.id ?? ''))}
      <li key="/add">
        <button id={`add/${group?.id ?? ''}`} class={group && 'quiet'} onClick={() => addQuestion(group?.id ?? '')}>
          Add a question{group && ` to “${nameOf(group)}”`}
        </button>
      </li>
    </ol>
  );

  return (
    <>
      {list()}
      <small role="status">{announcement}</small>
    </>
  );
}
