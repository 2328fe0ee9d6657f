// Forms that nest outcome, time point and row, where a row refers to its arm. Pure.
import { NO_TIME, ROW_NAME } from '../../../rules/outcome-table';
import { columnsOf, fitsCell } from '../table/cells';
import { compareTimes } from '../../../rules/time-order';
import {
  compareNames,
  elementOf,
  keyOf,
  type Answer,
  type Edit,
  type FormTree,
  type Instance,
  type Node,
  type Option,
  type Question,
} from '../../../rules/tree';
import {
  folded,
  joined,
  measuring,
  nameOf,
  newInstance,
  type NeedsAttention,
  type Outcome,
  type ResultRow,
  type TimePoint,
} from './outcome';

const inside = (tree: FormTree, unit: Question, measure: Question['measures']) =>
  tree.inside(unit.id).find(({ measures }) => measures === measure);

export function nestsByOutcome(tree: FormTree, unit: Question): boolean {
  const time = unit.kind === 'unit' && unit.measures === 'outcome' ? inside(tree, unit, 'time') : undefined;
  const [row, ...others] = time?.kind === 'unit' && !time.parent ? tree.inside(time.id) : [];
  return row?.kind === 'unit' && !row.parent && others.length === 0 && tree.inside(row.id).every(fitsCell);
}

export const listedOutcomes = (tree: FormTree, unit: Question): Option[] =>
  inside(tree, unit, 'listedOutcome')?.options?.filter(({ outcome }) => outcome) ?? [];

/** A listed outcome starts with its type and its usual time points. Another counts as `parent`, if that is listed. */
export function addOutcome(tree: FormTree, { question: unit, path: above }: Node, name: string, parent = name): Edit[] {
  const list = inside(tree, unit, 'listedOutcome');
  const format = inside(tree, unit, 'format');
  const listedAs = (wanted: string) => listedOutcomes(tree, unit).find(({ label }) => folded(label) === folded(wanted));
  const listed = listedAs(name);
  const option = listed ?? listedAs(parent) ?? list?.options?.find(({ outcome }) => !outcome);
  const instance = newInstance(unit, above, listed?.label ?? name);
  const { path } = instance;
  const times = listed?.outcome?.times?.length ? listed.outcome.times : [NO_TIME];
  return [
    instance,
    ...(list && option ? [{ question: list.id, path, value: option.id }] : []),
    ...(format && listed ? [{ question: format.id, path, value: listed.outcome!.type }] : []),
    ...times.map((time) => newInstance(inside(tree, unit, 'time')!, path, time)),
  ];
}

const armIdOf = (nodes: Node[]) => String(measuring(nodes, 'arm')?.answer?.value);

const effectOf = (nodes: Node[]) => Number(measuring(nodes, 'effect')?.answer?.value ?? 0);

/** The instances that are results of this arm alone. */
export const resultsOf = (tree: FormTree, arm: Answer): Answer[] =>
  tree.answers
    .filter(
      ({ question, value }) => tree.questions.get(question)?.measures === 'arm' && String(value) === elementOf(arm),
    )
    .flatMap(({ path }) => (path?.length && tree.answerAt({ question: path.at(-1)!.question, path })) || []);

/** The question by which the rows of one arm differ, if they have it. */
const subgroupNode = (nodes: Node[]) =>
  measuring(nodes, 'arm')?.question.kind === 'reference'
    ? nodes.find(({ question }) => question.measures === 'subgroup' && question.kind === 'text')
    : undefined;

const subgroupOf = (nodes: Node[]) => String(subgroupNode(nodes)?.answer?.value ?? '').trim();

/** Those that the outcome's rows name, and those that were added and have no value yet. */
function subgroupsOf(times: Instance[], added: string[]): string[] {
  const stored = times.flatMap(({ children }) => children[0]!.elements.map((row) => subgroupOf(row.children)));
  const names = new Map([...added, ...stored].filter(Boolean).map((name) => [folded(name), name]));
  return [...names.values()].sort(compareNames);
}

export const renameSubgroup = ({ times }: Outcome, from: string, to: string): Edit[] =>
  times
    .flatMap(({ rows }) => rows)
    .filter(({ instance, subgroup }) => instance && subgroup === from)
    .map(({ nodes }) => ({ ...subgroupNode(nodes)!.answer!, value: to }));

