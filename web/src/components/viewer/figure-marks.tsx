// Ticks and marks, drawn over a page.
import { createPortal } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { axisProblem, levelOf, PAGE_UNITS, roundedAt, type Point } from '../../rules/chart';
import type { ShownFigure } from '../../rules/quote';
import { toShown } from './page-points';
import type { PdfView } from './pdf-view';

type Props = { view: PdfView; page: number; figures: ShownFigure[] };

const MAX_LABELLED_MARKS = 8;
const COLOURS = 3;

/** The ends of a line through the point that crosses the whole page. */
function lineThrough({ x, y }: Point, direction: Point): [Point, Point] {
  const scale = (2 * PAGE_UNITS) / Math.hypot(direction.x, direction.y);
  const end = (sign: number) => ({ x: x + sign * scale * direction.x, y: y + sign * scale * direction.y });
  return [end(-1), end(1)];
}

export function FigureMarks({ view, page, figures }: Props) {
  const [layer] = useState(() => Object.assign(document.createElement('div'), { className: 'figure-marks' }));
  const parent = view.pageView(page)?.div;
  useLayoutEffect(() => void (layer.parentNode === parent || parent?.append(layer)));
  useLayoutEffect(() => () => layer.remove(), []);
  if (!parent) return null;

  function at(point: Point) {
    const { x, y } = toShown(view, { page, point });
    return { x: `${100 * x}%`, y: `${100 * y}%` };
  }

  const line = (kind: string, from: Point, to: Point) => (
    <line class={kind} x1={at(from).x} y1={at(from).y} x2={at(to).x} y2={at(to).y} />
  );

  // Two reviewers' marks nearly coincide, so they differ in shape and in the side of their labels.
  function draw({ figure, author }: ShownFigure, index: number) {
    const isUsable = figure.ticks.length === 2 && !axisProblem(figure);
    const isOdd = index % 2 === 1;
    const cross = (kind: string, point: Point, label?: string | false) => (
      <svg class={kind} {...at(point)}>
        <path d={isOdd ? 'M-5-5 5 5M-5 5 5-5' : 'M-7 0H7M0-7V7'} />
        <text x={9} y={(isOdd ? 13 : -4) + (isOdd ? 13 : -13) * Math.floor(index / 2)}>
          {label}
        </text>
      </svg>
    );
    const hasLabel = (position: number) => isUsable && position >= figure.marks.length - MAX_LABELLED_MARKS;
    return (
      <g class={`reader-${index % COLOURS}`}>
        {isUsable && figure.ticks.map((tick) => line('level', ...lineThrough(tick, levelOf(figure))))}
        {figure.ticks.map((tick) => cross('axis-tick', tick, tick.value))}
        {figure.baseline?.map((point) => cross('baseline', point))}
        {figure.marks.map((mark) => mark.from && line('whisker', mark.from, mark))}
        {figure.marks.map((mark, position) =>
          cross(
            'read',
            mark,
            hasLabel(position) && `${author ? `${author}: ` : ''}${mark.from ? '±' : ''}${roundedAt(figure, mark)}`,
          ),
        )}
      </g>
    );
  }

  return createPortal(<svg aria-hidden>{figures.map(draw)}</svg>, layer);
}
