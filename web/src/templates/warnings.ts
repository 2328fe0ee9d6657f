// Numbers that cannot be true. The effect table leaves out the same ones (src/domain/results/effect_table.c).
import type { Place } from '@evidenced/client';
import { groupBy, keyOf, type Answer, type Path, type Question } from '../extraction/tree';

/** A sentence for the reviewer, about the answer at `place`. */
export type NumberWarning = { place: Place; message: string };

type Measured = { question: Question; answer: Answer };

const frameKey = (path: Path): string => keyOf({ question: '', path });

/** These never stop a Save or Complete: a paper may really print such numbers. */
export function numberWarnings(questions: Question[], answers: Answer[]): NumberWarning[] {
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
    const own = find(path, 'participants');
    if (own) return Number(own.answer.value);
    if (path.length === 0 || byId.get(path.at(-1)?.question ?? '')?.measures === 'arm') return undefined;
    const reference = byFrame
      .get(frameKey(path))
      ?.find(({ question }) => question.measures === 'arm' && question.kind === 'reference');
    if (!reference) return participants(path.slice(0, -1));
    const arms = [reference.answer.value].flat();
    const inArm = measured.find(
      ({ question, answer }) => question.measures === 'participants' && answer.path?.at(-1)?.element === arms[0],
    );
    return inArm && arms.length === 1 ? Number(inArm.answer.value) : undefined;
  }

  return measured.flatMap(({ question, answer }) => {
    const path = answer.path ?? [];
    const message = problem(question, Number(answer.value), participants(path));
    return message === undefined ? [] : [{ place: { question: question.id, path }, message }];
  });
}

function problem({ measures, kind }: Question, value: number, participants: number | undefined): string | undefined {
  if (measures === 'participants' && value < 1) return 'There must be at least one participant.';
  if (measures === 'events' && value < 0) return 'The number of events cannot be negative.';
  if (measures === 'events' && participants !== undefined && participants > 0 && value > participants)
    return `There are more events (${value}) than participants (${participants}).`;
  if (measures !== 'sd' && measures !== 'se') return undefined;
  const name = measures === 'sd' ? 'standard deviation' : 'standard error';
  if (kind !== 'series' && value < 0) return `A ${name} cannot be negative.`;
  return participants === 1 ? `A ${name} needs at least two participants.` : undefined;
}
