// The review's word for those who were studied.
import { subjectsIn, type Subjects } from '../rules/subjects';
import { useProject } from './context';
import { useRead } from './query';

/** "Participants" until the protocol is read. A page reads it once, because neither a Save nor a check changes it. */
export function useSubjects(): Subjects {
  const { api } = useProject();
  const read = () => api.get('/protocol', {}, { statementsOnly: true });
  return subjectsIn(useRead(['subjects'], read, { staleTime: Infinity, meta: { isSnapshot: true } }).value?.statements);
}
