// A form's appraisal tools as the dialog edits them, and the way back to questions. Pure.
import type { Schemas } from '@evidenced/client';
import { isReasonFor, toolQuestions, type ShippedTool } from '../../../rules/appraisal';
import { judgesBias } from '../../../rules/outcome-table';
import { originalId } from '../../../rules/reading-guide';
import { FormTree, type Option, type Question } from '../../../rules/tree';
import { containerOf, inOrder, provisionalId, remove } from '../edit';

export type Tool = {
  /** Empty for judgements that belong to no tool yet. */
  id: string;
  /** The shipped tool whose items those are. They take its id, by which the methods tell an adapted tool. */
  shippedId?: string;
  about: Schemas['AppraisalTool'];
  /** Its items, their reasons and the overall judgement. */
  questions: Question[];
  /** The group in which they repeat. */
  unit?: string;
  /** The studies that it is used for. */
  condition?: Question['parent'];
};

const rated = (id: string, label: string, countsAs: Schemas['Judgement']): Option => ({
  id,
  label,
  rating: { countsAs },
});

const CHECKLIST_OPTIONS = [
  rated('yes', 'Yes', 'low'),
  rated('no', 'No', 'high'),
  rated('unclear', 'Unclear', 'unclear'),
  rated('notApplicable', 'Not applicable', 'notApplicable'),
];
const OVERALL_OPTIONS = {
  quality: [rated('good', 'Good', 'low'), rated('fair', 'Fair', 'someConcerns'), rated('poor', 'Poor', 'high')],
  other: [rated('low', 'Low', 'low'), rated('unclear', 'Unclear', 'unclear'), rated('high', 'High', 'high')],
};

const isSame = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b);

export const itemsOf = ({ questions }: Tool): Question[] =>
  questions.filter(({ measures }) => measures === 'biasDomain');
export const overallOf = ({ questions }: Tool) => questions.find(({ measures }) => measures === 'biasOverall');
export const mostPoints = (tool: Tool): number =>
  itemsOf(tool).reduce((sum, { options = [] }) => sum + Math.max(0, ...options.map(pointsOf)), 0);
const pointsOf = ({ rating }: Option) => (rating?.countsAs === 'notApplicable' ? 0 : (rating?.points ?? 0));

function questionsIn(questions: Question[], id: string): Question[] {
  if (id) return questions.filter(({ toolId }) => toolId === id);
  const loose = questions.filter(({ toolId }) => !toolId);
  const judgements = loose.filter(judgesBias);
  return loose.filter((each) => judgesBias(each) || judgements.some((item) => isReasonFor(each, item)));
}

/** Judgements without a tool take the name of the shipped tool whose items they are, as the methods do. */
export function toolsOf(questions: Question[], catalogue: ShippedTool[]): Tool[] {
  const tree = new FormTree(questions, []);
  return [...new Set(questions.filter(judgesBias).map(({ toolId = '' }) => toolId))].map((id) => {
    const own = questionsIn(questions, id);
    const judgements = own.filter(judgesBias);
    const ids = judgements.map((each) => each.id);
    const shipped = catalogue.find(({ items }) =>
      isSame(
        items.map((item) => item.id),
        ids,
      ),
    );
    const { parent } = judgements[0]!;
    return {
      id,
      shippedId: shipped?.id,
      about: own.find(({ tool }) => tool)?.tool ?? shipped?.tool ?? { name: '', rates: 'bias' },
      questions: own,
      unit: containerOf(tree, judgements[0]!) || undefined,
      condition: judgements.every((each) => isSame(each.parent, parent)) ? parent : undefined,
    };
  });
}

function freeId(wanted: string, isTaken: (id: string) => boolean): string {
  let id = wanted;
  for (let copy = 2; isTaken(id); copy++) id = `${wanted}_${copy}`;
  return id;
}

const freeToolId = (wanted: string, questions: Question[]) =>
  freeId(wanted, (id) => questions.some(({ toolId }) => toolId === id));

export const outcomeGroupOf = (questions: Question[]): Question | undefined =>
  questions.find(({ measures, kind }) => measures === 'outcome' && kind === 'unit');

