// Which questions a form asks, given the answers so far. The server applies the same rules on Complete.
import type { Place, Schemas } from '@evidenced/client';
import type { Quote } from './quote';
import { NO_TIME, ROW_NAME } from './outcome-table';

/** `presentNames`: see `withPresentNames`. */
export type Question = Schemas['Question'] & { presentNames?: Schemas['PresentName'][] };
export type Value = Schemas['AnswerValue'];
export type Path = Schemas['PathStep'][];
export type Marks = NonNullable<Schemas['AnswerMarksInputOrNull']>;
export type Answer = Place & { value: Value; notes?: string | null; quotes?: Quote[] | null; marks?: Marks | null };
/** An edit without a value withdraws the answer. */
export type Edit = Omit<Answer, 'value'> & { value?: Value };
export type Option = Schemas['QuestionOption'];

/** A question at one path. An element is an instance of a unit, or a chosen option of a split question. */
export type Node = {
  question: Question;
  path: Path;
  /** The heading of the section that this is the first asked question of. */
  heading?: string;
  answer?: Answer;
  elements: Instance[];
};
export type Instance = { answer: Answer; children: Node[] };

/** A loop, because opening a form calls this many thousand times, and `flatMap` is several times slower. */
export function keyOf({ question, path }: Place): string {
  const parts = [question];
  for (const step of path ?? []) parts.push(step.question, step.element);
  return JSON.stringify(parts);
}

export const elementOf = ({ question, path }: Place): string | undefined =>
  path?.at(-1)?.question === question ? path.at(-1)?.element : undefined;
export const hasElements = (question: Question): boolean => question.kind === 'unit' || question.split === true;

export const placeOf = ({ question, path }: Node): Place => ({ question: question.id, path });

export const isBelow = (place: Place, { question, path }: Place): boolean =>
  place.question !== question &&
  path!.every(
    (step, depth) => step.question === place.path?.[depth]?.question && step.element === place.path[depth].element,
  );

export const quotedLabels = (items: { label: string }[]): string =>
  new Intl.ListFormat('en-GB').format(items.map(({ label }) => `“${label}”`));

export const compareNames = new Intl.Collator('en', { numeric: true }).compare;

const TIME_ORDERED_ID = /^.{14}7/;

/** In the order of entry. The ids of final answers do not tell it, so those come first, by name. */
export function compareInstances(a: Answer, b: Answer): number {
  const [left, right] = [elementOf(a)!, elementOf(b)!];
  const entered = (id: string) => (TIME_ORDERED_ID.test(id) ? id : '');
  return (
    entered(left).localeCompare(entered(right)) ||
    compareNames(String(a.value), String(b.value)) ||
    left.localeCompare(right)
  );
}

/** The key of the node that shows this answer. An element's own path has one more step. */
export const nodeKeyOf = (place: Place): string =>
  keyOf(elementOf(place) ? { ...place, path: place.path?.slice(0, -1) } : place);

export function groupBy<T>(items: T[], key: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const name = key(item),
      group = groups.get(name);
    if (group) group.push(item);
    else groups.set(name, [item]);
  }
  return groups;
}

/** Equal for marks that say the same, whichever empty members they have. */
export const marksIn = ({ marks }: Pick<Edit, 'marks'> = {}) => [
  marks?.fromArm ?? false,
  marks?.doubts ?? [],
  marks?.percent || null,
];

export const contentOf = (answer?: Edit | null): string =>
  JSON.stringify([answer?.value, answer?.notes || null, answer?.quotes ?? [], marksIn(answer ?? undefined)]);

const meets = (value: Value, anyOf: string[] = []): boolean =>
  anyOf.length === 0 || [value].flat().some((item) => anyOf.includes(String(item)));

/** Whether the value names an outcome that this question's list no longer has. */
export const lacksOutcome = ({ measures, options = [] }: Question, value: Value): boolean =>
  measures === 'listedOutcome' && !options.some(({ id }) => id === value);

