// The settings that only some kinds of question have.
import { NumberInput } from '../../components/answers/number-input';
import { judgesBias } from '../../rules/outcome-table';
import type { Question } from '../../rules/tree';
import { Choice, Field } from '../../ui/controls';
import { RatedOptions } from './appraisal/rated-options';
import { hasOptions, nameOf, provisionalId, setKind, update } from './edit';
import type { FormDraft } from './form-draft';
import { LabelList } from '../../components/definitions/label-list';

const BOUNDS = [
  ['min', 'Smallest value', 'Earliest date'],
  ['max', 'Largest value', 'Latest date'],
] as const;

export function QuestionSettings({ draft, question }: { draft: FormDraft; question: Question }) {
  const { id, kind } = question;
  const set = (changes: Partial<Question>, step?: string) =>
    draft.edit(update(draft.questions, id, changes), step && `${id} ${step}`);

  if (question.measures === 'listedOutcome')
    return <small>Its options are the review’s outcomes, which you edit in the Protocol.</small>;

  if (kind === 'choice' && judgesBias(question))
    return (
      <RatedOptions
        title="Options"
        options={question.options ?? []}
        hasPoints={question.measures === 'biasDomain' && Boolean(question.toolId)}
        ratesQuality={draft.questions.some(
          ({ toolId, tool }) => toolId === question.toolId && tool?.rates === 'quality',
        )}
        onChange={(options) => set({ options }, `options ${options.map((option) => option.id).join()}`)}
      />
    );

  if (hasOptions(kind))
    return (
      <>
        <LabelList
          title="Options"
          hint="Enter adds another. You can paste a list."
          noun="Option"
          items={question.options ?? []}
          newId={provisionalId}
          onChange={(options) => set({ options }, `options ${options.map((option) => option.id).join()}`)}
        />
        {kind === 'multichoice' && (
          <Choice
            checked={Boolean(question.split)}
            onChange={() => draft.edit(setKind(draft.questions, id, kind, !question.split))}
          >
            Ask further questions for each ticked option
          </Choice>
        )}
      </>
    );

  if (kind === 'reference')
    return (
      <Field label="Links to" hint="The reviewer chooses among the entries of that group.">
        <select value={question.target ?? ''} onChange={(event) => set({ target: event.currentTarget.value })}>
          <option value="" disabled>
            Choose a repeating group
          </option>
          {draft.questions
            .filter((other) => other.kind === 'unit')
            .map((unit) => (
              <option value={unit.id}>{nameOf(unit)}</option>
            ))}
        </select>
      </Field>
    );

  if (kind === 'text')
    return (
      <Field label="Longest answer, in characters">
        <input
          class="short"
          type="number"
          min={1}
          value={question.maxLength ?? ''}
          onInput={(event) => set({ maxLength: Number(event.currentTarget.value) || undefined }, 'maxLength')}
        />
      </Field>
    );

  if (kind !== 'integer' && kind !== 'decimal' && kind !== 'date') return null;
  return (
    <div class="pair">
      {BOUNDS.map(([bound, label, dateLabel]) => {
        const value = question[bound] ?? '';
        const enter = (text: string) => set({ [bound]: text || undefined }, bound);
        return kind === 'date' ? (
          <Field label={dateLabel}>
            <input type="date" value={value} onInput={(event) => enter(event.currentTarget.value)} />
          </Field>
        ) : (
          <div class="field">
            <strong>{label}</strong>
            <NumberInput label={label} kind={kind} value={value} onChange={enter} />
          </div>
        );
      })}
    </div>
  );
}
