// Forms in which each arm has its own list of results. Results of one name are shown as one outcome. Pure.
import { isGrid } from '../rows';
import { columnsOf } from '../table/cells';
import { remarksOf } from '../../../rules/doubts';
import { compareTimes } from '../../../rules/time-order';
import {
  compareInstances,
  groupBy,
  keyOf,
  placeOf,
  type Edit,
  type FormTree,
  type Instance,
  type Node,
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

/** An arm's name and its list of results. */
export type ArmResults = { name: string; list: Node };
type Result = Instance & { arm: ArmResults };

/** The unit of results inside the arms, if a table can show it. */
export const resultsUnit = (tree: FormTree, arms: Question): Question | undefined =>
  tree.inside(arms.id).find(({ id, kind, measures, parent }) => {
    const columns = tree.inside(id);
    const hasPlainTime = columns.every(
      (column) => column.measures !== 'time' || (column.kind === 'text' && !column.parent),
    );
    return kind === 'unit' && measures === 'outcome' && !parent && isGrid(columns) && hasPlainTime;
  });

export const armResults = (arms: Node, unit: Question): ArmResults[] =>
  arms.elements.map(({ answer, children }) => ({
    name: nameOf(answer),
    list: children.find(({ question }) => question === unit)!,
  }));

/** `presets` are the answers that the result starts with. */
export function addResult({ list }: ArmResults, name: string, presets: Edit[] = []): Edit[] {
  const instance = newInstance(list.question, list.path, name);
  return [instance, ...presets.map(({ question, value }) => ({ question, path: instance.path, value }))];
}

const timeNode = ({ children }: Instance) => measuring(children, 'time');
const timeName = (result: Instance) => String(timeNode(result)?.answer?.value ?? '');

/** Choices that decide the columns, such as SD or SE, while all results have the same plain answer. */
function sharedChoices(tree: FormTree, results: Result[], needsAttention: NeedsAttention): Node[][] {
  const all = tree.inside(results[0]!.answer.question);
  const isPlain = (node: Node) => !needsAttention(node) && !remarksOf(node.answer) && !node.answer?.quotes?.length;
  return all
    .filter(
      ({ id, kind, parent }) => kind === 'choice' && !parent && all.some((other) => other.parent?.questionId === id),
    )
    .map((choice) => results.map(({ children }) => children.find(({ question }) => question === choice)!))
    .filter((nodes) => nodes.every((node) => isPlain(node) && node.answer?.value === nodes[0]!.answer?.value));
}

function timeOf(arms: ArmResults[], results: Result[], presets: Edit[]): TimePoint {
  const model = results[0]!;
  const name = timeName(model);
  const time = timeNode(model)?.answer;
  const isAsked = ({ parent }: Question) => !parent || presets.some(({ question }) => question === parent.questionId);
  const rows = arms.flatMap((arm): ResultRow[] => {
    const named = { arm: arm.name, label: joined(nameOf(model.answer), name, arm.name) };
    const key = keyOf(placeOf(arm.list));
    const own = results.filter((result) => result.arm === arm);
    if (own.length > 0)
      return own.map(({ answer, children }, index) => ({
        ...named,
        key: `${key} ${index}`,
        instance: answer,
        nodes: children,
      }));
    const creation = addResult(arm, String(model.answer.value), time ? [time, ...presets] : presets);
    const path = creation[0]!.path!;
    const nodes = model.children
      .filter(({ question }) => isAsked(question))
      .map(({ question }) => ({ question, path, elements: [] }));
    return [{ ...named, key: `${key} 0`, nodes, creation }];
  });
  return {
    key: keyOf(model.answer),
    name,
    rows,
    instances: results.map(({ answer }) => answer),
    rename: (next) =>
      results.map((result) => ({
        ...timeNode(result)!.answer,
        ...placeOf(timeNode(result)!),
        value: next || undefined,
      })),
  };
}

type Options = { needsAttention: NeedsAttention; isPerRow: (key: string) => boolean };

function outcomeOf(
  tree: FormTree,
  arms: ArmResults[],
  results: Result[],
  { needsAttention, isPerRow }: Options,
): Outcome {
  const model = results[0]!;
  const key = keyOf(model.answer);
  const name = String(model.answer.value);
  const time = timeNode(model)?.question;
  const shared = isPerRow(key) ? [] : sharedChoices(tree, results, needsAttention);
  const presets = shared.flatMap(([node]) => node!.answer ?? []);
  const times = [...groupBy(results, (result) => folded(timeName(result))).values()]
    .map((atTime) => timeOf(arms, atTime, presets))
    .sort((a, b) => compareTimes(a.name, b.name));
  const isColumn = (node: Node) =>
    node.question === time
      ? needsAttention(node) || Boolean(remarksOf(node.answer) || node.answer?.quotes?.length)
      : !shared.some(([first]) => first!.question === node.question);
  return {
    key,
    name,
    instances: results.map(({ answer }) => answer),
    fields: [],
    shared,
    lists: [],
    columns: columnsOf(
      tree,
      times.flatMap(({ rows }) => rows),
      isColumn,
    ),
    times,
    addTime:
      time && ((value) => arms.flatMap((arm) => addResult(arm, name, [{ question: time.id, value }, ...presets]))),
  };
}

export function outcomesAcross(tree: FormTree, arms: ArmResults[], options: Options): Outcome[] {
  // Oldest first, so that a table keeps its key, and with it the focus, when it gains a result.
  const results = arms
    .flatMap((arm) => arm.list.elements.map((instance) => ({ ...instance, arm })))
    .sort((a, b) => compareInstances(a.answer, b.answer));
  const byName = groupBy(results, ({ answer }) => folded(String(answer.value)));
  return [...byName.values()].map((named) => outcomeOf(tree, arms, named, options));
}
