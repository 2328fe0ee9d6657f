// Where records come from, as the PRISMA flow counts them.
import type { Schemas } from '@evidenced/client';
import { Field, textOf } from '../ui/controls';

type Source = { source?: string | null; sourceType?: Schemas['SourceType'] };

const TYPES: Record<Schemas['SourceType'], string> = {
  database: 'Database',
  register: 'Register',
  website: 'Website',
  organisation: 'Organisation',
  citationSearch: 'Citation search',
  update: 'Only fills in details; not counted in PRISMA',
};

export const sourceOf = (data: FormData) => ({
  source: textOf(data, 'source') || undefined,
  sourceType: data.get('sourceType') as Schemas['SourceType'],
});

export function SourceFields({ source, sourceType }: Source) {
  return (
    <div class="columns">
      <Field label="Source name">
        <input name="source" placeholder="For example, Embase" defaultValue={source ?? ''} />
      </Field>
      <Field label="Source type">
        <select name="sourceType">
          {Object.entries(TYPES).map(([type, label]) => (
            <option value={type} selected={type === sourceType || undefined}>
              {label}
            </option>
          ))}
        </select>
      </Field>
    </div>
  );
}
