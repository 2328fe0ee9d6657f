// One bar for each row of a table. A number outside a table is a table of one row. Pure.
import { readMark } from '../../rules/chart';
import { fixed } from '../../rules/rounding';
import { placeOf, type FormTree, type Node, type Question } from '../../rules/tree';
import { editsFor, isNumeric, readCell, type Entry, type Row } from '../answers/table/cells';
import { answersToAsk, decimalAt, figureQuote, questionsBeside, type Source, type Target } from './target';
import { isOfWhisker, MarkError, WHISKERS, type Marked, type Measure, type Whiskers } from './whiskers';

const CENTRES: Question['measures'][] = ['mean', 'median', 'estimate'];
const NAMES: Partial<Record<Measure, string>> = {
  sd: 'SD ',
  se: 'SE ',
  ciLower: 'CI lower ',
  ciUpper: 'CI upper ',
  q1: 'Q1 ',
  q3: 'Q3 ',
  minimum: 'minimum ',
  maximum: 'maximum ',
};

/** Where the form does not say what its columns measure, the whisker's numbers follow the bar's. */
function nodeOf(row: Row, centre: Question, whiskers: Whiskers, measure?: Measure): Node | undefined {
  const nodes = row.nodes.filter(({ question }) => isNumeric(question));
  const at = nodes.findIndex(({ question }) => question.id === centre.id);
  if (!measure || at < 0) return nodes[at];
  if (centre.measures) return nodes.find(({ question }) => question.measures === measure);
  const next = nodes[at + 1 + WHISKERS[whiskers].measures.indexOf(measure)];
  return next?.question.kind === 'decimal' && (next.question.measures ?? measure) === measure ? next : undefined;
}

function entryOf(tree: FormTree, node: Node, { measure, mark }: Marked, source: Source): Entry {
  const value =
    node.question.kind === 'integer' ? Number(fixed(readMark(source.axis, mark), 0)) : decimalAt(source.axis, mark);
  const quote = figureQuote(source, `${measure ? NAMES[measure] : ''}${value}`, [mark]);
  return { node, value, notes: tree.answerAt(placeOf(node))?.notes, quotes: [quote] };
}

/** `rows` start at the cursor. If that is in a whisker's column, means that are entered stay as they are. */
export function rowTarget(tree: FormTree, rows: Row[], start: Question): Target {
  const first = rows[0]!;
  const own = isOfWhisker(start) ? first.nodes.find(({ question }) => CENTRES.includes(question.measures)) : undefined;
  const centre = own?.question ?? start;
  const bars = rows.flatMap((row) => {
    const node = nodeOf(row, centre, 'none');
    return node ? [{ row, node }] : [];
  });
  return {
    question: centre,
    holds: (whiskers) => WHISKERS[whiskers].measures.every((measure) => nodeOf(first, centre, whiskers, measure)),
    adapt(whiskers) {
      const wanted = questionsBeside(tree, first.nodes[0]!).find(
        (question) => centre.measures && isNumeric(question) && question.measures === WHISKERS[whiskers].measures[0],
      );
      return answersToAsk(
        tree,
        bars.map(({ node }) => node),
        wanted,
        whiskers,
      );
    },
    slot(index) {
      if (!bars[index]) return undefined;
      const { row, node } = bars[index];
      const { value, answer } = readCell(tree, row, node);
      const keepsCentre = own && value !== undefined && !answer?.quotes?.some(({ figure }) => figure);
      const entry = (number: Marked, source: Source) => {
        const cell = nodeOf(row, centre, source.whiskers, number.measure);
        if (!cell) throw new MarkError(`This row has no cell for “${WHISKERS[source.whiskers].label}”.`);
        return entryOf(tree, cell, number, source);
      };
      return {
        name: row.label ? `${row.label}: ${centre.label}` : centre.label,
        previous: keepsCentre ? undefined : value,
        edits: (numbers, source) =>
          editsFor(
            tree,
            row,
            numbers.filter(({ measure }) => measure ?? !keepsCentre).map((number) => entry(number, source)),
          ),
      };
    },
  };
}