/** The questions by which a tool can be assigned: the design first, then other choices about the whole study. */
export function assigningQuestions(questions: Question[]): Question[] {
  const tree = new FormTree(questions, []);
  return questions
    .filter((each) => each.kind === 'choice' && !judgesBias(each) && !containerOf(tree, each))
    .sort((a, b) => Number(b.measures === 'design') - Number(a.measures === 'design'));
}

/** Beside another tool, it starts with the designs that it was made for. */
function shippedTool(shipped: ShippedTool, questions: Question[]): Tool {
  const design = assigningQuestions(questions).find(({ measures }) => measures === 'design');
  const anyOf = design?.options?.map(({ id }) => id).filter((id) => shipped.designs?.includes(id));
  const isTaken = (id: string) => questions.some((each) => each.id === id);
  return {
    id: freeToolId(shipped.id, questions),
    about: shipped.tool,
    questions: toolQuestions(shipped).map((each) => ({ ...each, id: freeId(each.id, isTaken) })),
    unit: shipped.judgesResults ? outcomeGroupOf(questions)?.id : undefined,
    condition: design && anyOf?.length && questions.some(judgesBias) ? { questionId: design.id, anyOf } : undefined,
  };
}

const newItem = (label: string, options: Option[]): Question => ({
  id: provisionalId(),
  label,
  kind: 'choice',
  required: true,
  options,
  measures: 'biasDomain',
});

export const ownTool = (questions: Question[]): Tool => ({
  id: freeToolId('own', questions),
  about: { name: '', rates: 'quality' },
  questions: [newItem('', CHECKLIST_OPTIONS)],
});

/** The options that most items have. */
export function sharedOptions(tool: Tool): Option[] {
  const lists = itemsOf(tool).map(({ options = [] }) => options);
  const uses = (list: Option[]) => lists.filter((other) => isSame(other, list)).length;
  return lists.reduce((best, list) => (uses(list) > uses(best) ? list : best), lists[0] ?? CHECKLIST_OPTIONS);
}

export function withSharedOptions(tool: Tool, options: Option[]): Tool {
  const before = sharedOptions(tool);
  const shares = (each: Question) => each.measures === 'biasDomain' && isSame(each.options, before);
  return { ...tool, questions: tool.questions.map((each) => (shares(each) ? { ...each, options } : each)) };
}

/** Switched on, the options that count as a low risk give one point. */
export function withPoints(tool: Tool, isOn: boolean): Tool {
  const scored = ({ rating, ...option }: Option): Option =>
    rating ? { ...option, rating: { ...rating, points: isOn && rating.countsAs === 'low' ? 1 : undefined } } : option;
  return {
    ...tool,
    about: isOn ? tool.about : { ...tool.about, cutOffs: undefined, cutOffsInPercent: undefined },
    questions: tool.questions.map((each) =>
      each.measures === 'biasDomain' ? { ...each, options: each.options?.map(scored) } : each,
    ),
  };
}

/** Word's own bullets arrive as private characters. A number in a table's first column is followed by a tab. */
const MARKER = /^(?:\(?\d{1,3}[.)](?:\s+|$|(?=\p{Lu}))|\d{1,3}\t|[-–•*·◦▪■●○\uf0a7\uf0b7](?:\s+|$))/u;
const EMPTY_BOXES = /[□☐]/g;
/** Such as "2a." and "2.1", which stay in the label. */
const SUBITEM_NUMBER = /^(?:(?:\d{1,3}[a-z]|[a-z])[.)]|\d{1,3}(?:\.\d{1,2})+\.?)\s/;

/** A label as the list of items shows it. */
export const oneLine = (label: string): string => label.replace(/\s+/g, ' ').trim();

/**
 * A list's numbers, bullets and tick boxes are not part of its items. After a number or bullet, a line without any
 * continues the item. The `present` labels stay as they are: a numbered item may be pasted above those.
 */
export function linesOf(text: string, present: string[] = []): string[] {
  const items: string[] = [];
  let isInList = false;
  for (const typed of text.split(/[\r\n\u2028\v]/)) {
    const isPresent = present.includes(oneLine(typed));
    const line = isPresent ? typed : typed.replace(EMPTY_BOXES, '').trim();
    const isMarked = !isPresent && MARKER.test(line);
    if (!line) continue;
    isInList = isMarked || (isInList && !isPresent);
    if (isMarked) items.push(line.replace(MARKER, ''));
    else items.push(isInList && !SUBITEM_NUMBER.test(line) ? `${items.pop()} ${line}` : line);
  }
  return items.map(oneLine).filter(Boolean);
}

