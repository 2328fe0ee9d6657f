import { useProject } from '../../api/context';
import { fileCaveats } from '../../api/project-api';
import { useRead } from '../../api/query';
import type { Manuscript } from './model';

/** The manuscript as it would be written now, or at the end of a day. */
export function useDraft(asOf?: string) {
  const { api } = useProject();
  // As a download, which has no time limit: the manuscript reads the whole project.
  return useRead(['manuscript', asOf], async () => {
    const source = await api.file('/exports/manuscript.json', {}, { asOf });
    const manuscript: Manuscript = JSON.parse(await source.text());
    return { source, manuscript, withheld: fileCaveats.get(source)?.withheld };
  });
}
