// The pages of one PDF, with search and zoom by pdf.js and our marks above them.
import {
  AnnotationEditorType,
  AnnotationMode,
  type PDFDocumentProxy,
  type PDFPageProxy,
} from 'pdfjs-dist/legacy/build/pdf.mjs';
import {
  EventBus,
  FindState,
  PDFFindController,
  PDFLinkService,
  PDFViewer,
  RenderingStates,
  type PDFPageView,
} from 'pdfjs-dist/legacy/web/pdf_viewer.mjs';
import type { ShownPassage } from '../../rules/quote';
import type { Matcher } from '../../ui/highlighted';
import { selectNearText } from './near-text';
import { PageText } from './page-text';
import type { Passage, Rectangle } from './passage';
import { PaperText } from './paper-text';
import { proseOf, type Prose } from './prose';
import { rotated } from './rectangles';
import { passageAt } from './selection';
import { areaOf, type TextArea } from './text-area';
import { unreadablePdf } from './unreadable';

type Matches = { current: number; total: number };
type Layer = 'terms' | 'selected' | 'shown';
type Options = {
  container: HTMLDivElement;
  pdf: PDFDocumentProxy;
  sha256: string;
  signal: AbortSignal;
  /** Called when a public member has changed. */
  onChange: () => void;
  onSelect: (passage: Passage | undefined) => void;
  /** Called without a passage when the view closes. */
  onCopy: (passage: Passage | undefined) => void;
};

const FIT = 'page-width';

export class PdfView {
  page = 1;
  readonly pageCount: number;
  /** Missing without a search, and until its first result. */
  matches?: Matches;
  /** Missing until `readProse` has resolved. */
  prose?: Prose;
  readonly failedPages = new Set<number>();
  readonly #options: Options;
  readonly #events = new EventBus();
  readonly #viewer: PDFViewer;
  readonly #paper: PaperText;
  readonly #passages: { selected?: Passage; shown?: Passage } = {};
  #matcher?: Matcher;
  #underlined?: Matcher;
  #readingProse?: Promise<Prose>;
  #query = '';

  /** Rejects if the first page cannot be read. */
  static async open(options: Options): Promise<PdfView> {
    const refuse = (cause: unknown): never => {
      throw unreadablePdf('This PDF is damaged: its pages cannot be read.', cause);
    };
    // If the viewer is closed while it waits for the first page, pdf.js rejects a promise that nobody can catch.
    await options.pdf.getPage(1).catch(refuse);
    options.signal.throwIfAborted();
    const view = new PdfView(options);
    await new Promise((resolve, reject) => {
      view.#events.on('pagesinit', resolve);
      view.#viewer.pagesPromise.catch(reject);
    }).catch(refuse);
    view.fitWidth();
    return view;
  }

