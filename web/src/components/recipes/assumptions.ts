// What a plot takes for granted, and the numbers of the sheet that it does not use.
import type { Recipe } from '@evidenced/client';
import { armName, columnIndex, columnsOf, hasSlot, isBaseline, layoutOf, usedColumns } from './recipe';
import { valueHeading } from './recipe-name';
import type { Report } from './report';
import type { Result } from './results';
import { sheetOf, tableOf } from './sheet';
import { PRECISION } from './slots';

const MOST_NAMED = 12;

const MOST_EXAMPLES = 5;

const someOf = (names: (string | number)[]) =>
  names.slice(0, MOST_EXAMPLES).join('; ') +
  (names.length > MOST_EXAMPLES ? ` and ${names.length - MOST_EXAMPLES} more` : '');

const hasBareEstimate = ({ slots = {} }: Recipe) =>
  'estimate' in slots && !Object.keys(slots).some((slot) => PRECISION.has(slot));

const comparesMeans = (recipe: Recipe) => hasSlot(recipe, 'mean', 'median') && layoutOf(recipe) !== 'none';

/** Nobody is asked for a baseline's control, so its columns are named. */
function baselineColumns(recipe: Recipe, tables: Report['tables']): string | false {
  if (!isBaseline(recipe) || layoutOf(recipe) !== 'beside') return false;
  const headingOf = (slots: Recipe['slots']) => valueHeading({ ...recipe, slots, arms: [] }, tables);
  const arms = recipe.arms!.map((slots, at) => `“${headingOf(slots) ?? ''}” for ${armName(recipe, at)}`);
  return `The baselines are ${arms.join(', ')}.`;
}

function whyNoChange(recipes: Recipe[], isRatio = false): string {
  if (isRatio) return 'A ratio of means is of the final scores, so a baseline changes no number.';
  if (recipes.some(isBaseline)) return 'No change is calculated, so the baselines affect no number.';
  return 'No change is calculated from values before and after, unless you add each arm’s baseline.';
}

export function assumptionsOf({ recipes = [], tables }: Report, result: Pick<Result, 'recipes' | 'plots'>): string[] {
  const own = result.recipes.flatMap((at) => recipes[at] ?? []);
  const sentences = result.plots.flatMap(
    ({ analysis, better, combinedRows = [], modelNote, rowCorrelation, conversions = {} }) => [
      conversions.changeCorrelation
        ? `Changes are calculated from the values before and after, with a correlation of ${conversions.changeCorrelation}.`
        : own.some(comparesMeans) &&
          `The arms count as different participants. ${whyNoChange(own, analysis.ratioOfMeans)}`,
      ...own.map((recipe) => conversions.changeCorrelation && baselineColumns(recipe, tables)),
      conversions.changeCorrelation && analysis.measure === 'SMD' && 'Each SMD is divided by the SD of the changes.',
      conversions.changeCorrelation &&
        analysis.measure === 'MD' &&
        'A study without one baseline for each arm keeps its final scores.',
      own.some((recipe) => hasSlot(recipe, 'estimate')) &&
        'Estimates are pooled as they stand. If some are per 5 units and others per 10, rescale them in the sheet.',
      analysis.measure === 'SMD' &&
        !analysis.ratioOfMeans &&
        own.some(({ slots }) => columnsOf(slots?.['direction']).length > 0) &&
        `Rows that run the other way are reversed${better ? `, so that ${better} is better in the plot` : ''}.`,
      analysis.measure === 'SMD' &&
        own.some(hasBareEstimate) &&
        'No column is chosen for the estimates’ SE or variance. Unless their cells have it, it is calculated from n.',
      combinedRows.length > 0 && `Several arms of one side are combined in: ${someOf(combinedRows)}.`,
      conversions.otherMeasures &&
        'Counts become SMDs by way of their odds ratios. 0.5 is added to a row’s cells only if one of them is 0.',
      rowCorrelation && `The effects of one study are taken to have a correlation of ${rowCorrelation}.`,
      modelNote,
    ],
  );
  return [...new Set(sentences.flatMap((sentence) => sentence || []))];
}

/** Names the rows that these recipes want, and of which none gets a result. */
export function incompleteRows({ recipeResults = [] }: Report, indexes: number[]): string | undefined {
  const own = indexes.flatMap((at) => recipeResults[at] ?? []);
  // A row without a result belongs to none of several outcomes.
  if (own.some(({ outcomes }) => outcomes.length > 1)) return undefined;
  const rows = own.flatMap(({ table, leftOut }) => {
    const lacks = (row: number) =>
      own.every((each) => each.table !== table || each.leftOut.some((left) => left.row === row));
    return leftOut.flatMap(({ row, reason }) => (reason === 'incomplete' && lacks(row) ? row : []));
  });
  return rows.length > 0 ? `Rows without a complete result: ${someOf([...new Set(rows)])}.` : undefined;
}

/**
 * The headings of the columns of numbers that no recipe uses, on the sheets of these recipes. Any of them may be what a
 * team's own script needs. Of many, those beside a used column are `named`, in the sheet's order.
 */
export function unusedNumbers(
  { recipes = [], tables }: Report,
  indexes: number[],
): { named: string[]; more: string[] } {
  const shown = new Map(indexes.flatMap((at) => (recipes[at] ? [[tableOf(tables, recipes[at]), recipes[at]]] : [])));
  const unused = [...shown].flatMap(([table, { rows }]) => {
    if (!table) return [];
    const used = recipes.flatMap((each) => (tableOf(tables, each) === table ? [...usedColumns(each)] : []));
    const places = [...new Set(used)].map(columnIndex);
    return sheetOf(table, rows?.[0] ?? 2).columns.flatMap(({ name, index, isNumeric, isCompound }) => {
      const distance = Math.min(...places.map((place) => Math.abs(place - index)));
      return (isNumeric || isCompound) && distance > 0 ? { name, distance } : [];
    });
  });
  const nearest = new Set([...unused].sort((a, b) => a.distance - b.distance).slice(0, MOST_NAMED));
  const names = (isNamed: boolean) => unused.flatMap((each) => (nearest.has(each) === isNamed ? each.name : []));
  return { named: names(true), more: names(false) };
}
