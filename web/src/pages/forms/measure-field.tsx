// A question's part in the effect table or the risk-of-bias exports.
import { hasElements, type Question } from '../../rules/tree';
import { useProject } from '../../api/context';
import { useSubjects } from '../../api/subjects';
import { useTemplates } from '../../api/templates';
import { templateOf } from '../../rules/templates';
import { Field } from '../../ui/controls';
import { update, type Kind } from './edit';
import type { FormDraft } from './form-draft';

type Measure = NonNullable<Question['measures']>;

const NUMBER: Kind[] = ['integer', 'decimal'];

/** The kinds that each is offered for. A split question counts as a unit. The server checks the rest. */
const MEASURES: Record<Measure, [string, Kind[]]> = {
  arm: ['The arm', ['unit', 'reference']],
  control: ['Which arm is the control', ['boolean', 'reference']],
  sham: ['The arm’s sham, for a normalised mean difference', ['reference']],
  outcome: ['The outcome', ['unit', 'reference', 'choice', 'text']],
  time: ['The time point', ['unit', 'reference', 'choice', 'text', 'integer', 'decimal']],
  participants: ['The number of {subjects}', NUMBER],
  armSize: ['An arm’s n, for its results that have none', ['integer']],
  events: ['The number of {subjects} with the event', ['integer']],
  mean: ['The mean', ['integer', 'decimal']],
  sd: ['The standard deviation (SD)', ['integer', 'decimal', 'series']],
  se: ['The standard error (SE)', ['integer', 'decimal', 'series']],
  ciLower: ['The lower confidence limit', NUMBER],
  ciUpper: ['The upper confidence limit', NUMBER],
  ciLevel: ['The confidence level, in percent', NUMBER],
  pValue: ['The exact two-sided p value of a comparison', ['decimal']],
  tValue: ['The t or z value of a comparison', NUMBER],
  median: ['The median', NUMBER],
  q1: ['The first quartile', NUMBER],
  q3: ['The third quartile', NUMBER],
  minimum: ['The minimum', NUMBER],
  maximum: ['The maximum', NUMBER],
  eventCount: ['An arm’s events during its person-time', ['integer']],
  personTime: ['The person-time', NUMBER],
  cases: ['The cases in a single group', ['integer']],
  correlation: ['A correlation', NUMBER],
  estimate: ['A reported effect estimate', NUMBER],
  estimateType: ['The type of the estimate', ['choice']],
  adjustedFor: ['What the estimate was adjusted for', ['text']],
  treatment: ['The estimate’s treatment arm', ['reference']],
  comparator: ['The estimate’s control arm', ['reference']],
  truePositives: ['True positives', ['integer']],
  falsePositives: ['False positives', ['integer']],
  falseNegatives: ['False negatives', ['integer']],
  trueNegatives: ['True negatives', ['integer']],
  effect: ['The number that pairs the arms’ rows of one effect', ['integer']],
  experiment: ['The experiment of a result without arms', ['text']],
  subgroup: ['The subgroup', ['reference', 'choice', 'text']],
  scale: ['The outcome’s unit or scale', ['choice', 'text']],
  direction: ['The direction of benefit', ['choice']],
  score: ['Change or final score', ['choice']],
  design: ['The study’s design', ['choice']],
  clusterSize: ['The average cluster size', NUMBER],
  icc: ['The intracluster correlation', NUMBER],
  listedOutcome: ['Which of the review’s outcomes it is', []],
  format: ['How the outcome is reported', []],
  notReported: ['Which numbers are not reported', []],
  biasDomain: ['Risk of bias in one domain', ['choice']],
  biasOverall: ['The overall risk of bias', ['choice']],
};

export function MeasureField({ draft, question }: { draft: FormDraft; question: Question }) {
  const templates = useTemplates(useProject().api.client).value;
  const subjects = useSubjects();
  const kind = hasElements(question) ? 'unit' : question.kind;
  const offered = Object.entries(MEASURES).filter(
    ([id, [, kinds]]) => kinds.includes(kind) || id === question.measures,
  );
  if (offered.length === 0 || !templates) return null;
  const tables = templateOf(templates, 'outcomes').questions;
  function choose(measure: string) {
    // The effect table reads some choices by their option ids, which the template has.
    const model = tables.find(({ measures }) => measures === measure);
    const options = model?.options ?? question.options;
    draft.edit(update(draft.questions, question.id, { measures: (measure as Measure) || undefined, options }));
  }
  return (
    <Field label="This question measures" hint="For the effect table and the risk-of-bias figures.">
      <select value={question.measures ?? ''} onChange={(event) => choose(event.currentTarget.value)}>
        <option value="">None of these</option>
        {offered.map(([id, [name]]) => (
          <option value={id}>{name.replace('{subjects}', () => subjects.many)}</option>
        ))}
      </select>
    </Field>
  );
}
