// Every change that the screen makes to a recipe. Each returns a new recipe.
import type { Recipe, RecipePart, RecipeSlots } from '@evidenced/client';
import { toggled } from '../../rules/format';
import {
  columnOf,
  columnsOf,
  hasOnlyFirstArm,
  hasSlot,
  isControl,
  isFilteredBy,
  isText,
  lacksControl,
  layoutOf,
  likelyOwner,
  mapOf,
  partsOf,
  poolsOf,
  textOf,
  usesOfColumn,
  isBaseline,
  type Layout,
  type Owner,
  type Use,
} from './recipe';
import { ARM_NUMBERS, canBeOfArm, JOINED, PRECISION, VALUES } from './slots';

export type Edit = (recipe: Recipe) => Recipe;
export type Condition = NonNullable<Recipe['where']>[number];

const kept = <T>(record: Record<string, T> | undefined, keeps: (key: string) => boolean): Record<string, T> =>
  Object.fromEntries(Object.entries(record ?? {}).filter(([key]) => keeps(key)));

function withParts(slots: RecipeSlots, slot: string, parts: RecipePart[]): RecipeSlots {
  if (parts.length === 0) return kept(slots, (each) => each !== slot);
  return { ...slots, [slot]: parts.length === 1 ? parts[0]! : parts };
}

function inSlot(recipe: Recipe, owner: Owner, slot: string, change: (parts: RecipePart[]) => RecipePart[]): Recipe {
  const changed = (slots: RecipeSlots = {}) => withParts(slots, slot, change(partsOf(slots[slot])));
  if (owner === 'row') return { ...recipe, slots: changed(recipe.slots) };
  const arms = recipe.arms?.length ? recipe.arms : [{}, {}];
  return { ...recipe, arms: arms.map((arm, at) => (owner === 'each' || owner === at ? changed(arm) : arm)) };
}

const withoutUse = (recipe: Recipe, { owner, slot, part }: Use) =>
  inSlot(recipe, owner, slot, (parts) => parts.filter((each) => columnOf(each) !== columnOf(part)));

export const blankRecipe = (sheet: string | undefined, rows: number[]): Recipe => ({
  sheet,
  rows,
  slots: {},
  arms: [{}, {}],
});

/** Takes the column out of every slot. It may still choose rows. */
export const release = (recipe: Recipe, column: string): Recipe => ({
  ...usesOfColumn(recipe, column).reduce(withoutUse, recipe),
  cells: kept(recipe.cells, (each) => each !== column),
});

export const describe = (recipe: Recipe, column: string): Recipe => ({
  ...release(recipe, column),
  where: recipe.where?.filter((condition) => condition.column !== column),
});

/** Limits that were given to an arm before any estimate are the estimate's, unless the arm has a value of its own. */
function withOwnPrecision(recipe: Recipe): Recipe {
  const [first, ...others] = recipe.arms ?? [];
  if (!first || Object.keys(first).some((slot) => VALUES.has(slot))) return recipe;
  return {
    ...recipe,
    slots: { ...kept(first, (slot) => PRECISION.has(slot)), ...recipe.slots },
    arms: [kept(first, (slot) => !PRECISION.has(slot)), ...others],
  };
}

const hasArmValues = ({ arms = [] }: Recipe) => arms.some((arm) => Object.keys(arm).some((slot) => VALUES.has(slot)));

const USUAL_NAMES = ['Intervention', 'Control'];

/** A name that only told the arm's side goes too. */
const withoutSide = (arm: RecipeSlots): RecipeSlots =>
  kept(arm, (slot) => slot !== 'isControl' && (slot !== 'arm' || !USUAL_NAMES.includes(textOf(arm['arm']))));

/** The order of the columns does not say which arm is the control, and a wrong guess would reverse every effect. */
const withOpenControl = (recipe: Recipe): Recipe =>
  layoutOf(recipe) === 'beside'
    ? { ...recipe, arms: recipe.arms!.map((arm) => ({ ...withoutSide(arm), isControl: { text: 'unknown' } })) }
    : recipe;

