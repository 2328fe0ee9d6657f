// build DOCS OUTPUT: writes the guide, and the reference that it links to, as static pages without scripts.
import { copyFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { escapeHtml, render, servedName } from './render';

const SECTIONS = { guide: 'Guide', api: 'Reference', operating: 'Operating' };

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
const indexOf = (section: string) => `${section}/README.md`;
const link = (path: string, text: string, current: string | false) =>
  `<a href="${servedName(path)}"${current ? ` aria-current="${current}"` : ''}>${escapeHtml(text)}</a>`;

/** In the order in which the section's first page mentions them. */
function pagesOf(section: string): string[] {
  const all = new Set([indexOf(section), ...pages.get(indexOf(section))!.links, ...pages.keys()]);
  return [...all].filter((path) => pages.has(path) && sectionOf(path) === section);
}

function documentOf(path: string): string {
  const { title, html } = pages.get(path)!;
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

for (const path of files) {
  const target = join(output, servedName(path));
  if (pages.has(path)) writeFileSync(target, documentOf(path));
  else copyFileSync(join(docs, path), target);
}
