import { askToConfirm } from '../../ui/dialog';
import { isBelow, type Answer } from '../../rules/tree';
import type { LiveForm } from './use-form';

/** What the console fills in by itself when it adds an instance. */
const PRESET = ['control', 'listedOutcome', 'format', 'time', 'arm'];

/** Removes instances, and asks first if that loses answers. */
export async function removeInstances(form: LiveForm, name: string, instances: Answer[]): Promise<void> {
  const { answers, questions } = form.tree;
  const losesAnswers = answers.some(
    (answer) =>
      !PRESET.includes(questions.get(answer.question)?.measures ?? '') &&
      instances.some((instance) => isBelow(answer, instance)),
  );
  const block = document.activeElement?.closest<HTMLElement>('.question');
  const isAgreed = !losesAnswers || (await askToConfirm(`Remove “${name}” and the answers under it?`, 'Remove'));
  if (isAgreed && document.activeElement?.matches('button')) block?.focus({ preventScroll: true });
  // Declining redraws too, which ticks a checkbox again.
  form.apply(isAgreed ? instances.map(({ question, path }) => ({ question, path })) : []);
}
