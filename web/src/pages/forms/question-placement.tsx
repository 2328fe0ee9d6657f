// How often a question is asked, and under which condition.
import { Checkboxes, YES_NO } from '../../components/answers/inputs';
import type { FormTree, Option, Question } from '../../rules/tree';
import { Field } from '../../ui/controls';
import { toggled } from '../../rules/format';
import { containerOf, nameOf, nest, possibleContainers, possibleParents, setCondition } from './edit';
import type { FormDraft } from './form-draft';

/** The answers that a condition can name. */
export const answersOf = (parent?: Question): Option[] =>
  parent?.kind === 'boolean' ? YES_NO.map(({ id, label }) => ({ id: String(id), label })) : (parent?.options ?? []);

type Props = { draft: FormDraft; tree: FormTree; question: Question };

export function QuestionPlacement({ draft, tree, question }: Props) {
  const { id, parent } = question;
  const container = containerOf(tree, question);
  const containers = possibleContainers(tree, id);
  const current = tree.questions.get(parent?.questionId ?? '');
  const parents = [...new Set([...possibleParents(tree, question), ...(current ? [current] : [])])];
  const setParent = (next: Question['parent']) => draft.edit(setCondition(draft.questions, id, next));

  function chooseParent(questionId: string) {
    const anyOf = tree.questions.get(questionId)?.kind === 'boolean' ? ['true'] : undefined;
    setParent(questionId ? { questionId, anyOf } : undefined);
  }

  return (
    <>
      {containers.length > 0 && (
        <Field label="Ask it">
          <select
            value={container}
            onChange={(event) => draft.edit(nest(draft.questions, id, event.currentTarget.value))}
          >
            <option value="">Once for the study</option>
            {containers.map((group) => (
              <option value={group.id}>
                For each {group.split ? 'ticked option' : 'entry'} of “{nameOf(group)}”
              </option>
            ))}
          </select>
        </Field>
      )}
      {parents.length > 0 && (
        <Field label="Show it">
          <select value={parent?.questionId ?? ''} onChange={(event) => chooseParent(event.currentTarget.value)}>
            {!tree.questions.get(container)?.split && <option value="">Always</option>}
            {parents.map((other) => (
              <option value={other.id}>Depending on “{nameOf(other)}”</option>
            ))}
          </select>
        </Field>
      )}
      {parent && answersOf(current).length > 0 && (
        <fieldset>
          <legend>
            Only if the answer is <small>With nothing ticked, any answer shows it.</small>
          </legend>
          <Checkboxes
            options={answersOf(current).filter(({ label }) => label)}
            chosen={parent.anyOf ?? []}
            onToggle={(answer) => setParent({ ...parent, anyOf: toggled(parent.anyOf ?? [], answer) })}
          />
        </fieldset>
      )}
    </>
  );
}
