import { useProject } from '../../../api/context';
import { Button } from '../../../ui/controls';
import { Dropdown } from '../../../ui/dropdown';
import { Icon } from '../../../ui/icon';
import type { ViewProps } from '../syntheses/kind';
import { PLACES, withItem, type Item, type Place } from './run';

type Props = ViewProps & {
  item: Item & { place: Place };
  /** A heading above it names the place. */ isTerse?: boolean;
};

export function PlaceMenu({ result, update, item, isTerse }: Props) {
  const { archived } = useProject();
  const { definition } = result.synthesis;
  if (archived || !definition.script) return isTerse ? null : <small>{PLACES[item.place]}</small>;
  const label = (
    <>
      <span class="visually-hidden">{item.name}: </span>
      <span class={isTerse ? 'visually-hidden' : undefined}>{PLACES[item.place]}</span>
      <Icon name="down" />
    </>
  );
  return (
    <div class="place-menu">
      <Dropdown kind="quiet" label={label}>
        {(Object.keys(PLACES) as Place[]).map((place) => (
          <Button
            key={place}
            disabled={place === item.place}
            onClick={() => update(withItem(definition, { ...item, place }))}
          >
            {PLACES[place]}
          </Button>
        ))}
      </Dropdown>
    </div>
  );
}
