// One bar for each time of a series. All marks on one axis share a quote. Pure.
import { axisKey, MAX_MARKS, type Mark } from '../../rules/chart';
import { readNumber } from '../../rules/numbers';
import { MAX_QUOTES, type Quote } from '../../rules/quote';
import { placeOf, type Answer, type FormTree, type Node } from '../../rules/tree';
import { answersToAsk, decimalAt, figureQuote, questionsBeside, type Source, type Target } from './target';
import { MarkError } from './whiskers';

const isAt = (time: string) => (item: { time?: string | null }) => parseFloat(item.time ?? '') === Number(time);
const pointsOf = (answer?: Answer) => [answer?.value ?? []].flat().filter((item) => typeof item === 'object');

/** Undefined unless they are rising numbers, which “0,5 1,5” with decimal commas is not. */
export function readTimes(text: string): string[] | undefined {
  const times = (text.match(/[^\s,;]+/g) ?? []).map((word) => readNumber('decimal', word).number ?? '');
  const rise = times.every((time, at) => time && (at === 0 || Number(time) > Number(times[at - 1])));
  return rise && times.length > 0 ? times : undefined;
}

function withMark(quotes: Quote[], mark: Mark, source: Source): Quote[] {
  const what = source.whiskers === 'none' ? 'averages' : `averages with ${source.whiskers.toUpperCase()}`;
  const added = figureQuote(source, what, [mark]);
  const stays = (other: Mark) => !isAt(mark.time!)(other) || !other.from !== !mark.from;
  const kept = quotes
    .map((quote) =>
      quote.figure ? { ...quote, figure: { ...quote.figure, marks: quote.figure.marks.filter(stays) } } : quote,
    )
    .filter(({ figure }) => figure?.marks.length !== 0);
  const shared = kept.find(
    ({ sha256, page, text, figure }) =>
      sha256 === added.sha256 &&
      page === added.page &&
      text === added.text &&
      figure &&
      axisKey(figure) === axisKey(source.axis) &&
      figure.marks.length < MAX_MARKS,
  );
  if (shared) shared.figure!.marks.push(mark);
  else kept.push(added);
  if (kept.length > MAX_QUOTES) throw new MarkError(`The limit is ${MAX_QUOTES} quotes. Remove one first.`);
  return kept;
}

export function seriesTarget(tree: FormTree, node: Node): Target {
  const { question } = node;
  const answer = tree.answerAt(placeOf(node));
  const points = pointsOf(answer).filter(({ time, average, error }) => time || average || error);
  return {
    question,
    times: points.flatMap(({ time }) => time || []).sort((a, b) => Number(a) - Number(b)),
    holds: (whiskers) => ['none', ...(question.measures ? [question.measures] : ['sd', 'se'])].includes(whiskers),
    adapt(whiskers) {
      const wanted = questionsBeside(tree, node).find(
        ({ kind, measures }) => kind === 'series' && measures === whiskers,
      );
      return answersToAsk(tree, [node], wanted, whiskers);
    },
    slot(index, times) {
      const time = times[index];
      if (time === undefined) return undefined;
      const before = points.find(isAt(time));
      return {
        name: [...tree.namesOn(node.path), `time ${time}`].join(', '),
        previous: before?.average || undefined,
        edits: (numbers, source) =>
          numbers.map(({ mark }) => {
            const point = {
              time,
              average: '',
              ...before,
              [mark.from ? 'error' : 'average']: decimalAt(source.axis, mark),
            };
            const value = before ? points.map((other) => (other === before ? point : other)) : [...points, point];
            const quotes = withMark(answer?.quotes ?? [], { ...mark, time }, source);
            return { ...placeOf(node), value, notes: answer?.notes, quotes, marks: answer?.marks };
          }),
      };
    },
  };
}
