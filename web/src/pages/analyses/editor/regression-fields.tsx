import { toggled } from '../../../rules/format';
import { Choice } from '../../../ui/controls';
import { formOf, type FieldsProps } from './fields';

const MOST_MODERATORS = 5;

export function RegressionFields(props: FieldsProps) {
  const { definition, onChange } = props;
  const { moderators = [] } = definition;
  const questions = formOf(props)?.moderators ?? [];
  const gone = moderators.filter((id) => !questions.some((question) => question.id === id));
  const offered = [...questions, ...gone.map((id) => ({ id, label: 'No longer available', ofStudy: true }))];
  const needsRows =
    !definition.experimentsApart && offered.some(({ id, ofStudy }) => !ofStudy && moderators.includes(id));
  return (
    <details>
      <summary>Meta-regression{moderators.length > 0 && ` (${moderators.length})`}</summary>
      <fieldset class="stack tight">
        <legend>
          What may explain the differences between studies?{' '}
          <small>Tick up to five questions. Each coefficient needs about ten studies.</small>
        </legend>
        {offered.length === 0 && <small>The form has no number or choice question about the study or its arms.</small>}
        <div class="row tight name-choices">
          {offered.map(({ id, label }) => (
            <Choice
              key={id}
              checked={moderators.includes(id)}
              onChange={() => onChange({ moderators: toggled(moderators, id) })}
            >
              {label}
            </Choice>
          ))}
        </div>
        {moderators.length > MOST_MODERATORS && <p class="error">Tick at most five.</p>}
        {needsRows && <small>If a paper’s experiments differ in these, give each experiment a row, above.</small>}
      </fieldset>
    </details>
  );
}
