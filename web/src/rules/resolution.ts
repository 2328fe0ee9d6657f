// A reconciler's choices, laid over the answers that the reviewers agree on. Pure.
import type { Place, Schemas } from '@evidenced/client';
import { followArm, isCopy } from './arm-copies';
import { doubtsOf, withDoubts } from './doubts';
import { elementOf, FormTree, keyOf, marksIn, type Answer, type Marks, type Question, type Value } from './tree';
import { valuesAgree } from './equality';
import { mergeQuotes, type Quote } from './quote';

export type Resolution = Schemas['ResolutionInput'];
export type Row = Schemas['ComparisonRow'];

/** A to Z, then AA. */
export const candidateLabel = (index: number): string =>
  (index < 26 ? '' : candidateLabel(Math.floor(index / 26) - 1)) + String.fromCharCode(65 + (index % 26));

export const decidedKeys = ({ answers, withdrawn }: Resolution): Set<string> =>
  new Set([...answers, ...(withdrawn ?? [])].map(keyOf));

/** The rows that are still to decide: differences without a choice, and choices made before a correction. */
export function openKeys(rows: Row[], resolution: Resolution): Set<string> {
  const decided = decidedKeys(resolution);
  const confirmed = new Set(resolution.confirmed?.map(keyOf));
  const isOpen = (row: Row) =>
    decided.has(keyOf(row))
      ? row.changed && !confirmed.has(keyOf(row)) && !row.choiceUnanimous
      : !row.agreed && !row.followsArm;
  return new Set(rows.filter(isOpen).map(keyOf));
}

/** What the candidate had answered when the row's choice was made, if that is known and has changed. */
export function previousValue(row: Row, candidate: string, question?: Question): { value?: Value } | undefined {
  const [before, now] = [row.previous, row.values].map(
    (answers) => answers?.find((answer) => answer.candidate === candidate)?.value,
  );
  return row.previous && !valuesAgree(question, before, now) ? { value: before } : undefined;
}

/** Matches no comparison, so the server marks the choices for checking. */
const UNKNOWN_INPUTS = 'ffffffff-ffff-8fff-bfff-ffffffffffff';

/** An earlier draft, to be sent in place of the current one. */
export const restored = (earlier: Resolution): Resolution => ({
  ...earlier,
  inputEtag: earlier.inputEtag ?? UNKNOWN_INPUTS,
});

/** Equal for resolutions that say the same, whichever members the server added or left out. */
export const fingerprint = ({ answers, withdrawn, pairs, unpaired, confirmed }: Resolution): string =>
  JSON.stringify([
    answers.map((answer) => [keyOf(answer), answer.value, answer.notes || null, answer.quotes ?? [], marksIn(answer)]),
    withdrawn?.map(keyOf) ?? [],
    pairs?.map(({ instance, sameAs }) => [instance, sameAs]) ?? [],
    unpaired?.map(({ instance, candidate }) => [instance, candidate]) ?? [],
    ...(confirmed?.map(keyOf) ?? []),
  ]);

function mergeMarks(values: Row['values']): Marks | undefined {
  if (!values.some(({ marks }) => marks)) return undefined;
  const percent = values.find(({ marks }) => marks?.percent)?.marks?.percent;
  return withDoubts({ fromArm: values.every(isCopy), percent }, values.flatMap(doubtsOf));
}

export function finalAnswers(rows: Row[], resolution: Resolution): Answer[] {
  const decided = decidedKeys(resolution);
  const agreed = rows
    .filter((row) => row.agreed && !decided.has(keyOf(row)))
    .map(({ question, path, values, agreedValue }) => ({
      question,
      path,
      value: agreedValue ?? values[0]!.value,
      notes: [...new Set(values.flatMap(({ notes }) => notes ?? []))].join('\n') || null,
      quotes: mergeQuotes(values.map(({ quotes }) => quotes ?? [])),
      marks: mergeMarks(values),
    }));
  return [...agreed, ...resolution.answers];
}

/** The final answers, in which each copy has its arm's n. That also settles the copies that differ. */
export function finalAnswersWithCopies(questions: Question[], rows: Row[], resolution: Resolution): Answer[] {
  const answers = finalAnswers(rows, resolution);
  const decided = decidedKeys(resolution);
  const differing = rows
    .filter((row) => row.followsArm && !row.agreed && !decided.has(keyOf(row)))
    .map(({ question, path, values }) => ({ ...values[0]!, question, path }));
  if (differing.length === 0 && !answers.some(isCopy)) return answers;
  const tree = new FormTree(questions, answers);
  return [
    ...answers.map((answer) => (isCopy(answer) && followArm(tree, answer)) || answer),
    ...differing.flatMap(({ candidate: _, ...copy }) => followArm(tree, copy) ?? []),
  ];
}

