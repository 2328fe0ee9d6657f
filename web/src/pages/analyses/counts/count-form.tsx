import { useState } from 'preact/hooks';
import { Button, Choice, Field } from '../../../ui/controls';
import { useAction } from '../../../ui/hooks';
import { Card, ErrorNote } from '../../../ui/layout';
import { Select } from '../../../ui/select';
import type { EditorProps } from '../syntheses/kind';
import type { PublishedForm } from '../syntheses/use-published-forms';
import { AxisFields } from './axis-fields';
import { defaultName, isOfPairs, type Axis } from './draft';

type Draft = { name: string; formId?: string; rows?: Axis; columns?: Axis; isTable: boolean };

export function CountForm({ stored, save, cancel, forms }: EditorProps & { forms: PublishedForm[] }) {
  const action = useAction();
  const [draft, setDraft] = useState<Draft>({
    formId: forms[0]?.id,
    ...stored?.counts,
    name: stored?.name ?? '',
    isTable: stored?.counts?.display === 'table',
  });
  const { name, formId, rows, columns, isTable } = draft;
  const change = (part: Partial<Draft>) => setDraft((before) => ({ ...before, ...part }));
  const form = forms.find(({ id }) => id === formId);
  const questions = form?.questions ?? [];

  function submit(event: Event) {
    event.preventDefault();
    if (!formId || !rows) return;
    const display = isTable ? 'table' : columns ? 'map' : 'bars';
    void action.run(() => save({ name: name.trim(), counts: { formId, rows, columns, display } }));
  }

  return (
    <form class="stack" onSubmit={submit}>
      <fieldset disabled={action.busy}>
        <Card>
          {(forms.length > 1 || !form) && (
            <Select
              label="Form"
              value={formId}
              options={forms.map((each) => [each.id, each.name])}
              onChange={(id) => change({ formId: id, rows: undefined, columns: undefined })}
            />
          )}
          <div class="analysis-fields">
            <AxisFields
              label="Count by"
              axis={rows}
              other={columns}
              questions={questions}
              onChange={(axis) => change({ rows: axis })}
            />
            <AxisFields
              label="And by"
              none="Nothing else"
              axis={columns}
              other={rows}
              isRepeat={isOfPairs(rows, columns)}
              questions={questions}
              onChange={(axis) => change({ columns: axis })}
            />
          </div>
          <small>
            Percentages are of the studies that a question applies to. To count only some studies, edit the question in
            the form, and under “Show it” make it depend on an earlier answer.
          </small>
          <div class="row" role="radiogroup" aria-label="Show as">
            <strong>Show as</strong>
            <Choice type="radio" name="display" checked={!isTable} onChange={() => change({ isTable: false })}>
              {columns ? 'An evidence map' : 'Bars'}
            </Choice>
            <Choice type="radio" name="display" checked={isTable} onChange={() => change({ isTable: true })}>
              A table
            </Choice>
          </div>
          <Field
            label="Name"
            hint="It is also the caption in the manuscript. Left empty, it follows the questions’ names."
          >
            <input
              value={name}
              placeholder={defaultName(draft, questions)}
              onInput={(event) => change({ name: event.currentTarget.value })}
            />
          </Field>
        </Card>
      </fieldset>
      <div class="card row toolbar">
        <ErrorNote error={action.error} />
        <Button action={action} onClick={cancel}>
          Cancel
        </Button>
        <button class="primary" aria-disabled={action.busy || undefined}>
          Save and count
        </button>
      </div>
    </form>
  );
}
