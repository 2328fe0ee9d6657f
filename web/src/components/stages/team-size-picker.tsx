import { Choice } from '../../ui/controls';
import { TEAM_SIZES, type TeamSize } from '../../rules/team-size';

type Props = { legend: string; size?: TeamSize; onChange: (size: TeamSize) => void };

export function TeamSizePicker({ legend, size, onChange }: Props) {
  return (
    <fieldset class="stack tight">
      <legend>{legend}</legend>
      {(Object.keys(TEAM_SIZES) as TeamSize[]).map((option) => (
        <Choice type="radio" name={legend} checked={option === size} onChange={() => onChange(option)}>
          <span>
            <b>{TEAM_SIZES[option].label}</b> <small class="block">{TEAM_SIZES[option].about}</small>
          </span>
        </Choice>
      ))}
    </fieldset>
  );
}
