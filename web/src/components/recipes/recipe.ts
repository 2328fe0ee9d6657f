// What a recipe says about its columns and arms.
import type { Recipe, RecipePart, RecipeSlots } from '@evidenced/client';
import { ARM_NUMBERS, canBeOfArm, PRECISION, VALUES } from './slots';

/** Whose numbers a column has: one arm's, by its index, those of every arm, or those of the whole row. */
export type Owner = number | 'each' | 'row';
export type Use = { slot: string; owner: number | 'row'; part: RecipePart };
export type Layout = 'beside' | 'rows' | 'none';

export const partsOf = (source?: RecipeSlots[string]): RecipePart[] => (source === undefined ? [] : [source].flat());

export function columnOf(part: RecipePart): string | undefined {
  if (typeof part === 'string') return part === 'title' ? undefined : part;
  return 'column' in part ? part.column : undefined;
}

export const isText = (part: RecipePart): part is Extract<RecipePart, { text: string }> =>
  typeof part !== 'string' && 'text' in part;

export const columnsOf = (source?: RecipeSlots[string]): string[] =>
  partsOf(source).flatMap((part) => columnOf(part) ?? []);

/** A slot's fixed text. A fallback is left out where a column comes before it. */
export function textOf(source?: RecipeSlots[string]): string {
  const parts = partsOf(source);
  const texts = parts.filter(isText);
  const own = texts.filter(({ fallback }) => !fallback);
  return (own.length > 0 || texts.length < parts.length ? own : texts).map(({ text }) => text).join(', ');
}

export const mapOf = (part: RecipePart): Record<string, string> =>
  (typeof part !== 'string' && 'map' in part && part.map) || {};

export function usesOf({ slots = {}, arms = [] }: Recipe): Use[] {
  const listed = (own: RecipeSlots, owner: Use['owner']) =>
    Object.entries(own).flatMap(([slot, source]) => partsOf(source).map((part) => ({ slot, owner, part })));
  return [...arms.flatMap(listed), ...listed(slots, 'row')];
}

export const usesOfColumn = (recipe: Recipe, column: string): Use[] =>
  usesOf(recipe).filter(({ part }) => columnOf(part) === column);

export const isFilteredBy = ({ where = [] }: Recipe, column: string): boolean =>
  where.some((condition) => condition.column === column);

export const usedColumns = (recipe: Recipe): Set<string> =>
  new Set([
    ...usesOf(recipe).flatMap(({ part }) => columnOf(part) ?? []),
    ...(recipe.where ?? []).map(({ column }) => column),
  ]);

export const hasSlot = (recipe: Recipe, ...slots: string[]): boolean =>
  usesOf(recipe).some(({ slot }) => slots.includes(slot));

export const layoutOf = ({ arms = [] }: Recipe): Layout =>
  arms.length > 1 ? 'beside' : arms.length === 1 ? 'rows' : 'none';

/** Its arms are side by side, and only the first has numbers. */
export function hasOnlyFirstArm({ arms: [first = {}, ...others] = [] }: Recipe): boolean {
  const hasAny = (arm: RecipeSlots, slots: Set<string>) => Object.keys(arm).some((slot) => slots.has(slot));
  return others.length > 0 && hasAny(first, VALUES) && !others.some((arm) => hasAny(arm, ARM_NUMBERS));
}

/** It has estimates, and no arms that would name their two sides. */
export const lacksComparison = (recipe: Recipe): boolean =>
  hasSlot(recipe, 'estimate') && (recipe.arms ?? []).filter((arm) => arm['arm']).length < 2;

/** The measures that its arms' numbers can give. */
export const poolsOf = (recipe: Recipe): NonNullable<Recipe['pool']>[] => [
  ...new Set([
    ...(hasSlot(recipe, 'mean', 'median') ? (['MD', 'SMD', 'ROM'] as const) : []),
    ...(hasSlot(recipe, 'events', 'proportion') ? (['RR', 'OR', 'RD', 'SMD'] as const) : []),
  ]),
];

export const isBaseline = ({ slots }: Recipe): boolean => textOf(slots?.['score']) === 'baseline';

/** It has two arms' means after the intervention, so a copy can have those before. */
export const canHaveBaseline = (recipe: Recipe): boolean =>
  hasSlot(recipe, 'mean') && layoutOf(recipe) !== 'none' && !isBaseline(recipe);

export function isControl({ arms = [] }: Recipe, at: number): boolean {
  if (arms.length < 2) return false;
  return arms.some((arm) => arm['isControl']) ? textOf(arms[at]?.['isControl']) === 'yes' : at === arms.length - 1;
}

