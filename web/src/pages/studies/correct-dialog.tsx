import { problemOf } from '../../api/project-api';
import { useProject } from '../../api/context';
import { STUDY_FIELDS } from '../../rules/file-options';
import { Button, Field, Form, textOf } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';
import type { Study } from '../../components/study/filters';
import { useState } from 'preact/hooks';

const FIELDS = Object.keys(STUDY_FIELDS) as (keyof typeof STUDY_FIELDS)[];

/** Only what the user changed. A browser rewrites line breaks, so they do not count as a change. */
function correctionOf(study: Study, data: FormData) {
  const flat = (text: string) => text.replace(/[\r\n]/g, '').trim();
  const changed = FIELDS.filter((field) => flat(textOf(data, field)) !== flat(String(study[field] ?? '')));
  const set = changed
    .filter((field) => textOf(data, field))
    .map((field) => [field, field === 'year' ? Number(textOf(data, field)) : textOf(data, field)]);
  return changed.length > 0 && { set: Object.fromEntries(set), clear: changed.filter((field) => !textOf(data, field)) };
}

/** The server's message does not say which identifier it means. */
function nameIdentifiers(error: unknown): never {
  const errors = problemOf(error, 'ValidationFailed')?.errors ?? [];
  const malformed = FIELDS.filter((field) =>
    errors.some(({ code, pointer }) => code === 'malformedIdentifier' && pointer === `/set/${field}`),
  );
  if (malformed.length === 0) throw error;
  throw new Error(malformed.map((field) => `The ${STUDY_FIELDS[field]} is not valid.`).join(' '));
}

export function CorrectDialog({ study: current, onClose }: { study: Study; onClose: () => void }) {
  const { api } = useProject();
  const [study] = useState(current);
  async function save(data: FormData) {
    const correction = correctionOf(study, data);
    const { id, metadataVersion } = study;
    if (correction)
      await api
        .post('/studies/{study}/correction', { study: id }, { metadataVersion, ...correction })
        .catch(nameIdentifiers);
    onClose();
  }
  return (
    <Dialog title="Correct the details" onClose={onClose}>
      <Form submit="Save" onSubmit={save}>
        {FIELDS.map((field) => (
          <Field label={STUDY_FIELDS[field]}>
            {field === 'abstract' ? (
              <textarea name={field} rows={4} defaultValue={study[field]} />
            ) : (
              <input
                name={field}
                defaultValue={String(study[field] ?? '')}
                {...(field === 'year' && { inputMode: 'numeric', pattern: '[0-9]{1,4}' })}
              />
            )}
          </Field>
        ))}
      </Form>
      <Button onClick={onClose}>Cancel</Button>
    </Dialog>
  );
}
