// Takes the choices for one file over to its corrected version.
import type { Recipe } from '@evidenced/client';
import type { Choices } from './choices';
import { withColumns } from './edits';
import { columnIndex, columnLetter, columnsOf, usedColumns } from './recipe';
import { kindOf, type Answers, type Table } from './report';
import { headingRows, tableOf, widthOf } from './sheet';

/** Their ids have the number of a column or a row. */
const BY_POSITION = ['column', 'value', 'which', 'raised', 'sum'];

const isSameText = (a = '', b = '') => a.trim().toLowerCase() === b.trim().toLowerCase();

/** As `madeFor` has it: "Mean (2 of 3)" among equal headings, which an inserted block would leave in their places. */
function numbered(headings: (string | undefined)[], at: number): string {
  const equal = headings.flatMap((heading, index) => (isSameText(heading, headings[at]) ? index : []));
  const heading = headings[at] ?? '';
  return equal.length > 1 ? `${heading} (${equal.indexOf(at) + 1} of ${equal.length})` : heading;
}

/** Each column's headings, and its place among those that have the same. */
function headingsOf(table: Table, firstRow = table.firstRow ?? 2): string[] {
  const rows = headingRows(table, firstRow);
  const texts = Array.from({ length: widthOf(table) }, (_, at) => rows.map(({ cells }) => cells[at] ?? '').join('\n'));
  return texts.map((_, at) => numbered(texts, at));
}

/** `lost` names the skipped rows that have no equal in the new file. */
type Move = { recipe: Recipe; lost: string[] };

const studyIndex = ({ slots = {} }: Recipe) => columnIndex(columnsOf(slots['study'] ?? slots['author'])[0] ?? 'A');

/** Undefined if the new file lacks its sheet or one of its headings. A skipped row stays so while its numbers are the same. */
function moveOf(recipe: Recipe, before: Table[], after: Table[]): Move | undefined {
  const [old, table] = [tableOf(before, recipe), tableOf(after, recipe)];
  if (!old || !table) return undefined;
  const [first = 2, last] = recipe.rows ?? [];
  const [oldHeadings, headings] = [headingsOf(old, first), headingsOf(table, first)];
  const indexOf = (column: string) => headings.indexOf(oldHeadings[columnIndex(column)]!);
  const used = [...usedColumns(recipe)];
  if (used.some((column) => indexOf(column) < 0)) return undefined;
  const skipped = (recipe.skip ?? []).map((number) => {
    const cells = old.rows?.find((row) => row.number === number)?.cells ?? [];
    const equal = table.rows?.filter((row) =>
      used.every((column) => (row.cells[indexOf(column)] ?? '') === (cells[columnIndex(column)] ?? '')),
    );
    const study = cells[studyIndex(recipe)];
    const now = (equal?.find((row) => row.number === number) ?? equal?.[0])?.number;
    return { now, name: `row ${number}${study ? ` (${study})` : ''}` };
  });
  const skip = skipped.flatMap(({ now }) => now ?? []);
  const rows = last !== undefined && last === old.lastRow ? [first, table.lastRow ?? last] : recipe.rows;
  return {
    recipe: { ...withColumns(recipe, (column) => columnLetter(indexOf(column))), rows, skip, madeFor: undefined },
    lost: skipped.flatMap(({ now, name }) => (now === undefined ? name : [])),
  };
}

/** The rows that were left out of the last file, and that are read again if the new one has them corrected. */
export const lostSkips = ({ recipes = [] }: Choices, before: Table[], after: Table[]): string[] => [
  ...new Set(recipes.flatMap((recipe) => moveOf(recipe, before, after)?.lost ?? [])),
];

/** Undefined if the tables are not those of the same file. A recipe follows its headings if columns have moved. */
export function carriedOver(choices: Choices, before: Table[], after: Table[]): Choices | undefined {
  const recipes = choices.recipes?.map((recipe) => moveOf(recipe, before, after)?.recipe);
  if (recipes?.includes(undefined)) return undefined;
  const [old, headings] = [before, after].map((tables) => tables.flatMap((table) => headingsOf(table)));
  if (!recipes && old!.filter((heading) => headings!.includes(heading)).length * 2 <= old!.length) return undefined;
  const isUnmoved = old!.every((heading, at) => headings![at] === heading);
  const answers = Object.entries(choices.answers).filter(
    ([id]) => kindOf(id) !== 'changed' && (isUnmoved || !BY_POSITION.includes(kindOf(id))),
  );
  // Nobody has seen how the rows differ in a new column.
  const confirmed = isUnmoved && old!.length === headings!.length ? choices.confirmed : {};
  return {
    recipes: recipes as Recipe[] | undefined,
    answers: Object.fromEntries(answers),
    confirmed,
    areReused: choices.areReused,
  };
}

/** Follows `madeFor` as far as that is unambiguous. The daemon asks about the rest. */
function followed(recipe: Recipe, tables: Table[]): Recipe {
  const { madeFor } = recipe;
  const table = tableOf(tables, recipe);
  if (!madeFor || !table) return recipe;
  const letters = new Map<string, string>();
  for (const column of usedColumns(recipe)) {
    const [only, other] = table.columns.filter(({ heading }) => heading && isSameText(heading, madeFor[column]));
    if (!only || other) return recipe;
    letters.set(column, only.letter);
  }
  const moved = withColumns(recipe, (column) => letters.get(column) ?? column);
  const skipped = (recipe.skip ?? []).map((number) => {
    const study = madeFor[number];
    const rows = table.rows?.filter(({ cells }) => study && isSameText(cells[studyIndex(moved)], study)) ?? [];
    return { number: rows.length === 1 ? rows[0]!.number : number, study };
  });
  const studies = skipped.flatMap(({ number, study }) => (study === undefined ? [] : [[number, study] as const]));
  return { ...moved, skip: skipped.map(({ number }) => number), madeFor: Object.fromEntries(studies) };
}

/** The choices for a file that is read like an earlier one. Nobody has seen its plots, or how its rows differ. */
export function reused(kept: Recipe[], given: Answers, tables: Table[]): Choices {
  const recipes = kept.map((recipe) => followed(recipe, tables));
  const fits = (recipe: Recipe) =>
    [...usedColumns(recipe)].every((column) => {
      const columns = tableOf(tables, recipe)?.columns ?? [];
      const heading = numbered(
        columns.map((each) => each.heading),
        columns.findIndex(({ letter }) => letter === column),
      );
      return isSameText(heading, recipe.madeFor?.[column] ?? heading);
    });
  const unseen = ['differences', 'changed', ...(kept.every(fits) ? [] : BY_POSITION)];
  const answers = Object.fromEntries(Object.entries(given).filter(([id]) => !unseen.includes(kindOf(id))));
  return { recipes, answers, confirmed: {}, areReused: true };
}
