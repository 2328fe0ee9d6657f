// What a recipe takes from its rows, and why it may give no plot.
import type { Recipe } from '@evidenced/client';
import { count } from '../../rules/format';
import { HOLDS_ROWS } from './question-kinds';
import { columnIndex, columnOf, hasSlot, usesOf } from './recipe';
import { kindOf, subjectOf, type RecipeResult, type Report, type Row } from './report';
import type { Result } from './results';
import { ARM_NUMBERS, PRECISION, slotName, VALUES } from './slots';

/** Whether an open question may hold back rows of this recipe. */
export function awaitsAnswer({ questions, tables, recipeResults = [] }: Report, own: RecipeResult): boolean {
  const namesOf = ({ table, outcomes }: RecipeResult) => [tables[table]?.name, ...outcomes];
  const known = [...tables.map(({ name }) => name), ...recipeResults.flatMap(namesOf)];
  const mayBeOwn = (subject: string) => !subject || namesOf(own).includes(subject) || !known.includes(subject);
  return questions.some(
    ({ id, open, doubt }) => open && !doubt && HOLDS_ROWS.includes(kindOf(id)) && mayBeOwn(subjectOf(id)),
  );
}

/** The index of the recipe that the screen opens on. */
export const firstWithRows = ({ recipeResults = [] }: Report): number =>
  Math.max(
    0,
    recipeResults.findIndex(({ taken }) => taken > 0),
  );

function meetsConditions({ where = [] }: Recipe, { cells }: Row): boolean {
  return where.every(({ column, is = [], not = [] }) => {
    const isCell = (text: string) => text.toLowerCase() === (cells[columnIndex(column)] ?? '').trim().toLowerCase();
    return (is.length === 0 || is.some(isCell)) && !not.some(isCell);
  });
}

/** While rows await an answer, only those are struck out that the recipe's own conditions leave out. */
export function struckRows(report: Report, recipe: Recipe, own: RecipeResult): Set<number> {
  const leftOut = new Set(own.leftOut.map(({ row }) => row));
  if (!awaitsAnswer(report, own)) return leftOut;
  const rows = report.tables[own.table]?.rows ?? [];
  return new Set(rows.flatMap((row) => (leftOut.has(row.number) && !meetsConditions(recipe, row) ? row.number : [])));
}

export function rowsText(report: Report, own: RecipeResult): string | undefined {
  // The file may have been read only in part.
  if (report.obstacle) return undefined;
  const { taken, filtered, incomplete, continued } = own;
  if (filtered + incomplete > 0 && awaitsAnswer(report, own)) return 'Rows wait for an answer';
  const others = { 'left out': filtered, incomplete, 'continued from above': continued };
  const listed = Object.entries(others).flatMap(([what, n]) => (n > 0 ? `${n.toLocaleString('en')} ${what}` : []));
  return [`${count(taken, 'row')} kept`, ...listed].join(', ');
}

function emptyColumns({ tables, recipes = [] }: Report, own: RecipeResult, at: number): string[] {
  return usesOf(recipes[at] ?? {}).flatMap(({ slot, part }) => {
    const column = tables[own.table]?.columns.find(({ letter }) => letter === columnOf(part));
    if (!column || column.examples.length > 0 || !(ARM_NUMBERS.has(slot) || VALUES.has(slot))) return [];
    return `The column “${column.heading || column.letter}” (${slotName(slot)}) is empty.`;
  });
}

/** Only a likely reason, because one cell can hold several numbers. */
function missingSlot(recipe: Recipe = {}): string | undefined {
  const lacks = (value: string, ...slots: string[]) => hasSlot(recipe, value) && !hasSlot(recipe, ...slots);
  if (lacks('estimate', ...PRECISION))
    return 'No column is chosen for the estimate’s SE, variance or confidence limits.';
  if (lacks('mean', 'sd', 'spread', ...PRECISION)) return 'No column is chosen for the SD or SE.';
  return hasSlot(recipe, 'estimate', 'truePositives', 'participants', 'nonEvents', 'personTime')
    ? undefined
    : 'No column is chosen for n.';
}

const placesOf = ({ name, plots }: Result) => [name, ...plots.map(({ analysis }) => analysis.name)];

/** The daemon's sentences about the studies that have this result and are in no plot of it. */
export function notPooled({ notTaken = [] }: Report, result: Result): string[] {
  const places = placesOf(result);
  return [...new Set(notTaken.flatMap(({ where, reason }) => (places.includes(where) ? reason : [])))];
}

/** What is not taken from the file, apart from what the cards of these results say. */
export function withoutShown({ notTaken = [], notTakenCount = 0 }: Report, results: Result[]) {
  const places = new Set(results.flatMap(placesOf));
  const others = notTaken.filter(({ where }) => !places.has(where));
  return { notTaken: others, notTakenCount: notTakenCount - notTaken.length + others.length };
}

/** Why these recipes give no plot of `result`, or no result at all. Empty where the daemon says why. */
export function whyNoPlot(report: Report, recipes: number[], result?: Result): string[] {
  // It is said once, above all results.
  if (report.obstacle) return [];
  const yields = recipes.flatMap((at) => (report.recipeResults?.[at] ? { at, own: report.recipeResults[at] } : []));
  const empty = yields.flatMap(({ at, own }) => emptyColumns(report, own, at));
  if (empty.length > 0) return [...new Set(empty)];
  const lacksControl = report.questions.some(({ topic, open }) => open && topic === 'control');
  if (lacksControl || yields.some(({ own }) => awaitsAnswer(report, own)))
    return ['Its rows wait for the answer to an open question.'];
  if (result && notPooled(report, result).length > 0) return [];
  return yields.flatMap(({ at, own: { taken, filtered, incomplete } }) => {
    if (taken > 0) return [];
    if (incomplete > 0)
      return (
        missingSlot(report.recipes?.[at]) ??
        `A name or a number that a result needs is missing in ${count(incomplete, 'row')}.`
      );
    return filtered > 0 ? 'The recipe leaves out every row.' : 'The recipe reads no row.';
  });
}
