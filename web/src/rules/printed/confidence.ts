// The confidence level that a paper gives for an interval. Pure.
import { marksIn, notesFor, notesIn } from './footnotes';

const LEVEL = String.raw`(?<![\d.·])([89]\d(?:[.·]\d+)?) ?(?:%|per ?cent)`;
const INTERVAL = String.raw`(?:Cr?Is?\b|C\.I\.|CLs?\b|con(?:-\s)?(?:fi|ﬁ)(?:-\s)?dence|credible|intervals?\b|limits\b)`;
const STATED = new RegExp(
  String.raw`${LEVEL}[-\s)]*(?:[\p{L}-]+\s){0,2}?${INTERVAL}|(?<!\p{L})${INTERVAL}(?:[^.;%\t]{0,80}?(?:\b(?:are|is|were|was|at|of|to)|[=:])\s(?:the\s)?|[\s,(]*)${LEVEL}(?![-\s]*(?:of\b|[-–]\s?\d|to \d))`,
  'giu',
);

const levelsIn = (text: string): string[] => [
  ...new Set([...text.matchAll(STATED)].map(([, before, after]) => (before ?? after)!.replace('·', '.'))),
];

/**
 * The levels that the interval may have: its own, that of a footnote which it or a heading refers to, or else those of
 * its headings and of the table's other text. `cell` has the interval with its marks, and `near` its row and headings.
 */
export function levelsOf(cell: string, near: string[], table = ''): string[] {
  const notes = notesIn(table);
  const referred = notesFor([cell, ...near], table).flatMap(levelsIn);
  // A note is about other cells only if one of them has its mark.
  const used = marksIn(notes[0]!.text).filter((mark) => !near.some((text) => `^${text.at(-1)}` === mark));
  const general = notes
    .filter(({ mark }) => !mark || !used.includes(mark))
    .flatMap(({ text }) => text.split('\n').filter((line) => !line.includes('\t')))
    .join(' ');
  const headed = [...near, [...near].reverse().join(' ')].map(levelsIn).find(({ length }) => length > 0) ?? [];
  const found = [levelsIn(cell), referred, [...headed, ...levelsIn(general)], levelsIn(notes[0]!.text)];
  return [...new Set(found.find(({ length }) => length > 0))];
}
