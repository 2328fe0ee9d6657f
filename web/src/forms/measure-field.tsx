// A question's part in the effect table or the risk-of-bias exports.
import { hasElements, type Question } from '../extraction/tree';
import { Field } from '../ui/controls';
import { update, type Kind } from './edit';
import type { FormDraft } from './form-draft';

type Measure = NonNullable<Question['measures']>;

/** The kinds that each is offered for. A split question counts as a unit. The server checks the rest. */
const MEASURES: Record<Measure, [string, Kind[]]> = {
  arm: ['The arm', ['unit', 'reference']],
  control: ['Which arm is the control', ['boolean', 'reference']],
  outcome: ['The outcome', ['unit', 'reference', 'choice', 'text']],
  time: ['The time point', ['unit', 'reference', 'choice', 'text', 'integer', 'decimal']],
  participants: ['The number of participants', ['integer']],
  events: ['The number of participants with the event', ['integer']],
  mean: ['The mean', ['integer', 'decimal']],
  sd: ['The standard deviation (SD)', ['integer', 'decimal', 'series']],
  se: ['The standard error (SE)', ['integer', 'decimal', 'series']],
  biasDomain: ['Risk of bias in one domain', ['choice']],
  biasOverall: ['The overall risk of bias', ['choice']],
};

export function MeasureField({ draft, question }: { draft: FormDraft; question: Question }) {
  const kind = hasElements(question) ? 'unit' : question.kind;
  const offered = Object.entries(MEASURES).filter(
    ([id, [, kinds]]) => kinds.includes(kind) || id === question.measures,
  );
  if (offered.length === 0) return null;
  const choose = (measure: string) =>
    draft.edit(update(draft.questions, question.id, { measures: (measure as Measure) || undefined }));
  return (
    <Field label="This question measures" hint="For the effect table and the risk-of-bias figures.">
      <select value={question.measures ?? ''} onChange={(event) => choose(event.currentTarget.value)}>
        <option value="">None of these</option>
        {offered.map(([id, [name]]) => (
          <option value={id}>{name}</option>
        ))}
      </select>
    </Field>
  );
}
