// The text of a rendered page, and where its parts are.
import type { Rectangle } from './passage';
import type { StoredPage } from './printed-numbers';
import { joinLines, rotated, withinPage } from './rectangles';
import type { Run } from './runs';

type Piece = { node: Text; start: number };

/** How far below the top of its span pdf.js puts the baseline, in font sizes. */
const ASCENT = 0.8;

const measured = new WeakMap<HTMLElement, { layout: string; stored: StoredPage }>();

/** Valid until the page's text layer changes. Offsets are into `text`, as for `slice`. */
export class PageText {
  text = '';
  readonly #spans: { span: HTMLSpanElement; start: number }[] = [];
  readonly #pieces: Piece[] = [];

  /** `rotation` is the page's on the screen, in degrees. */
  constructor(
    readonly page: HTMLElement,
    readonly rotation: number,
  ) {
    const layer = page.querySelector('.textLayer');
    const walker = layer && document.createTreeWalker(layer);
    for (let node = walker?.nextNode(); node; node = walker?.nextNode()) {
      if (node instanceof HTMLBRElement) this.text += '\n';
      // The spans that mark search results inside a run have no role.
      if (node instanceof HTMLSpanElement && node.getAttribute('role') === 'presentation')
        this.#spans.push({ span: node, start: this.text.length });
      if (!(node instanceof Text)) continue;
      this.#pieces.push({ node, start: this.text.length });
      this.text += node.data;
    }
  }

  /** The same object until the text or its layout changes. The tags of a table arrive after its text. */
  get stored(): StoredPage {
    const { page, rotation, text } = this;
    const cells = this.#cellsByContentId();
    const layout = [page.querySelector('.textLayer')?.clientWidth, rotation, cells.size, text].join();
    if (measured.get(page)?.layout !== layout)
      measured.set(page, { layout, stored: { text, runs: this.#measureRuns(cells) } });
    return measured.get(page)!.stored;
  }

  #measureRuns(cells: Map<string | undefined, number>): Run[] {
    const origin = this.page.getBoundingClientRect();
    return this.#spans.flatMap(({ span, start }) => {
      const content = span.textContent;
      const text = content.trim();
      if (!text) return [];
      const { x, y, width, height } = span.getBoundingClientRect();
      const angle = 90 * Math.round((parseFloat(span.style.getPropertyValue('--rotate')) || 0) / 90);
      const [left, top, length, size] = rotated([x - origin.x, y - origin.y, width, height], -this.rotation - angle);
      const cell = cells.get(span.closest('.markedContent[id]')?.id);
      return {
        start: start + content.indexOf(text),
        text,
        left,
        right: left + length,
        baseline: top + ASCENT * size,
        size,
        angle,
        cell,
      };
    });
  }

  /** An area of the unrotated page, measured like the runs that have this `angle`. */
  amongRuns(area: Rectangle, angle: number): Rectangle {
    const page = this.page.getBoundingClientRect();
    const [x, y, width, height] = rotated(area, this.rotation);
    const shown: Rectangle = [x * page.width, y * page.height, width * page.width, height * page.height];
    return rotated(shown, -this.rotation - angle);
  }

  /** pdf.js renders the tags of a PDF as a tree for screen readers. */
  #cellsByContentId(): Map<string | undefined, number> {
    const cells = this.page.querySelectorAll('.structTree [role=row] > *');
    const idsIn = (cell: Element) =>
      [cell, ...cell.querySelectorAll('[aria-owns]')].flatMap(
        (owner) => owner.getAttribute('aria-owns')?.split(' ') ?? [],
      );
    return new Map([...cells].flatMap((cell, at) => idsIn(cell).map((id) => [id, at])));
  }

  /** The part of `range` that is on this page. */
  offsetsOf(range: Range): [start: number, end: number] {
    const inside = this.#pieces.filter(({ node }) => range.intersectsNode(node));
    const [first, last] = [inside[0], inside.at(-1)];
    if (!first || !last) return [0, 0];
    return [
      first.start + (first.node === range.startContainer ? range.startOffset : 0),
      last.start + (last.node === range.endContainer ? range.endOffset : last.node.length),
    ];
  }

  rectangles(start: number, end: number): Rectangle[] {
    const page = this.page.getBoundingClientRect();
    if (page.width === 0) return [];
    const range = document.createRange();
    const pieces = this.#pieces
      .filter((piece) => piece.start < end && piece.start + piece.node.length > start && piece.node.data.trim())
      .map((piece): Rectangle => {
        range.setStart(piece.node, Math.max(start - piece.start, 0));
        range.setEnd(piece.node, Math.min(end - piece.start, piece.node.length));
        const { x, y, width, height } = range.getBoundingClientRect();
        return [(x - page.x) / page.width, (y - page.y) / page.height, width / page.width, height / page.height];
      });
    return joinLines(pieces)
      .map((line) => withinPage(rotated(line, -this.rotation)))
      .filter(([, , width, height]) => width > 0 && height > 0);
  }
}
