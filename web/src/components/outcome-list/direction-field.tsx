// Asks which way a score is better, and shows what follows from the answer.
import { scoreConsequence, type Direction } from '../../rules/outcome-meaning';
import { DIRECTIONS } from '../../rules/outcome-table';
import { Select } from '../../ui/select';

type Props = {
  direction?: Direction;
  /** The group that a consequence names. */
  group: string;
  /** Whether the effect is a ratio of means. */
  isRatio?: boolean;
  required?: boolean;
  onChange: (direction?: Direction) => void;
};

export function DirectionField({ direction, group, isRatio, required, onChange }: Props) {
  return (
    <div class="meaning-fields">
      <Select
        label="Which way is better"
        none="Not stated"
        options={Object.entries(DIRECTIONS)}
        required={required}
        value={direction}
        onChange={onChange}
      />
      <p class="consequence" aria-live="polite">
        {direction && scoreConsequence(direction, group, isRatio)}
      </p>
    </div>
  );
}
