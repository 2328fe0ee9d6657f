import { useProject } from '../api/context';
import { usePopup } from '../ui/popup';
import { CountBadge } from './count-badge';
import { countOf, type Counts, type Place } from './menu-model';

type Props = { places: Place[]; current: Place; counts: Counts };

/** The places of one menu entry. A rare one is under "More", unless it is open or work waits there. */
export function Tabs({ places, current, counts }: Props) {
  const { link } = useProject();
  const { ref, isOpen, setOpen } = usePopup<HTMLDivElement>();
  const folded = places.filter((place) => place.isRare && place !== current && !counts[place.path]);
  const tab = (place: Place) => (
    <a key={place.path} href={link(place.path)} aria-current={place === current && 'page'}>
      <span>{place.name}</span> <CountBadge count={countOf([place], counts)} />
    </a>
  );
  return (
    <div class="tabs" role="group" aria-label="Related pages">
      {places.filter((place) => !folded.includes(place)).map(tab)}
      {folded.length > 0 && (
        <div ref={ref} class="more">
          <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            More
          </button>
          <div hidden={!isOpen}>{folded.map(tab)}</div>
        </div>
      )}
    </div>
  );
}
