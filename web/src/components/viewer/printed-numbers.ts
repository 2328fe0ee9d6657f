// Where the selected characters of a page are not the numbers that it prints. Pure.
import { spacedNumberProblem } from '../../rules/numbers';
import { areColumns, areFarApart, endOf, findScripts, type Run } from './runs';

export type PrintedPage = { text: string; runs: Run[] };
/** `numberProblem` tells the user why `text` must not go into a number field. */
export type Excerpt = { text: string; numberProblem?: string };

type Character = {
  text: string;
  /** Puts a ^ before it. */
  isMarked?: boolean;
  isScript?: boolean;
  /** For a dash beside a gap between columns. A detached one may be an empty cell or an aligned minus sign. */
  dash?: 'startsCell' | 'detached' | 'emptyCell';
};

/** Takes the second offset of a replaced surrogate pair. */
const PADDING = '\uffff';
/** A glyph that its font gives no character for. Before a digit it is often a minus sign. */
const UNKNOWN_BEFORE_NUMBER = /(?!\s)[\p{Cc}\p{Co}](?= ?[.·]?\d)/gu;
const DASH = /[-–—−]/;
/** A dash after a number or word joins a range or a name. */
const SIGN = String.raw`(?<![\p{L}\d%)\]])[-–—]|(?<![\p{L}\d%)\]] ?)[-–] |(?<!\d)−\s?|(?<!\d )\ufffd |\ufffd`;
const WHOLE = String.raw`[1-9]\d{0,2}(?:[ \u00a0\u2009\u202f'’]\d{3})+(?!\d)|\d+`;
const DIGITS = String.raw`(?:${WHOLE})(?:(?:[.,\ufffd]| ?· ?)\d+)*(?:[eE][-−–+]?\d+)?`;
const POWER_OR_FRACTION = String.raw` ?[×x] ?10(?=[\^⁻¹²³⁴-⁹])| ?[¼-¾⅐-⅞]`;
const NUMBER = new RegExp(
  String.raw`(?:[<>] ?)?(?:${SIGN})?(?:(?<![\p{L}\d])[.·])?(?:${DIGITS})(?:${POWER_OR_FRACTION})?`,
  'gu',
);

/** Symbol fonts have their own characters for the decimal point and the minus sign. Keeps all offsets. */
const withUsualSigns = (text: string): string =>
  text
    .replace(/(?<=\d ?)[\u0387\u2022\u2027\u2219\u22c5](?= ?\d)/g, '·')
    .replace(/[\u2010-\u2012\ufe63\uff0d](?= ?[.·]?\d)/g, '-')
    .replace(UNKNOWN_BEFORE_NUMBER, (glyph) => '\ufffd'.padEnd(glyph.length, PADDING));

/**
 * Digits in two fonts may not be one number. Some symbol fonts call their minus sign “2” and their ± “6”, and a font of
 * footnote marks has its raised digits at full size on the baseline.
 */
const changesFont = (before: Run, after: Run): boolean =>
  /^\d/.test(after.text) || (before.text === '2' && /^\.\d/.test(after.text));

function markDashes(characters: Character[], { text, runs }: PrintedPage): void {
  for (const [at, after] of runs.entries()) {
    const before = runs[at - 1];
    if (!before) continue;
    const [last, first] = [characters[endOf(before) - 1]!, characters[after.start]!];
    if (!DASH.test(last.text + first.text)) continue;
    const breaksLine = text.slice(endOf(before), after.start).includes('\n');
    if (!breaksLine && !areColumns(runs, before, after)) continue;
    if (DASH.test(first.text)) first.dash = 'startsCell';
    if (!DASH.test(last.text)) continue;
    const mayBeSign = before.cell === after.cell && (breaksLine || last.text === '−');
    last.dash = areFarApart(before, after) && !mayBeSign ? 'emptyCell' : 'detached';
  }
}

/** One for each offset of the page's text. */
function charactersOf({ text, runs }: PrintedPage): Character[] {
  const characters = withUsualSigns(text)
    .split('')
    .map((character): Character => ({ text: character === PADDING ? '' : character }));
  for (const { start, end, isRaised } of findScripts(runs)) {
    if (!/\d/.test(text.slice(start, end))) continue;
    for (const character of characters.slice(start, end)) character.isScript = true;
    characters[start]!.isMarked = isRaised;
  }
  for (const [at, after] of runs.entries()) {
    const before = runs[at - 1];
    if (!before || !/\d[.,]?$/.test(before.text)) continue;
    const between = text.slice(endOf(before), after.start);
    if (between.includes('\n')) continue;
    const first = characters[after.start]!;
    if (/^[-−–]?\.?\d/.test(after.text) && areColumns(runs, before, after)) first.text = `\t${first.text}`;
    else if (!between && changesFont(before, after)) first.isMarked = true;
  }
  markDashes(characters, { text, runs });
  return characters;
}