/** Puts the column in this slot alone. A number's earlier column becomes a description. */
export function assign(recipe: Recipe, column: string, slot: string, chosen?: Owner): Recipe {
  const namesArms = slot === 'arm' || slot === 'isControl';
  // One column for the arms of a sheet whose second arm has no numbers: each arm has its own row.
  const hasSecondArm = Object.keys(recipe.arms?.[1] ?? {}).some((each) => ARM_NUMBERS.has(each));
  const isByRow = namesArms && chosen === undefined && !hasSecondArm && !recipe.slots?.['estimate'];
  const laidOut = isByRow ? setLayout(recipe, 'rows') : recipe;
  const likely = chosen ?? likelyOwner(laidOut, column, slot);
  const owner = namesArms && likely === 'row' ? 0 : namesArms || canBeOfArm(slot) ? likely : 'row';
  const same = usesOfColumn(laidOut, column).find((use) => use.slot === slot);
  const part = same?.part ?? column;
  const freed = same ? { ...release(laidOut, column), cells: laidOut.cells } : release(laidOut, column);
  const assigned = inSlot(freed, owner, slot, (parts) => {
    if (!JOINED.has(slot)) return [part];
    return [...parts.filter((each) => slot !== 'arm' || !isText(each)), part];
  });
  const areFirstValues = chosen === undefined && !hasArmValues(recipe) && hasArmValues(assigned);
  // A baseline keeps the arms of the recipe that it was made from.
  if (areFirstValues && !isBaseline(recipe)) return withOpenControl(assigned);
  if (!VALUES.has(slot) || canBeOfArm(slot) || hasArmValues(assigned)) return assigned;
  if (slot === 'estimate') return withOwnPrecision(assigned);
  return setLayout(assigned, 'none');
}

/** `contents` lists what each cell holds, and one of them is a value such as the mean. Without any, the daemon decides. */
export function setCompound(recipe: Recipe, column: string, contents: string[], owner?: Owner): Recipe {
  const value = contents.find((slot) => VALUES.has(slot));
  if (!value) return { ...recipe, cells: kept(recipe.cells, (each) => each !== column) };
  const assigned = assign(recipe, column, value, owner);
  return { ...assigned, cells: { ...assigned.cells, [column]: contents } };
}

/** Says what one value of a column means. An empty meaning removes that. */
export function setMeaning(recipe: Recipe, column: string, slot: string, value: string, meaning: string): Recipe {
  function changed(part: RecipePart): RecipePart {
    if (columnOf(part) !== column) return part;
    const others = kept(mapOf(part), (key) => key.toLowerCase() !== value.toLowerCase());
    const map = meaning ? { ...others, [value]: meaning } : others;
    return { ...(typeof part === 'string' ? {} : part), column, map: Object.keys(map).length > 0 ? map : undefined };
  }
  return usesOfColumn(recipe, column)
    .filter((use) => use.slot === slot)
    .reduce((edited, { owner }) => inSlot(edited, owner, slot, (parts) => parts.map(changed)), recipe);
}

/** Sets a slot's fixed text. It joins the columns of a name, and replaces those of any other slot. */
export function setText(recipe: Recipe, slot: string, text: string, owner: Owner = 'row'): Recipe {
  return inSlot(recipe, owner, slot, (parts) => {
    if (!text) return parts.filter((part) => !isText(part) || part.fallback);
    return [{ text }, ...(JOINED.has(slot) ? parts.filter((part) => !isText(part)) : [])];
  });
}

/** The column keeps its other slots, so a time point can also split the results. */
export const splitBy = (recipe: Recipe, column: string): Recipe =>
  columnsOf(recipe.slots?.['outcome']).includes(column)
    ? recipe
    : inSlot(recipe, 'row', 'outcome', (parts) => [...parts, column]);

/** `from` is a column or `title`. Without `to`, the results are no longer split by it. */
export const replaceSplit = (recipe: Recipe, from: string, to?: string): Recipe =>
  inSlot(recipe, 'row', 'outcome', (parts) =>
    parts.flatMap((part) => ((columnOf(part) ?? part) === from ? (to ?? []) : [part])),
  );

