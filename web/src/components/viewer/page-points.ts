// Between the screen and the unrotated page.
import { PAGE_UNITS, type Point } from '../../rules/chart';
import type { PdfView } from './pdf-view';
import { rotated } from './rectangles';

export type PagePoint = { page: number; point: Point };

const rotationOf = (view: PdfView, page: number) => view.pageView(page)!.viewport.rotation;

/** In fractions of the page as it is shown. */
export function toShown(view: PdfView, { page, point }: PagePoint): Point {
  const [x, y] = rotated([point.x / PAGE_UNITS, point.y / PAGE_UNITS, 0, 0], rotationOf(view, page));
  return { x, y };
}

export function fromShown(view: PdfView, page: number, shown: Point): Point {
  const [x, y] = rotated([shown.x, shown.y, 0, 0], -rotationOf(view, page));
  return { x: Math.round(x * PAGE_UNITS), y: Math.round(y * PAGE_UNITS) };
}

/** Undefined beside the pages. */
export function pointUnder(view: PdfView, { target, clientX, clientY }: MouseEvent): PagePoint | undefined {
  const element = target instanceof Element ? target.closest<HTMLElement>('[data-page-number]') : null;
  if (!element) return undefined;
  const page = Number(element.dataset['pageNumber']);
  const { x, y, width, height } = element.getBoundingClientRect();
  return { page, point: fromShown(view, page, { x: (clientX - x) / width, y: (clientY - y) / height }) };
}
