// A form's questions with their errors, for extraction, reconciliation and the builder's preview alike.
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { problemOf } from '../../api/project-api';
import { ErrorNote } from '../../ui/layout';
import { Domain } from './appraisal/domain';
import { groupRoots } from './appraisal/domains';
import { judgesBias } from '../../rules/outcome-table';
import type { Editor } from './editor';
import { showsRoot } from '../../rules/additions';
import { readNumber } from '../../rules/numbers';
import { QuestionBlock } from './question-block';
import { CellTools } from './table/cell-tools';
import { isNumeric } from './table/cells';
import { groupBy, nodeKeyOf, type FormTree, type Question } from '../../rules/tree';
import type { LiveForm } from './use-form';
import { useWarnings } from './use-warnings';

const PRESSED_CONTROL = ':is(button, summary, [type=checkbox], [type=radio]):active';

/** The browser skips the layout of a chunk that is off screen. */
const CHUNK_SIZE = 50;

export const answerErrors = (error: unknown) =>
  problemOf(error, 'ValidationFailed')?.errors.map((found) => ({ ...found, question: found.question ?? '' })) ?? [];

/** Empty where the number's control gives the reason. */
function explain(tree: FormTree, found: ReturnType<typeof answerErrors>[number]): string {
  const { code, message } = found;
  const { kind } = tree.questions.get(found.question) ?? {};
  if ((kind === 'integer' || kind === 'decimal') && ['wrongType', 'notADecimal', 'integerTooLarge'].includes(code))
    return readNumber(kind, String(tree.answerAt(found)?.value)).problem ? '' : 'Type this number again.';
  if (code === 'wrongType') return 'This question has changed. Answer it again.';
  if (code === 'notADecimal') return 'Each time point needs a time and an average, as numbers.';
  if (code === 'emptyAnswer') return kind === 'unit' ? 'Give each one a name.' : 'Enter an answer, or clear the box.';
  if (code === 'brokenReference') return 'Something chosen here was removed. Untick it.';
  if (code === 'choiceOutdated') return 'Choose again.';
  return code === 'unresolved' ? 'The reviewers differ. Choose the final answer.' : message;
}

/** The outcome tables, or else the first number or group of numbers. */
function firstWithNumbers({ roots, questions }: FormTree): Question | undefined {
  const numbers = [...questions.values()].filter(isNumeric);
  const asked = roots.map(({ question }) => question);
  return (
    asked.find(({ measures }) => measures === 'outcome') ??
    asked.find((root) => numbers.some((number) => number === root || number.unit === root.id))
  );
}

function Chunks({ editor }: { editor: Editor }) {
  const { form, only } = editor;
  const { questions } = form.tree;
  const roots = form.tree.roots.filter(({ question }) => !only || showsRoot(form.tree, only, question));
  // By the position in the definition, so that a question stays in its chunk when others appear.
  const positions = new Map([...questions.keys()].map((id, position) => [id, position]));
  const chunks = [...groupBy(roots, ({ question }) => String(Math.floor(positions.get(question.id)! / CHUNK_SIZE)))];
  const firstDomain = roots.find(({ question }) => judgesBias(question));
  return (
    <div class={chunks.length > 1 ? 'long-form' : undefined}>
      {chunks.map(([key, nodes]) => (
        <div key={key}>
          {groupRoots(nodes).map((group) => {
            const node = group[0]!;
            return judgesBias(node.question) ? (
              <Domain
                key={node.question.id}
                nodes={group}
                editor={editor}
                startsOpen={node === firstDomain && !node.answer}
              />
            ) : (
              <QuestionBlock key={node.question.id} node={node} editor={editor} />
            );
          })}
        </div>
      ))}
    </div>
  );
}

type Props = {
  form: LiveForm;
  /** The failure of the last Save or Complete. Editing a question clears its part of it. */
  error?: unknown;
  disabled?: boolean;
  readOnly?: boolean;
  /** The page shows the cell tools in its own toolbar. */
  hasToolbar?: boolean;
  comparison?: Editor['comparison'];
  only?: Editor['only'];
};

export function Questions({ form, error, disabled, readOnly, hasToolbar, comparison, only }: Props) {
  const root = useRef<HTMLFieldSetElement>(null);
  const latest = useRef(comparison);
  latest.current = comparison;
  const warningAt = useWarnings(form);
  const errors = useMemo(() => {
    form.edited.clear();
    return groupBy(answerErrors(error), nodeKeyOf);
  }, [error]);
  useLayoutEffect(() => {
    const first = root.current?.querySelector<HTMLElement>('.invalid');
    (
      first?.querySelector<HTMLElement>(':scope > .number > input, :scope > textarea, :scope > .value input') ?? first
    )?.focus();
  }, [error]);
  // The same element is not rendered again. Each question redraws itself when its answer is patched.
  const chunks = useMemo(() => {
    const editor: Editor = {
      form,
      warningAt,
      refusal: error,
      readOnly,
      only,
      explainsFilling: readOnly || comparison ? undefined : firstWithNumbers(form.tree),
      comparison: comparison && {
        show: (nodes, compact) => latest.current!.show(nodes, compact),
        isOpen: (node) => latest.current!.isOpen(node),
        countOpen: (nodes) => latest.current!.countOpen(nodes),
      },
      errorsAt: (key) =>
        form.edited.has(key) ? [] : [...new Set(errors.get(key)?.map((found) => explain(form.tree, found)))],
    };
    return <Chunks editor={editor} />;
  }, [form.tree, errors, disabled, only]);
  const leaveCellFor = (target: EventTarget | null) =>
    (target as Element).closest('[data-box], .cell-tools') ?? form.cursor.moveTo(undefined);
  return (
    <fieldset
      ref={root}
      class={readOnly ? 'questions' : 'card questions'}
      data-unguarded
      disabled={disabled}
      // The bar shrinks without a cell, which can move a pressed control from under the pointer. That waits for the click.
      onFocusCapture={({ target }) => (target as Element).matches(PRESSED_CONTROL) || leaveCellFor(target)}
      onClickCapture={({ target }) => target === document.activeElement && leaveCellFor(target)}
    >
      {chunks}
      {!hasToolbar && <CellTools form={form} />}
    </fieldset>
  );
}

type SubmitErrorProps = {
  error: unknown;
  tree: FormTree;
  /** Whether the page lists the answers that are not asked. Otherwise it drops them itself. */
  listsLeftovers?: boolean;
};

/** The failure of a Save or Complete, without repeating what is shown beside the questions. */
export function SubmitError({ error, tree, listsLeftovers }: SubmitErrorProps) {
  const errors = answerErrors(error);
  const elsewhere = errors.filter((found) => found.code !== 'required' && !tree.asks(found));
  const offersRemoval = elsewhere.length > 0 && listsLeftovers && !tree.waitsForRequired;
  const texts = elsewhere.flatMap((found) => {
    const undecided = tree.undecidedAbove(found);
    if (undecided && !offersRemoval) return `Answer “${undecided.label}” first.`;
    if (undecided) return `Answer “${undecided.label}”, or remove the answers that depend on it.`;
    if (found.question && tree.answerAt(found))
      return listsLeftovers ? 'Remove the answers that no longer apply. They are listed at the end of the form.' : [];
    return (found.question ? `${tree.fullLabel(found)}: ` : '') + found.message;
  });
  if (errors.length === 0) return <ErrorNote error={error} />;
  return (
    <ErrorNote error={[...new Set(texts)].slice(0, 5).join(' ') || 'Check the marked questions, then try again.'} />
  );
}
