import type { Schemas } from '@evidenced/client';
import { Field } from '../../ui/controls';

export type Question = NonNullable<Schemas['ValidationError']['asks']>;

function hintOf({ assumed, options }: Question): string | undefined {
  if (assumed === undefined) return undefined;
  const label = options.find(({ value }) => value === assumed)?.label ?? assumed;
  return label ? `The preview assumes “${label}”.` : undefined;
}

/** What only the check of a load asks. Each field is named `answer:ID`. */
export function SheetQuestions({ questions }: { questions: Question[] }) {
  if (questions.length === 0) return null;
  return (
    <fieldset class="stack">
      <legend>What the file does not say</legend>
      {questions.map(({ id, text, options }, at) => (
        <Field key={id} label={text} hint={hintOf(questions[at]!)}>
          {options.length === 0 ? (
            <input name={`answer:${id}`} />
          ) : (
            <select name={`answer:${id}`}>
              <option value="">Choose…</option>
              {options.map(({ value, label }) => (
                <option value={value}>{label}</option>
              ))}
            </select>
          )}
        </Field>
      ))}
    </fieldset>
  );
}
