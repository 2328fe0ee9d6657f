// The fields of the question that is open in the builder.
import type { FormTree, Question } from '../../rules/tree';
import { Choice, Field } from '../../ui/controls';
import { KINDS, setKind, update, type Kind } from './edit';
import type { FormDraft } from './form-draft';
import { MeasureField } from './measure-field';
import { QuestionPlacement } from './question-placement';
import { QuestionSettings } from './question-settings';

const HINTS: Partial<Record<Kind, string>> = {
  unit: 'The reviewer adds and names as many entries as the study has. Questions inside it are asked for each.',
  series: 'A time, an average and an error for each time point.',
};

type Props = { draft: FormDraft; tree: FormTree; question: Question };

export function QuestionEditor({ draft, tree, question }: Props) {
  const { id } = question;
  const text = (member: 'label' | 'help' | 'section') => ({
    value: question[member] ?? '',
    onInput: ({ currentTarget: { value } }: { currentTarget: { value: string } }) =>
      draft.edit(
        update(draft.questions, id, { [member]: value || (member === 'label' ? '' : undefined) }),
        id + member,
      ),
  });
  return (
    <>
      <Field label="Question">
        <textarea id={`label/${id}`} rows={1} {...text('label')} />
      </Field>
      <Field label="Type">
        <select
          value={question.kind}
          onChange={(event) => draft.edit(setKind(draft.questions, id, event.currentTarget.value as Kind))}
        >
          {Object.entries(KINDS).map(([kind, name]) => (
            <option value={kind}>{name}</option>
          ))}
        </select>
      </Field>
      {HINTS[question.kind] && <small>{HINTS[question.kind]}</small>}
      <QuestionSettings draft={draft} question={question} />
      <Choice
        checked={Boolean(question.required)}
        onChange={() => draft.edit(update(draft.questions, id, { required: !question.required || undefined }))}
      >
        An answer is required
      </Choice>
      <QuestionPlacement draft={draft} tree={tree} question={question} />
      <MeasureField draft={draft} question={question} />
      <Field label="Guidance for reviewers">
        <textarea rows={1} {...text('help')} />
      </Field>
      <Field label="Section heading" hint="Begins a new section above this question.">
        <input maxLength={100} {...text('section')} />
      </Field>
    </>
  );
}
