import { toggled } from '../../../rules/format';
import { Choice } from '../../../ui/controls';
import { formOf, type FieldsProps } from './fields';
import { QuestionChoices } from './question-choices';

export function RegressionFields(props: FieldsProps) {
  const { definition, onChange } = props;
  const { moderators = [], logModerators = [] } = definition;
  const questions = formOf(props)?.moderators ?? [];
  const needsRows =
    !definition.experimentsApart && questions.some(({ id, ofStudy }) => !ofStudy && moderators.includes(id));
  return (
    <details>
      <summary>Meta-regression{moderators.length > 0 && ` (${moderators.length})`}</summary>
      <QuestionChoices
        legend="What may explain the differences between studies?"
        hint="Tick up to five questions. Each coefficient needs about ten studies."
        questions={questions}
        chosen={moderators}
        onToggle={(id) => onChange({ moderators: toggled(moderators, id) })}
      />
      <div class="row tight">
        {questions
          .filter(({ id, numeric }) => numeric && moderators.includes(id))
          .map(({ id, label }) => (
            <Choice
              key={id}
              checked={logModerators.includes(id)}
              onChange={() => onChange({ logModerators: toggled(logModerators, id) })}
            >
              Use the logarithm of {label}
            </Choice>
          ))}
      </div>
      {logModerators.length > 0 && <small>The logarithm is the natural one. It leaves out rows with 0 or less.</small>}
      {needsRows && <small>If a paper’s experiments differ in these, give each experiment a row, above.</small>}
    </details>
  );
}
