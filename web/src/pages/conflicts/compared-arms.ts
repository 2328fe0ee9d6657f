// The reviewers' arms in a comparison: which are controls, and whether two reviewers have mixed them up. Pure.
import type { Row } from '../../rules/resolution';
import { elementOf, groupBy, nodeKeyOf, type Question } from '../../rules/tree';

/** One reviewer's arm. */
export type EnteredArm = { row: Row; candidate: string; name: string; isControl: boolean };

/** The first reviewer's treated arm has the results of the second's control, and the other way round. */
export type Swap = Record<'treated' | 'control', [EnteredArm, EnteredArm]>;

/** An arm's n is left out, because it is often entered apart from the results. */
const RESULTS: Question['measures'][] = ['events', 'mean', 'median', 'eventCount'];

const pathKey = ({ path = [] }: Row): string => JSON.stringify(path);

export class ComparedArms {
  readonly #arms: EnteredArm[];
  readonly #rows: Row[];
  readonly #questions: Map<string, Question>;

  constructor(questions: Question[], rows: Row[]) {
    this.#rows = rows;
    this.#questions = new Map(questions.map((question) => [question.id, question]));
    const marks = new Map(this.#measuring('control').map((row) => [pathKey(row), row.values]));
    this.#arms = this.#measuring('arm')
      .filter(elementOf)
      .flatMap((row) =>
        row.values.map(({ candidate, value }) => ({
          row,
          candidate,
          name: String(value),
          isControl: marks.get(pathKey(row))?.find((mark) => mark.candidate === candidate)?.value === true,
        })),
      );
  }

  /** Without a candidate: whether anybody marks it. False for a row that is no arm. */
  isControl(row: Row, candidate?: string): boolean {
    return this.#arms.some((arm) => arm.row === row && arm.isControl && (candidate ?? arm.candidate) === arm.candidate);
  }

  /** A result's title has the id of an arm whose name is not chosen yet. This gives it the reviewers' names instead. */
  withNames(title: string): string {
    return [...new Set(this.#arms.map(({ row }) => row))].reduce((text, row) => {
      const names = [...new Set(row.values.map(({ value }) => String(value)))].sort().join(' or ');
      return text.replace(elementOf(row)!, () => names);
    }, title);
  }

  /** At most one for each list of arms. */
  swaps(): Swap[] {
    const results = this.#resultsByArm();
    const resultsOf = ({ row, candidate }: EnteredArm) => results.get(elementOf(row) + candidate)?.join();
    return [...groupBy(this.#arms, ({ row }) => nodeKeyOf(row)).values()].flatMap((list) => {
      const arms = list.filter(resultsOf);
      const contrasts = arms
        .filter(({ isControl }) => isControl)
        .flatMap((control) =>
          arms
            .filter((arm) => arm.candidate === control.candidate && !arm.isControl)
            .map((treated) => ({ treated, control, results: [resultsOf(treated), resultsOf(control)] })),
        )
        .filter(({ results: [treated, control] }) => treated !== control);
      for (const a of contrasts) {
        const b = contrasts.find(
          ({ control, results }) =>
            control.candidate !== a.control.candidate && results[0] === a.results[1] && results[1] === a.results[0],
        );
        if (b) return [{ treated: [a.treated, b.treated], control: [a.control, b.control] } satisfies Swap];
      }
      return [];
    });
  }

  #measuring(...measures: Question['measures'][]): Row[] {
    return this.#rows.filter(({ question }) => measures.includes(this.#questions.get(question)?.measures));
  }

  /** By instance id and candidate: the results below it or beside a reference to it, sorted. */
  #resultsByArm(): Map<string, string[]> {
    const references = groupBy(
      this.#measuring('arm').filter((row) => !elementOf(row)),
      pathKey,
    );
    const entries = this.#measuring(...RESULTS).flatMap((row) =>
      row.values.flatMap(({ candidate, value }) => {
        const referred = (references.get(pathKey(row))?.[0]?.values ?? [])
          .filter((reference) => reference.candidate === candidate)
          .flatMap((reference) => [reference.value].flat().map(String));
        return [...(row.path ?? []).map(({ element }) => element), ...referred].map((id) => ({
          owner: String(id) + candidate,
          result: `${row.question} ${Number(value)}`,
        }));
      }),
    );
    return new Map(
      [...groupBy(entries, ({ owner }) => owner)].map(([owner, own]) => [
        owner,
        own.map(({ result }) => result).sort(),
      ]),
    );
  }
}
