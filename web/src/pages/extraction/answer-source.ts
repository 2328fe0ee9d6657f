// Connects a form to its draft.
import type { Draft, Shown } from '@evidenced/client';
import type { Change } from '../../components/answers/use-form';
import type { Answer } from '../../rules/tree';

/**
 * A successor's empty form shows the earlier answers that the additions depend on. They enter her draft with her first
 * edit or with Complete, so a form that she only opens stays untouched.
 */
export class AnswerSource {
  readonly #prerequisites: Shown[];
  #isTaken = false;

  constructor(
    readonly draft: Draft,
    prerequisites: Answer[],
  ) {
    this.#prerequisites = prerequisites.map((answer) => ({
      ...answer,
      quotes: undefined,
      marks: (answer.marks ?? undefined) as Shown['marks'], // the daemon gives no null members
      isChanged: false,
      saved: null,
    }));
  }

  get #offers(): boolean {
    return this.#prerequisites.length > 0 && !this.#isTaken && this.draft.state.changed === 0;
  }

  readonly read = (): Shown[] => (this.#offers ? this.#prerequisites : this.draft.allShown());

  readonly write: Change = (place, value, notes, quotes, marks) => {
    this.takePrerequisites();
    if (value === undefined) this.draft.withdraw(place);
    else this.draft.answer(place, value, notes, quotes ?? [], marks ?? null);
  };

  readonly batch = (edit: () => void): void => this.draft.batch(edit);

  takePrerequisites(): void {
    if (!this.#offers) return;
    this.#isTaken = true;
    this.batch(() => {
      for (const { question, path, value } of this.#prerequisites) this.draft.answer({ question, path }, value);
    });
  }

  /** For when the draft is discarded. */
  offerAgain(): void {
    this.#isTaken = false;
  }
}
