// Which arm a printed result belongs to, by the paper's headings. Pure.
import { foldName } from '../folding';
import type { Headings, Paper } from './excerpt';
import type { Span } from './tokens';

/** A longer heading above another spans all arms. */
const MAX_ARM_HEADING = 30;

const wordsOf = (name: string) =>
  ` ${foldName(name.replace(/\^\S*/g, ''))
    .replace(/[^\p{L}\d]+/gu, ' ')
    .trim()} `;
const ownHeadings = ({ column }: Headings) => column.filter((each, at) => at === 0 || each.length <= MAX_ARM_HEADING);

/** The heading “Drug and diet” does not name the arm “Drug” if there are both. */
function armsIn(heading: string, arms: string[]): string[] {
  const found = arms.filter((arm) => wordsOf(heading).includes(wordsOf(arm)));
  return found.filter(
    (arm) => !found.some((other) => wordsOf(other) !== wordsOf(arm) && wordsOf(other).includes(wordsOf(arm))),
  );
}

/** The arms that one of `headings` names in part, as “0–3 (n = 884)” does “0-3 goals”, if that part is in no other arm. */
function armsShortenedIn(headings: string[], arms: string[]): string[] {
  const found = headings
    .map((heading) => wordsOf(heading.replace(/\bn ?[=\ufffd] ?\d[\d,]*/gi, '')))
    .filter((words) => !/^ (?:n|no|all|total|mean|sd|se|dose|group)? $/.test(words))
    .map((words) => arms.filter((arm) => wordsOf(arm).includes(words)));
  return found.filter(({ length }) => length === 1).flat();
}

/** Whether the n in the column's heading is the sum of the other columns'. */
function isTotal({ column, table = '' }: Headings): boolean {
  const sizesIn = (texts: string[]) =>
    [...texts.join(' ').matchAll(/\bn ?[=\ufffd] ?(\d+)/gi)].map(([, size]) => Number(size));
  const all = sizesIn([table]);
  return all.length > 2 && all.reduce((sum, size) => sum + size) / 2 === sizesIn(column)[0];
}

/** Whether a table prints the result under another of the `arms` or their total, or has `arm` over other columns. */
export function isOfAnotherArm(headings: Headings, arm: string, arms: string[]): boolean {
  const { row, table, otherColumns = [] } = headings;
  const inFull = armsIn(ownHeadings(headings).reverse().join(' '), arms);
  const above = inFull.length > 0 ? inFull : armsShortenedIn(ownHeadings(headings), arms);
  const beside = armsIn(row, arms);
  if (!table || [...above, ...beside].includes(arm)) return false;
  // The outcome “Pain control” and the column “Difference from control” are not the arm “Control”.
  const startsWith = (text: string, name: string) => wordsOf(text).startsWith(wordsOf(name));
  return (
    above.length > 0 ||
    (arms.length > 1 && isTotal(headings)) ||
    beside.some((other) => startsWith(row, other)) ||
    otherColumns.some((text) => startsWith(text, arm))
  );
}

/** For each of the `results`, an index into as many `names`: the arm that its heading names, or else the next. */
export function orderOfArms(
  paper: Paper,
  text: string,
  results: Span[],
  names: string[],
): { order: number[]; match: 'named' | 'assumed' | 'doubtful' } {
  const inOrder = results.map((_, index) => index);
  const places = results.map((result) => paper.headingsAt(result));
  const headings = results.map((result, index) => {
    const found = places[index]!;
    const following = text.slice(result.end, results[index + 1]?.start);
    return wordsOf(
      found.table
        ? [found.row, ...ownHeadings(found)].join(' ')
        : (/^[^,;.]*?\b(?:in|with|for)\s[^,;.(]*?(?=\b(?:and|vs|versus)\b|[,;.(]|$)/.exec(following)?.[0] ?? ''),
    );
  });
  const arms = names.map(wordsOf);
  const named = places.map((place, index) => {
    const inFull = armsIn(headings[index]!, arms);
    const found =
      inFull.length > 0 || !place.table ? inFull : armsShortenedIn([place.row, ...ownHeadings(place)], arms);
    return inOrder.filter((row) => found.includes(arms[row]!));
  });
  const claimed = named.filter(({ length }) => length === 1).flat();
  const free = inOrder.filter((row) => !claimed.includes(row));
  const isClear = new Set(claimed).size === claimed.length;
  if (isClear && free.length === 0) return { order: claimed, match: 'named' };
  const differIn = (pattern: RegExp) => new Set(headings.map((heading) => pattern.exec(heading)?.[0])).size > 1;
  const isControl = (name: string) => / (?:placebo|controls?|sham|vehicle|usual) /.test(name);
  const controls = [arms, headings].map((names) => names.findIndex(isControl));
  const unplaced = free.filter((row) => !controls.every((control) => control === row));
  if (
    (unplaced.length > 1 && places[0]!.table && new Set(headings).size > 1) ||
    named.some((found, row) => found.length > 0 && !found.includes(row)) ||
    (controls[0] !== controls[1] && !controls.includes(-1)) ||
    new Set(arms).size < arms.length ||
    differIn(
      / (?:all|total|overall|baseline|before|after|pre|post|change|difference|(?:week|month|day) \d+|\d+ (?:week|month|day)s?) /,
    )
  )
    return { order: inOrder, match: 'doubtful' };
  return { order: inOrder, match: 'assumed' };
}
