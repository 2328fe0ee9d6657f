// Forms that nest outcome, time point and row, where a row refers to its arm. Pure.
import { NO_TIME, ROW_NAME } from '../../../templates/outcome-table';
import { columnsOf, fitsCell } from '../table/cells';
import {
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
  compareTimes,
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

/** A listed outcome starts with its type and its usual time points. */
export function addOutcome(tree: FormTree, { question: unit, path: above }: Node, name: string): Edit[] {
  const list = inside(tree, unit, 'listedOutcome');
  const format = inside(tree, unit, 'format');
  const listed = listedOutcomes(tree, unit).find(({ label }) => folded(label) === folded(name));
  const option = listed ?? list?.options?.find(({ outcome }) => !outcome);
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

/** The instances that are results of this arm alone. */
export const resultsOf = (tree: FormTree, arm: Answer): Answer[] =>
  tree.answers
    .filter(
      ({ question, value }) => tree.questions.get(question)?.measures === 'arm' && String(value) === elementOf(arm),
    )
    .flatMap(({ path }) => (path?.length && tree.answerAt({ question: path.at(-1)!.question, path })) || []);

/** Each arm has a row, which is stored with its first value. A result without arms starts with one row. */
function rowsOf(tree: FormTree, list: Node, label: string): ResultRow[] {
  const blank = (id?: string) => {
    const instance = newInstance(list.question, list.path, ROW_NAME, id);
    return { nodes: tree.blankNodes(instance.path), creation: [instance] };
  };
  const stored = list.elements.map(({ answer, children }) => ({ instance: answer, nodes: children }));
  const first = blank();
  const link = measuring(first.nodes, 'arm')?.question;
  const arms = link?.kind === 'reference' ? tree.options(link) : [];
  const ofArms = arms.flatMap(({ id, label: arm }): ResultRow[] => {
    const own = stored.filter(({ nodes }) => armIdOf(nodes) === id);
    const named = { arm, label: joined(label, arm) };
    if (own.length > 0) return own.map((row, index) => ({ ...row, ...named, key: `${id} ${index}` }));
    const { nodes, creation } = blank(crypto.randomUUID());
    const reference = { question: link!.id, path: creation[0]!.path, value: [id] };
    return [{ ...named, key: `${id} 0`, nodes, creation: [...creation, reference] }];
  });
  const others = stored.filter(({ nodes }) => !arms.some(({ id }) => id === armIdOf(nodes)));
  const rest = link || others.length > 0 ? others : [first];
  return [
    ...ofArms,
    ...rest.map((row, index) => ({
      ...row,
      key: String(index),
      label: index > 0 ? `${label}, row ${index + 1}` : label,
    })),
  ];
}

function timeOf(tree: FormTree, outcome: string, { answer, children }: Instance): TimePoint {
  const list = children[0]!;
  const name = answer.value === NO_TIME ? '' : String(answer.value);
  const rows = rowsOf(tree, list, joined(outcome, name));
  const canGrow = rows[0]?.instance && !measuring(rows[0].nodes, 'arm');
  return {
    key: keyOf(answer),
    name,
    rows,
    instances: [answer],
    rename: (next) => [{ ...answer, value: next || NO_TIME }],
    addRow: canGrow ? () => [newInstance(list.question, list.path, ROW_NAME)] : undefined,
  };
}

function outcomeOf(tree: FormTree, { answer, children }: Instance, needsAttention: NeedsAttention): Outcome {
  const name = nameOf(answer);
  const list = measuring(children, 'time')!;
  const choice = measuring(children, 'listedOutcome');
  const listed = choice?.question.options?.find(({ id, outcome }) => outcome && id === choice.answer?.value);
  const times = list.elements.map((time) => timeOf(tree, name, time)).sort((a, b) => compareTimes(a.name, b.name));
  const isImplied = ({ question, answer: given }: Node, row: ResultRow) =>
    question.measures === 'notReported' ||
    (question.measures === 'arm' && row.arm !== undefined) ||
    (question.kind === 'reference' && !given && tree.options(question).length === 0);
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
    listed,
    instances: [answer],
    fields: children.filter(
      (node) => node !== list && !(node === choice && hidesChoice) && !(node === direction && hidesDirection),
    ),
    shared: [],
    lists: [list, ...list.elements.flatMap((time) => time.children)],
    columns: columnsOf(
      tree,
      times.flatMap(({ rows }) => rows),
      (node, row) => !isImplied(node, row) || needsAttention(node),
    ),
    times,
    addTime: (time) => [newInstance(list.question, list.path, time)],
  };
}

/** In the order of the review's list, followed by the others. */
export function outcomesOf(tree: FormTree, node: Node, needsAttention: NeedsAttention): Outcome[] {
  const order = listedOutcomes(tree, node.question);
  const rank = ({ listed }: Outcome) => (listed ? order.indexOf(listed) : order.length);
  return node.elements.map((instance) => outcomeOf(tree, instance, needsAttention)).sort((a, b) => rank(a) - rank(b));
}
