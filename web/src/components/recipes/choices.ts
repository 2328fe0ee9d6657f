// What a person has said about a file: its recipes, her answers, and the results that she has confirmed.
import type { Recipe } from '@evidenced/client';
import { tidied } from './edits';
import { answersOf, kindOf, type Answers, type Report } from './report';
import { isConfirmable, isShownByResults, resultsOf, signatureOf, type Result } from './results';

export type Choices = {
  /** Absent while the proposed recipes are unchanged. */
  recipes?: Recipe[];
  answers: Answers;
  /** The proposals that each Confirm accepted, by the signature of its result. */
  confirmed: Record<string, Answers>;
  /** The recipes were made for another file, so a result without doubts is to be confirmed too. */
  areReused?: boolean;
  /** The accepted proposals that are sent, and the results for which that was decided. */
  settled?: { answers: Answers; signatures: string };
};

export type Request = { recipes?: Recipe[]; answers: Answers };

export const NO_CHOICES: Choices = { answers: {}, confirmed: {} };

export const requestOf = ({ recipes, answers, settled }: Choices): Request => ({
  recipes: recipes?.map(tidied),
  answers: { ...settled?.answers, ...answers },
});

export const answered = (choices: Choices, answers: Answers): Choices => ({
  ...choices,
  answers: { ...choices.answers, ...answers },
});

/** These choose columns, which is a recipe's job. */
const REPLACED_BY_RECIPES = 'which pair means spreadOwner powers oneArm columns recipes hiddenColumns column'.split(
  ' ',
);

/**
 * The first edit takes over the proposed recipes, and with them the answers that still hold.
 * `previewed` has the answers that `report` knows. Later ones are kept too.
 */
export function withRecipes(choices: Choices, recipes: Recipe[], report: Report, previewed: Answers): Choices {
  if (choices.recipes) return { ...choices, recipes };
  const holding = answersOf(report.recipeAnswers);
  const holds = ([id, value]: [string, string]) =>
    previewed[id] === value ? id in holding : !REPLACED_BY_RECIPES.includes(kindOf(id));
  const implied = Object.entries(holding).filter(([id]) => !(id in previewed));
  const answers = Object.fromEntries([...implied, ...Object.entries(choices.answers).filter(holds)]);
  return { recipes, answers, confirmed: choices.confirmed };
}

/** The answers about an outcome, such as its direction, follow it to its new name. */
export function renamed(choices: Choices, result: Result, name: string): Choices {
  const own = [result.direction, ...result.questions].flatMap((question) => question?.id ?? []);
  const moved = own.flatMap((id) => (id in choices.answers ? [[`${kindOf(id)}:${name}`, choices.answers[id]]] : []));
  return answered(choices, Object.fromEntries(moved));
}

/** What a person must answer herself before she can confirm the result. */
export const blockersOf = ({ open }: Result) => open.filter((question) => !isConfirmable(question));

export function isConfirmed({ confirmed, areReused }: Choices, result: Result): boolean {
  if (areReused && !(signatureOf(result) in confirmed)) return false;
  const accepted = confirmed[signatureOf(result)] ?? {};
  return result.open.every(({ id, proposal }) => id in accepted && accepted[id] === proposal);
}

/** Its Confirm is offered, and waits for no answer. */
export const canConfirm = (choices: Choices, result: Result): boolean =>
  !result.lacksPlot && !isConfirmed(choices, result) && blockersOf(result).length === 0;

export function confirm(choices: Choices, results: Result[]): Choices {
  const confirmed = { ...choices.confirmed };
  for (const result of results.filter((each) => blockersOf(each).length === 0)) {
    const accepted = result.open.map(({ id, proposal }) => [id, proposal]);
    confirmed[signatureOf(result)] = { ...confirmed[signatureOf(result)], ...Object.fromEntries(accepted) };
  }
  return { ...choices, confirmed };
}

/**
 * Decides which accepted proposals are sent, given the preview of these choices. Returns `choices` itself if nothing changes.
 * A doubt that several results share is answered once all have accepted it, and is open again when any result changes.
 */
export function settle(choices: Choices, report: Report): Choices {
  const results = resultsOf(report, choices.answers);
  const current = results.map(signatureOf);
  const signatures = current.join();
  if (choices.settled && choices.settled.signatures !== signatures) {
    const confirmed = Object.entries(choices.confirmed).filter(([signature]) => current.includes(signature));
    return { ...choices, confirmed: Object.fromEntries(confirmed), settled: undefined };
  }
  const accepted = report.questions.filter((question) => {
    if (!isConfirmable(question) || question.id in (choices.settled?.answers ?? {})) return false;
    const concerned = current.filter((_, at) => !results[at]!.lacksPlot && results[at]!.open.includes(question));
    // Only a Confirm stands for such a doubt, and without a plot there is none.
    if (concerned.length === 0) return isShownByResults(question);
    return concerned.every((each) => choices.confirmed[each]?.[question.id] === question.proposal);
  });
  if (accepted.length === 0) return choices;
  const answers = Object.fromEntries(accepted.map(({ id, proposal }) => [id, proposal!]));
  return { ...choices, settled: { signatures, answers: { ...choices.settled?.answers, ...answers } } };
}
