// A form's sections with their questions and outcome tables, and the gaps in each. Pure.
import type { AnswerError } from '../../api/validation';
import { count } from '../../rules/format';
import { groupBy, keyOf, nodeKeyOf, placeOf, quotedLabels, type FormTree, type Node } from '../../rules/tree';
import { APPRAISAL_TITLE, splitBias } from './appraisal/domains';
import type { Comparison } from './editor';
import { gapsOf, isError, withDescendants, type Gap } from './gaps';
import { nestsByOutcome, outcomesOf } from './outcomes/by-outcome';

/** Numbers of answers. Complete and Finalise refuse those `toDo`, and accept those `toCheck`. */
export type Counts = { toDo: number; toCheck: number };

type Status = Counts & {
  /** What it lacks, such as "2 answers required". */
  lacks?: string;
  /** The key of the first node in it that needs an answer or a choice. */
  firstOpen?: string;
};

export type OutlineEntry = Status & {
  label: string;
  /** The key of its question at the top level. */
  key: string;
  /** Set for one of that question's outcome tables. */
  outcome?: string;
  /** It stands for that outcome's risk of bias. */
  isAppraisal?: boolean;
  isAnswered: boolean;
};

export type OutlineSection = { title: string; entries: OutlineEntry[] };

/** The key of the note that lists the answers to questions that are no longer asked. */
export const LEFTOVERS_KEY = '[leftovers]';
/** The key of the note that lists the answers whose condition has no answer yet. */
export const WAITING_KEY = '[waiting]';

/** Where the reviewers differ, and nobody has chosen yet. */
type Undecided = Pick<Comparison, 'isOpen' | 'countOpen'>;
const NOTHING_UNDECIDED: Undecided = { isOpen: () => false, countOpen: () => 0 };

/** In the order in which an entry names them. */
const DESCRIPTIONS: Record<Gap['kind'], (answers: number) => string> = {
  invalid: (answers) => `${count(answers, 'answer')} to correct`,
  leftover: (answers) => `${answers} to remove`,
  doubt: (answers) => count(answers, 'doubt'),
  noArms: () => 'none entered',
  noResults: () => 'no results',
  noNumbers: () => 'no numbers',
  emptyCell: (answers) => count(answers, 'empty cell'),
  noSize: (answers) => `${count(answers, 'row')} without n`,
  required: (answers) => `${count(answers, 'answer')} required`,
};

const hasAnswer = ({ answer, elements }: Node): boolean => answer !== undefined || elements.length > 0;

/** The outline leads to the first gap that it names. */
function statusOf(gaps: Gap[]): Status {
  const byKind = groupBy(gaps, ({ kind }) => kind);
  const named = Object.entries(DESCRIPTIONS).filter(([kind]) => byKind.has(kind));
  const first = named[0] && byKind.get(named[0][0])![0]!;
  const isAtTable = first?.kind === 'noNumbers' || first?.kind === 'emptyCell';
  const toDo = gaps.filter(isError).length;
  return {
    toDo,
    toCheck: gaps.length - toDo,
    lacks: named.map(([kind, describe]) => describe(byKind.get(kind)!.length)).join(', ') || undefined,
    firstOpen: first && !isAtTable ? nodeKeyOf(first.place) : undefined,
  };
}

/** Differences hide an entry's gaps, since a choice may fill what is empty. */
function differencesIn(nodes: Node[], undecided: Undecided): Status | undefined {
  const open = nodes.find(undecided.isOpen);
  if (!open) return undefined;
  const toDo = undecided.countOpen(nodes) || 1;
  return { toDo, toCheck: 0, lacks: toDo > 1 ? `${toDo} to decide` : 'to decide', firstOpen: keyOf(placeOf(open)) };
}

