// Edits of a form's questions. Each keeps the members that it does not know. Pure.
import { judgesBias } from '../../rules/outcome-table';
import { FormTree, hasElements, type Question } from '../../rules/tree';

export type Kind = Question['kind'];

export const KINDS: Record<Kind, string> = {
  text: 'Text',
  integer: 'Whole number',
  decimal: 'Number with decimals',
  date: 'Date',
  boolean: 'Yes or no',
  choice: 'One option from a list',
  multichoice: 'Several options from a list',
  unit: 'Repeating group, such as arms',
  reference: 'Link to a repeating group',
  series: 'Time series',
};

/** An id with this prefix is replaced by one made from the label before the server sees it. */
const PROVISIONAL = 'new:';

export const provisionalId = (): string => PROVISIONAL + Math.random().toString(36).slice(2);
export const isProvisional = (id: string): boolean => id.startsWith(PROVISIONAL);
export const hasOptions = (kind: Kind): boolean => kind === 'choice' || kind === 'multichoice';
export const nameOf = (question?: Question): string => question?.label.trim() || 'Untitled question';

/** The id of the group that a question repeats in, or the empty id. */
export const containerOf = (tree: FormTree, question: Question): string => tree.frame(question).at(-1) ?? '';

/** The questions as the form shows them: each group is followed by what it contains. */
export const inOrder = (tree: FormTree, container = ''): Question[] =>
  tree.inside(container).flatMap((question) => [question, ...inOrder(tree, question.id)]);

const treeOf = (questions: Question[]) => new FormTree(questions, []);
const ordered = (questions: Question[]) => inOrder(treeOf(questions));

export const update = (questions: Question[], id: string, changes: Partial<Question>): Question[] =>
  questions.map((question) => (question.id === id ? { ...question, ...changes } : question));

/** Adds `added` after the question `after`, or else at the end of `container`. */
export function add(questions: Question[], added: Question, container: string, after?: string): Question[] {
  const index = after ? questions.findIndex(({ id }) => id === after) + 1 : questions.length;
  return nest([...questions.slice(0, index), added, ...questions.slice(index)], added.id, container);
}

/** Gives a question's heading to the next question of its section. */
function leaveSection(questions: Question[], id: string): Question[] {
  const tree = treeOf(questions);
  const question = tree.questions.get(id)!;
  const siblings = tree.inside(containerOf(tree, question));
  const next = siblings[siblings.indexOf(question) + 1];
  const left = update(questions, id, { section: undefined });
  return next && !next.section ? update(left, next.id, { section: question.section }) : left;
}

/** Moves a question one step among its siblings. A heading is a step of its own, and goes when its section is empty. */
export function move(questions: Question[], id: string, step: 1 | -1): Question[] {
  const tree = treeOf(questions);
  const question = tree.questions.get(id)!;
  const siblings = tree.inside(containerOf(tree, question));
  const lines = siblings.flatMap((sibling) => (sibling.section ? [sibling.section, sibling] : [sibling]));
  const index = lines.indexOf(question);
  if (!lines[index + step]) return questions;
  lines.splice(index + step, 0, ...lines.splice(index, 1));
  const moved = lines.flatMap((line, at) => {
    const above = lines[at - 1];
    return typeof line === 'string' ? [] : { ...line, section: typeof above === 'string' ? above : undefined };
  });
  const replaced = new Set(siblings);
  return ordered([...questions.filter((other) => !replaced.has(other)), ...moved]);
}

/** Whether `question` is `id`, or is nested in it or shown because of it. */
function dependsOn(tree: FormTree, question: Question | undefined, id: string): boolean {
  const above = (other?: string) => dependsOn(tree, tree.questions.get(other ?? ''), id);
  return question !== undefined && (question.id === id || above(question.unit) || above(question.parent?.questionId));
}

export const possibleContainers = (tree: FormTree, id: string): Question[] =>
  [...tree.questions.values()].filter((other) => hasElements(other) && !dependsOn(tree, other, id));

/** The questions that can decide whether `question` is shown, without taking it out of its group. */
export function possibleParents(
  tree: FormTree,
  question: Question,
  container = containerOf(tree, question),
): Question[] {
  const group = tree.questions.get(container);
  // Only the parent ties a question to a split question, so there it cannot look outside.
  const reach = group?.split ? [container] : ['', container, ...(group ? tree.frame(group) : [])];
  return [...tree.questions.values()].filter((other) =>
    hasElements(other)
      ? other.split && reach.includes(other.id)
      : other.kind !== 'series' && reach.includes(containerOf(tree, other)) && !dependsOn(tree, other, question.id),
  );
}

/** Puts a question into a group, or at the top level. Its condition stays if it can still be evaluated there. */
export function nest(questions: Question[], id: string, container: string): Question[] {
  const tree = treeOf(questions);
  const question = tree.questions.get(id)!;
  const keeps = possibleParents(tree, question, container).some((other) => other.id === question.parent?.questionId);
  const parent = keeps ? question.parent : undefined;
  const changes = tree.questions.get(container)?.split
    ? { unit: undefined, parent: parent ?? { questionId: container } }
    : { unit: container || undefined, parent };
  return ordered(update(question.section ? leaveSection(questions, id) : questions, id, changes));
}

