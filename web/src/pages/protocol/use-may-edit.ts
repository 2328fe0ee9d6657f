import { useProject } from '../../api/context';

/** For all but the methods and analyses, which everybody who sees them may change. */
export function useMayEdit(): boolean {
  const { archived, hasRole } = useProject();
  return hasRole('admin') && !archived;
}
