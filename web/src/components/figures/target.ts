// Where the numbers of a figure go: the rows of a table from one cell down, or a series. Pure.
import { roundedAt, type Axis, type Mark } from '../../rules/chart';
import { readNumber } from '../../rules/numbers';
import type { Quote } from '../../rules/quote';
import type { Answer, Edit, FormTree, Node, Question, Value } from '../../rules/tree';
import { MarkError, WHISKERS, type Marked, type Whiskers } from './whiskers';

export type Source = { sha256: string; page: number; axis: Axis; whiskers: Whiskers };

/** What one bar fills. */
export type Slot = {
  name: string;
  /** What the first click would replace. */
  previous?: Value;
  /** Throws a MarkError if the numbers cannot be stored. */
  edits: (numbers: Marked[], source: Source) => Edit[];
};

export type Target = {
  /** Of the bar's own number. */
  question: Question;
  /** Those that a series already has. */
  times?: string[];
  holds: (whiskers: Whiskers) => boolean;
  /** The answers that make the form ask for such whiskers. Throws a MarkError if there are none. */
  adapt: (whiskers: Whiskers) => Edit[];
  /** Undefined after the last. */
  slot: (index: number, times: string[]) => Slot | undefined;
};

export function decimalAt(axis: Axis, mark: Mark): string {
  const { number } = readNumber('decimal', roundedAt(axis, mark));
  if (!number) throw new MarkError('This gives a number with too many digits. Check the axis.');
  return number;
}

export function figureQuote({ sha256, page, axis }: Source, what: string, marks: Mark[]): Quote {
  const ticks = axis.ticks.map(({ value }) => value).join(' and ');
  const text = `Read from a figure: ${what} (${axis.logarithmic ? 'logarithmic' : 'linear'} axis, ticks ${ticks})`;
  return { sha256, page, text, figure: { ...axis, marks } };
}

export const questionsBeside = (tree: FormTree, { path }: Pick<Node, 'path'>): Question[] =>
  tree.inside(path.at(-1)?.question ?? '');

/** Changes the choice, such as “Reported as”, that `wanted` depends on at each of the nodes. It hides no answer. */
export function answersToAsk(
  tree: FormTree,
  nodes: Node[],
  wanted: Question | undefined,
  whiskers: Whiskers,
): Answer[] {
  const { label } = WHISKERS[whiskers];
  const choice = tree.questions.get(wanted?.parent?.questionId ?? '');
  const options = wanted?.parent?.anyOf ?? [];
  const value = options.find((id) => nodes[0]?.question.parent?.anyOf?.includes(id)) ?? options[0];
  if (choice?.kind !== 'choice' || value === undefined)
    throw new MarkError(`The form has no place for “${label}” here. Choose “${WHISKERS.none.label}”, and add a note.`);
  const answers = nodes
    .map(({ path }) => ({ question: choice.id, path: path.slice(0, tree.frame(choice).length) }))
    .filter((place) => tree.asks(place))
    .map((place) => ({ ...tree.answerAt(place), ...place, value }));
  if (tree.withAnswers(answers).leftovers.length > tree.leftovers.length)
    throw new MarkError(`Numbers of another kind than “${label}” are entered here. Check “${choice.label}” first.`);
  return answers;
}
