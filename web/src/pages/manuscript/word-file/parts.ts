// The XML parts of a .docx file, and the relationships by which they are found.
import { contentOf, damaged, isEncrypted, readZip, setContent, UnreadableFile, writeZip, type Zip } from './zip';

const MB = 1_000_000;
export const MOST_FILE_BYTES = 100 * MB;
/** A parsed part takes many times its size. These allow for several hundred pages. */
const MOST_XML_BYTES = 50 * MB;
const MOST_TAGS = 1_000_000;
const MOST_UNPACKED_BYTES = 1000 * MB;

const WORD_TYPE = 'application/vnd.openxmlformats-officedocument.wordprocessingml';
const CONTENT_TYPES = '[Content_Types].xml';

export const tooLarge = () =>
  new UnreadableFile('This file is too large to check. Split it, or remove its largest pictures and tables.');
const otherFormat = () => new UnreadableFile('This is not a .docx file. Save or download your document as .docx.');
const locked = () =>
  new UnreadableFile('This file has a password, or is an old .doc file. Save it as .docx without a password.');

type Policy = { createHTML: (text: string) => string };
const { trustedTypes } = globalThis as { trustedTypes?: { createPolicy: (name: string, rules: Policy) => Policy } };
// The parsed documents are inert, and none of their nodes enters the page.
const policy = trustedTypes?.createPolicy('word-file', { createHTML: (text) => text });

/** Walking the siblings is several times faster than copying `children`. */
export function childrenOf(parent: Element, name: string): Element[] {
  const found: Element[] = [];
  for (let child = parent.firstElementChild; child; child = child.nextElementSibling)
    if (child.localName === name) found.push(child);
  return found;
}

function append(parent: Element, name: string, attributes: Record<string, string>): void {
  const element = parent.appendChild(parent.ownerDocument.createElementNS(parent.namespaceURI, name));
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value);
}

const relationshipsPath = (path: string) => path.replace(/[^/]*$/, '_rels/$&.rels');

function decode(bytes: Uint8Array): string {
  const encoding = bytes[0] === 0xff ? 'utf-16le' : bytes[0] === 0xfe ? 'utf-16be' : 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw damaged();
  }
}

export class Parts {
  readonly mainPath: string;
  private readonly zip: Zip;
  private readonly roots = new Map<string, Element>();
  private readonly changed = new Set<Document>();
  private xmlBytes = 0;
  private tagCount = 0;

  constructor(bytes: Uint8Array) {
    // Word puts an encrypted file in the container of its old format.
    if (bytes[0] === 0xd0 && bytes[1] === 0xcf) throw locked();
    if (bytes[0] !== 0x50 || bytes[1] !== 0x4b) throw otherFormat();
    this.zip = readZip(bytes);
    if (isEncrypted(this.zip)) throw locked();
    if ([...this.zip.values()].reduce((sum, { size }) => sum + size, 0) > MOST_UNPACKED_BYTES) throw tooLarge();
    const types = [...(this.root(CONTENT_TYPES)?.children ?? [])].map((each) => each.getAttribute('ContentType'));
    if (!types.includes(`${WORD_TYPE}.document.main+xml`)) throw otherFormat();
    this.mainPath = this.relatedPath('officeDocument', '') ?? '';
    if (this.root(this.mainPath)?.localName !== 'document') throw damaged();
  }

  /** Undefined if the file lacks the part. */
  root(path = ''): Element | undefined {
    const entry = this.zip.get(path.toLowerCase());
    if (!entry || this.roots.has(path)) return this.roots.get(path);
    if ((this.xmlBytes += entry.size) > MOST_XML_BYTES) throw tooLarge();
    return this.parse(path, decode(contentOf(entry)));
  }

  /** The part whose relationship to `source` has a type that ends with `type`. The package itself is the source ''. */
  relatedPath(type: string, source = this.mainPath): string | undefined {
    const target = this.relationship(type, source)?.getAttribute('Target');
    const base = `file:///${source}`;
    return target && URL.canParse(target, base) ? new URL(target, base).pathname.slice(1) : undefined;
  }

  related = (type: string, source?: string): Element | undefined => this.root(this.relatedPath(type, source));

  /** The part with the comments, which is added if there is none. */
  comments(): Element {
    const existing = this.related('comments');
    if (existing) return existing;
    if (this.relationship('comments', this.mainPath)) throw damaged();
    let name = 'comments.xml';
    const pathOf = () => this.mainPath.replace(/[^/]*$/, name);
    while (this.zip.has(pathOf().toLowerCase())) name = `new-${name}`;
    const empty = `<Relationships xmlns="${this.root(relationshipsPath(''))!.namespaceURI}"/>`;
    const listPath = relationshipsPath(this.mainPath);
    const [list, types] = [this.root(listPath) ?? this.parse(listPath, empty), this.root(CONTENT_TYPES)!];
    // Strict and transitional files differ in how these types begin.
    const Type = this.relationship('officeDocument', '')!
      .getAttribute('Type')!
      .replace(/officeDocument$/, 'comments');
    append(list, 'Relationship', { Id: 'rIdEvidencedComments', Type, Target: name });
    if (![...types.children].some((each) => each.getAttribute('PartName') === `/${pathOf()}`))
      append(types, 'Override', { PartName: `/${pathOf()}`, ContentType: `${WORD_TYPE}.comments+xml` });
    this.touch(list);
    this.touch(types);
    return this.parse(pathOf(), `<w:comments xmlns:w="${this.root(this.mainPath)!.namespaceURI}"/>`);
  }

  /** Notes that the part of this element has changed. All others keep their bytes. */
  touch(element: Element): void {
    this.changed.add(element.ownerDocument);
  }

  write(): Blob {
    for (const [path, root] of this.roots) {
      if (!this.changed.has(root.ownerDocument)) continue;
      // Browsers write a carriage return as it is, which the next reader would take for a line feed.
      const xml = new XMLSerializer().serializeToString(root).replaceAll('\r', '&#13;');
      const declared = `<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n${xml}`;
      setContent(this.zip, path, new TextEncoder().encode(declared));
    }
    return writeZip(this.zip, `${WORD_TYPE}.document`);
  }

  private relationship(type: string, source: string): Element | undefined {
    const all = [...(this.root(relationshipsPath(source))?.children ?? [])];
    return all.find((each) => each.getAttribute('Type')?.endsWith(`/${type}`));
  }

  private parse(path: string, xml: string): Element {
    for (let at = xml.indexOf('<'); at >= 0; at = xml.indexOf('<', at + 1))
      if (++this.tagCount > MOST_TAGS) throw tooLarge();
    // The format forbids a document type, whose entities could expand without bound.
    if (xml.includes('<!DOCTYPE')) throw damaged();
    const bare = xml.replace(/^<\?xml[^>]*>/, '');
    const parsed = new DOMParser().parseFromString(policy?.createHTML(bare) ?? bare, 'application/xml');
    if (parsed.getElementsByTagName('parsererror').length > 0) throw damaged();
    this.roots.set(path, parsed.documentElement);
    return parsed.documentElement;
  }
}