  private constructor(options: Options) {
    const { container, pdf, signal } = (this.#options = options);
    const eventBus = this.#events;
    const linkService = new PDFLinkService({ eventBus });
    const settings = {
      container,
      eventBus,
      linkService,
      findController: new PDFFindController({ eventBus, linkService }),
      annotationMode: AnnotationMode.ENABLE,
      annotationEditorMode: AnnotationEditorType.DISABLE,
      enableAutoLinking: false,
      enableSelectionRendering: false,
      removePageBorders: true,
      abortSignal: signal,
    };
    this.#viewer = new PDFViewer(settings);
    this.#paper = new PaperText(pdf);
    this.pageCount = pdf.numPages;
    this.#followViewer();
    this.#followUser();
    linkService.setViewer(this.#viewer);
    linkService.setDocument(pdf);
    this.#viewer.setDocument(pdf);
    signal.addEventListener('abort', () => this.#viewer.setDocument(null));
  }

  get container(): HTMLDivElement {
    return this.#options.container;
  }

  /** For drawing over a page. pdf.js removes what was added when it draws the page again, and `onChange` follows. */
  pageView(page: number): PDFPageView | undefined {
    return this.#pageView(page);
  }

  /** Also true for a page that the file lacks, since nothing more will be drawn. */
  isDrawn(page: number): boolean {
    return (this.#pageView(page)?.renderingState ?? RenderingStates.FINISHED) === RenderingStates.FINISHED;
  }

  /** Draws a page that will be shown soon, unless another is being drawn. */
  drawAhead(page: number): void {
    const view = this.#pageView(page);
    const pages = Array.from({ length: this.pageCount }, (_, at) => this.#pageView(at + 1));
    if (view?.pdfPage && pages.every((each) => each?.renderingState !== RenderingStates.RUNNING))
      this.#viewer.renderingQueue?.renderView(view);
  }

  zoom(steps: number): void {
    this.#viewer.updateScale({ steps });
  }

  fitWidth(): void {
    this.#viewer.currentScaleValue = FIT;
  }

  rotate(): void {
    this.#viewer.pagesRotation = (this.#viewer.pagesRotation + 90) % 360;
  }

  /** The same query again goes to the next or the previous match. */
  find(query: string, findPrevious = false): void {
    const type = query === this.#query ? 'again' : '';
    this.#query = query;
    this.#events.dispatch('find', { type, query, findPrevious, highlightAll: true, matchDiacritics: false });
  }

  highlight(matcher: Matcher | undefined): void {
    this.#matcher = matcher;
    for (let page = 1; page <= this.pageCount; page++) this.#markTerms(page);
  }

  /** Marks further terms, in place of those of an earlier call. Returns the function that ends this. */
  underline(matcher: Matcher): () => void {
    const set = (underlined?: Matcher) => {
      this.#underlined = underlined;
      this.highlight(this.#matcher);
    };
    set(matcher);
    return () => {
      if (this.#underlined === matcher) set(undefined);
    };
  }

  async readProse(): Promise<void> {
    this.prose = await (this.#readingProse ??= proseOf(this.#options.pdf));
  }

  async show(passage: ShownPassage): Promise<void> {
    const { container, signal } = this.#options;
    // A page has the size and rotation of the first until it is loaded.
    await this.#viewer.pagesPromise;
    if (signal.aborted || !this.#pageView(passage.page)) return;
    this.#setPassage('shown', passage);
    // Setting the page scrolls to its top, even if it is the current one.
    if (this.page !== passage.page || passage.rectangles.length === 0) this.#viewer.currentPageNumber = passage.page;
    const mark = container.querySelector('.shown > *')?.getBoundingClientRect();
    const frame = container.getBoundingClientRect();
    const level = passage.level?.();
    const top = mark && level !== undefined ? level - mark.height / 2 : frame.y + frame.height / 3;
    if (mark) container.scrollBy(mark.x - frame.x - frame.width / 8, mark.y - top);
    container.scrollIntoView({ block: 'nearest' });
  }

  /** The text in a box on a page that is shown. Undefined if there is none. */
  async textIn(page: number, box: Rectangle): Promise<TextArea | undefined> {
    await this.#textShown(page);
    return areaOf(this.#paper, this.#pageView(page)!.pdfPage as PDFPageProxy, this.#textOf(page), box);
  }

  /** After a zoom or a resize, pdf.js hides a page's text until it has drawn the page again. */
  async #textShown(page: number): Promise<void> {
    const { div } = this.#pageView(page)!;
    const isShown = () => div.querySelector('.textLayer:not([hidden]) .endOfContent');
    if (!isShown()) this.#viewer.currentPageNumber = page;
    while (!isShown() && !this.failedPages.has(page) && !this.#options.signal.aborted)
      await new Promise(requestAnimationFrame);
  }

  #followViewer(): void {
    const on = <T>(name: string, listener: (event: T) => void) =>
      this.#events.on(name, (event: T) => {
        listener(event);
        this.#options.onChange();
      });
    on<{ pageNumber: number }>('pagechanging', ({ pageNumber }) => (this.page = pageNumber));
    on<{ matchesCount: Matches }>('updatefindmatchescount', ({ matchesCount }) => {
      if (matchesCount.total > 0) this.matches = matchesCount;
    });
    on<{ state: number; matchesCount: Matches }>('updatefindcontrolstate', ({ state, matchesCount }) => {
      const isKnown = this.#query && (state === FindState.NOT_FOUND || matchesCount.total > 0);
      this.matches = isKnown && state !== FindState.PENDING ? matchesCount : undefined;
    });
    on<{ pageNumber: number; error?: unknown }>('pagerendered', ({ pageNumber, error }) => {
      if (error) this.failedPages.add(pageNumber);
    });
    // pdf.js empties a page whenever it draws it again.
    on<{ pageNumber: number }>('textlayerrendered', ({ pageNumber }) => {
      void this.#paper.read(pageNumber);
      this.#markTerms(pageNumber);
      this.#markPassage('selected', pageNumber);
      this.#markPassage('shown', pageNumber);
    });
  }

  #followUser(): void {
    const { container, signal, onSelect } = this.#options;
    const select = (passage: Passage | undefined) => {
      this.#setPassage('selected', passage);
      onSelect(passage);
    };
    const keepSelection = () => {
      const [passage] = this.#selectedPassages();
      if (passage) select(passage);
      return passage;
    };
    selectNearText(container, signal);
    document.addEventListener('selectionchange', keepSelection, { signal });
    container.firstElementChild!.addEventListener('click', () => keepSelection() ?? select(undefined), { signal });
    const copy = (event: ClipboardEvent) => {
      if (!this.#writeSelection(event.clipboardData)) return;
      this.#options.onCopy(keepSelection());
      // Otherwise pdf.js copies the characters as they are.
      event.preventDefault();
      event.stopPropagation();
    };
    container.addEventListener('copy', copy, { signal, capture: true });
    container.addEventListener('dragstart', (event) => this.#writeSelection(event.dataTransfer), { signal });
    const resizing = new ResizeObserver(() => {
      if (container.clientWidth > 0 && this.#viewer.currentScaleValue === FIT) this.fitWidth();
      this.#viewer.update();
    });
    resizing.observe(container);
    signal.addEventListener('abort', () => {
      resizing.disconnect();
      this.#options.onCopy(undefined);
      onSelect(undefined);
    });
  }

  /** Returns whether there was anything to write. */
  #writeSelection(data: DataTransfer | null): boolean {
    const texts = [...this.#selectedPassages()].map(({ text }) => text);
    if (!data || texts.length === 0) return false;
    data.setData('text/plain', texts.join('\n'));
    return true;
  }

  /** One for each page. */
  *#selectedPassages(): Generator<Passage, undefined> {
    const { container, sha256 } = this.#options;
    const selection = getSelection();
    if (!selection || selection.isCollapsed || !container.contains(selection.anchorNode)) return;
    const range = selection.getRangeAt(0).cloneRange();
    // Firefox splits a selection into several ranges.
    const last = selection.getRangeAt(selection.rangeCount - 1);
    range.setEnd(last.endContainer, last.endOffset);
    for (let page = 1; page <= this.pageCount; page++) {
      if (!range.intersectsNode(this.#pageView(page)!.div)) continue;
      const pageText = this.#textOf(page);
      const [start, end] = pageText.offsetsOf(range);
      if (start === end) continue;
      const passage = passageAt(this.#paper, this.#pageView(page)!.pdfPage as PDFPageProxy, pageText, { start, end });
      if (passage.text) yield { sha256, ...passage };
    }
  }

  #pageView(page: number): PDFPageView | undefined {
    return this.#viewer.getPageView(page - 1) as PDFPageView | undefined;
  }

  #textOf(page: number): PageText {
    const { div, viewport } = this.#pageView(page)!;
    return new PageText(div, viewport.rotation);
  }

  #setPassage(layer: 'selected' | 'shown', passage: Passage | undefined): void {
    const previous = this.#passages[layer];
    this.#passages[layer] = passage;
    for (const changed of [previous, passage]) if (changed) this.#markPassage(layer, changed.page);
  }

  #markPassage(layer: 'selected' | 'shown', page: number): void {
    const passage = this.#passages[layer];
    this.#mark(layer, page, passage?.page === page ? passage.rectangles.map((rectangle) => ['', rectangle]) : []);
  }

  #markTerms(page: number): void {
    if (!this.#pageView(page)) return;
    if (!this.#matcher && !this.#underlined) return this.#mark('terms', page, []);
    const pageText = this.#textOf(page);
    const matches = [this.#matcher, this.#underlined].flatMap((matcher) => matcher?.(pageText.text) ?? []);
    const marks = matches.flatMap(({ start, end, kind }) =>
      pageText.rectangles(start, end).map((rectangle): [string, Rectangle] => [kind, rectangle]),
    );
    this.#mark('terms', page, marks);
  }

  #mark(name: Layer, page: number, marks: [className: string, Rectangle][]): void {
    const { div, viewport } = this.#pageView(page)!;
    div.querySelector(`.pdf-marks.${name}`)?.remove();
    if (marks.length === 0) return;
    const layer = Object.assign(document.createElement('div'), { className: `pdf-marks ${name}` });
    for (const [className, rectangle] of marks) {
      const [left, top, width, height] = rotated(rectangle, viewport.rotation).map((part) => `${100 * part}%`);
      const mark = layer.appendChild(Object.assign(document.createElement('div'), { className }));
      Object.assign(mark.style, { left, top, width, height });
    }
    div.append(layer);
  }
}