export const keepBy = (recipe: Recipe, column: string): Recipe =>
  recipe.where?.some((condition) => condition.column === column)
    ? recipe
    : { ...recipe, where: [...(recipe.where ?? []), { column, is: [] }] };

export const setCondition = (recipe: Recipe, at: number, condition?: Condition): Recipe => ({
  ...recipe,
  where: recipe.where?.flatMap((each, index) => (index === at ? (condition ?? []) : each)),
});

export const toggleRow = (recipe: Recipe, row: number): Recipe => ({
  ...recipe,
  skip: toggled(recipe.skip ?? [], row).sort((a, b) => a - b),
});

export function setLayout(recipe: Recipe, layout: Layout): Recipe {
  if (layoutOf(recipe) === layout) return recipe;
  const { slots, arms = [] } = recipe;
  const isNumber = (slot: string) => ARM_NUMBERS.has(slot);
  if (layout === 'none') return { ...recipe, slots: { ...kept(arms[0], isNumber), ...slots }, arms: undefined };
  // An estimate keeps its own numbers. Those of a single group become the first arm's.
  const moves = (slot: string) => arms.length === 0 && isNumber(slot) && !slots?.['estimate'];
  const first = { ...kept(arms[0], isNumber), ...kept(slots, moves) };
  const laidOut = {
    ...recipe,
    slots: kept(slots, (slot) => !moves(slot)),
    arms: layout === 'rows' ? [first] : [first, {}],
  };
  return hasArmValues(laidOut) ? withOpenControl(laidOut) : laidOut;
}

/** Moves the arm to the end. */
export function setControl(recipe: Recipe, at: number): Recipe {
  const arms = (recipe.arms ?? []).map(withoutSide);
  return { ...recipe, arms: [...arms.filter((_, index) => index !== at), arms[at]!] };
}

export function addArm(recipe: Recipe): Recipe {
  const arms = recipe.arms ?? [];
  const added: RecipeSlots = { arm: { text: `Arm ${arms.length + 1}` } };
  if (lacksControl(recipe)) return withOpenControl({ ...recipe, arms: [...arms, {}] });
  if (arms.some((arm) => arm['isControl']))
    return { ...recipe, arms: [...arms, { ...added, isControl: { text: 'no' } }] };
  return { ...recipe, arms: [...arms.slice(0, -1), added, ...arms.slice(-1)] };
}

/** Without its control, a recipe leaves open which of the others is one. */
export function removeArm(recipe: Recipe, at: number): Recipe {
  const arms = (recipe.arms ?? []).filter((_, index) => index !== at);
  if (arms.length === 1) return setLayout({ ...recipe, arms }, 'none');
  if (!isControl(recipe, at)) return { ...recipe, arms };
  return withOpenControl({ ...recipe, arms });
}

/** Row numbers mean nothing on another sheet, and a result that was named after the sheet takes the new name. */
export function moveToSheet(recipe: Recipe, sheet: string | undefined, rows: number[]): Recipe {
  const isNamedAfterSheet = textOf(recipe.slots?.['outcome']).replace(/ \(\d+\)$/, '') === recipe.sheet;
  const named = sheet && isNamedAfterSheet ? setText(recipe, 'outcome', sheet) : recipe;
  return { ...named, sheet, rows, skip: undefined };
}

/** Equal names would join the results, so the copy gets a name that no recipe has. */
export function copyOf(recipe: Recipe, all: Recipe[]): Recipe {
  const names = all.map(({ slots }) => textOf(slots?.['outcome']));
  const stem = textOf(recipe.slots?.['outcome']).replace(/ \(\d+\)$/, '') || 'Copy';
  let number = 2;
  while (names.includes(`${stem} (${number})`)) number++;
  return setText(recipe, 'outcome', `${stem} (${number})`);
}

const OF_ESTIMATE = ['measure', 'adjustedFor'];

