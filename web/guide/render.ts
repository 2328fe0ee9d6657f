// One Markdown file of docs/ as HTML. Paths are relative to docs/, such as `guide/studies.md`.
import { posix } from 'node:path';
import MarkdownIt, { type Token } from 'markdown-it';

/** `links` are the served files that it refers to, in their order. */
export type Rendered = { title: string; html: string; links: string[] };

const markdown = new MarkdownIt({ html: true });
// A wide table or listing scrolls, which the keyboard must be able to do too.
markdown.renderer.rules['table_open'] = () => '<div class="scroll" tabindex="0"><table>\n';
markdown.renderer.rules['table_close'] = () => '</table></div>\n';
markdown.renderer.rules['fence'] = markdown.renderer.rules['code_block'] = (tokens, at) =>
  `<pre tabindex="0"><code>${escapeHtml(tokens[at]!.content)}</code></pre>\n`;

export const { escapeHtml } = markdown.utils;

/** The daemon serves one folder, so the reference's files carry the name of their own. */
export const servedName = (path: string): string =>
  path
    .replace(/^guide\//, '')
    .replace('/', '-')
    .replace('README', 'index')
    .replace(/\.md$/, '.html');

const textOf = ({ children }: Token) => children!.map(({ content }) => content).join('');

/** As on GitHub, so that a link works in both places. */
function anchorOf(heading: string, earlier: string[]): string {
  const slug = heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');
  const repeats = earlier.filter((other) => other === slug).length;
  earlier.push(slug);
  return repeats > 0 ? `${slug}-${repeats}` : slug;
}

/** The Content-Security-Policy allows no style attribute. */
function alignByClass(cell: Token): void {
  const alignment = cell.attrGet('style')?.toString().replace('text-align:', '');
  if (alignment) cell.attrs = [['class', alignment]];
}

/** A link to a file that is not served becomes text that names the file. Returns the served targets. */
function rewriteLinks({ children }: Token, from: string, served: string[]): string[] {
  return children!.flatMap((token, at, all) => {
    const attribute = token.type === 'image' ? 'src' : 'href';
    const [file, anchor] = token.attrGet(attribute)?.toString().split('#') ?? [];
    if (!file || /^[a-z]+:/.test(file)) return [];
    const path = posix.join(posix.dirname(from), file);
    if (served.includes(path)) {
      token.attrSet(attribute, servedName(path) + (anchor ? `#${anchor}` : ''));
      return path;
    }
    if (token.type === 'image') throw new Error(`docs/${from}: the picture ${file} does not exist`);
    const close = all.slice(at).find(({ type }) => type === 'link_close')!;
    token.tag = close.tag = 'span';
    token.attrs = [['data-file', posix.join('docs', path)]];
    return [];
  });
}

export function render(path: string, source: string, served: string[]): Rendered {
  const tokens = markdown.parse(source, {});
  const slugs: string[] = [];
  const links: string[] = [];
  for (const [at, token] of tokens.entries()) {
    if (token.type === 'heading_open') token.attrSet('id', anchorOf(textOf(tokens[at + 1]!), slugs));
    if (token.type === 'th_open' || token.type === 'td_open') alignByClass(token);
    if (token.type === 'inline') links.push(...rewriteLinks(token, path, served));
  }
  const heading = tokens[tokens.findIndex(({ tag }) => tag === 'h1') + 1]!;
  return { title: textOf(heading), html: markdown.renderer.render(tokens, markdown.options, {}), links };
}
