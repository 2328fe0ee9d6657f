import { useProject } from '../api/context';
import { SideLink } from '../ui/side-link';
import { countOf, type Counts, type MenuEntry, type Place } from './menu-model';

type Props = { entry: MenuEntry; current: Place; counts: Counts };

/** The pages of one menu entry, in the side list. The rare ones come last, below a line. */
export function Places({ entry: { label, places }, current, counts }: Props) {
  const { link } = useProject();
  const row = (place: Place) =>
    place.links ? (
      <place.links key={place.path} />
    ) : (
      <SideLink
        key={place.path}
        href={link(place.path)}
        icon={place.icon}
        isCurrent={place === current}
        count={countOf([place], counts)}
      >
        {place.name}
      </SideLink>
    );
  const rare = places.filter(({ isRare }) => isRare);
  return (
    <div class="places" role="group" aria-label="Related pages">
      <p class="side-title">{label}</p>
      {places.filter(({ isRare }) => !isRare).map(row)}
      {rare.length > 0 && <hr />}
      {rare.map(row)}
    </div>
  );
}
