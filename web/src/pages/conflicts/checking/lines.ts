// The lines that a checker walks: what each of the daemon's items shows, a row of a table at a time. Pure.
import type { Schemas } from '@evidenced/client';
import { isNumeric, NOT_REPORTED, readCell } from '../../../components/answers/table/cells';
import { ROW_NAME } from '../../../rules/outcome-table';
import type { Quote } from '../../../rules/quote';
import { compareTimes } from '../../../rules/time-order';
import {
  elementOf,
  groupBy,
  hasElements,
  keyOf,
  placeOf,
  type FormTree,
  type Instance,
  type Node,
  type Question,
} from '../../../rules/tree';

export type Item = Schemas['CheckItem'];

/** `name` tells the cell from the others of its line. `text` is undefined for a blank. */
export type Cell = { node: Node; name: string; text?: string };

export type Line = {
  id: string;
  item: Item;
  /** `row` is a result of an outcome. `list` stands for outcomes as a whole: the unlisted ones, or one that is missing. */
  kind: 'answer' | 'row' | 'list';
  label: string;
  /** The names of the instances that it lies in, such as a time point and an arm. */
  context: string[];
  cells: Cell[];
  /** Of a row: its instance, and what the outcome and the time point say of it, such as the scale. `details` also has the blanks that `cells` lacks. */
  instance?: Instance;
  details: Cell[];
  quotes: Quote[];
};

export type Section = 'quoted' | 'unquoted' | 'blank';
const SECTIONS: Section[] = ['quoted', 'unquoted', 'blank'];

export const sectionOf = ({ quotes, cells, kind }: Line): Section =>
  quotes.length > 0 ? 'quoted' : kind === 'row' || cells.some(({ text }) => text !== undefined) ? 'unquoted' : 'blank';

/** All that the line shows of the values. A confirmation lapses when this changes. */
export const contentOf = ({ label, context, cells, details }: Line): string =>
  JSON.stringify([label, context, [...cells, ...details].map(({ name, text }) => [name, text])]);

/**
 * Stands for a confirmed line among the draft's digests, until its whole item is confirmed. The daemon stores it, and
 * ignores a digest that is no item's. It is a 128-bit FNV-1a hash, written as a UUID.
 */
