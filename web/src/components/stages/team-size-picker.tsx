import { TEAM_SIZES, type TeamSize } from '../../rules/team-size';
import { Picker } from './picker';

type Props = { legend: string; size?: TeamSize; onChange: (size: TeamSize) => void };

export function TeamSizePicker({ legend, size, onChange }: Props) {
  return <Picker legend={legend} options={TEAM_SIZES} chosen={size} onChange={onChange} />;
}
