import { useProject } from '../../api/context';
import { useLoad } from '../../ui/hooks';
import { isPdf } from '../full-texts/transfer';
import { useStudy } from '../study/study-link';
import { loadPdfBundle } from './load';

/** The study of a page that opens on its paper. The viewer starts meanwhile, and its pane reports any failure. */
export function useWorkspaceStudy(study: string) {
  const { api } = useProject();
  useLoad(async () => {
    const { items } = await api.get('/studies/{study}/files', { study });
    if (items.some(isPdf)) await loadPdfBundle();
  }, [study]);
  return useStudy(study);
}