/** Nothing says which arm is the control, and an arm has no name by which the daemon could ask. */
export const lacksControl = ({ arms = [] }: Recipe): boolean =>
  arms.length > 1 && arms.every((arm) => textOf(arm['isControl']) === 'unknown') && arms.some((arm) => !arm['arm']);

export function armName(recipe: Recipe, at: number): string {
  const { arms = [] } = recipe;
  if (arms.length === 1) return 'Each arm';
  const source = arms[at]?.['arm'];
  if (textOf(arms[at]?.['isControl']) === 'unknown') return textOf(source) || `Group ${at + 1}`;
  const usual = isControl(recipe, at) ? 'Control' : arms.length > 2 ? `Arm ${at + 1}` : 'Intervention';
  return textOf(source) || usual;
}

/** The class that gives an arm its colour. */
export const armTone = (recipe: Recipe, at: number): string =>
  isControl(recipe, at) ? 'info' : ['first-arm', 'warn', 'bad', 'good'][at % 4]!;

export const columnIndex = (letter: string): number =>
  [...letter].reduce((sum, each) => sum * 26 + each.charCodeAt(0) - 64, 0) - 1;

export const columnLetter = (index: number): string =>
  (index >= 26 ? columnLetter(Math.floor(index / 26) - 1) : '') + String.fromCharCode(65 + (index % 26));

/** Who has the column's numbers now, if anybody. */
export function ownerOf(recipe: Recipe, column: string): Owner | undefined {
  const owners = new Set(usesOfColumn(recipe, column).flatMap(({ slot, owner }) => (canBeOfArm(slot) ? owner : [])));
  return owners.size > 1 ? 'each' : [...owners][0];
}

/**
 * Who gets a column unless a person says otherwise. Of the arms that lack the slot, it is the one with most numbers, and
 * then the leftmost. Once every arm has a spread, a further one is the estimate's. If all have it, as in a copy, the leftmost column is replaced.
 */
export function likelyOwner(recipe: Recipe, column: string, slot: string): Owner {
  const { arms = [], slots = {} } = recipe;
  if ('estimate' in slots && PRECISION.has(slot) && !hasSlot(recipe, 'mean')) return 'row';
  const current = ownerOf(recipe, column);
  if (current !== undefined) return current;
  const hasSpread = (own: RecipeSlots) =>
    Object.keys(own).some((each) => PRECISION.has(each) || each === 'sd' || each === 'spread');
  if (PRECISION.has(slot) && 'estimate' in slots && arms.every(hasSpread)) {
    const mayBeItsOwn =
      !hasSpread(slots) || slot in slots || (slot.startsWith('ci') && ('ciLower' in slots || 'ciUpper' in slots));
    if (mayBeItsOwn) return 'row';
  }
  if (arms.length === 0 || (slot === 'spreadKind' && arms.length > 1)) return 'row';
  // One group's value was chosen, and its other numbers follow it.
  const hasValue = (own: RecipeSlots) => Object.keys(own).some((each) => VALUES.has(each) && each !== 'estimate');
  if (!VALUES.has(slot) && slot !== 'arm' && slot !== 'isControl' && hasValue(slots) && !arms.some(hasValue))
    return 'row';
  const ranked = arms.map((arm, at) => {
    const numbers = Object.keys(arm).filter((each) => ARM_NUMBERS.has(each));
    const columns = (slot in arm ? [slot] : numbers).flatMap((each) => columnsOf(arm[each]));
    const left = Math.min(Number.MAX_SAFE_INTEGER, ...columns.map(columnIndex));
    return { at, need: slot in arm ? -1 : numbers.length, left };
  });
  return ranked.sort((a, b) => b.need - a.need || a.left - b.left)[0]!.at;
}

/** The recipes that lack a control. A baseline follows the recipe that it was made from, so one answer settles both. */
export function openControls(recipes: Recipe[]): number[][] {
  const keyOf = ({ sheet, rows, slots, arms = [] }: Recipe) =>
    JSON.stringify([sheet, rows, slots?.['outcome'], arms.map((arm) => [arm['arm'], arm['participants']])]);
  const groups: number[][] = [];
  recipes.forEach((recipe, at) => {
    if (!lacksControl(recipe)) return;
    const fitting = groups.filter(
      ([first]) => canHaveBaseline(recipes[first!]!) && keyOf(recipes[first!]!) === keyOf(recipe),
    );
    if (isBaseline(recipe) && fitting.length === 1) fitting[0]!.push(at);
    else groups.push([at]);
  });
  return groups;
}