export class FormTree {
  readonly roots: Node[];
  /** The answers to questions that are not asked. */
  readonly leftovers: Answer[];
  readonly questions: Map<string, Question>;
  readonly #byNode: Map<string, Answer[]>;
  readonly #byContainer: Map<string, Question[]>;
  readonly #frames = new Map<Question, string[]>();
  readonly #asked = new Map<string, Node>();
  readonly #answers: Map<string, Answer>;
  readonly #parents: Set<string | undefined>;
  readonly #instances: Map<string, Answer[]>;

  constructor(questions: Question[], answers: Answer[]) {
    // Copies, because `patch` changes them.
    const own = answers.map((answer) => ({ ...answer }));
    this.questions = new Map(questions.map((question) => [question.id, question]));
    this.#answers = new Map(own.map((answer) => [keyOf(answer), answer]));
    this.#parents = new Set(questions.map((question) => question.parent?.questionId));
    this.#instances = groupBy(own.filter(elementOf), (answer) => answer.question);
    this.#byNode = groupBy(own, nodeKeyOf);
    this.#byContainer = groupBy(questions, (question) => this.frame(question).at(-1) ?? '');
    this.roots = this.#nodes([]);
    this.leftovers = own.filter((answer) => !this.asks(answer));
  }

  get answers(): Answer[] {
    return [...this.#answers.values()];
  }

  answerAt(place: Place): Answer | undefined {
    return this.#answers.get(keyOf(place));
  }

  /** Whether these are exactly the tree's answers. */
  holds(answers: Answer[]): boolean {
    return (
      answers.length === this.#answers.size &&
      answers.every((answer) => contentOf(answer) === contentOf(this.answerAt(answer)))
    );
  }

  /** Applies an edit in constant time. Returns false, and changes nothing, if it may change which questions are asked. */
  patch(
    place: Place,
    value: Value | undefined,
    notes?: string | null,
    quotes?: Quote[] | null,
    marks?: Marks | null,
  ): boolean {
    if (!this.asks(place)) return false;
    const key = keyOf(place);
    const node = this.#asked.get(nodeKeyOf(place))!;
    const before = this.#answers.get(key);
    const decides = hasElements(node.question) || this.#parents.has(place.question);
    if (before && value !== undefined) {
      const selects = node.question.kind === 'boolean' || node.question.options?.length;
      if (decides && selects && before.value !== value) return false;
      Object.assign(before, { value, notes, quotes, marks });
      return true;
    }
    if (decides) return false;
    node.answer =
      value === undefined ? undefined : { question: place.question, path: place.path, value, notes, quotes, marks };
    if (node.answer) this.#answers.set(key, node.answer);
    else this.#answers.delete(key);
    return true;
  }

  /** The instances of a unit, at every path. */
  instances(unit: string): Answer[] {
    return this.#instances.get(unit) ?? [];
  }

  /** The questions directly inside a unit or split question. The empty id gives those of the top level. */
  inside(container: string): Question[] {
    return this.#byContainer.get(container) ?? [];
  }

  /** What an instance at `path` would be asked, before it exists. */
  blankNodes(path: Path): Node[] {
    return this.inside(path.at(-1)!.question)
      .filter((question) => this.#applies(question, path))
      .map((question) => ({ question, path, elements: [] }));
  }

  /** The asked answers, in the order of the form. */
  inOrder(nodes = this.roots): Answer[] {
    return nodes.flatMap(
      (node) => node.answer ?? node.elements.flatMap(({ answer, children }) => [answer, ...this.inOrder(children)]),
    );
  }

  /** The names of the instances on a path. A result is known by its arm and its time point. */
  namesOn(path: Path): string[] {
    return path.map(({ question }, depth) => {
      const at = path.slice(0, depth + 1);
      const instance = this.answerAt({ question, path: at });
      const details = this.inside(question)
        .filter(({ measures }) => measures === 'arm' || measures === 'time' || measures === 'subgroup')
        .flatMap(({ id }) => this.answerAt({ question: id, path: at }) ?? []);
      const isNamed = instance && !(instance.value === ROW_NAME && details.length > 0);
      return (isNamed ? [instance, ...details] : details).map((answer) => this.describe(answer)).join(', ');
    });
  }

  asks(place: Place): boolean {
    const question = this.questions.get(place.question);
    // A new form version can change a question's kind, which leaves answers of the wrong shape.
    return (
      question !== undefined && hasElements(question) === Boolean(elementOf(place)) && this.#asked.has(nodeKeyOf(place))
    );
  }

  /** Whether the place is a table of an outcome that has left the review's list, or lies inside one. */
  isUnderRemovedOutcome({ path }: Place): boolean {
    return (path ?? []).some((step, depth) =>
      this.inside(step.question).some((list) => {
        const chosen =
          list.measures === 'listedOutcome' && this.answerAt({ question: list.id, path: path!.slice(0, depth + 1) });
        return chosen && lacksOutcome(list, chosen.value);
      }),
    );
  }

  /** For a place that is not asked: the asked question that has no answer yet, and whose answer could bring it back. */
  undecidedAbove(place: Place): Question | undefined {
    const question = this.questions.get(place.question);
    if (!question) return undefined;
    const path = place.path ?? [];
    const steps = [...this.frame(question), ...(hasElements(question) ? [question.id] : [])];
    if (steps.length !== path.length || steps.some((id, depth) => id !== path[depth]!.question)) return undefined;
    const obstacles = this.#obstacles(question, path);
    return obstacles.includes(undefined) ? undefined : obstacles[0];
  }

  /** Why a question is not asked at `path`: each unanswered question, and undefined for each answer that rules it out. */
  #obstacles({ parent, unit }: Question, path: Path): (Question | undefined)[] {
    return [parent, { questionId: unit, anyOf: [] }].flatMap((condition) => {
      const above = this.questions.get(condition?.questionId ?? '');
      if (!above) return [];
      const depth = this.frame(above).length;
      const value = this.#valueOn(path, above);
      if (value !== undefined && !meets(value, condition?.anyOf)) return [undefined];
      if (!this.#asked.has(keyOf({ question: above.id, path: path.slice(0, depth) })))
        return this.#obstacles(above, path);
      if (!hasElements(above)) return value === undefined ? [above] : [];
      return this.answerAt({ question: above.id, path: path.slice(0, depth + 1) }) ? [] : [undefined];
    });
  }

  /** The questions that must be answered before one can tell whether these places apply. */
  undecidedFor(places: Place[]): Question[] {
    return [...new Set(places.flatMap((place) => this.undecidedAbove(place) ?? []))];
  }

  /** A required question must be answered anyway, so removing the answers that wait for it could only lose work. */
  get waitsForRequired(): boolean {
    return this.undecidedFor(this.leftovers).some(({ required }) => required);
  }

  label(place: Place): string {
    return this.questions.get(place.question)?.label ?? 'A removed question';
  }

  /** "Overall survival: OS". A study may have a name of its own for a listed outcome. */
  withListedName(name: string, path: Path): string {
    const list = this.inside(path.at(-1)!.question).find(({ measures }) => measures === 'listedOutcome');
    const chosen = list && this.answerAt({ question: list.id, path })?.value;
    const listed = list?.options?.find(({ id, outcome }) => outcome && id === chosen)?.label;
    return listed && !name.toLowerCase().includes(listed.toLowerCase()) ? `${listed}: ${name}` : name;
  }

  /** The names on a path as they are shown, where an outcome has its current name on the review's list. */
  titlesOn(path: Path): string[] {
    return this.namesOn(path).map((name, depth) => name && this.withListedName(name, path.slice(0, depth + 1)));
  }

  /** The same, with an empty one for a time point that is not stated. */
  statedTitlesOn(path: Path): string[] {
    const isTime = (depth: number) => this.questions.get(path[depth]!.question)?.measures === 'time';
    return this.titlesOn(path).map((name, depth) => (isTime(depth) && name === NO_TIME ? '' : name));
  }

  /** "Death, 1 year, Aspirin": the instances that an answer lies in. */
  placeName(place: Place): string {
    const path = (place.path ?? []).filter(({ question }) => question !== place.question);
    return this.statedTitlesOn(path).filter(Boolean).join(', ');
  }

  /** "Events (Death, 1 year, Aspirin)", for an answer that is shown outside its form. */
  fullLabel(place: Place): string {
    const name = this.placeName(place);
    return this.label(place) + (name && ` (${name})`);
  }

  /** Changes name only what they change, so they are described by a tree that has the other answers too. */
  withAnswers(answers: Answer[]): FormTree {
    const merged = new Map([...this.answers, ...answers].map((answer) => [keyOf(answer), answer]));
    return new FormTree([...this.questions.values()], [...merged.values()]);
  }

  /** What can be chosen. For a reference, these are the instances of its target among `answers`. */
  options(question: Question, answers = this.instances(question.target ?? '')): Option[] {
    if (question.kind !== 'reference') return question.options ?? [];
    return answers
      .filter((answer) => answer.question === question.target)
      .sort(compareInstances)
      .map((answer) => ({ id: elementOf(answer)!, label: String(answer.value) || 'Unnamed' }));
  }

  /** What an outcome is called now, if the answer has a former name of it. */
  presentName(answer: Answer): string | undefined {
    const names = this.questions.get(answer.question)?.presentNames;
    return names?.find((each) => each.value === answer.value && keyOf(each) === keyOf(answer))?.name;
  }

  /** An answer as text. */
  describe(answer: Answer, answers?: Answer[]): string {
    const present = this.presentName(answer);
    if (present) return present;
    const question = this.questions.get(answer.question),
      options = question ? this.options(question, answers) : [];
    return [question?.split ? elementOf(answer) : answer.value]
      .flat()
      .map((item) => {
        if (typeof item === 'boolean') return item ? 'Yes' : 'No';
        if (typeof item === 'object') return `${item.time}: ${item.average}${item.error ? ` ± ${item.error}` : ''}`;
        return options.find((option) => option.id === item)?.label ?? String(item);
      })
      .join('; ');
  }

  /** The enclosing questions that have elements, outermost first. */
  frame(question: Question): string[] {
    const below = (id?: string): string[] => {
      const above = this.questions.get(id ?? '');
      return above ? [...this.frame(above), ...(hasElements(above) ? [above.id] : [])] : [];
    };
    if (!this.#frames.has(question)) {
      const byUnit = below(question.unit),
        byParent = below(question.parent?.questionId);
      this.#frames.set(question, byUnit.length > byParent.length ? byUnit : byParent);
    }
    return this.#frames.get(question)!;
  }

  /** What decides a condition on `question` for the places on `path`. */
  #valueOn(path: Path, question: Question): Value | undefined {
    const depth = this.frame(question).length;
    return hasElements(question)
      ? path[depth]?.element
      : this.answerAt({ question: question.id, path: path.slice(0, depth) })?.value;
  }

  #applies(question: Question, path: Path): boolean {
    const parent = this.questions.get(question.parent?.questionId ?? '');
    if (!parent) return true;
    const value = this.#valueOn(path, parent);
    return value !== undefined && this.#applies(parent, path) && meets(value, question.parent?.anyOf);
  }

