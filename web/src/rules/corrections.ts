// What Finalise would correct: final answers that change, and answers on which the reviewers are overruled. Pure.
import type { Place, Schemas } from '@evidenced/client';
import { valuesAgree } from './equality';
import { amountOf } from './printed/statements';
import { tokensOf } from './printed/tokens';
import type { Quote } from './quote';
import { finalAnswers, type Resolution, type Row } from './resolution';
import { followRenames } from './renames';
import { FormTree, keyOf, type Answer, type Value } from './tree';

export type Correction = {
  place: Place;
  label: string;
  oldValue: Value;
  before: string;
  /** Undefined if the answer is removed. */
  after?: string;
  quotes: Quote[];
  /** The quotes that a typed number took over from the number that it replaces, and which do not have it. */
  staleQuotes: Quote[];
};

export type Published = { tree: FormTree; answers: Schemas['GoldAnswer'][] };

export const hasNumber = ({ text, figure }: Quote, number: number): boolean =>
  !figure &&
  tokensOf(text).some(
    (token) =>
      token.kind === 'number' &&
      (amountOf(token) === number || (token.sign === 'doubtful' && -amountOf(token) === number)),
  );

function staleQuotesOf(tree: FormTree, answer: Answer, replaced: Answer[]): Quote[] {
  const kind = tree.questions.get(answer.question)?.kind;
  const quotes = answer.quotes ?? [];
  if (kind !== 'integer' && kind !== 'decimal') return [];
  if (quotes.some((quote) => hasNumber(quote, Number(answer.value)))) return [];
  const identity = ({ sha256, page, text, figure }: Quote) => JSON.stringify([sha256, page, text, figure ?? null]);
  const inherited = new Set(replaced.flatMap((each) => each.quotes ?? []).map(identity));
  return quotes.filter((quote) => inherited.has(identity(quote)));
}

function inFormOrder({ tree, answers }: Published): Published['answers'] {
  const positions = new Map(tree.inOrder().map((answer, at) => [keyOf(answer), at]));
  const positionOf = (answer: Answer) => positions.get(keyOf(answer)) ?? positions.size;
  return [...answers].sort((a, b) => positionOf(a) - positionOf(b));
}

/** Leaves out the final answers of a removed question or outcome, which are not compared, and stay. */
function replaceable(tree: FormTree, rows: Row[], published: Published): Published['answers'] {
  const compared = new Set([...rows, ...tree.inOrder()].map(keyOf));
  const onNewForm = new FormTree([...tree.questions.values()], published.answers);
  const isRemoved = (answer: Answer) => !tree.questions.has(answer.question) || onNewForm.isUnderRemovedOutcome(answer);
  return inFormOrder(published).filter((answer) => compared.has(keyOf(answer)) || !isRemoved(answer));
}

/** `tree` has the answers to publish. An earlier correction that has its reason is not listed again. */
export function correctionsOf(tree: FormTree, rows: Row[], published: Published | null): Correction[] {
  const earlier = published ? followRenames(replaceable(tree, rows, published), published.tree, tree) : [];
  const final = new Map(earlier.map((answer) => [keyOf(answer), answer]));
  const agreed = new Map(finalAnswers(rows, { answers: [] }).map((answer) => [keyOf(answer), answer]));
  // Two names of one renamed outcome are the same answer.
  const currentValue = (answer: Answer) =>
    tree.presentName(answer) ?? published?.tree.presentName(answer) ?? answer.value;
  const changed = tree.inOrder().flatMap((answer): Correction[] => {
    const differs = (other?: Answer): other is Answer =>
      other !== undefined &&
      !valuesAgree(tree.questions.get(answer.question), currentValue(other), currentValue(answer));
    const [old, given] = [final.get(keyOf(answer)), agreed.get(keyOf(answer))];
    const isExplained = Boolean(old?.correctedIn);
    const replaced = [old, given].filter(differs);
    const isChanged = replaced[0] !== undefined && replaced[0] === old;
    if (!replaced[0] || (isExplained && !isChanged)) return [];
    const staleQuotes = staleQuotesOf(tree, answer, replaced);
    return [
      {
        place: answer,
        label: tree.fullLabel(answer),
        oldValue: replaced[0].value,
        before: (isChanged ? published!.tree : tree).describe(replaced[0]),
        after: tree.describe(answer),
        quotes: (answer.quotes ?? []).filter((quote) => !staleQuotes.includes(quote)),
        staleQuotes,
      },
    ];
  });
  const removed = earlier
    .filter((answer) => !tree.answerAt(answer))
    .map((answer) => ({
      place: answer,
      label: published!.tree.fullLabel(answer),
      oldValue: answer.value,
      before: published!.tree.describe(answer),
      quotes: [],
      staleQuotes: [],
    }));
  return [...changed, ...removed];
}

/** A corrected number must not cite the passage of the number that it replaces. */
export function withoutStaleQuotes(resolution: Resolution, corrections: Correction[]): Resolution {
  const kept = new Map(
    corrections.filter(({ staleQuotes }) => staleQuotes[0]).map(({ place, quotes }) => [keyOf(place), quotes]),
  );
  const answers = resolution.answers.map((answer) => ({ ...answer, quotes: kept.get(keyOf(answer)) ?? answer.quotes }));
  return { ...resolution, answers };
}
