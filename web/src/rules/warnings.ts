// Warnings about impossible or unusable numbers, and inconsistent judgements.
import type { Place } from '@evidenced/client';
import { groupBy, keyOf, type Answer, type Path, type Question } from './tree';
import { measureWithId } from './analysis';
import { biasWarning } from './overall-bias';
import { impossibility, type Measure } from './impossible';
import { PARTICIPANTS } from './subjects';

/** A sentence for the reviewer, about the answer at `place`. */
export type NumberWarning = { place: Place; message: string };

type Measured = { question: Question; answer: Answer };

const ARM_RESULTS: unknown[] = ['events', 'mean', 'median', 'eventCount'];

const frameKey = (path: Path): string => keyOf({ question: '', path });

/** These never stop a reviewer's Save or Complete: a paper may really print such numbers. */
export function numberWarnings(questions: Question[], answers: Answer[], subjects = PARTICIPANTS): NumberWarning[] {
  const byId = new Map(questions.map((question) => [question.id, question]));
  const measured = answers.flatMap((answer): Measured[] => {
    const question = byId.get(answer.question);
    return question?.measures ? [{ question, answer }] : [];
  });
  const byFrame = groupBy(measured, ({ answer }) => frameKey(answer.path ?? []));
  const find = (path: Path, measure: Question['measures']): Measured | undefined =>
    byFrame.get(frameKey(path))?.find(({ question }) => question.measures === measure);

  /** The nearest count on the way up to the arm, or else in the arm that the result refers to. */
  function participants(path: Path): number | undefined {
    const own = find(path, 'participants') ?? find(path, 'armSize');
    if (own) return Number(own.answer.value);
    if (path.length === 0 || byId.get(path.at(-1)?.question ?? '')?.measures === 'arm') return undefined;
    const reference = byFrame
      .get(frameKey(path))
      ?.find(({ question }) => question.measures === 'arm' && question.kind === 'reference');
    if (!reference) return participants(path.slice(0, -1));
    const arms = [reference.answer.value].flat();
    const inArm = measured.find(({ answer }) => answer.path?.at(-1)?.element === arms[0])?.answer.path;
    const isArm = byId.get(inArm?.at(-1)?.question ?? '')?.measures === 'arm';
    return inArm && isArm && arms.length === 1 ? participants(inArm) : undefined;
  }

  const nearest = (path: Path, measure: Measure): Measured | undefined =>
    find(path, measure) ?? (path.length > 0 ? nearest(path.slice(0, -1), measure) : undefined);

  function unitAt(path: Path): string {
    const chosen = (one?: Measured) => one?.question.options?.find(({ id }) => id === one.answer.value);
    const scale = nearest(path, 'scale');
    return String(
      chosen(scale)?.label ?? scale?.answer.value ?? chosen(nearest(path, 'listedOutcome'))?.outcome?.unit ?? '',
    );
  }

  /** Shown before any result is entered too, which is when it saves work. */
  function crossoverWarning(): string | undefined {
    const has = (wanted: unknown[]) => measured.some(({ question }) => wanted.includes(question.measures));
    if (has(['estimate']) && !has(ARM_RESULTS)) return undefined;
    const takesEstimates = questions.some(({ measures }) => measures === 'estimate');
    const advice = takesEstimates ? ' Enter each result as an effect estimate.' : '';
    return `A crossover trial is pooled only from a paired estimate, not from the numbers of its arms.${advice}`;
  }

  function problem({ question, answer }: Measured, path: Path): string | undefined {
    const measure = question.measures!;
    if (measure === 'design') return answer.value === 'crossover' ? crossoverWarning() : undefined;
    if (measure === 'biasOverall')
      return biasWarning({ question, answer }, byFrame.get(frameKey(path)) ?? [], questions);
    if ([find(path, 'notReported')?.answer.value].flat().includes(measure))
      return 'This is also marked as not reported.';
    const estimated = measureWithId(nearest(path, 'estimateType')?.answer.value);
    return impossibility(measure, Number(answer.value), {
      number: (other) => Number(other === 'participants' ? participants(path) : find(path, other)?.answer.value),
      isRatio: !!estimated?.isRatio,
      isProportion: !!estimated?.mayBePercent && !/%|per ?cent/i.test(unitAt(path)),
      subjects,
    });
  }

  return measured.flatMap((one) => {
    const path = one.answer.path ?? [];
    const message = problem(one, path);
    return message === undefined ? [] : [{ place: { question: one.question.id, path }, message }];
  });
}
