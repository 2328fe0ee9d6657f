import { useState } from 'preact/hooks';
import { Button, Field, Form, textOf } from '../../../ui/controls';
import { Card, Empty, Loaded } from '../../../ui/layout';
import type { EditorProps } from '../syntheses/kind';
import { usePublishedForms, type PublishedForm } from '../syntheses/use-published-forms';

/** A question whose answers can be statements. */
type Source = { formId: string; questionId: string; label: string };

const keyOf = ({ formId, questionId }: Omit<Source, 'label'>) => `${formId} ${questionId}`;

const sourcesOf = (forms: PublishedForm[]): Source[] =>
  forms.flatMap(({ id: formId, name, questions }) =>
    questions
      .filter(({ kind, measures }) => (kind === 'text' || kind === 'unit') && !measures)
      .map(({ id, kind, label }) => ({
        formId,
        questionId: id,
        label: `${forms.length > 1 ? `${name}: ` : ''}${label}${kind === 'unit' ? ' (the names of its rows)' : ''}`,
      })),
  );

export function ThemesEditor({ stored, save, cancel }: EditorProps) {
  const grouping = stored?.themes;
  const [chosen, setChosen] = useState(grouping ? keyOf(grouping) : '');
  function form(forms: PublishedForm[]) {
    const listed = sourcesOf(forms);
    const isGone = grouping && !listed.some((source) => keyOf(source) === keyOf(grouping));
    const sources = isGone ? [{ ...grouping, label: 'Its present question' }, ...listed] : listed;
    if (sources.length === 0)
      return <Empty>Statements are the answers to a text question. Add one to the extraction form first.</Empty>;
    function submit(data: FormData) {
      const { formId, questionId } = sources.find((source) => keyOf(source) === chosen)!;
      const themes = { themes: [], statements: [], ...grouping, formId, questionId };
      return save({ name: textOf(data, 'name'), themes });
    }
    return (
      <Card>
        <Form submit="Save" onSubmit={submit}>
          <Field label="Question" hint="Each final answer to it is one statement.">
            <select required value={chosen} onChange={(event) => setChosen(event.currentTarget.value)}>
              {!grouping && <option value="">Choose a question</option>}
              {sources.map((source) => (
                <option value={keyOf(source)}>{source.label}</option>
              ))}
            </select>
          </Field>
          <Field label="Name" hint="Its heading in the manuscript.">
            <input name="name" required pattern=".*\S.*" maxLength={200} defaultValue={stored?.name ?? 'Themes'} />
          </Field>
        </Form>
        <div>
          <Button onClick={cancel}>Cancel</Button>
        </div>
      </Card>
    );
  }
  return <Loaded from={usePublishedForms()}>{form}</Loaded>;
}
