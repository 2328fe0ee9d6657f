import { toggled } from '../../../rules/format';
import { Choice } from '../../../ui/controls';
import { distinctNames, type ReportedName } from '../definition';
import { studiesText } from '../wording';

type Props = {
  label: string;
  hint: string;
  reported: ReportedName[];
  chosen: string[];
  textOf?: (name: string) => string;
  onChange: (chosen: string[]) => void;
};

export function NameChoices({ label, hint, reported, chosen, textOf = String, onChange }: Props) {
  const names = distinctNames(reported, chosen);
  if (names.length === 0) return null;
  return (
    <fieldset>
      <legend>
        {label} <small>{hint}</small>
      </legend>
      <div class="row tight name-choices">
        {names.map(({ name, studyCount }) => (
          <Choice key={name} checked={chosen.includes(name)} onChange={() => onChange(toggled(chosen, name))}>
            <span>
              {textOf(name)} <small>{studiesText(studyCount)}</small>
            </span>
          </Choice>
        ))}
      </div>
    </fieldset>
  );
}
