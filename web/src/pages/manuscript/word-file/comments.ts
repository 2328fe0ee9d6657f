// Adds our comments to a Word file, and removes our earlier ones. No character of the text changes.
import type { Span } from '../../../rules/printed/tokens';
import { childrenOf, type Parts } from './parts';
import { attributeOf, below, storiesOf, type Block, type Piece } from './text';

export type Comment = Span & { block: Block; lines: string[] };

const AUTHOR = 'evidenced';
const MARKERS = ['commentRangeStart', 'commentRangeEnd', 'commentReference'];
/** A comment may begin inside these. It surrounds anything else, such as a content control. */
const CONTAINERS = ['p', 'ins', 'moveTo', 'hyperlink'];
const XML = 'http://www.w3.org/XML/1998/namespace';

const all = (root: Element, name: string) => [...root.getElementsByTagNameNS('*', name)];
const idOf = (element: Element) => attributeOf(element, 'id');
/** Word's extensions each have their own namespace. */
const extension = (element: Element, name: string) =>
  [...element.attributes].find(({ localName }) => localName === name)?.value;

function paragraphOf(element: Element): Element {
  let paragraph = element;
  while (paragraph.localName !== 'p' && paragraph.parentElement) paragraph = paragraph.parentElement;
  return paragraph;
}

/** An element of the part of `neighbour`, in the main namespace. */
function create(neighbour: Element, name: string, attributes: Record<string, string>, ...content: (Node | string)[]) {
  const { namespaceURI, prefix } = neighbour.ownerDocument.documentElement;
  const element = neighbour.ownerDocument.createElementNS(namespaceURI, prefix ? `${prefix}:${name}` : name);
  for (const [key, value] of Object.entries(attributes))
    element.setAttributeNS(namespaceURI, `${prefix ?? 'w'}:${key}`, value);
  element.append(...content);
  if (name === 't') element.setAttributeNS(XML, 'xml:space', 'preserve');
  return element;
}

// Earlier comments.

/** LibreOffice writes a reply only as a further comment at the same place. */
function isFollowedByOther(reference: Element, ours: Map<string | undefined, Element>): boolean {
  let next = reference.parentElement!.nextElementSibling;
  while (next?.localName === 'commentRangeEnd') next = next.nextElementSibling;
  const other = below(next ?? undefined, 'commentReference');
  return other !== undefined && !ours.has(idOf(other));
}

function removeExtensions(parts: Parts, paragraphIds: Set<string | undefined>): void {
  const durableIds = new Set<string | undefined>();
  for (const type of ['commentsExtended', 'commentsIds', 'commentsExtensible'])
    for (const entry of [...(parts.related(type)?.children ?? [])]) {
      const [paragraph, durable] = [extension(entry, 'paraId'), extension(entry, 'durableId')];
      if (!(paragraph ? paragraphIds.has(paragraph) : durable && durableIds.has(durable))) continue;
      durableIds.add(durable);
      parts.touch(entry);
      entry.remove();
    }
}

function removeUnanswered(parts: Parts, list: Element, markers: Element[]): void {
  const written = childrenOf(list, 'comment').filter((comment) => attributeOf(comment, 'author') === AUTHOR);
  const ours = new Map(written.map((comment) => [idOf(comment), comment]));
  const parents = new Set(
    [...(parts.related('commentsExtended')?.children ?? [])].map((each) => extension(each, 'paraIdParent')),
  );
  const paragraphIds = (comment: Element) => all(comment, 'p').flatMap((each) => extension(each, 'paraId') ?? []);
  const removed = new Map([...ours].filter(([, comment]) => !paragraphIds(comment).some((id) => parents.has(id))));
  for (const marker of markers)
    if (marker.localName === 'commentReference' && isFollowedByOther(marker, ours)) removed.delete(idOf(marker));
  removeExtensions(parts, new Set([...removed.values()].flatMap(paragraphIds)));
  for (const element of [...removed.values(), ...markers.filter((marker) => removed.has(idOf(marker)))]) {
    const parent = element.parentElement!;
    parts.touch(element);
    element.remove();
    if (parent.localName === 'r' && [...parent.children].every(({ localName }) => localName === 'rPr')) parent.remove();
  }
}

/** The texts of the comments that stay, by the paragraph that has them. */
function keptTexts(list: Element, markers: Element[]): Map<Element, Set<string | undefined>> {
  const texts = new Map(childrenOf(list, 'comment').map((comment) => [idOf(comment), comment.textContent!]));
  const kept = new Map<Element, Set<string | undefined>>();
  for (const marker of markers.filter(({ isConnected }) => isConnected)) {
    const paragraph = paragraphOf(marker);
    kept.set(paragraph, (kept.get(paragraph) ?? new Set()).add(texts.get(idOf(marker))));
  }
  return kept;
}

