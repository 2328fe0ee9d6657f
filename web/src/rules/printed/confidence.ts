// The confidence level that a paper gives for an interval. Pure.

const LEVEL = String.raw`(?<![\d.·])([89]\d(?:[.·]\d+)?) ?(?:%|per ?cent)`;
const INTERVAL = String.raw`(?:Cr?Is?\b|C\.I\.|CLs?\b|con(?:-\s)?(?:fi|ﬁ)(?:-\s)?dence|credible|intervals?\b|limits\b)`;
const STATED = new RegExp(
  String.raw`${LEVEL}[-\s)]*(?:[\p{L}-]+\s){0,2}?${INTERVAL}|(?<!\p{L})${INTERVAL}(?:[^.;%\t]{0,80}?(?:\b(?:are|is|were|was|at|of|to)|[=:])\s(?:the\s)?|[\s,(]*)${LEVEL}(?![-\s]*(?:of\b|[-–]\s?\d|to \d))`,
  'giu',
);
const MARK = String.raw`[*∗⁎]+|[†‡§¶‖∥#]+|\^[\p{L}\d]`;
const NOTE_START = new RegExp(String.raw`(?<=^|\n|[.;] )(?=(?:${MARK}))`, 'u');

const levelsIn = (text: string): string[] => [
  ...new Set([...text.matchAll(STATED)].map(([, before, after]) => (before ?? after)!.replace('·', '.'))),
];

/** The text of a page does not say that a letter is raised, but its place does. */
const withRaisedLetters = (text: string) =>
  text.replace(/(?<=[\d)\]])[a-h](?:,[a-h])*(?!\p{L})|(?<=^|\n|[.;] )[a-h](?= ?[\p{Lu}\d])/gu, '^$&');

/** “^a,b” is two marks. */
const marksIn = (text: string): string[] =>
  (text.replace(/\^\S+/g, (raised) => raised.replaceAll(',', '^')).match(new RegExp(MARK, 'gu')) ?? []).map((mark) =>
    mark.replace(/[∗⁎]/g, '*').replace(/^\^(?=[^\p{L}\d])/u, ''),
  );

/**
 * The levels that the interval may have: its own, that of a footnote which it or a heading refers to, or else those of
 * its headings and of the table's other text. `cell` has the interval with its marks, and `near` its row and headings.
 */
export function levelsOf(cell: string, near: string[], table = ''): string[] {
  const marks = marksIn(withRaisedLetters([cell, ...near].join('\t')));
  const notes = withRaisedLetters(table)
    .replace(/\^(?=[*∗⁎†‡§¶‖∥#])/g, '')
    .split(NOTE_START)
    .map((text, at) => ({ text, mark: at > 0 ? marksIn(text)[0] : undefined }));
  const referred = notes.filter(({ mark }) => mark && marks.includes(mark)).flatMap(({ text }) => levelsIn(text));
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
