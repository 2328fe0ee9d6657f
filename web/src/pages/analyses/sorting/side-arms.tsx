import { Facts } from '../../../ui/facts';
import { armText } from '../wording';
import { armsOf, type Sorting } from './sorting';

/** Every arm that storing this sorting would group, under its intervention. */
export function SideArms({ sorting }: { sorting: Sorting }) {
  const sides = sorting.interventions.map(({ id, name }) => [name, armsOf(sorting, id).map(armText).join('; ')]);
  return <Facts facts={Object.fromEntries(sides)} />;
}
