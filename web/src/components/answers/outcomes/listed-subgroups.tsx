// The subgroups by which the review analyses an outcome, for a reviewer to choose the study's.
import { folded, type Outcome } from './outcome';

type Props = { outcome: Outcome; onSubgroups: (names: string[]) => void };

export function ListedSubgroups({ outcome: { listed, subgroups }, onSubgroups }: Props) {
  if (!subgroups) return null;
  const missing = listed?.outcome?.subgroups?.filter((name) => !subgroups.map(folded).includes(folded(name))) ?? [];
  if (missing.length === 0) return null;
  return (
    <div role="group" aria-label="The review’s subgroups">
      {subgroups.length === 0 && (
        <small>The review analyses this outcome by subgroup. Add the study’s, and enter the numbers in its rows.</small>
      )}
      <div class="row tight">
        {missing.map((name) => (
          <button key={name} type="button" class="quiet" onClick={() => onSubgroups([...subgroups, name])}>
            + {name}
          </button>
        ))}
      </div>
    </div>
  );
}