/** The same outcome, rows and arms. The columns of its means and spreads are still to be chosen. */
export function baselineOf(recipe: Recipe): Recipe {
  const stays = (slot: string) =>
    slot === 'participants' || !(ARM_NUMBERS.has(slot) || VALUES.has(slot) || OF_ESTIMATE.includes(slot));
  const emptied = { ...recipe, slots: kept(recipe.slots, stays), arms: recipe.arms?.map((arm) => kept(arm, stays)) };
  return withMadeFor(setText(emptied, 'score', 'baseline'), recipe);
}

/** Drops a `pool` that neither the arms' numbers nor the estimates can give. */
function withSuitablePool(recipe: Recipe): Recipe {
  const { pool, slots = {} } = recipe;
  if (!pool) return recipe;
  const measure = columnsOf(slots['measure']).length > 0 ? '' : textOf(slots['measure']).replace(/^log/, '');
  const isOfArms = layoutOf(recipe) !== 'none' && poolsOf(recipe).includes(pool);
  const isOfEstimates = hasSlot(recipe, 'estimate') && (measure === '' || measure === pool);
  return isOfArms || isOfEstimates ? recipe : { ...recipe, pool: undefined };
}

/** `madeFor` no longer speaks for a column or a row that a person has just chosen. */
function withMadeFor(recipe: Recipe, before: Recipe): Recipe {
  if (!recipe.madeFor) return recipe;
  const isSame = (part: (each: Recipe) => unknown) => JSON.stringify(part(recipe)) === JSON.stringify(part(before));
  if (!isSame(({ sheet, rows }) => [sheet, rows?.[0]])) return { ...recipe, madeFor: undefined };
  const holds = (key: string) =>
    Number(key)
      ? isSame(({ skip, slots }) => [skip?.includes(Number(key)), slots?.['study'], slots?.['author']])
      : isSame((each) => [usesOfColumn(each, key).map(({ slot }) => slot), isFilteredBy(each, key)]);
  return { ...recipe, madeFor: kept(recipe.madeFor, holds) };
}

/** The limits of the only arm go to the estimate when that arm loses its value. */
function withFreedPrecision(recipe: Recipe, before: Recipe): Recipe {
  const wasOfOneArm = hasOnlyFirstArm(before) || (before.arms?.length === 1 && hasArmValues(before));
  return wasOfOneArm && recipe.slots?.['estimate'] ? withOwnPrecision(recipe) : recipe;
}

/** Makes a person's edit, and drops what it outdates. */
export const edited = (recipe: Recipe, change: Edit): Recipe =>
  withMadeFor(withSuitablePool(withFreedPrecision(change(recipe), recipe)), recipe);

/** Leaves out what a person has begun and what says nothing yet, such as a condition without values. */
export function tidied(recipe: Recipe): Recipe {
  const { arms = [], where = [], skip = [], cells = {} } = recipe;
  const conditions = where.filter(({ is = [], not = [] }) => is.length + not.length > 0);
  const held = kept(cells, (column) => usesOfColumn(recipe, column).length > 0);
  return {
    ...recipe,
    arms: arms.some((arm) => Object.keys(arm).some((slot) => slot !== 'isControl')) ? arms : undefined,
    where: conditions.length > 0 ? conditions : undefined,
    skip: skip.length > 0 ? skip : undefined,
    cells: Object.keys(held).length > 0 ? held : undefined,
  };
}

/** The same recipe for a sheet whose columns have moved. */
export function withColumns(recipe: Recipe, moved: (column: string) => string): Recipe {
  function movedPart(part: RecipePart): RecipePart {
    const column = columnOf(part);
    if (!column) return part;
    return typeof part === 'string' ? moved(column) : { ...part, column: moved(column) };
  }
  const movedSlots = (slots: RecipeSlots = {}) =>
    Object.keys(slots).reduce((all, slot) => withParts(all, slot, partsOf(all[slot]).map(movedPart)), slots);
  return {
    ...recipe,
    slots: movedSlots(recipe.slots),
    arms: recipe.arms?.map(movedSlots),
    where: recipe.where?.map((condition) => ({ ...condition, column: moved(condition.column) })),
    cells: Object.fromEntries(Object.entries(recipe.cells ?? {}).map(([column, held]) => [moved(column), held])),
  };
}
