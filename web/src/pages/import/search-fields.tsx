import type { OperationView } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { SourceType } from '../../components/import/source-fields';
import { TextInput } from '../../components/protocol/text-input';
import { edited, lengthProblem, SEARCH_FIELDS, searchRequest, type Values } from '../../rules/protocol';
import { useUnsent } from '../../ui/unsent';

/** How the searches that are being imported were run. Of several files each has its own, under its name. */
export function useSearchDetails(isOfSeveralFiles: boolean) {
  const { api } = useProject();
  const [typed = {}, setTyped] = useUnsent<Record<string, Values>>('import searches');
  const keyOf = (file: string) => (isOfSeveralFiles ? `file ${file}` : 'only');
  const valuesOf = (file: string) => typed[keyOf(file)] ?? {};

  function check(file: string) {
    const problem = lengthProblem(SEARCH_FIELDS, valuesOf(file));
    if (problem) throw new Error(problem);
  }

  async function send(imports: OperationView[], files: File[]) {
    const left = { ...typed };
    for (const [at, { id }] of imports.entries()) {
      const values = edited(valuesOf(files[at]!.name), {});
      if (Object.keys(values).length > 0)
        await api.post('/protocol/searches', {}, { searchId: id, baseVersion: 0, ...searchRequest(values) });
      delete left[keyOf(files[at]!.name)];
      setTyped(Object.keys(left).length > 0 ? { ...left } : undefined);
    }
  }

  const set = (file: string, values: Values) => setTyped({ ...typed, [keyOf(file)]: values });
  return { valuesOf, set, check, send };
}

type Props = { file?: string; details: ReturnType<typeof useSearchDetails> };

export function SearchFields({ file = '', details }: Props) {
  const values = details.valuesOf(file);
  const [platform, date, strategy] = SEARCH_FIELDS.map((field) => (
    <TextInput
      field={{ ...field, hint: undefined }}
      value={values[field.name] ?? ''}
      onChange={(value) => details.set(file, { ...values, [field.name]: value })}
    />
  ));
  // Details that were typed before a reload are sent with the file, so they are shown.
  const [startsOpen] = useState(Object.values(values).some(Boolean));
  return (
    <details open={startsOpen || undefined} data-unguarded>
      <summary>Source type and search details</summary>
      <div class="stack">
        <SourceType />
        <div class="columns">
          {platform}
          {date}
        </div>
        {strategy}
        <small>These are for your paper. You can add the search details later, on the Protocol page.</small>
      </div>
    </details>
  );
}
