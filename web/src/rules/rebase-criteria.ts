// A three-way merge of unpublished edits with criteria that were published meanwhile.
import type { Schemas } from '@evidenced/client';

type Definition = Schemas['ProfileDefinition'];
type Reasons = NonNullable<Definition['exclusionReasons']>;

/** The editor trims text, and the server omits what is empty or false. */
const normal = (value: unknown) => (typeof value === 'string' ? value.trim() : value) || undefined;
const find = (reasons: Reasons, id: string) => reasons.find((reason) => reason.id === id);

function rebaseMembers<T extends object>(base: T, mine: T, theirs: T): T {
  const merged = { ...theirs };
  for (const key of Object.keys({ ...base, ...mine }) as (keyof T)[])
    if (JSON.stringify(normal(mine[key])) !== JSON.stringify(normal(base[key]))) merged[key] = mine[key];
  return merged;
}

function rebaseReasons(base: Reasons = [], edited: Reasons = [], theirs: Reasons = []): Reasons {
  // Two editors give their new reasons the same ids.
  const mine = edited.flatMap((reason) => {
    if (find(base, reason.id)) return reason;
    if (theirs.some(({ id, label }) => label === reason.label && !find(base, id))) return [];
    let { id } = reason;
    while (find(theirs, id)) id += 'b';
    return { ...reason, id };
  });
  const orderOf = (reasons: Reasons) =>
    reasons.flatMap(({ id }) => (find(base, id) && find(mine, id) ? id : [])).join();
  const ordered = orderOf(mine) === orderOf(base) ? [...theirs, ...mine] : [...mine, ...theirs];
  return [...new Set(ordered.map(({ id }) => id))].flatMap((id) => {
    const isEdited = normal(find(mine, id)?.label) !== normal(find(base, id)?.label);
    return find(isEdited ? mine : theirs, id) ?? [];
  });
}

/** `theirs` with what `mine` changed in `base`. Where both changed the same field or reason, `mine` wins. */
export const rebaseCriteria = (base: Definition, mine: Definition, theirs: Definition): Definition =>
  JSON.stringify(base) === JSON.stringify(theirs)
    ? mine
    : {
        ...rebaseMembers(base, mine, theirs),
        agreement: rebaseMembers(base.agreement, mine.agreement, theirs.agreement),
        exclusionReasons: rebaseReasons(base.exclusionReasons, mine.exclusionReasons, theirs.exclusionReasons),
      };
