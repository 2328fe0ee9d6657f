// What the review calls those who were studied. The daemon has the same words in review_words.c. Pure.
import type { Schemas } from '@evidenced/client';

/** In lower case, unless the authors wrote theirs otherwise. */
export type Subjects = { one: string; many: string };

type Statements = Pick<Schemas['ProtocolStatements'], 'subjects' | 'subjectsName'>;

export const PARTICIPANTS: Subjects = { one: 'participant', many: 'participants' };

export function subjectsIn({ subjects, subjectsName }: Statements = {}): Subjects {
  if (subjects === 'animals') return { one: 'animal', many: 'animals' };
  if (subjects !== 'other') return PARTICIPANTS;
  // The authors give only a plural.
  return subjectsName ? { one: 'subject', many: subjectsName } : { one: 'sample', many: 'samples' };
}