/** An undefined value leaves the question unanswered. */
export function choose(
  resolution: Resolution,
  { question, path }: Place,
  value: Value | undefined,
  notes?: string | null,
  quotes?: Quote[] | null,
  marks?: Marks | null,
): Resolution {
  const key = keyOf({ question, path }),
    others = (place: Place) => keyOf(place) !== key;
  const answers = resolution.answers.filter(others),
    withdrawn = resolution.withdrawn?.filter(others) ?? [];
  if (value === undefined) withdrawn.push({ question, path });
  else answers.push({ question, path, value, notes, quotes, marks, baseRevision: null });
  const confirmed = [...(resolution.confirmed?.filter(others) ?? []), { question, path }];
  return { ...resolution, answers, withdrawn, confirmed };
}

/** Puts the choices at `places` back as they were. A place that was undecided is so again. */
export function revert(resolution: Resolution, earlier: Resolution, places: Place[]): Resolution {
  const keys = new Set(places.map(keyOf));
  const merged = <T extends Place>(now?: T[] | null, before?: T[] | null) => [
    ...(now ?? []).filter((place) => !keys.has(keyOf(place))),
    ...(before ?? []).filter((place) => keys.has(keyOf(place))),
  ];
  return {
    ...resolution,
    answers: merged(resolution.answers, earlier.answers),
    withdrawn: merged(resolution.withdrawn, earlier.withdrawn),
    confirmed: merged(resolution.confirmed, earlier.confirmed),
  };
}

/** As `choose`, for typing. A new note or quote does not confirm a choice that the reviewers have since corrected. */
export const amend: typeof choose = (resolution, place, value, ...rest) => {
  const before = resolution.answers.find((answer) => keyOf(answer) === keyOf(place));
  const chosen = choose(resolution, place, value, ...rest);
  const keepsValue = before !== undefined && JSON.stringify(before.value) === JSON.stringify(value);
  return keepsValue ? { ...chosen, confirmed: resolution.confirmed } : chosen;
};

/** Makes the row's instance the other's, under the name of `named`. */
export function pair(resolution: Resolution, row: Row, other: Row, named = other): Resolution {
  const [instance, sameAs] = [elementOf(row)!, elementOf(other)!];
  // Left in place, these choices would publish the instance a second time.
  const isOutside = ({ path }: Place) => !path?.some(({ element }) => element === instance);
  const paired = {
    ...resolution,
    answers: resolution.answers.filter(isOutside),
    withdrawn: resolution.withdrawn?.filter(isOutside),
    // Pairs do not chain, so the instances that had joined this one move with it.
    pairs: [
      ...(resolution.pairs ?? []).map((each) => (each.sameAs === instance ? { ...each, sameAs } : each)),
      { instance, sameAs },
    ],
  };
  const name = resolution.answers.find((answer) => keyOf(answer) === keyOf(named)) ?? named.values[0]!;
  return choose(paired, other, name.value, name.notes, name.quotes, name.marks);
}

/** Takes a candidate's instance out of the row: by undoing the pairs that put it there, if there are any. */
export function separate(resolution: Resolution, row: Row, candidate: string): Resolution {
  const instance = elementOf(row)!;
  const pairs = resolution.pairs ?? [];
  if (pairs.some(({ sameAs }) => sameAs === instance))
    return { ...resolution, pairs: pairs.filter(({ sameAs }) => sameAs !== instance) };
  return { ...resolution, unpaired: [...(resolution.unpaired ?? []), { instance, candidate }] };
}

/** Each chosen copy has its arm's n. */
export const withCopiesAsShown = <R extends Resolution>(resolution: R, tree: FormTree): R => ({
  ...resolution,
  answers: resolution.answers.map((answer) => ({ ...answer, ...(isCopy(answer) && followArm(tree, answer)) })),
});

/** What to publish: everything that the choices have made inapplicable is withdrawn, and chosen copies are as shown. */
export function withoutHidden(rows: Row[], resolution: Resolution, tree: FormTree): Resolution {
  const hidden = rows.filter((row) => !tree.asks(row)).map(({ question, path }) => ({ question, path }));
  const asked = (place: Place) => tree.asks(place);
  const hiddenKeys = new Set(hidden.map(keyOf));
  return {
    ...resolution,
    answers: withCopiesAsShown(resolution, tree).answers.filter(asked),
    // A withdrawal under a removed outcome has no row. It stays, in case the outcome is listed again.
    withdrawn: [...(resolution.withdrawn?.filter((place) => !hiddenKeys.has(keyOf(place))) ?? []), ...hidden],
    confirmed: [...(resolution.confirmed?.filter(asked) ?? []), ...hidden],
  };
}
