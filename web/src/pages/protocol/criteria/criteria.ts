// Which screening stages have their criteria in common. Nothing stores that: equal criteria are edited as one. Pure.
import type { Schemas } from '@evidenced/client';

export type Profile = Schemas['ProfileView'];
export type Definition = Schemas['ProfileDefinition'];
/** A profile, and what its editor shows. */
export type Edited = { view: Profile; definition: Definition };

const SHARED = ['criteria', 'exclusionReasons'] as const;
type Part = (typeof SHARED)[number];

/** The server omits what is empty or false, and orders members in its own way. */
const canonical = (whole: unknown) =>
  JSON.stringify(whole, (_, value: unknown) => {
    if (!value || typeof value !== 'object') return value || undefined;
    if (Array.isArray(value)) return value.length > 0 ? value : undefined;
    return Object.fromEntries(Object.entries(value).sort(([a], [b]) => a.localeCompare(b)));
  });

export const isSame = (a: unknown, b: unknown): boolean => canonical(a) === canonical(b);

/** Has the lead said in this edit that Maybes alone include a study? A later screening needs that, or the opposite. */
export const confirmsMaybes = ({ agreement }: Definition): boolean => agreement.unsureIsConflict === false;

/** A stored definition omits that confirmation, so it is an edit even if all else is the same. */
export const isEdited = (definition: Definition, stored: unknown): boolean =>
  !isSame(definition, stored) || confirmsMaybes(definition);

/** As it is published. */
export const tidied = (definition: Definition): Definition => ({
  ...definition,
  criteria: definition.criteria?.trim() || undefined,
  exclusionReasons: definition.exclusionReasons
    ?.map((reason) => ({ ...reason, label: reason.label.trim() }))
    .filter(({ label }) => label),
});

export const namesOf = (profiles: { view: Profile }[]): string =>
  new Intl.ListFormat('en').format(profiles.map(({ view }) => `“${view.name}”`));

/** Splits `items` wherever one does not continue the one before it. */
export function runsOf<T>(items: T[], continues: (before: T, item: T) => boolean): T[][] {
  const runs: T[][] = [];
  for (const item of items) {
    const run = runs.at(-1);
    if (run && continues(run.at(-1)!, item)) run.push(item);
    else runs.push([item]);
  }
  return runs;
}

/** In a chain, each profile screens what the one before it has included. `profiles` are in the stages' order. */
export const chainsOf = (profiles: Profile[], stages: Schemas['StageView'][]): Profile[][] =>
  runsOf(profiles, (before, { id }) =>
    stages.some(({ profileId, requiresInclude }) => profileId === id && requiresInclude === before.id),
  );

export const publishedAlike = (part: Part, a: Edited, b: Edited): boolean =>
  isSame(a.view.definition?.[part], b.view.definition?.[part]);

export const shares = (part: Part, a: Edited, b: Edited): boolean =>
  publishedAlike(part, a, b) && isSame(a.definition[part], b.definition[part]);

/**
 * The profile that has published a change which `profile` has only as a draft. All drafts are stored before the first is
 * published, so every administrator can see a publication that stopped half-way.
 */
export function aheadOf({ draft, definition }: Profile, chain: Profile[]): Profile | undefined {
  if (!draft || !definition) return undefined;
  const changed = SHARED.filter((part) => !isSame(draft[part], definition[part]));
  return chain.find((other) => changed.some((part) => isSame(draft[part], other.definition?.[part])));
}
