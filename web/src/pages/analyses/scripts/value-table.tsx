import type { Schemas } from '@evidenced/client';
import { measureNamed } from '../../../rules/document/values';
import type { ViewProps } from '../syntheses/kind';
import { PlaceMenu } from './place-menu';
import type { RatedRow } from './rated-rows';
import { ValueRating } from './value-rating';

type Value = Schemas['RunValue'];
type Props = ViewProps & { values: Value[]; placeText: string; rated: RatedRow[] };

/** The heading of their column, if they have one measure and one kind of interval. */
function sharedHeading(values: Value[]): string | undefined {
  const headings = values.map(({ measure, interval, limitsText }) => {
    const name = (measure && (measureNamed(measure)?.heading ?? measure)) || 'Estimate';
    return limitsText ? `${name} (${interval})` : name;
  });
  return new Set(headings).size === 1 ? headings[0] : undefined;
}

export function ValueTable({ values, placeText, rated, ...props }: Props) {
  const heading = sharedHeading(values);
  const { id, definition } = props.result.synthesis;
  const numbers = ({ estimateText, limitsText, text }: Value) =>
    heading ? (
      <>
        <b>{estimateText}</b> {limitsText && <span class="muted interval">({limitsText})</span>}
      </>
    ) : (
      text
    );
  return (
    <table>
      <thead>
        <tr>
          <th scope="col">
            <b>Values</b> {placeText}
          </th>
          <th scope="col">{heading ?? 'Result'}</th>
          <th scope="col">Certainty</th>
          <th scope="col">
            <span class="visually-hidden">Place</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {values.map((value) => (
          <tr key={value.term}>
            <th scope="row">{value.term || definition.name}</th>
            <td>{numbers(value)}</td>
            <td>
              <ValueRating
                synthesis={id}
                term={value.term}
                isOutdated={props.result.script!.outdated}
                rated={rated.find(({ term }) => term === value.term)}
              />
            </td>
            <td>
              <PlaceMenu {...props} item={{ kind: 'value', name: value.term, place: value.place }} isTerse />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
