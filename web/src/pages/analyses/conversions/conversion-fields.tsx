import { useState } from 'preact/hooks';
import { useProject } from '../../../api/context';
import { useRead } from '../../../api/query';
import { count } from '../../../rules/format';
import { Choice } from '../../../ui/controls';
import type { Analysis } from '../definition';
import type { FieldsProps } from '../editor/fields';
import { TextField } from '../editor/text-field';
import {
  CONVERSIONS,
  conversionsChange,
  conversionsFor,
  CORRELATION_LABEL,
  correlationProblem,
  riskProblem,
  type Conversion,
  type Conversions,
} from './conversions';

const MOST_NAMED = 5;

function offerText(labels: string[]): string {
  const rest = labels.length - MOST_NAMED;
  const more = rest > 0 ? ` and ${count(rest, 'other study', 'other studies')}` : '';
  return `This would bring in ${labels.slice(0, MOST_NAMED).join(', ')}${more}.`;
}

/** `stored` is the analysis that is edited or copied. Its result says which studies each conversion would bring in. */
export function ConversionFields({ definition, onChange, stored }: FieldsProps & { stored?: Analysis }) {
  const { api } = useProject();
  const { conversions = {} } = definition;
  const [startsOpen] = useState(Boolean(definition.conversions));
  const read = () => api.get('/analyses/{analysis}/result', { analysis: stored!.id });
  const result = useRead(['offered conversions', stored?.id], read, { enabled: Boolean(stored) }).value;
  const isSameMeasure = stored?.definition.measure === definition.measure;
  const studies = (isSameMeasure && result?.studies) || [];
  const names = conversionsFor(definition);
  const offeredTo = (name: Conversion) => studies.filter((each) => each.offeredConversions?.includes(name));
  const waiting = new Set(names.flatMap(offeredTo)).size;
  const change = (members: Conversions) => onChange(conversionsChange(definition, members));
  if (names.length === 0) return null;
  return (
    <details open={startsOpen} onInvalidCapture={(event) => (event.currentTarget.open = true)}>
      <summary>Conversions{waiting > 0 && `: ${count(waiting, 'more study', 'more studies')} could be pooled`}</summary>
      <div class="stack">
        <p class="muted">
          For studies that lack the numbers of this measure. Their rows are marked, and the result is also given without
          them. The extracted answers do not change.
        </p>
        {names.map((name) => (
          <div key={name} class="stack tight">
            {name === 'changeCorrelation' ? (
              <div class="analysis-fields">
                <TextField
                  label={CORRELATION_LABEL}
                  placeholder="Calculate no changes"
                  value={conversions.changeCorrelation}
                  problem={correlationProblem(conversions.changeCorrelation)}
                  onChange={(text) => change({ changeCorrelation: text?.trim() })}
                />
              </div>
            ) : (
              <Choice checked={conversions[name] ?? false} onChange={() => change({ [name]: !conversions[name] })}>
                {CONVERSIONS[name].label}
              </Choice>
            )}
            <small>
              {CONVERSIONS[name].assumption}{' '}
              {offeredTo(name).length > 0 && <b>{offerText(offeredTo(name).map(({ label }) => label))}</b>}
            </small>
          </div>
        ))}
        {conversions.otherRatios && (
          <div class="analysis-fields">
            <TextField
              label="Risk with the comparator, such as 0.2"
              placeholder="The event is rare"
              value={conversions.comparatorRisk}
              problem={riskProblem(conversions.comparatorRisk)}
              onChange={(text) => change({ comparatorRisk: text?.trim() })}
            />
          </div>
        )}
      </div>
    </details>
  );
}