/**
 * An unchanged line keeps its item and answers. If as many other lines come as items go, those are rewordings, which
 * keep them too, in order. Otherwise they are new items.
 */
export function withItems(tool: Tool, labels: string[]): Tool {
  const left = new Set(itemsOf(tool));
  const kept = labels.map((label) => {
    const item = [...left].find((each) => oneLine(each.label) === label);
    if (item) left.delete(item);
    return item;
  });
  const reworded = kept.filter((item) => !item).length === left.size ? [...left] : [];
  const isOfItem = (each: Question) => itemsOf(tool).some((item) => each === item || isReasonFor(each, item));
  const items = labels.flatMap((line, at) => {
    const label = kept[at]?.label ?? line;
    const item = kept[at] ?? reworded.shift() ?? newItem(label, sharedOptions(tool));
    const relabel = (reason: Question) =>
      reason.label === `${item.label}: reasons` ? { ...reason, label: `${label}: reasons` } : reason;
    return [{ ...item, label }, ...tool.questions.filter((each) => isReasonFor(each, item)).map(relabel)];
  });
  return { ...tool, questions: [...items, ...tool.questions.filter((each) => !isOfItem(each))] };
}

export type OverallSource = 'none' | 'reviewers' | 'cutOffs';

export const overallSourceOf = (tool: Tool): OverallSource =>
  tool.about.cutOffs?.length ? 'cutOffs' : overallOf(tool) ? 'reviewers' : 'none';

/** The numbers of new cut-offs are left for the team to enter. */
export function withOverallSource(tool: Tool, source: OverallSource): Tool {
  const overall = overallOf(tool);
  const rest = tool.questions.filter((each) => !overall || (each !== overall && !isReasonFor(each, overall)));
  const options = OVERALL_OPTIONS[tool.about.rates === 'quality' ? 'quality' : 'other'];
  const cutOffs = OVERALL_OPTIONS.quality.map(({ label, rating }) => ({
    label,
    countsAs: rating!.countsAs,
    atLeast: 0,
  }));
  return {
    ...tool,
    about: { ...tool.about, cutOffs: source === 'cutOffs' ? cutOffs : undefined, cutOffsInPercent: undefined },
    questions: source === 'reviewers' ? [...rest, { ...newItem('Overall', options), measures: 'biasOverall' }] : rest,
  };
}

/** Judgements that came without a tool, as from an import, can be edited and stay so. The manuscript asks for its name. */
export const mayStayUnnamed = ({ id, about }: Tool): boolean =>
  !id && about.rates === 'bias' && !about.cutOffs?.length && !about.citation && !about.edition;

/** What stands in the way of using the tool, in a sentence. */
export function toolProblem(tool: Tool): string | undefined {
  const { cutOffs = [], cutOffsInPercent } = tool.about;
  const most = cutOffsInPercent ? 100 : mostPoints(tool);
  if (!tool.questions.some(judgesBias)) return 'Enter at least one item.';
  if (tool.condition?.anyOf?.length === 0) return 'Tick the studies that the tool is used for.';
  if (cutOffs.length > 0 && mostPoints(tool) === 0) return 'Cut-offs need an option that gives points.';
  if (cutOffs.some(({ atLeast }, at) => atLeast >= (cutOffs[at - 1]?.atLeast ?? most + 1)))
    return `Each cut-off must be lower than the one above it, and the first at most ${most}.`;
  return undefined;
}

/** The form with this tool in place of the one that it had under that id. A new one comes last in its group. */
export function withTool(questions: Question[], tool: Tool, before?: Tool): Question[] {
  const isNamed = !mayStayUnnamed(tool) || tool.about.name.trim() !== '';
  const toolId = isNamed ? tool.id || freeToolId(tool.shippedId ?? 'own', questions) : undefined;
  const old = new Set(before?.questions);
  const first = before?.questions[0];
  const isMoved = !before || !isSame(tool.condition, before.condition);
  const section = first ? first.section : tool.unit && tool.about.rates === 'bias' ? 'Risk of bias' : tool.about.name;
  const placed = tool.questions.map((each, at): Question => ({
    ...each,
    section: at === 0 ? section : each.id === first?.id ? undefined : each.section,
    unit: tool.unit,
    parent: isMoved || !before.questions.some(({ id }) => id === each.id) ? tool.condition : each.parent,
    toolId,
    tool: at === 0 && isNamed ? tool.about : undefined,
  }));
  const merged = first
    ? questions.flatMap((each) => (each === first ? placed : old.has(each) ? [] : each))
    : [...questions, ...placed];
  return inOrder(new FormTree(merged, []));
}

