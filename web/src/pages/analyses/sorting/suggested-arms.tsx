import { useProject } from '../../../api/context';
import { Card } from '../../../ui/layout';
import { armText } from '../wording';
import { groupsOf, NOT_ANALYSED, type Arm, type Sorting } from './sorting';

/** Every suggestion for a new name. A page that stores the suggested sorting must show this. */
export function SuggestedArms({ sorting, arms }: { sorting: Sorting; arms: Arm[] }) {
  const { link } = useProject();
  if (arms.length === 0) return null;
  const groups = groupsOf(
    sorting,
    arms.filter((arm) => arm.new),
  ).filter((group) => group.arms.length > 0);
  return (
    <Card
      title={groups.length > 0 ? 'Which arms are the same intervention?' : 'All arms are grouped into interventions'}
      actions={
        <a class="button" href={link('arms')}>
          Group the arms
        </a>
      }
    >
      {groups.length > 0 && (
        <>
          <p class="muted">
            Each box is a suggested intervention, with the names that the papers use. If two boxes mean the same, group
            the arms first. Creating an analysis groups only its own two sides. A study with other arms waits.
          </p>
          <ul class="row tight suggested-arms">
            {groups.map(({ intervention, arms: own }) => {
              const names = own.map(({ name }) => armText(name)).join('; ');
              return (
                <li>
                  <b>{intervention?.name ?? NOT_ANALYSED}</b>
                  {names !== intervention?.name && `: ${names}`}
                </li>
              );
            })}
          </ul>
        </>
      )}
    </Card>
  );
}