  #nodes(path: Path): Node[] {
    const nodes: Node[] = [];
    let heading: string | undefined;
    for (const question of this.inside(path.at(-1)?.question ?? '')) {
      heading = question.section || heading;
      if (!this.#applies(question, path)) continue;
      nodes.push(this.#node(question, path, heading));
      heading = undefined;
    }
    return nodes;
  }

  #node(question: Question, path: Path, heading?: string): Node {
    const key = keyOf({ question: question.id, path });
    const answers = this.#byNode.get(key) ?? [];
    const node: Node = { question, path, heading, elements: [] };
    this.#asked.set(key, node);
    if (hasElements(question))
      node.elements = answers
        .filter(elementOf)
        .sort(compareInstances)
        .map((answer) => ({ answer, children: this.#nodes(answer.path!) }));
    else node.answer = answers.find((answer) => !elementOf(answer));
    return node;
  }
}

let lastInstanceMs = 0;

/** A time-ordered UUID (version 7), so instances stay in the order they were added. */
export function newInstanceId(): string {
  lastInstanceMs = Math.max(Date.now(), lastInstanceMs + 1);
  const time = lastInstanceMs.toString(16).padStart(12, '0');
  return `${time.slice(0, 8)}-${time.slice(8)}-7${crypto.randomUUID().slice(15)}`;
}
