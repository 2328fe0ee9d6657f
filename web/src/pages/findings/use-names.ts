import type { Schemas } from '@evidenced/client';
import { useGet } from '../../api/query';
import { COLUMN, type Level } from '../../rules/findings-columns';

export type Sides = Record<Level['side'], string>;

/** What a table's groups and their members are called. Until those are read, its own headings stand in. */
export function useNames({ definition, columns }: Schemas['GradeTableView']): { subjects: string; sides: Sides } {
  const { subjects, subjectsName } = useGet('/protocol', {}, { statementsOnly: true }).value?.statements ?? {};
  const interventions = useGet('/analyses', {}).value?.sorting.interventions ?? [];
  const nameOf = (wanted?: string) => interventions.find(({ id }) => id === wanted)?.name;
  return {
    subjects: (subjects === 'other' ? subjectsName : subjects) ?? 'in all',
    sides: {
      comparator: nameOf(definition.comparatorId) ?? columns[COLUMN.comparator]!,
      intervention: nameOf(definition.interventionId) ?? columns[COLUMN.intervention]!,
    },
  };
}