/** Without a parent, the question is always shown in its group. */
export function setCondition(questions: Question[], id: string, parent: Question['parent']): Question[] {
  const tree = treeOf(questions);
  const container = containerOf(tree, tree.questions.get(id)!);
  return tree.questions.get(container)?.split
    ? update(questions, id, { parent: parent ?? { questionId: container } })
    : update(questions, id, { parent, unit: container || undefined });
}

/** Removes a question with what is nested in it. Questions that were shown because of it are then always shown. */
export function remove(questions: Question[], id: string): Question[] {
  const gone = new Set([id, ...inOrder(treeOf(questions), id).map((inner) => inner.id)]);
  const rest = questions
    .filter((other) => !gone.has(other.id) && gone.has(other.parent?.questionId ?? ''))
    .reduce((all, other) => setCondition(all, other.id, undefined), leaveSection(questions, id))
    .filter((other) => !gone.has(other.id))
    .map((other) => (gone.has(other.target ?? '') ? { ...other, target: undefined } : other));
  return withToolsOf(questions, rest);
}

/** A tool's description moves to its first judgement that remains. Without any, its other questions leave the tool. */
function withToolsOf(before: Question[], rest: Question[]): Question[] {
  return rest.map((question) => {
    const own = rest.filter(({ toolId }) => toolId && toolId === question.toolId);
    const first = own.find(judgesBias);
    if (own.length > 0 && !first) return { ...question, toolId: undefined, tool: undefined };
    if (question !== first || own.some(({ tool }) => tool)) return question;
    return { ...question, tool: before.find(({ toolId, tool }) => toolId === question.toolId && tool)?.tool };
  });
}

/** Changes the kind, or the splitting. What a former group contained moves out of it. */
export function setKind(questions: Question[], id: string, kind: Kind, split = false): Question[] {
  const tree = treeOf(questions);
  const before = tree.questions.get(id)!;
  const staysList = hasOptions(kind) && hasOptions(before.kind);
  const staysNumber = [kind, before.kind].every((one) => one === 'integer' || one === 'decimal');
  const changed = update(questions, id, {
    kind,
    split: split || undefined,
    options: staysList ? before.options : hasOptions(kind) ? [{ id: provisionalId(), label: '' }] : undefined,
    min: staysNumber ? before.min : undefined,
    max: staysNumber ? before.max : undefined,
    maxLength: undefined,
    target: kind === 'reference' ? questions.find((other) => other.kind === 'unit' && other !== before)?.id : undefined,
  }).map((other) => (other.target === id ? { ...other, target: undefined } : other));
  const orphans = questions.filter((other) => other.unit === id || (other.parent?.questionId === id && !staysList));
  return orphans.reduce((all, orphan) => {
    const container = containerOf(tree, orphan);
    const unlinked = update(all, orphan.id, {
      unit: undefined,
      parent: orphan.parent?.questionId === id ? undefined : orphan.parent,
    });
    return nest(unlinked, orphan.id, container === id ? containerOf(tree, before) : container);
  }, ordered(changed));
}

/** "Mean âge (years)" as `mean_age_years`, numbered if that is taken. */
function idFrom(label: string, fallback: string, taken: Set<string>): string {
  const words = label
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .match(/[a-z0-9]+/g);
  const stem = words?.join('_').slice(0, 40).replace(/_$/, '') ?? fallback;
  let id = stem;
  for (let n = 2; taken.has(id); n++) id = `${stem}_${n}`;
  taken.add(id);
  return id;
}

/**
 * Replaces provisional ids, which name the export's columns, and drops empty options. No id of `earlier` is reused:
 * the answers to a removed question or option would become answers to the new one.
 */
export function withFinalIds(questions: Question[], earlier: Question[]): Question[] {
  const known = [...questions, ...earlier];
  const taken = new Set(known.map(({ id }) => id));
  const ids = new Map<string, string>();
  const isUsed = ({ id, label }: { id: string; label: string }) => label.trim() || !isProvisional(id);
  for (const { id, label, options } of questions) {
    if (isProvisional(id)) ids.set(id, idFrom(label, 'question', taken));
    const added = options?.filter((option) => isProvisional(option.id) && isUsed(option)) ?? [];
    if (added.length === 0) continue;
    const takenOptions = new Set(
      known.flatMap((other) => (other.id === id ? (other.options ?? []) : [])).map((option) => option.id),
    );
    for (const option of added) ids.set(option.id, idFrom(option.label, 'option', takenOptions));
  }
  const final = (id: string) => ids.get(id) ?? id;
  return questions.map(({ id, unit, target, parent, options, ...rest }) => ({
    id: final(id),
    ...rest,
    unit: unit && final(unit),
    target: target && final(target),
    parent: parent && { ...parent, questionId: final(parent.questionId), anyOf: parent.anyOf?.map(final) },
    options: options?.filter(isUsed).map((option) => ({ ...option, id: final(option.id) })),
  }));
}
