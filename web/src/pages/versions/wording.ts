import type { Schemas } from '@evidenced/client';
import { count, dateTime } from '../../rules/format';

export type Version = Schemas['ReviewVersion'];

export const RECOMPUTED =
  'Only the PRISMA numbers of this version were stored. Its results are recomputed from the data of its time, and it has no manuscript.';

export const versionFacts = ({ asOf, studyCount }: Version): string =>
  `${dateTime(asOf)} · ${count(studyCount, 'included study', 'included studies')}`;

export const reopenedText = (stageNames: string[]): string =>
  stageNames.length === 0
    ? 'No stage had to be reopened.'
    : `${count(stageNames.length, 'stage was', 'stages were')} reopened: ${stageNames.join(', ')}.`;
