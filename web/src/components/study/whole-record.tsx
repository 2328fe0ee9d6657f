// The fields of a study's imported records that the study itself has no place for. They are read when it is opened.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { fieldsOf } from '../../rules/record-fields';
import { ErrorNote } from '../../ui/layout';

export function WholeRecord({ studies }: { studies: string[] }) {
  const { api } = useProject();
  const [open, setOpen] = useState(false);
  const { value, error } = useRead<Schemas['CitationView'][]>(
    ['whole record', studies],
    async () => (await Promise.all(studies.map((study) => api.all('/studies/{study}/citations', { study })))).flat(),
    { enabled: open },
  );
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>More fields</summary>
      {open && (
        <div class="stack tight">
          <ErrorNote error={error} />
          {!value && !error && <p role="status">Loading…</p>}
          {value?.map((citation) => {
            const fields = fieldsOf(citation);
            return (
              <div key={citation.id}>
                <b>{citation.source ?? 'Imported record'}</b>
                {fields.length === 0 && <p class="muted">No more fields.</p>}
                {fields.map(([name, text]) => (
                  <p class="lines">
                    <span class="muted">{name}:</span> <bdi>{text}</bdi>
                  </p>
                ))}
              </div>
            );
          })}
          {value?.some(({ blinded }) => blinded) && (
            <small>Notes and unknown fields are hidden, because they may hold another reviewer’s decision.</small>
          )}
        </div>
      )}
    </details>
  );
}
