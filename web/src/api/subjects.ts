// The review's word for those who were studied.
import { subjectsIn, type Subjects } from '../rules/subjects';
import { useProject } from './context';
import { useRead } from './query';

/** "Participants" until the protocol is read. Only its own page changes the word, so a Save does not read it again. */
export function useSubjects(): Subjects {
  const { api } = useProject();
  const read = () => api.get('/protocol', {}, { statementsOnly: true });
  return subjectsIn(useRead(['subjects'], read, { meta: { isSnapshot: true } }).value?.statements);
}