export function digestOfLine(line: Line): string {
  let hash = 0x6c62272e07bb014262b821756295c58dn;
  for (const byte of new TextEncoder().encode(line.id + contentOf(line)))
    hash = BigInt.asUintN(128, (hash ^ BigInt(byte)) * 0x1000000000000000000013bn);
  return hash
    .toString(16)
    .padStart(32, '0')
    .replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

export const keyOfItem = ({ question, outcome, listed }: Item): string => JSON.stringify([question, outcome, listed]);

const answersAt = (node: Node) => (node.answer ? [node.answer] : node.elements.map(({ answer }) => answer));
const quotesAt = (node: Node): Quote[] => answersAt(node).flatMap(({ quotes }) => quotes ?? []);
const holdsOutcomes = (question: Question) => question.measures === 'outcome' && hasElements(question);

export function textAt(tree: FormTree, node: Node): string | undefined {
  const texts = answersAt(node).map((answer) => tree.describe(answer));
  return texts.length > 0 ? texts.join('; ') : undefined;
}

function nodesOutsideOutcomes(nodes: Node[]): Node[] {
  return nodes.flatMap((node) => [
    node,
    ...(holdsOutcomes(node.question) ? [] : node.elements.flatMap(({ children }) => nodesOutsideOutcomes(children))),
  ]);
}

/** A quoted answer has a line of its own, since the paper shows one place at a time. The others share one. */
function answerLines(tree: FormTree, item: Item, nodes: Node[]): Line[] {
  const groups = groupBy(nodes, (node) => (quotesAt(node).length > 0 ? keyOf(placeOf(node)) : item.question));
  return [...groups].map(([id, group]) => {
    const names = group.map((node) => tree.placeName(placeOf(node)));
    return {
      id,
      item,
      kind: 'answer',
      label: tree.label(item),
      context: group.length === 1 || group.every((node) => answersAt(node).length === 0) ? names.filter(Boolean) : [],
      cells: group.map((node, at) => ({ node, name: group.length > 1 ? names[at]! : '', text: textAt(tree, node) })),
      details: [],
      quotes: group.flatMap(quotesAt),
    };
  });
}

/** The line's label and context say these, or the words beside its numbers do. */
const IMPLIED: Question['measures'][] = ['listedOutcome', 'format', 'arm', 'time', 'subgroup', 'notReported'];

function cellsOf(tree: FormTree, nodes: Node[]): Cell[] {
  const isImplied = ({ question: { measures }, answer }: Node) =>
    IMPLIED.includes(measures) && (measures !== 'time' || answer !== undefined);
  return nodes
    .filter((node) => !hasElements(node.question) && !isImplied(node))
    .map((node) => {
      const isUnreported = readCell(tree, { key: '', label: '', nodes }, node).value === NOT_REPORTED;
      return { node, name: node.question.label, text: textAt(tree, node) ?? (isUnreported ? NOT_REPORTED : undefined) };
    });
}

/** A row's other blanks get no field, because a correction is mostly of its numbers. */
const hasField = ({ node: { question }, text }: Cell) =>
  text !== undefined || isNumeric(question) || question.kind === 'series';

/** Judgements are not read off a table, so they are confirmed apart from the numbers. */
const isOfBias = ({ node: { question } }: Cell) =>
  Boolean(question.toolId) || question.measures === 'biasDomain' || question.measures === 'biasOverall';

/** `depth` is that of the outcome on the path. `above` are the answers and blanks of the instances between it and this one. */
function rowLines(tree: FormTree, item: Item, instance: Instance, depth: number, above: Cell[] = []): Line[] {
  const all = cellsOf(tree, instance.children);
  const [judgements, own] = [all.filter(isOfBias), all.filter((cell) => !isOfBias(cell))];
  const titles = tree.statedTitlesOn(instance.answer.path!);
  const context = [...titles.slice(depth + 1), ...titles.slice(0, depth)].filter((name) => name && name !== ROW_NAME);
  const lineOf = (cells: Cell[]) => ({
    id: keyOf(instance.answer),
    item,
    label: titles[depth]!,
    context,
    cells,
    quotes: cells.flatMap(({ node }) => quotesAt(node)),
  });
  const inner = instance.children.flatMap(({ elements }) => elements);
  const details = [...above, ...own.filter((cell) => !hasField(cell))];
  const rows: Line[] =
    inner.length > 0
      ? inner.flatMap((each) => rowLines(tree, item, each, depth, [...above, ...own]))
      : [{ ...lineOf(own.filter(hasField)), kind: 'row', instance, details }];
  if (judgements.length === 0) return rows;
  const bias = lineOf(judgements);
  return [
    ...rows,
    { ...bias, id: `${bias.id} bias`, kind: 'answer', context: [...context, 'Risk of bias'], details: [] },
  ];
}

const byContext = (a: Line, b: Line): number =>
  a.context.map((name, at) => compareTimes(name, b.context[at] ?? '')).find(Boolean) ?? 0;

export const listOf = (tree: FormTree, { question }: Item): Question | undefined =>
  tree.inside(question).find(({ measures }) => measures === 'listedOutcome');

function outcomeLines(tree: FormTree, item: Item, nodes: Node[]): Line[] {
  const ids = new Set(item.instances);
  const instances = nodes.flatMap(({ elements }) => elements).filter(({ answer }) => ids.has(elementOf(answer)!));
  const rows = instances.flatMap((instance) => rowLines(tree, item, instance, instance.answer.path!.length - 1));
  if (rows.length > 0) return rows.sort(byContext);
  const label = listOf(tree, item)?.options?.find(({ id }) => id === item.outcome)?.label ?? item.outcome!;
  const cells = nodes.slice(0, 1).map((node) => ({ node, name: '' }));
  return [{ id: keyOfItem(item), item, kind: 'list', label, context: [], cells, details: [], quotes: [] }];
}

function othersLine(tree: FormTree, item: Item, nodes: Node[], items: Item[]): Line {
  const others = items.filter(({ question, outcome, listed }) => question === item.question && outcome && !listed);
  const text = others.map(({ outcome }) => outcome).join('; ') || undefined;
  return {
    id: keyOfItem(item),
    item,
    kind: 'list',
    label: items.some(({ question, listed }) => question === item.question && listed)
      ? 'Other outcomes'
      : tree.label(item),
    context: [],
    cells: nodes.slice(0, 1).map((node) => ({ node, name: '', text })),
    details: [],
    quotes: [],
  };
}

/** In the order of the paper, with each item's lines together. Answers without a quote come next, and blanks last. */
export function linesOf(tree: FormTree, items: Item[]): Line[] {
  const nodes = groupBy(nodesOutsideOutcomes(tree.roots), ({ question }) => question.id);
  const positions = new Map([...tree.questions.keys()].map((id, at) => [id, at]));
  const groups = items.map((item) => {
    const own = nodes.get(item.question) ?? [];
    if (item.outcome) return outcomeLines(tree, item, own);
    return own[0] && !holdsOutcomes(own[0].question)
      ? answerLines(tree, item, own)
      : [othersLine(tree, item, own, items)];
  });
  const files = [...new Set(groups.flat().flatMap(({ quotes }) => quotes.map(({ sha256 }) => sha256)))];
  const rankOf = (lines: Line[]): number[] => {
    const [quote] = lines.flatMap(({ quotes }) => quotes);
    const { question, outcome } = lines[0]!.item;
    const inPaper = quote
      ? [files.indexOf(quote.sha256), quote.page, quote.rectangles?.[0]?.y ?? 0]
      : [files.length, 0, 0];
    return [...inPaper, positions.get(question) ?? 0, outcome ? 0 : 1];
  };
  const ranked = groups.map((lines) => ({ lines, rank: rankOf(lines) }));
  ranked.sort((a, b) => a.rank.map((part, at) => part - b.rank[at]!).find(Boolean) ?? 0);
  const all = ranked.flatMap(({ lines }) => lines);
  return SECTIONS.flatMap((section) => all.filter((line) => sectionOf(line) === section));
}