/**
 * Each arm has a row for all its participants and one for each subgroup. A row is stored with its first value.
 * A result without arms starts with one row.
 */
function rowsOf(tree: FormTree, list: Node, label: string, subgroups: string[]): ResultRow[] {
  const blank = (id?: string) => {
    const instance = newInstance(list.question, list.path, ROW_NAME, id);
    return { nodes: tree.blankNodes(instance.path), creation: [instance] };
  };
  const stored = list.elements
    .map(({ answer, children }) => ({ instance: answer, nodes: children }))
    .sort((a, b) => effectOf(a.nodes) - effectOf(b.nodes));
  const first = blank();
  const link = measuring(first.nodes, 'arm')?.question;
  const arms = link?.kind === 'reference' ? tree.options(link) : [];
  const part = subgroupNode(first.nodes)?.question;

  function armRows({ id, label: arm }: Option, subgroup: string): ResultRow[] {
    const own = stored.filter(({ nodes }) => armIdOf(nodes) === id && folded(subgroupOf(nodes)) === folded(subgroup));
    const named = { arm, subgroup: subgroup || undefined, label: joined(label, subgroup, arm) };
    const labelAt = (index: number) => (index > 0 ? `${named.label}, row ${index + 1}` : named.label);
    if (own.length > 0)
      return own.map((row, index) => ({ ...row, ...named, label: labelAt(index), key: `${id} ${index}` }));
    const { nodes, creation } = blank(crypto.randomUUID());
    const { path } = creation[0]!;
    const presets = [
      { question: link!.id, path, value: [id] },
      ...(subgroup ? [{ question: part!.id, path, value: subgroup }] : []),
    ];
    return [{ ...named, key: `${id} 0`, nodes, creation: [...creation, ...presets] }];
  }

  const ofSubgroup = (subgroup: string) => arms.flatMap((arm) => armRows(arm, subgroup));
  const others = stored.filter(({ nodes }) => !arms.some(({ id }) => id === armIdOf(nodes)));
  const rest = link || others.length > 0 ? others : [first];
  return [
    ...ofSubgroup(''),
    ...rest.map((row, index) => ({
      ...row,
      key: String(index),
      label: index > 0 ? `${label}, row ${index + 1}` : label,
    })),
    ...(part ? subgroups.flatMap(ofSubgroup) : []),
  ];
}

/** With two arms, a further estimate, such as an adjusted one, compares the same arms as the last. */
function rowAfter(tree: FormTree, list: Node, last: ResultRow): Edit[] {
  const instance = newInstance(list.question, list.path, ROW_NAME);
  const arms = [measuring(last.nodes, 'treatment'), measuring(last.nodes, 'comparator')].flatMap((node) =>
    node?.answer && tree.options(node.question).length === 2
      ? [{ question: node.question.id, path: instance.path, value: node.answer.value }]
      : [],
  );
  return [instance, ...arms];
}

const DESCRIBING_KINDS: Question['kind'][] = ['text', 'choice', 'boolean', 'integer', 'decimal'];

/** Can an answer in the row, such as its task, tell it from the arm's other rows? */
const tellsRowsApart = ({ question: { measures, kind } }: Node) =>
  measures === 'effect' || (!measures && DESCRIBING_KINDS.includes(kind));

/** A further result has a row for each arm that has one already. Where effects are numbered, it takes the next number. */
function rowsForArms(list: Node, rows: ResultRow[]): Edit[] {
  const stored = rows.filter(({ instance, subgroup }) => instance && !subgroup);
  const links = new Map(stored.map(({ nodes }) => [armIdOf(nodes), measuring(nodes, 'arm')!]));
  const numbers = rows.flatMap(({ instance, nodes }) => (instance && measuring(nodes, 'effect')) || []);
  const next = Math.max(1, ...numbers.map(({ answer }) => Number(answer?.value ?? 1))) + 1;
  const firstNumbers = numbers.flatMap(({ question, path, answer }) =>
    answer ? [] : { question: question.id, path, value: 1 },
  );
  const added = [...links.values()].flatMap(({ question, answer }) => {
    if (!answer) return [];
    const instance = newInstance(list.question, list.path, ROW_NAME);
    const { path } = instance;
    const number = numbers[0] ? [{ question: numbers[0].question.id, path, value: next }] : [];
    return [instance, { question: question.id, path, value: answer.value }, ...number];
  });
  return [...firstNumbers, ...added];
}