/** Spells out ligatures only: full normalisation would turn 10² into 102. */
const textOf = (characters: Character[]): string =>
  characters
    .map(({ text, isMarked }) => (isMarked ? `^${text}` : text))
    .join('')
    .replace(/[\ufb00-\ufb06]/g, (ligature) => ligature.normalize('NFKC'))
    .replace(/[\s\p{Cc}]+/gu, (space) => ['\n', '\t'].find((kept) => space.includes(kept)) ?? ' ')
    .trim();

const isApart = ({ dash }: Character): boolean => dash === 'detached' || dash === 'emptyCell';

/** With a ^ in place of each raised or lowered character. */
const baselineText = (characters: Character[]): string =>
  characters.map(({ text, isScript }) => (isScript ? '^' : text)).join('');

/** The number of which only a part is selected, as when a double click takes the 0 of −0·5. */
function cutNumber(characters: Character[], start: number, end: number): Character[] | undefined {
  const texts = characters.map((character) => (character.isScript || isApart(character) ? '^' : character.text));
  const offsets = texts.flatMap((text, at) => text.split('').map(() => at));
  for (const { 0: number, index } of texts.join('').matchAll(NUMBER)) {
    const [first, last] = [offsets[index]!, offsets[index + number.length - 1]!];
    if ([start, end].some((at) => first < at && at <= last)) return characters.slice(first, last + 1);
  }
  return undefined;
}

/** The dash of 18–65 or day-28, or that of an empty cell, which would read as a minus sign. */
function hasOtherDash(characters: Character[], start: number, end: number): boolean {
  const join = (from: number, to: number) =>
    characters
      .slice(from, to)
      .map(({ text }) => text)
      .join('');
  const [before, selected] = [join(0, start), join(start, end)];
  const endsRange = /[\p{L}\d%)\]]$/u.test(before) && /^[-–−][.·]?\d/.test(selected);
  const joinsCells = characters
    .slice(start, end)
    .some((character, at) => isApart(character) && /^\s*[.·]?\d/.test(join(start + at + 1, end)));
  return endsRange || joinsCells || /(?:^|\t)\s*[-–]\s+[.·]?\d/.test(selected);
}

/** Whether a dash before the selected number is neither an empty cell nor part of a range or a name. */
function mayOmitSign(characters: Character[], start: number, end: number): boolean {
  let at = start - 1;
  while (characters[at]?.text.trim() === '') at--;
  const previous = characters[at];
  if (!previous || previous.isScript || !DASH.test(previous.text)) return false;
  const after = baselineText(characters.slice(at + 1, end));
  if (!/^\s*[.·]?\d/.test(after)) return false;
  if (previous.dash) return previous.dash !== 'emptyCell';
  return /^\s/.test(after) && !/[\d%] ?$/.test(baselineText(characters.slice(0, at)));
}

function numberProblem(characters: Character[], start: number, end: number): string | undefined {
  const selected = characters.slice(start, end);
  if (selected.some(({ isScript }) => isScript))
    return 'The selection has raised or lowered digits, such as a footnote mark or an exponent. Select the number without its footnote mark, or type it.';
  const cut = cutNumber(characters, start, end);
  const text = textOf(cut ?? selected);
  if (text.includes('\ufffd'))
    return 'The PDF has a sign here that cannot be copied. Type the number as it is printed.';
  if ((cut ?? selected).some(({ isMarked }) => isMarked))
    return 'The font changes between these digits, so some may be a sign or a footnote mark. Type the number as it is printed.';
  if (cut)
    return spacedNumberProblem(text) ?? `Only a part of “${text}” is selected. Select all of it, or type the number.`;
  if (hasOtherDash(characters, start, end))
    return 'The dash in the selection may not be a minus sign. Type the number as it is meant.';
  if (mayOmitSign(characters, start, end))
    return 'The dash before the selection may be a minus sign. Type the number as it is meant.';
  // Unlike a spreadsheet, a PDF may have tabs between only some of its columns.
  return text.includes('\t') ? spacedNumberProblem(text) : undefined;
}

const analysed = new WeakMap<PrintedPage, Character[]>();

/** Like `slice`, but 1·2 with footnote 3 is “1·2^3”, an unknown sign is “�”, and tabs separate columns of numbers. */
export function excerptOf(page: PrintedPage, start: number, end: number): Excerpt {
  const characters = analysed.get(page) ?? charactersOf(page);
  analysed.set(page, characters);
  const text = textOf(characters.slice(start, end));
  // Words keep their punctuation, for a quote. Before more digits, it may be a decimal point.
  const endsClause = /^\P{L}*\d[)\]]?[.,;]$/u.test(text) && !/^\s*\d/.test(baselineText(characters.slice(end)));
  return { text: endsClause ? text.slice(0, -1) : text, numberProblem: numberProblem(characters, start, end) };
}
