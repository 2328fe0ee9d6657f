// Which questions a form asks, given the answers so far. The server applies the same rules on Complete.
import type { Place, Schemas } from '@evidenced/client';

export type Question = Schemas['Question'];
export type Value = Schemas['AnswerValue'];
export type Path = Schemas['PathStep'][];
export type Answer = Place & { value: Value; notes?: string | null };
export type Option = Schemas['QuestionOption'];

/** A question at one path. An element is an instance of a unit, or a chosen option of a split question. */
export type Node = {
  question: Question;
  path: Path;
  answer?: Answer;
  elements: { answer: Answer; children: Node[] }[];
};

export const keyOf = ({ question, path }: Place): string =>
  JSON.stringify([question, ...(path ?? []).flatMap((step) => [step.question, step.element])]);
export const elementOf = ({ question, path }: Place): string | undefined =>
  path?.at(-1)?.question === question ? path.at(-1)?.element : undefined;
export const hasElements = (question: Question): boolean => question.kind === 'unit' || question.split === true;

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

export class FormTree {
  readonly roots: Node[];
  readonly questions: Map<string, Question>;
  readonly #byNode: Map<string, Answer[]>;
  readonly #byContainer: Map<string, Question[]>;
  readonly #frames = new Map<Question, string[]>();
  readonly #asked = new Set<string>();

  constructor(
    questions: Question[],
    readonly answers: Answer[],
  ) {
    this.questions = new Map(questions.map((question) => [question.id, question]));
    this.#byNode = groupBy(answers, nodeKeyOf);
    this.#byContainer = groupBy(questions, (question) => this.#frame(question).at(-1) ?? '');
    this.roots = this.#nodes([]);
  }

  asks(place: Place): boolean {
    const question = this.questions.get(place.question);
    // A new form version can change a question's kind, which leaves answers of the wrong shape.
    return (
      question !== undefined && hasElements(question) === Boolean(elementOf(place)) && this.#asked.has(nodeKeyOf(place))
    );
  }

  label(place: Place): string {
    return this.questions.get(place.question)?.label ?? place.question;
  }

  /** What can be chosen. For a reference, these are the instances of its target among `answers`. */
  options(question: Question, answers: Answer[] = this.answers): Option[] {
    if (question.kind !== 'reference') return question.options ?? [];
    return answers
      .filter((answer) => answer.question === question.target)
      .map((answer) => ({ id: elementOf(answer)!, label: String(answer.value) || 'Unnamed' }));
  }

  /** An answer as text. */
  describe(answer: Answer, answers: Answer[] = this.answers): string {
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
  #frame(question: Question): string[] {
    const below = (id?: string): string[] => {
      const above = this.questions.get(id ?? '');
      return above ? [...this.#frame(above), ...(hasElements(above) ? [above.id] : [])] : [];
    };
    if (!this.#frames.has(question)) {
      const byUnit = below(question.unit),
        byParent = below(question.parent?.questionId);
      this.#frames.set(question, byUnit.length > byParent.length ? byUnit : byParent);
    }
    return this.#frames.get(question)!;
  }

  #applies(question: Question, path: Path): boolean {
    const parent = this.questions.get(question.parent?.questionId ?? '');
    if (!parent) return true;
    const depth = this.#frame(parent).length,
      anyOf = question.parent?.anyOf ?? [];
    const value = hasElements(parent)
      ? path[depth]?.element
      : this.#byNode.get(keyOf({ question: parent.id, path: path.slice(0, depth) }))?.[0]?.value;
    return (
      value !== undefined &&
      this.#applies(parent, path) &&
      (anyOf.length === 0 || [value].flat().some((item) => anyOf.includes(String(item))))
    );
  }

  #nodes(path: Path): Node[] {
    return (this.#byContainer.get(path.at(-1)?.question ?? '') ?? [])
      .filter((question) => this.#applies(question, path))
      .map((question) => {
        const key = keyOf({ question: question.id, path }),
          answers = this.#byNode.get(key) ?? [];
        this.#asked.add(key);
        if (!hasElements(question))
          return { question, path, answer: answers.find((answer) => !elementOf(answer)), elements: [] };
        const elements = answers.filter(elementOf).sort((a, b) => elementOf(a)!.localeCompare(elementOf(b)!));
        return {
          question,
          path,
          elements: elements.map((answer) => ({ answer, children: this.#nodes(answer.path!) })),
        };
      });
  }
}

/** A time-ordered UUID (version 7), so instances stay in the order they were added. */
export function newInstanceId(): string {
  const time = Date.now().toString(16).padStart(12, '0');
  return `${time.slice(0, 8)}-${time.slice(8)}-7${crypto.randomUUID().slice(15)}`;
}