// New comments.

/** The run, or what is around it, that has a comment's markers as its siblings. */
function holderOf(run: Element): Element {
  let holder = run;
  for (let inner = run; inner.localName !== 'p' && inner.parentElement; inner = inner.parentElement)
    if (!CONTAINERS.includes(inner.localName)) holder = inner;
  return holder;
}

/** Inserts markers before the character at `offset`, and splits its run if need be. The element keeps its beginning. */
function insertAt({ element, start }: Piece, offset: number, side: 'before' | 'after', ...markers: Element[]): void {
  const run = element.parentElement!;
  const holder = holderOf(run);
  // A tracked change of format has an id, which two runs must not share.
  if (holder !== run || element.localName !== 't' || below(run, 'rPr', 'rPrChange')) return holder[side](...markers);
  const [head, tail] = [element.textContent!.slice(0, offset - start), element.textContent!.slice(offset - start)];
  const previous = element.previousElementSibling;
  if (!head && (!previous || previous.localName === 'rPr')) return run.before(...markers);
  const rest: Node[] = [];
  if (head && tail) {
    element.textContent = head;
    element.setAttributeNS(XML, 'xml:space', 'preserve');
    rest.push(create(run, 't', {}, tail));
  }
  for (let next = head ? element.nextElementSibling : element; next; next = next.nextElementSibling) rest.push(next);
  const second = run.cloneNode() as Element;
  second.append(...childrenOf(run, 'rPr').map((format) => format.cloneNode(true)), ...rest);
  run.after(...markers, ...(rest.length > 0 ? [second] : []));
}

/** The position of the first piece that ends after `offset`. */
function positionAt(pieces: Piece[], offset: number): number {
  let [low, high] = [0, pieces.length - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (pieces[middle]!.end > offset) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Those of its first paragraph, because a table's estimate and limits may be in different cells. */
function piecesOf({ block: { pieces }, start, end }: Comment): Piece[] {
  const covered = pieces.slice(positionAt(pieces, start), positionAt(pieces, end - 1) + 1);
  return covered.filter(({ element }) => paragraphOf(element) === paragraphOf(covered[0]!.element));
}

function anchor(comment: Comment, pieces: Piece[], id: string): void {
  const [start, end, reference] = MARKERS.map((name) => create(pieces[0]!.element, name, { id }));
  insertAt(pieces.at(-1)!, comment.end, 'after', end!, create(end!, 'r', {}, reference!));
  insertAt(pieces[0]!, comment.start, 'before', start!);
}

/** Names are other people's text, and XML has no way to write a control character. */
const printable = (line: string) => line.replace(/[\p{Cc}\p{Cs}\ufffe\uffff]/gu, ' ');

/** `comments` are in reading order, and do not overlap. */
export function replaceComments(parts: Parts, comments: Comment[], date: Date): void {
  const stories = storiesOf(parts);
  const list = comments.length > 0 ? parts.comments() : parts.related('comments');
  if (!list) return;
  const markers = stories.flatMap((story) => MARKERS.flatMap((name) => all(story, name)));
  removeUnanswered(parts, list, markers);
  const kept = keptTexts(list, markers);
  // Comments, bookmarks and tracked changes share their numbers.
  const taken = new Set([list, ...stories].flatMap((root) => [...root.querySelectorAll('[*|id]')].map(idOf)));
  const about = { author: AUTHOR, date: date.toISOString().replace(/\.\d+/, ''), initials: 'ev' };
  const added: Element[] = [];
  let id = 0;
  // From the end, so that a split leaves the offsets of the comments before it as they are.
  for (const comment of [...comments].reverse()) {
    const [lines, pieces] = [comment.lines.map(printable), piecesOf(comment)];
    if (kept.get(paragraphOf(pieces[0]!.element))?.has(lines.join(''))) continue;
    while (taken.has(String(id))) id++;
    anchor(comment, pieces, String(id));
    const paragraphs = lines.map((line) => create(list, 'p', {}, create(list, 'r', {}, create(list, 't', {}, line))));
    added.push(create(list, 'comment', { id: String(id++), ...about }, ...paragraphs));
    parts.touch(pieces[0]!.element);
    parts.touch(list);
  }
  for (const comment of added.reverse()) list.append(comment);
}
