import type { Schemas } from '@evidenced/client';
import { useProject } from '../../../api/context';
import { savedName } from '../../../components/exports/downloads';
import { figureFile, IMAGE_TYPES } from '../../../components/exports/figure-files';
import { Download } from '../../../ui/controls';

/** The table, and the figure if there is one. */
export function SynthesisDownloads({ result }: { result: Schemas['SynthesisResult'] }) {
  const { api } = useProject();
  const ids = { synthesis: result.synthesis.id };
  const figure = () => api.file('/syntheses/{synthesis}/exports/figure.svg', ids);
  const download = (title: string, type: string, load: () => Promise<Blob>) => (
    <Download name={savedName([result.summary.name], type)} load={load}>
      {title} ({type.toUpperCase()})
    </Download>
  );
  return (
    <div class="row tight">
      {result.figurePages && download('Figure', 'svg', figure)}
      {result.figurePages &&
        IMAGE_TYPES.map((type) => download('Figure', type, async () => figureFile(await figure(), type)))}
      {download('Table', 'csv', () => api.file('/syntheses/{synthesis}/exports/table.csv', ids, { bom: true }))}
    </div>
  );
}
