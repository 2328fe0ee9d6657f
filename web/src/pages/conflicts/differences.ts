// The rows of a comparison in words, and what choosing a reviewer's answer changes. Pure.
import type { Schemas } from '@evidenced/client';
import { resultsOf } from '../../components/answers/outcomes/by-outcome';
import { joined } from '../../components/answers/outcomes/outcome';
import { judgesBias } from '../../rules/outcome-table';
import { compareTimes } from '../../rules/time-order';
import { isCopy } from '../../rules/arm-copies';
import { isNumeric, NOT_REPORTED } from '../../components/answers/table/cells';
import {
  compareNames,
  contentOf,
  elementOf,
  FormTree,
  groupBy,
  isBelow,
  keyOf,
  nodeKeyOf,
  placeOf,
  type Answer,
  type Edit,
  type Node,
  type Question,
  type Value,
} from '../../rules/tree';
import { valuesAgree } from '../../rules/equality';
import { candidateLabel, pair, previousValue, type Resolution, type Row } from '../../rules/resolution';

export const givenBy = (row: Row, candidate: string) => row.values.find((given) => given.candidate === candidate);

/** The blank of a reviewer who was never asked says nothing. */
export const wasAsked = (row: Row, candidate: string): boolean => !row.notAsked?.includes(candidate);

const signatureOf = ({ question, values, notAsked = [] }: Row) =>
  JSON.stringify([question, values.map(({ candidate, value }) => [candidate, value]), notAsked]);

function editOf(row: Row, candidate: string): Edit {
  const { value, notes, quotes, marks } = givenBy(row, candidate) ?? {};
  return { question: row.question, path: row.path, value, notes, quotes, marks };
}

/** What the daemon tells somebody who extracted the study. A third person has only the `order`. */
type People = { own?: string; isOwnImported?: boolean; names?: Schemas['CandidateName'][]; order?: string[] };

/** Two numbers that a paper prints together, and what stands between and after them. */
export const PRINTED_PAIRS: [Question['measures'], Question['measures'], string, string][] = [
  ['events', 'participants', ' of ', ''],
  ['mean', 'sd', ' (', ')'],
  ['mean', 'se', ' (', ')'],
  ['ciLower', 'ciUpper', ' to ', ''],
];

export class Differences {
  readonly own?: string;
  /** The user's answers came with the project's file. */
  readonly isOwnImported: boolean;
  /** The user's own first, because the letters change from study to study. */
  readonly candidates: string[];
  /** Has every reviewer's instances, to put any answer into words. */
  readonly #all: FormTree;
  readonly #byNode: Map<string, Row[]>;
  readonly #byKey: Map<string, Row>;
  readonly #numbers: Answer[];
  /** The daemon's labels follow the answers, so the letters that are shown come from this. */
  readonly #order: string[];
  readonly #people: Map<string, string>;
  readonly #names = new Map<Row, string[]>();