function entriesOf(tree: FormTree, node: Node, gaps: Gap[], undecided: Undecided): OutlineEntry[] {
  const own = { label: node.question.label, key: keyOf(placeOf(node)), isAnswered: hasAnswer(node) };
  if (!nestsByOutcome(tree, node.question)) {
    const status = statusOf(gaps);
    if (!own.isAnswered && gaps[0]?.kind === 'required') status.lacks = 'required';
    return [{ ...own, ...(differencesIn(withDescendants([node]), undecided) ?? status) }];
  }
  const byTable = groupBy(gaps, ({ place }) => keyOf({ question: node.question.id, path: place.path?.slice(0, 1) }));
  const statusAt = (nodes: Node[], own: Gap[] = []) => differencesIn(nodes, undecided) ?? statusOf(own);
  const outcomes = outcomesOf(tree, node, { needsAttention: undecided.isOpen, addedSubgroups: {} }).flatMap(
    (outcome) => {
      const { children } = node.elements.find(({ answer }) => keyOf(answer) === outcome.key)!;
      const { domains } = splitBias(outcome.fields);
      const judging = new Set(withDescendants(domains.flat()).map(({ question }) => question.id));
      const part = (isAppraisal: boolean) => ({
        ...own,
        label: outcome.title ?? outcome.name,
        outcome: outcome.name,
        ...statusAt(
          withDescendants(children).filter(({ question }) => judging.has(question.id) === isAppraisal),
          byTable.get(outcome.key)?.filter(({ place }) => judging.has(place.question) === isAppraisal),
        ),
      });
      const isAnswered = domains.some(([judgement]) => judgement!.answer);
      return [part(false), ...(domains[0] ? [{ ...part(true), isAppraisal: true, isAnswered }] : [])];
    },
  );
  return [{ ...own, ...statusAt([node], byTable.get(own.key)) }, ...outcomes];
}

/** `errors` are the daemon's for the tree's answers. */
export function outlineOf(tree: FormTree, errors: AnswerError[], undecided = NOTHING_UNDECIDED): OutlineSection[] {
  // A reference to an arm that is still to decide is settled with that arm.
  const isDeciding = undecided.countOpen(withDescendants(tree.roots)) > 0;
  const gaps = gapsOf(tree, isDeciding ? errors.filter(({ code }) => code !== 'brokenReference') : errors);
  const roots = new Set(tree.roots.map(({ question }) => question.id));
  const byRoot = groupBy(gaps, ({ kind, place }) => {
    const root = (place.path?.[0] ?? place).question;
    if (kind !== 'leftover' && roots.has(root)) return root;
    return tree.undecidedAbove(place) ? WAITING_KEY : LEFTOVERS_KEY;
  });
  const sections: OutlineSection[] = [];
  let section: OutlineSection | undefined;
  for (const node of tree.roots) {
    if (node.heading || !section) sections.push((section = { title: node.heading ?? 'Questions', entries: [] }));
    const entries = entriesOf(tree, node, byRoot.get(node.question.id) ?? [], undecided);
    const judged = entries.filter(({ isAppraisal }) => isAppraisal);
    section.entries.push(...entries.filter(({ isAppraisal }) => !isAppraisal));
    if (judged[0]) sections.push({ title: APPRAISAL_TITLE, entries: judged });
  }
  const entryOf = (key: string) => ({ label: 'Answers', key, isAnswered: true, ...statusOf(byRoot.get(key)!) });
  if (byRoot.has(WAITING_KEY)) {
    const lacks = `answer ${quotedLabels(tree.undecidedFor(byRoot.get(WAITING_KEY)!.map(({ place }) => place)))} first`;
    sections.push({ title: 'Not asked yet', entries: [{ ...entryOf(WAITING_KEY), lacks }] });
  }
  if (byRoot.has(LEFTOVERS_KEY)) sections.push({ title: 'No longer asked', entries: [entryOf(LEFTOVERS_KEY)] });
  return sections;
}

export const countsOf = (entries: Counts[]): Counts => ({
  toDo: entries.reduce((sum, { toDo }) => sum + toDo, 0),
  toCheck: entries.reduce((sum, { toCheck }) => sum + toCheck, 0),
});