function rowAdder(tree: FormTree, list: Node, rows: ResultRow[]): TimePoint['addRow'] {
  const [first] = rows;
  if (!first?.instance) return undefined;
  if (!measuring(first.nodes, 'arm')) return () => rowAfter(tree, list, rows.at(-1)!);
  return first.nodes.some(tellsRowsApart) ? () => rowsForArms(list, rows) : undefined;
}

function timeOf(tree: FormTree, outcome: string, { answer, children }: Instance, subgroups: string[]): TimePoint {
  const list = children[0]!;
  const name = answer.value === NO_TIME ? '' : String(answer.value);
  const rows = rowsOf(tree, list, joined(outcome, name), subgroups);
  return {
    key: keyOf(answer),
    name,
    rows,
    instances: [answer],
    rename: (next) => [{ ...answer, value: next || NO_TIME }],
    addRow: rowAdder(tree, list, rows),
  };
}

/** Whether the row's place in the table shows the answer, so that it needs no column. */
function isImplied(tree: FormTree, node: Node, row: ResultRow): boolean {
  const { question, answer } = node;
  return (
    question.measures === 'notReported' ||
    (row.arm !== undefined && (question.measures === 'arm' || node === subgroupNode(row.nodes))) ||
    (question.kind === 'reference' && !answer && tree.options(question).length === 0)
  );
}

type View = {
  needsAttention: NeedsAttention;
  /** By the outcome's key: subgroups that get rows although none of them is stored yet. */
  addedSubgroups: Record<string, string[]>;
};

function outcomeOf(tree: FormTree, { answer, children }: Instance, { needsAttention, addedSubgroups }: View): Outcome {
  const name = tree.presentName(answer) ?? nameOf(answer);
  const list = measuring(children, 'time')!;
  const choice = measuring(children, 'listedOutcome');
  const listed = choice?.question.options?.find(({ id, outcome }) => outcome && id === choice.answer?.value);
  const subgroups = subgroupsOf(list.elements, addedSubgroups[keyOf(answer)] ?? []);
  const times = list.elements
    .map((time) => timeOf(tree, name, time, subgroups))
    .sort((a, b) => compareTimes(a.name, b.name));
  const rows = times.flatMap((time) => time.rows);
  // An outcome that the reviewer named can be assigned to one that was listed later.
  const hidesChoice =
    choice && !needsAttention(choice) && (listed?.label === name || choice.question.options?.length === 1);
  // The list gives the direction, unless the study has a scale of its own.
  const direction = measuring(children, 'direction');
  const scale = measuring(children, 'scale');
  const hidesDirection =
    listed &&
    scale &&
    !scale.answer &&
    direction &&
    !direction.answer &&
    !direction.question.required &&
    !needsAttention(direction);
  return {
    key: keyOf(answer),
    name,
    title: tree.withListedName(name, answer.path!),
    listed,
    instances: [answer],
    fields: children.filter(
      (node) => node !== list && !(node === choice && hidesChoice) && !(node === direction && hidesDirection),
    ),
    shared: [],
    lists: [list, ...list.elements.flatMap((time) => time.children)],
    columns: columnsOf(tree, rows, (node, row) => !isImplied(tree, node, row) || needsAttention(node)),
    times,
    addTime: (time) => [newInstance(list.question, list.path, time)],
    subgroups: rows.some(({ arm, nodes }) => arm !== undefined && subgroupNode(nodes)) ? subgroups : undefined,
  };
}

/** In the order of the review's list, followed by the others. */
export function outcomesOf(tree: FormTree, node: Node, view: View): Outcome[] {
  const order = listedOutcomes(tree, node.question);
  const rank = ({ listed }: Outcome) => (listed ? order.indexOf(listed) : order.length);
  return node.elements.map((instance) => outcomeOf(tree, instance, view)).sort((a, b) => rank(a) - rank(b));
}
