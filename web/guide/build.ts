// build DOCS OUTPUT: writes the guide, and the reference that it links to, as static pages without scripts.
import { copyFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { escapeHtml, render, type Rendered, servedName } from './render';

const SECTIONS = { guide: 'Guide', api: 'Service', methods: 'Methods', operating: 'Operating' };

const [docs, output] = process.argv.slice(2) as [string, string];
const files = Object.keys(SECTIONS).flatMap((section) =>
  readdirSync(join(docs, section))
    .filter((name) => /\.(md|png|svg)$/.test(name))
    .sort()
    .map((name) => `${section}/${name}`),
);
const pages = new Map(
  files
    .filter((path) => path.endsWith('.md'))
    .map((path) => [path, render(path, readFileSync(join(docs, path), 'utf8'), files)]),
);

const sectionOf = (path: string) => path.split('/')[0]!;
const indexOf = (section: string) => (section === 'methods' ? 'methods/analyses.md' : `${section}/README.md`);
const link = (path: string, text: string, current: string | false) =>
  `<a href="${servedName(path)}"${current ? ` aria-current="${current}"` : ''}>${escapeHtml(text)}</a>`;

/** In the order in which the section's first page mentions them. */
function pagesOf(section: string): string[] {
  const all = new Set([indexOf(section), ...pages.get(indexOf(section))!.links, ...pages.keys()]);
  return [...all].filter((path) => pages.has(path) && sectionOf(path) === section);
}

function documentOf(path: string, { title, html }: Rendered): string {
  const own = sectionOf(path);
  const sections = Object.entries(SECTIONS).map(([section, name]) =>
    link(indexOf(section), name, section === own && 'true'),
  );
  const contents = pagesOf(own).map((other) => link(other, pages.get(other)!.title, other === path && 'page'));
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(title)} · evidenced</title>
<link rel="icon" href="../icon.svg">
<link rel="stylesheet" href="guide.css">
</head>
<body>
<header><a class="brand" href="../"><img src="../icon.svg" alt="" width="28" height="28">evidenced</a>${sections.join('')}</header>
<main>
${html}</main>
<nav aria-label="Contents">
${contents.join('\n')}
</nav>
</body>
</html>
`;
}

const write = (path: string, html: string) => writeFileSync(join(output, servedName(path)), html);

for (const path of files) {
  const page = pages.get(path);
  if (page) write(path, documentOf(path, page));
  else copyFileSync(join(docs, path), join(output, servedName(path)));
}
