// Radio buttons, each with a line that explains it.
import { Choice } from '../../ui/controls';

type Props<Id extends string> = {
  legend: string;
  options: Record<Id, { label: string; about: string }>;
  chosen?: Id;
  onChange: (chosen: NoInfer<Id>) => void;
};

export function Picker<Id extends string>({ legend, options, chosen, onChange }: Props<Id>) {
  return (
    <fieldset class="stack tight">
      <legend>{legend}</legend>
      {(Object.keys(options) as Id[]).map((id) => (
        <Choice type="radio" name={legend} checked={id === chosen} onChange={() => onChange(id)}>
          <span>
            <b>{options[id].label}</b> <small class="block">{options[id].about}</small>
          </span>
        </Choice>
      ))}
    </fieldset>
  );
}
