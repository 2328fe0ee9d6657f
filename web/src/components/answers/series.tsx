// The time points of a series.
import { useRef } from 'preact/hooks';
import { toggled } from '../../rules/format';
import type { Node } from '../../rules/tree';
import { MAX_POINT_LENGTH, POINT_FIELDS, seriesTarget, type Point } from './fill/targets';
import { useBox } from './fill/use-box';
import { NumberInput } from './number-input';
import { focusIn } from './table/focus';
import type { LiveForm } from './use-form';

type Props = { form: LiveForm; node: Node; onChange: (points: Point[]) => void };

const pointsOf = ({ answer }: Node): Point[] => [answer?.value ?? []].flat().filter((item) => typeof item === 'object');

function PointField({ form, node, onChange, index, column }: Props & { index: number; column: number }) {
  const root = useRef<HTMLDivElement>(null);
  const points = pointsOf(node);
  const [field, label] = POINT_FIELDS[column]!;
  const handlers = useBox(form, node, {
    target: () => seriesTarget(form.tree, node, index, column),
    focus(last) {
      const boxes = root.current?.closest('.point')!.parentElement!.querySelectorAll(':scope > .point input');
      const next =
        last && (last.column === POINT_FIELDS.length - 1 ? POINT_FIELDS.length + Math.min(column, 1) : last.column + 1);
      focusIn((last && boxes?.[(index + last.row) * POINT_FIELDS.length + next!]) ?? root.current);
    },
  });

  function change(text: string) {
    const { error, ...point } = { ...points[index]!, [field]: text.slice(0, MAX_POINT_LENGTH) };
    onChange(points.map((old, at) => (at === index ? { ...point, ...(error && { error }) } : old)));
  }

  return (
    <div ref={root} {...handlers}>
      <small aria-hidden>{label}</small>
      <NumberInput
        label={label}
        kind="decimal"
        min={field === 'error' ? '0' : undefined}
        value={points[index]![field] ?? ''}
        onChange={change}
      />
    </div>
  );
}

export function Series(props: Props) {
  const { node, onChange } = props;
  const points = pointsOf(node);
  return (
    <>
      {points.map((point, index) => (
        <div class="point">
          {POINT_FIELDS.map((_, column) => (
            <PointField {...props} index={index} column={column} />
          ))}
          <button
            type="button"
            class="quiet"
            aria-label={`Remove time point ${index + 1}`}
            onClick={() => onChange(toggled(points, point))}
          >
            ×
          </button>
        </div>
      ))}
      <div>
        <button type="button" onClick={() => onChange([...points, { time: '', average: '' }])}>
          Add a time point
        </button>
      </div>
    </>
  );
}