  constructor(
    questions: Question[],
    readonly rows: Row[],
    count: number,
    { own, isOwnImported = false, names = [], order }: People = {},
  ) {
    this.own = own;
    this.isOwnImported = isOwnImported;
    this.#people = new Map(names.map(({ candidate, name }) => [candidate, name]));
    this.#order = order ?? Array.from({ length: count }, (_, index) => candidateLabel(index));
    this.candidates = [...this.#order].sort(
      (a, b) =>
        Number(b === own) - Number(a === own) || compareNames(this.#people.get(a) ?? '', this.#people.get(b) ?? ''),
    );
    this.#all = new FormTree(
      questions,
      rows.flatMap(({ question, path, values: [first] }) => (first ? { question, path, value: first.value } : [])),
    );
    this.#byNode = groupBy(rows, nodeKeyOf);
    this.#byKey = new Map(rows.map((row) => [keyOf(row), row]));
    this.#numbers = [...this.#all.inOrder(), ...this.#all.leftovers].filter(({ question }) => {
      const asked = this.#all.questions.get(question);
      return asked && isNumeric(asked);
    });
  }

  at(node: Node): Row[] {
    return this.#byNode.get(keyOf(placeOf(node))) ?? [];
  }

  /** The candidates whose answer or blank counts in the row. */
  asked(row: Row): string[] {
    return this.candidates.filter((candidate) => wasAsked(row, candidate));
  }

  who(candidate: string): string {
    if (candidate === this.own) return this.isOwnImported ? 'Imported' : 'You';
    return this.#people.get(candidate) ?? (this.#isPair ? 'Partner' : `Reviewer ${this.#letterOf(candidate)}`);
  }

  whose(candidate: string): string {
    if (candidate === this.own) return this.isOwnImported ? 'the imported' : 'your';
    return `${this.#people.get(candidate) ?? (this.#isPair ? 'your partner' : `reviewer ${this.#letterOf(candidate)}`)}’s`;
  }

  /** Begins with the letter that stands for the candidate. */
  initialOf(candidate: string): string {
    return (
      this.#people.get(candidate) ??
      (candidate === this.own || this.#isPair ? this.who(candidate) : this.#letterOf(candidate))
    );
  }

  /** For a row without a difference. */
  agreementText({ values, notAsked = [] }: Row): string {
    const names = new Intl.ListFormat('en-GB').format(notAsked.map((candidate) => this.who(candidate)));
    return (values.length > 1 ? 'Reviewers agree' : 'From the only reviewer') + (names && `. Not asked: ${names}`);
  }

  #letterOf(candidate: string): string {
    return candidateLabel(this.#order.indexOf(candidate));
  }

  get #isPair(): boolean {
    return this.own !== undefined && this.candidates.length === 2;
  }

  agree(row: Row, a: Value | undefined, b: Value | undefined): boolean {
    return valuesAgree(this.#all.questions.get(row.question), a, b);
  }

  previous(row: Row, candidate: string): { value?: Value } | undefined {
    return wasAsked(row, candidate) ? previousValue(row, candidate, this.#all.questions.get(row.question)) : undefined;
  }

  /** A candidate for each distinct corrected answer that differs from `chosen`. */
  corrections(row: Row, chosen: Value | undefined): string[] {
    const valueOf = (candidate: string) => givenBy(row, candidate)?.value;
    return this.asked(row)
      .filter(
        (candidate) => (row.agreed || this.previous(row, candidate)) && !this.agree(row, valueOf(candidate), chosen),
      )
      .filter(
        (candidate, at, all) => all.findIndex((other) => this.agree(row, valueOf(other), valueOf(candidate))) === at,
      );
  }

  describe(row: Row, value: Value): string {
    return this.#all.describe({ ...row, value });
  }

  /** A reviewer's answer in words. Undefined if they gave none. */
  textOf(row: Row, candidate: string): string | undefined {
    const given = givenBy(row, candidate);
    if (given) return this.describe(row, given.value);
    return this.#unreported(row, candidate).includes(this.#measureOf(row.question) ?? '') ? NOT_REPORTED : undefined;
  }

  /** What stands before and after a reviewer's number where a paper prints it, such as "26 of " before an n. */
  contextOf(row: Row, candidate: string): { before?: string; after?: string } {
    const measure = this.#measureOf(row.question);
    for (const [first, second, between, end] of givenBy(row, candidate) && !this.#isArmSize(row) ? PRINTED_PAIRS : []) {
      const other = (measure === first || measure === second) && this.#sibling(row, measure === first ? second : first);
      const given = other && givenBy(other, candidate);
      if (!given) continue;
      const text = this.describe(other, given.value);
      return measure === first ? { after: between + text + end } : { before: text + between, after: end };
    }
    return {};
  }

  /** Whether the final answer in `tree` is the candidate's answer or blank. */
  isTaken(row: Row, candidate: string, tree: FormTree): boolean {
    const [given, final] = [givenBy(row, candidate)?.value, tree.answerAt(row)?.value];
    if (given !== undefined || final !== undefined) return this.agree(row, given, final);
    const list = this.#sibling(row, 'notReported');
    const isIn = (items: unknown) => [items].flat().includes(this.#measureOf(row.question));
    return !list || isIn(this.#unreported(row, candidate)) === isIn(tree.answerAt(list)?.value);
  }

  /** A list of unreported numbers that was settled with one of them, and so needs no entry of its own. */
  isSettledByNumbers(row: Row, tree: FormTree): boolean {
    if (this.#measureOf(row.question) !== 'notReported') return false;
    const siblings = this.#all.inside(row.path?.at(-1)?.question ?? '');
    return siblings.some(({ id }) => {
      const number = this.#byKey.get(keyOf({ question: id, path: row.path }));
      const isTaken = (candidate: string) =>
        this.isTaken(number!, candidate, tree) && this.isTaken(row, candidate, tree);
      return number && !number.agreed && this.listSettledBy(number) === row && this.asked(row).some(isTaken);
    });
  }

  /** Whether everybody gave a free text that no result depends on. */
  isWording(row: Row): boolean {
    const { kind, measures } = this.#all.questions.get(row.question) ?? {};
    const isFreeText = kind === 'text' && !measures && !this.#explainsDifference(row);
    return isFreeText && !row.agreed && !row.changed && row.values.length === this.asked(row).length;
  }

  /** The reasons for different judgements of bias do not say the same. A reason is the question after its judgement. */
  #explainsDifference({ question, path }: Row): boolean {
    const siblings = this.#all.inside(path?.at(-1)?.question ?? '');
    const before = siblings[siblings.findIndex(({ id }) => id === question) - 1];
    return before !== undefined && judgesBias(before) && !this.#byKey.get(keyOf({ question: before.id, path }))?.agreed;
  }

  /** Equal for rows that repeat one difference: an arm's n in each of its results, or a time point in each arm. */
  repeatKeyOf(row: Row): string {
    if (row.changed) return keyOf(row);
    if (this.#isArmSize(row)) return signatureOf(row) + keyOf(this.#armAbove(row)!);
    const isTime = this.#measureOf(row.question) === 'time' && row.values.length > 1;
    return isTime ? signatureOf(row) + signatureOf(this.parentOf(row) ?? row) + this.#outcomeOf(row) : keyOf(row);
  }

  /** What rows with one `repeatKeyOf` have in common. Undefined for a row that stands for itself. */
  sharedBy([row, ...others]: Row[], tree: FormTree): string[] | undefined {
    if (others.length === 0) return undefined;
    return [
      this.#isArmSize(row!) ? String(tree.answerAt(this.#armAbove(row!)!)?.value ?? '') : this.#outcomeOf(row!, tree),
    ];
  }

  /** The names of the instances that the row lies in, and its own if it is one. */
  namesOf(row: Row): string[] {
    if (!this.#names.has(row)) this.#names.set(row, this.#all.namesOn(row.path ?? []));
    return this.#names.get(row)!;
  }

  /** An instance's name, with what tells it from its namesakes. */
  titleOf(row: Row): string {
    const isInTime = this.#measureOf(row.path!.at(-2)?.question) === 'time';
    return joined(...this.#all.titlesOn(row.path!).slice(isInTime ? -2 : -1));
  }

  /** The row of the instance that this row is directly inside. */
  parentOf(row: Row): Row | undefined {
    const path = elementOf(row) ? row.path!.slice(0, -1) : row.path;
    return path?.[0] && this.#byKey.get(keyOf({ question: path.at(-1)!.question, path }));
  }

  /** The row of the arm that this instance is a result of. */
  armOf(row: Row): Row | undefined {
    const link = elementOf(row) && this.#sibling(row, 'arm');
    if (!link) return undefined;
    const arms = this.#all.instances(this.#all.questions.get(link.question)?.target ?? '');
    const arm = arms.find((answer) => elementOf(answer) === String(link.values[0]?.value));
    return arm && this.#byKey.get(keyOf(arm));
  }

  /** Instances that are settled together: the same result in each arm. */
  groups(instances: Row[]): Row[][] {
    const identity = (row: Row) => signatureOf(row) + this.titleOf(row);
    const twins = groupBy(instances, (row) => nodeKeyOf(row) + identity(row));
    const groups = groupBy(instances, (row) => {
      const isInArm = this.#measureOf(row.path!.at(-2)?.question) === 'arm';
      return isInArm && twins.get(nodeKeyOf(row) + identity(row))!.length === 1 ? identity(row) : keyOf(row);
    });
    const label = ([row]: Row[]) => `${this.candidates.indexOf(row!.values[0]?.candidate ?? '')} ${this.titleOf(row!)}`;
    return [...groups.values()].sort((a, b) => label(a).localeCompare(label(b)));
  }

  /** The pairs that make two groups one. Empty if a reviewer has both. */
  pairsOf(group: Row[], others: Row[]): [Row, Row][] {
    return group.flatMap((row): [Row, Row][] => {
      const other = others.find((each) => nodeKeyOf(each) === nodeKeyOf(row));
      const isFree = other && !row.values.some(({ candidate }) => givenBy(other, candidate));
      return isFree && !this.armOf(row) ? [[row, other]] : [];
    });
  }

  /**
   * Some forms store an outcome once for each time point. If `row` and `other` are at the same one, these are the
   * pairs among `groups` of the same two outcomes at each other time point that the reviewers agree on.
   */
  pairsAtOtherTimes(row: Row, other: Row, groups: Row[][]): [Row, Row][] {
    const timeOf = (instance: Row) => this.#sibling(instance, 'time')?.values[0]?.value;
    if (timeOf(row) !== timeOf(other)) return [];
    const namesakesOf = (instance: Row) => groups.filter(([first]) => signatureOf(first!) === signatureOf(instance));
    const times = new Set(namesakesOf(row).map(([first]) => timeOf(first!)));
    times.delete(timeOf(row));
    return [...times].flatMap((time) => {
      const atTime = (instance: Row) => namesakesOf(instance).filter(([first]) => timeOf(first!) === time);
      const [own, theirs] = [atTime(row), atTime(other)];
      return own.length === 1 && theirs.length === 1 ? this.pairsOf(own[0]!, theirs[0]!) : [];
    });
  }

  /** A reviewer's numbers for these instances, one line for each result. */
  numbersOf(instances: Row[], candidate: string): { label: string; numbers: string }[] {
    const owners = instances.flatMap((row) => [row, ...this.#resultsOf(row)]);
    const known = instances.map((row) => this.#all.titlesOn(row.path!).at(-1));
    const below = this.#numbers.filter((answer) => owners.some((owner) => isBelow(answer, owner)));
    return [...groupBy(below, ({ path }) => JSON.stringify(path)).values()]
      .map((answers) => ({
        names: this.#all.statedTitlesOn(answers[0]!.path!).filter((name) => name && !known.includes(name)),
        numbers: this.#asPrinted(
          answers.map((answer) => this.#byKey.get(keyOf(answer))!),
          candidate,
        ),
      }))
      .filter(({ numbers }) => numbers)
      .sort((a, b) => a.names.map((name, at) => compareTimes(name, b.names[at] ?? '')).find(Boolean) ?? 0)
      .map(({ names, numbers }) => ({ label: joined(...names), numbers }));
  }

  /** Whether everybody in a pairing has the same numbers in the same order. Labels may differ, and are not compared. */
  haveSameNumbers(groups: Row[][]): boolean {
    const told = groups.flatMap((group) =>
      group[0]!.values.map(({ candidate }) =>
        this.numbersOf(group, candidate)
          .map(({ numbers }) => numbers)
          .join(';')
          .replace(/\d+\.\d+/g, (decimal) => String(Number(decimal))),
      ),
    );
    return new Set(told).size === 1;
  }

  /** The edits that take a reviewer's answer in `row`, and in the rows that follow from it. */
  pick(row: Row, candidate: string, open: Set<string>): Edit[] {
    return [row, ...this.#followers(row, candidate, open)].map((each) => editOf(each, candidate));
  }

  /** The edits that leave a row without an answer. An arm's results go with it. */
  leaveOut(row: Row): Edit[] {
    return [row, ...this.#resultsOf(row)].map(({ question, path }) => ({ question, path }));
  }

  /** The list of unreported numbers beside a number, if the reviewers' lists differ in that number alone. */
  listSettledBy(row: Row): Row | undefined {
    const list = this.#sibling(row, 'notReported');
    if (!list || list === row || list.agreed) return undefined;
    const isOther = (item: string) => item !== this.#measureOf(row.question);
    const rests = this.asked(list).map((candidate) => this.#unreported(row, candidate).filter(isOther).join());
    return new Set(rests).size === 1 ? list : undefined;
  }

  /**
   * Pairs instances under the second one's name. One that is among the `final` answers keeps its id, because its
   * corrections are stored under that.
   */
  pairAll(resolution: Resolution, pairs: [Row, Row][], final: Set<string>): Resolution {
    const survivors = new Map<Row, Row>();
    return pairs.reduce((paired, [row, named]) => {
      const other = survivors.get(named) ?? named;
      if (!final.has(keyOf(row)) || final.has(keyOf(other))) return this.#pair(paired, row, other, named, final);
      survivors.set(named, row);
      return this.#pair(paired, other, row, named, final);
    }, resolution);
  }

  /**
   * What was kept or left out with either instance is compared afresh, or it would hide differences. Corrections stay:
   * the reconciler's own entries, and what they removed from an instance that is final.
   */
  #pair(resolution: Resolution, row: Row, other: Row, named: Row, final: Set<string>): Resolution {
    const scopeOf = (instance: Row) => {
      const owners = [instance, ...this.#resultsOf(instance)];
      return (place: Edit) => owners.some((owner) => isBelow(place, owner) || keyOf(place) === keyOf(owner));
    };
    const [isInRow, isInOther] = [scopeOf(row), scopeOf(other)];
    const isOwnEntry = (edit: Edit) =>
      edit.value !== undefined &&
      !this.#byKey
        .get(keyOf(edit))
        ?.values.some((given) => contentOf({ question: edit.question, ...given }) === contentOf(edit));
    const isRemoval = (edit: Edit) => edit.value === undefined && final.has(keyOf(other)) && !final.has(keyOf(edit));
    const stays = (edit: Edit) => !isInRow(edit) && (!isInOther(edit) || isOwnEntry(edit) || isRemoval(edit));
    const { answers, withdrawn } = resolution;
    return pair(
      { ...resolution, answers: answers.filter(stays), withdrawn: withdrawn?.filter(stays) },
      row,
      other,
      named,
    );
  }

  /** "5 of 99", or "12.1 (3.4), n = 40". A number without such a partner has its label. */
  #asPrinted(rows: Row[], candidate: string): string {
    const rest = rows.filter((row) => this.textOf(row, candidate) !== undefined);
    const given = (measure: Question['measures']) =>
      rest.find((row) => this.#measureOf(row.question) === measure && givenBy(row, candidate));
    const parts: string[] = [];
    for (let row = rest.shift(); row; row = rest.shift()) {
      const { label, measures } = this.#all.questions.get(row.question)!;
      const [, second, between, end] = PRINTED_PAIRS.find(([first, other]) => first === measures && given(other)) ?? [];
      const partner = second && givenBy(row, candidate) && given(second);
      const text = this.textOf(row, candidate);
      if (partner) rest.splice(rest.indexOf(partner), 1);
      parts.push(
        partner
          ? `${text}${between}${this.textOf(partner, candidate)}${end}`
          : `${measures === 'participants' ? 'n' : label} = ${text}`,
      );
    }
    return parts.join(', ');
  }

  #followers(row: Row, candidate: string, open: Set<string>): Row[] {
    if (!elementOf(row)) return [this.listSettledBy(row) ?? []].flat();
    const pending = this.rows.filter((other) => other !== row && !other.changed && open.has(keyOf(other)));
    const results = this.#resultsOf(row);
    if (!givenBy(row, candidate)) return results;
    if (row.values.length > 1) return [];
    // An instance that only one reviewer has comes with their answers.
    return [...results, ...pending.filter((other) => [row, ...results].some((owner) => isBelow(other, owner)))];
  }

  /** The arm of the result that an answer belongs to. */
  #armAbove(row: Row): Row | undefined {
    const parent = this.parentOf(row);
    if (!parent || this.#measureOf(parent.question) === 'arm') return parent;
    return this.armOf(parent) ?? this.#armAbove(parent);
  }

  /** Whether every reviewer took this n of a result from its arm. */
  #isArmSize(row: Row): boolean {
    return row.values.length > 1 && row.values.every(isCopy) && this.#armAbove(row) !== undefined;
  }

  /** The name of the outcome that the row lies in. */
  #outcomeOf({ path = [] }: Row, tree = this.#all): string {
    const depth = path.findIndex(({ question }) => this.#measureOf(question) === 'outcome');
    const at = path.slice(0, depth < 0 ? undefined : depth + 1);
    const instance = at[0] && tree.answerAt({ question: at.at(-1)!.question, path: at });
    const name = instance ? tree.describe(instance) : '';
    return name && tree.withListedName(name, at);
  }

  #resultsOf(row: Row): Row[] {
    const arm = this.#measureOf(row.question) === 'arm' && this.#all.answerAt(row);
    return arm ? resultsOf(this.#all, arm).map((result) => this.#byKey.get(keyOf(result))!) : [];
  }

  #measureOf(question = ''): Question['measures'] {
    return this.#all.questions.get(question)?.measures;
  }

  #sibling({ path }: Row, measure: Question['measures']): Row | undefined {
    const question = this.#all.inside(path?.at(-1)?.question ?? '').find(({ measures }) => measures === measure);
    return question && this.#byKey.get(keyOf({ question: question.id, path }));
  }

  #unreported(row: Row, candidate: string): string[] {
    const list = this.#sibling(row, 'notReported');
    return [(list && givenBy(list, candidate)?.value) ?? []].flat().map(String);
  }
}
