// A manuscript as the console shows it: one chapter at a time, such as Methods or an appendix. Pure.
import { gapsOf, type Parts, type Section } from './model';

export type Part = 'paper' | 'supplement';

/** A section that has text, as the outline lists it. `above` are the titles of the sections that it is in. */
export type ManuscriptPage = { part: Part; section: Section; above: string[]; gaps: number };

/** An item is a section, a table or a figure. The paper and the supplement each number their references. */
export const anchorOf = (kind: 'item' | Part, id: string | number): string => `manuscript-${kind}-${id}`;

export function pagesOf(parts: Parts): ManuscriptPage[] {
  return (['paper', 'supplement'] as const).flatMap((part) => {
    const titles: string[] = [];
    return parts[part].sections.flatMap((section) => {
      titles.length = Math.min(titles.length, section.level - 1);
      const above = [...(part === 'supplement' ? ['Supplement'] : []), ...titles];
      titles.push(section.title);
      return section.blocks.length > 0 ? [{ part, section, above, gaps: gapsOf(section).length }] : [];
    });
  });
}

/** A section of the first level, and then those below it. */
export type Chapter = { part: Part; sections: Section[] };

export function chaptersOf(parts: Parts): Chapter[] {
  const chapters: Chapter[] = [];
  for (const part of ['paper', 'supplement'] as const)
    for (const section of parts[part].sections) {
      const last = chapters.at(-1);
      if (section.level > 1 && last?.part === part) last.sections.push(section);
      else chapters.push({ part, sections: [section] });
    }
  return chapters.filter(({ sections }) => sections.some(({ blocks }) => blocks.length > 0));
}

/** The id of the section that shows each anchor. A heading without text leads to the section after it. */
export function sectionsOfAnchors(parts: Parts): Map<string, string> {
  const found = new Map<string, string>();
  for (const part of ['paper', 'supplement'] as const) {
    let shown: string | undefined;
    for (const { id, blocks } of [...parts[part].sections].reverse()) {
      if (blocks.length > 0) shown = id;
      const items = [id, ...blocks.flatMap(({ table, figure }) => (table ?? figure)?.id ?? [])];
      const references = blocks.some(({ kind }) => kind === 'references') ? parts[part].references : [];
      const anchors = [
        ...items.map((item) => anchorOf('item', item)),
        ...references.map(({ number }) => anchorOf(part, number)),
      ];
      for (const anchor of shown ? anchors : []) found.set(anchor, shown!);
    }
  }
  return found;
}

/** The next page with a gap, from the start again after the last. */
export const nextWithGap = (pages: ManuscriptPage[], at: number): ManuscriptPage | undefined =>
  [...pages.slice(at + 1), ...pages.slice(0, at + 1)].find(({ gaps }) => gaps > 0);
