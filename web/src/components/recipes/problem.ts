// The daemon's refusal of a recipe, in the words of the screen.
import type { Recipe, Schemas } from '@evidenced/client';
import { armName, hasSlot, textOf } from './recipe';
import { slotName, VALUES } from './slots';

export type RecipeProblem = { recipe: number; sentence: string };

type Refusal = Pick<Schemas['Malformed'], 'recipePath' | 'explanation'>;

/** Undefined if the refusal names no recipe. */
export function recipeProblem(refusal: Refusal | null, recipes: Recipe[]): RecipeProblem | undefined {
  const { recipePath = '', explanation: text = '' } = refusal ?? {};
  const [, index, path = ''] = /^recipes\[(\d+)\](.*)$/s.exec(recipePath) ?? [];
  const recipe = recipes[Number(index)];
  if (!recipe) return undefined;
  if (textOf(recipe.slots?.['score']) === 'baseline' && !hasSlot(recipe, ...VALUES))
    return { recipe: Number(index), sentence: 'Choose Mean and SD above the columns of the baseline.' };
  const arm = /^\.arms\[(\d+)\]/.exec(path)?.[1];
  const slot = /^\.(?:slots|arms\[\d+\])\.(\w+)/.exec(path)?.[1];
  const place = [arm && armName(recipe, Number(arm)), slot && slotName(slot)].filter(Boolean).join(', ');
  const words = text.replace(/`(\w+)`/g, (_, name: string) => slotName(name));
  return {
    recipe: Number(index),
    sentence: place ? `${place}: ${words}` : words.charAt(0).toUpperCase() + words.slice(1),
  };
}