export const withoutTool = (questions: Question[], tool: Tool): Question[] =>
  tool.questions.reduce(
    (rest, { id }) => remove(rest, id),
    questions.map((each) => (each === tool.questions[0] ? { ...each, section: undefined } : each)),
  );

/** The other tools that serve some of this one's studies, each as it would be without those. */
export function displacedTools(questions: Question[], tools: Tool[], added: Tool): Tool[] {
  const { questionId, anyOf: taken } = added.condition ?? {};
  const all = questions.find(({ id }) => id === questionId)?.options?.map(({ id }) => id);
  if (!questionId || !taken || !all || added.about.rates === 'applicability') return [];
  return tools.flatMap((tool): Tool[] => {
    const isOtherwiseAssigned = tool.condition
      ? tool.condition.questionId !== questionId
      : tool.questions.some(({ parent }) => parent);
    const served = tool.condition?.anyOf ?? all;
    const anyOf = served.filter((id) => !taken.includes(id));
    const overlaps = anyOf.length > 0 && anyOf.length < served.length;
    return overlaps && !isOtherwiseAssigned && tool.about.rates !== 'applicability'
      ? [{ ...tool, condition: { questionId, anyOf } }]
      : [];
  });
}

/** Only the condition changes, so that judgements without a tool stay as they are. */
export const withCondition = (questions: Question[], { questions: own, condition }: Tool): Question[] =>
  questions.map((each) => (own.some(({ id }) => id === each.id) ? { ...each, parent: condition } : each));

/** Adds a shipped tool as it is made to be used. `displaced` are the tools that no longer serve its designs. */
export function withShippedTool(questions: Question[], shipped: ShippedTool, catalogue: ShippedTool[]) {
  const tool = shippedTool(shipped, questions);
  const displaced = displacedTools(questions, toolsOf(questions, catalogue), tool);
  return { tool, displaced, questions: displaced.reduce(withCondition, withTool(questions, tool)) };
}

function isCopyOf({ id, shippedId }: Tool, original?: string): boolean {
  const own = id || shippedId;
  return (own && originalId(own)) === original;
}

/** The variants whose designs the form still gives to the tool that they are variants of. */
export function missingVariants(questions: Question[], catalogue: ShippedTool[]): ShippedTool[] {
  const tools = toolsOf(questions, catalogue);
  return catalogue.filter(
    (variant) =>
      variant.variantOf &&
      !tools.some((tool) => isCopyOf(tool, variant.id)) &&
      displacedTools(questions, tools, shippedTool(variant, questions)).some((tool) =>
        isCopyOf(tool, variant.variantOf),
      ),
  );
}

export const toolName = ({ about }: Tool): string => about.name || 'Risk of bias';

/** "2000 edition · Cohort, Case-control · each study · 9 items · 9 points" */
export function describeTool(tool: Tool, questions: Question[]): string {
  const { options = [] } = questions.find(({ id }) => id === tool.condition?.questionId) ?? {};
  const served = options.filter(({ id }) => tool.condition?.anyOf?.includes(id)).map(({ label }) => label);
  const count = itemsOf(tool).length;
  return [
    tool.about.edition,
    served.join(', ') || 'All studies',
    !tool.unit ? 'each study' : tool.unit === outcomeGroupOf(questions)?.id ? 'each outcome' : 'each result',
    `${count} ${count === 1 ? 'item' : 'items'}`,
    mostPoints(tool) > 0 && `up to ${mostPoints(tool)} points`,
    tool.about.rates === 'quality' && overallSourceOf(tool) === 'none' && 'no overall rating for analyses',
  ]
    .filter(Boolean)
    .join(' · ');
}
