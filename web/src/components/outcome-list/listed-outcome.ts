// An entry in the review's list of outcomes. Pure.
import { foldName } from '../../rules/folding';
import { count } from '../../rules/format';
import { basisOf, directionOf } from '../../rules/outcome-meaning';
import type { Option } from '../../rules/tree';

export type ListedOutcome = Option & { outcome: NonNullable<Option['outcome']> };

const distinctParts = (text: string, separator: RegExp): string[] => [
  ...new Set(
    text
      .split(separator)
      .map((part) => part.trim())
      .filter(Boolean),
  ),
];

/** Commas and semicolons separate, except the decimal comma of "1,5 years". */
export const parseTimes = (text: string): string[] => distinctParts(text, /;|,(?!\d)|(?<!\d),/);

export const parseSubgroups = (text: string): string[] => distinctParts(text, /\n/);

const subgroupKey = (name: string): string => name.replace(/[A-Z]/g, (letter) => letter.toLowerCase());
const lacks = (names: string[], name: string): boolean => !names.map(subgroupKey).includes(subgroupKey(name));

/** A subgroup is its text, apart from ASCII case. An outcome that loses one and gains another may be meant as a rename. */
export const replacedSubgroups = (before: ListedOutcome[], after: ListedOutcome[]) =>
  after.flatMap(({ id, label, outcome: { subgroups = [] } }) => {
    const old = before.find((each) => each.id === id)?.outcome.subgroups ?? [];
    const added = subgroups.filter((name) => lacks(old, name));
    return added.length > 0 && old.some((name) => lacks(subgroups, name)) ? { label, added } : [];
  });

export const RANKS = { primary: 'Primary', secondary: 'Secondary', other: 'Other' };

/** Random, so that it is not the id of an outcome that an earlier version of the form had. */
export const newOutcomeId = (): string => `outcome_${crypto.randomUUID().slice(-12)}`;

export const outcomesIn = (list?: { options?: Option[] }): ListedOutcome[] =>
  (list?.options ?? []).filter((option): option is ListedOutcome => Boolean(option.outcome));

/** As the server returns it: in its order, and without empty members. */
function tidied({ id, label, outcome }: ListedOutcome): ListedOutcome {
  const { type, unit, direction, times, subgroups, event, rank } = outcome;
  return {
    id,
    label,
    outcome: {
      type,
      unit: unit || undefined,
      direction,
      times: times?.length ? times : undefined,
      subgroups: subgroups?.length ? subgroups : undefined,
      event: event && { name: event.name?.trim() || undefined, is: event.is },
      rank,
    },
  };
}

const isSame = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b);
export const isSameList = (a: ListedOutcome[], b: ListedOutcome[]): boolean => isSame(a.map(tidied), b.map(tidied));

const MOST_TIMES = 20;
const MOST_SUBGROUPS = 100;
const MOST_BYTES = 400;

function checkSizes({ label, outcome }: ListedOutcome, number: number): void {
  const { unit = '', times = [], subgroups = [], event } = outcome;
  if (times.length > MOST_TIMES) throw new Error(`List at most ${MOST_TIMES} time points for “${label}”.`);
  if (subgroups.length > MOST_SUBGROUPS) throw new Error(`List at most ${MOST_SUBGROUPS} subgroups for “${label}”.`);
  const texts = {
    'The name': [label],
    'The unit': [unit],
    'The event': [event?.name ?? ''],
    'A time point': times,
    'A subgroup': subgroups,
  };
  for (const [part, values] of Object.entries(texts)) {
    const bytes = Math.max(0, ...values.map((value) => new TextEncoder().encode(value).length));
    if (bytes > MOST_BYTES)
      throw new Error(
        `${part} of outcome ${number} is too long: it has ${count(bytes, 'byte')}, and the limit is ${MOST_BYTES}.`,
      );
  }
}

/** Without the new rows that are empty. Throws if a row needs correcting. */
export function checkedOutcomes(rows: ListedOutcome[], published: ListedOutcome[] = []): ListedOutcome[] {
  const names = rows.map(({ label }) => foldName(label));
  return rows.flatMap((typed, at) => {
    const row = tidied({ ...typed, label: typed.label.trim() });
    const { id, label, outcome } = row;
    const isEmpty = isSame(outcome, { type: outcome.type }) && !published.some((each) => each.id === id);
    if (!label && !isEmpty) throw new Error(`Give outcome ${at + 1} a name.`);
    if (!label) return [];
    if (names.indexOf(names[at]!) < at) throw new Error(`“${label}” is listed twice.`);
    checkSizes(row, at + 1);
    return row;
  });
}

/** Copies the event into `direction`, which a load of results reads. Use it only where no result can have another. */
export const withReleasedDirection = (listed: ListedOutcome): ListedOutcome =>
  listed.outcome.event && basisOf(listed.outcome.type) !== 'score'
    ? { ...listed, outcome: { ...listed.outcome, direction: directionOf(listed.outcome.event) } }
    : listed;

/** The first list of a review, with readable ids. Throws if a row needs correcting. */
export const firstOutcomes = (rows: ListedOutcome[]): ListedOutcome[] =>
  checkedOutcomes(rows.map((row, at) => ({ ...row, id: `outcome_${at + 1}` }))).map(withReleasedDirection);

function combinedOutcome(base: ListedOutcome, mine: ListedOutcome, theirs: ListedOutcome): ListedOutcome {
  const changed = Object.entries(mine.outcome).filter(
    ([key, value]) => !isSame(value, base.outcome[key as keyof typeof base.outcome]),
  );
  return {
    id: base.id,
    label: mine.label === base.label ? theirs.label : mine.label,
    outcome: { ...theirs.outcome, ...Object.fromEntries(changed) },
  };
}

/** `theirs`, with what `mine` changed in `base`. An outcome that one removed and the other edited stays. */
export function combinedOutcomes(base: ListedOutcome[], mine: ListedOutcome[], theirs: ListedOutcome[]) {
  const lists = [base, mine, theirs].map((list) => new Map(list.map((each) => [each.id, tidied(each)])));
  const idsOf = (list: ListedOutcome[], among = list) =>
    list.map(({ id }) => id).filter((id) => among.some((each) => each.id === id));
  const isReordered = !isSame(idsOf(mine, base), idsOf(base, mine));
  const order = new Set(isReordered ? idsOf([...mine, ...theirs]) : idsOf([...theirs, ...mine]));
  return [...order].flatMap((id) => {
    const [before, own, other] = lists.map((list) => list.get(id));
    if (own && other) return before ? combinedOutcome(before, own, other) : own;
    const remaining = (own ?? other)!;
    return isSame(remaining, before) ? [] : remaining;
  });
}
