// The prompt to draw a box around a table, and the box on its page.
import { createPortal } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import type { Rectangle } from '../../../rules/passage';
import type { OpenPdf } from '../../viewer/open-pdf';
import { rotated } from '../../viewer/rectangles';
import { useDrawnBox } from './use-drawn-box';

type Props = {
  pdf: OpenPdf;
  problem?: string;
  isBusy: boolean;
  /** `box` is in fractions of the unrotated page. */
  onDrawn: (page: number, box: Rectangle) => void;
};

export const styleOf = (rectangle: Rectangle) => {
  const [left, top, width, height] = rectangle.map((part) => `${100 * part}%`);
  return { left, top, width, height };
};

export function BoxPanel({ pdf: { view }, problem, isBusy, onDrawn }: Props) {
  const box = useDrawnBox(view, ({ page, shown }) =>
    onDrawn(page, rotated(shown, -view.pageView(page)!.viewport.rotation)),
  );
  const [layer] = useState(() => document.createElement('div'));
  const sheet = box && view.pageView(box.page)!.div;
  useLayoutEffect(() => void (layer.parentNode === sheet || sheet?.append(layer)));
  useLayoutEffect(() => {
    view.container.focus({ preventScroll: true });
    return () => layer.remove();
  }, []);
  return (
    <div class="box-panel" role="status">
      <b class={problem && 'error'}>
        {isBusy
          ? 'Reading the table…'
          : (problem ?? 'Drag a box around the table and its headings, or click two opposite corners.')}
      </b>
      <small>
        With keys: the arrows move the top left corner, Shift and the arrows the bottom right. Enter reads the table.
      </small>
      {box && createPortal(<div class="drawn-box" style={styleOf(box.shown)} />, layer)}
    </div>
  );
}
