// What is wrong with a form, in the builder's words.
import { problemOf } from '../../api/project-api';
import type { Question } from '../../rules/tree';

/** `index` is the question's position in the list that was checked. */
export type Problem = { index: number; text: string };

const BY_CODE: Record<string, string> = {
  unknownKind: 'choose a type',
  optionsMissing: 'add at least one option',
  malformedBound: 'the smallest and largest values must be possible answers',
  boundsReversed: 'the smallest value is above the largest',
  unknownAnyOf: 'it is shown for an option that was removed; untick that option',
  parentOutOfReach: 'it is shown because of a question in another group',
  targetMissing: 'choose the group that it links to',
  measureNotAllowed: 'this type cannot measure that; change the type, or what it measures',
  measureOutsideArm: 'ask it for each entry of the group that measures the arm',
  measureTargetNotArm: 'link it to the group that measures the arm',
  unknownJudgement: 'say what each option counts as',
  cycle: 'it depends on itself',
  tooDeep: 'it is nested more than 10 levels deep',
};

const BY_MEMBER: Record<string, string> = {
  label: 'write the question, in at most 20,000 characters',
  kind: 'choose a type',
  section: 'shorten the section heading',
  options: 'each option needs a text of at most 400 characters, and there can be 500 options',
  maxLength: 'the longest answer must be from 1 to 20,000 characters',
};

export function problemsOf(error: unknown): Problem[] {
  const malformed = problemOf(error, 'Malformed');
  const errors = malformed
    ? [{ pointer: malformed.pointer, code: 'malformed', message: malformed.detail }]
    : (problemOf(error, 'ValidationFailed')?.errors ?? []);
  return errors.flatMap(({ pointer, code, message }) => {
    const [, index, member = ''] = /^\/questions\/(\d+)(?:\/(\w+))?/.exec(pointer ?? '') ?? [];
    if (pointer?.includes('/outcome/times'))
      return { index: Number(index), text: 'list at most 20 short time points for an outcome' };
    if (pointer?.includes('/outcome/subgroups'))
      return { index: Number(index), text: 'list at most 100 short subgroups for an outcome' };
    const general = code === 'malformed' || code === 'blankLabel' ? BY_MEMBER[member] : undefined;
    return index ? { index: Number(index), text: BY_CODE[code] ?? general ?? message ?? 'it is not valid' } : [];
  });
}

/** `number` is the builder's. In a file, it is the question's position. */
export function describeProblem(
  { index, text }: Problem,
  questions: { label?: string }[],
  number = String(index + 1),
): string {
  const label = String(questions[index]?.label ?? '').trim();
  return `Question ${number}${label && `, “${label}”`}: ${text}`;
}

/** For questions from a file, which the builder cannot show until they are valid. */
export function fileError(file: string, error: unknown, questions: { label?: string }[]): unknown {
  const texts = problemsOf(error).map((problem) => describeProblem(problem, questions).replace(/\.?$/, '.'));
  return texts.length === 0 ? error : new Error(`${file} cannot be used. ${texts.slice(0, 10).join(' ')}`);
}

export async function readQuestions(file: File): Promise<Question[]> {
  const parsed = await file
    .arrayBuffer()
    // JSON is UTF-8, and anything else must not be read as other letters.
    .then((bytes) => JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(bytes)))
    .catch((error: Error) => {
      throw new Error(`${file.name} is not valid JSON: ${error.message}`);
    });
  if (!Array.isArray(parsed?.questions))
    throw new Error(`${file.name} has no "questions" list. Download a form to see the format.`);
  return parsed.questions;
}
