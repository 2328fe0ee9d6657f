// Which arm a printed result belongs to, by the paper's headings. Pure.
import { likelyControls } from '../control-name';
import { foldName } from '../folding';
import type { Headings } from './excerpt';

/** A longer heading above another spans all arms. */
const MAX_ARM_HEADING = 30;

export const wordsOf = (name: string): string =>
  ` ${foldName(name.replace(/\^\S*/g, ''))
    .replace(/[^\p{L}\d]+/gu, ' ')
    .trim()} `;
export const ownHeadings = ({ column }: Headings): string[] =>
  column.filter((each, at) => at === 0 || each.length <= MAX_ARM_HEADING);

/** The heading “Drug and diet” does not name the arm “Drug” if there are both. Outcomes are found in the same way. */
export function namesIn(heading: string, arms: string[]): string[] {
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

/** The one arm that a heading names, in full or in part. */
export function armNamedBy(heading: string, arms: string[]): string | undefined {
  const inFull = namesIn(heading, arms);
  const [arm, other] = inFull.length > 0 ? inFull : armsShortenedIn([heading], arms);
  return other ? undefined : arm;
}

/** Whether the n in the column's heading is the sum of the other columns'. */
function isTotal({ column, table = '' }: Headings): boolean {
  const sizesIn = (texts: string[]) =>
    [...texts.join(' ').matchAll(/\bn ?[=\ufffd] ?(\d+)/gi)].map(([, size]) => Number(size));
  const all = sizesIn([table]);
  return all.length > 2 && all.reduce((sum, size) => sum + size) / 2 === sizesIn(column)[0];
}

/** Whether a table prints the result under another of the `arms` or their total, or has `arm` over other columns. */
export function isOfAnotherArm(
  { headings, arm: named }: { headings: Headings; arm?: string },
  arm: string,
  arms: string[],
): boolean {
  if (named) return named !== arm;
  const { row, table, otherColumns = [] } = headings;
  const inFull = namesIn(ownHeadings(headings).reverse().join(' '), arms);
  const above = inFull.length > 0 ? inFull : armsShortenedIn(ownHeadings(headings), arms);
  const beside = namesIn(row, arms);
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

/**
 * Whether several results can go to `arms` in order without a question. `named` has the arms that the paper names for
 * them, and `headings` what tells them apart.
 */
export function areInOrder(named: (string | undefined)[], headings: string[], arms: string[]): boolean {
  const controls = [arms, headings].map((names) => names.findIndex((name) => name === likelyControls(names)[0]));
  const unplaced = named.filter((arm, at) => !arm && !controls.every((control) => control === at));
  return (
    named.length <= arms.length &&
    named.every((arm, at) => !arm || arm === arms[at]) &&
    (unplaced.length < 2 || new Set(headings).size === 1) &&
    (controls[0] === controls[1] || controls.includes(-1)) &&
    !headings.some((heading) => / (?:all|total|overall|difference) /.test(wordsOf(heading)))
  );
}
