import { useEffect } from 'preact/hooks';
import { useStudy } from '../study/study-link';
import { startViewerFor } from './load';
import { useReadableFiles } from './use-readable-files';

/** The study of a page that opens on its paper. The viewer starts meanwhile. */
export function useWorkspaceStudy(study: string) {
  const files = useReadableFiles(study, true).value;
  useEffect(() => files && startViewerFor(files), [files]);
  return useStudy(study);
}
