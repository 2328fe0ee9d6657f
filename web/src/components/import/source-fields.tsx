// Where records come from, as the PRISMA flow counts them.
import type { Schemas } from '@evidenced/client';
import { SOURCE_TYPES } from '../../rules/protocol';
import { Field } from '../../ui/controls';

type Source = { source?: string | null; sourceType?: Schemas['SourceType'] };

const TYPES: Record<Schemas['SourceType'], string> = {
  ...SOURCE_TYPES,
  update: 'Only fills in details (“update”); not counted in PRISMA',
};

/** `index` selects among several SourceFields of one form. */
export const sourceOf = (data: FormData, index = 0) => ({
  source: String(data.getAll('source')[index] ?? '').trim() || undefined,
  sourceType: data.getAll('sourceType')[index] as Schemas['SourceType'],
});

export const SourceName = ({ source }: Source) => (
  <Field label="Source name">
    <input name="source" placeholder="For example, Embase" defaultValue={source ?? ''} />
  </Field>
);

export const SourceType = ({ sourceType }: Source) => (
  <Field label="Source type">
    <select name="sourceType">
      {Object.entries(TYPES).map(([type, label]) => (
        <option value={type} selected={type === sourceType || undefined}>
          {label}
        </option>
      ))}
    </select>
  </Field>
);

export const SourceFields = ({ source, sourceType }: Source) => (
  <div class="columns">
    <SourceName source={source} />
    <SourceType sourceType={sourceType} />
  </div>
);
