import { useProject } from '../../../api/context';
import { savedName } from '../../../components/exports/downloads';
import { pngOf } from '../../../components/exports/png';
import { Download } from '../../../ui/controls';
import { Card } from '../../../ui/layout';
import type { Result } from './use-result';

export function PaperCard({ result }: { result: Result }) {
  const { api } = useProject();
  const ids = { analysis: result.analysis.id };
  const download = (title: string, type: string, load: () => Promise<Blob>) => (
    <Download name={savedName([result.title, title], type)} load={load}>
      {title} ({type.toUpperCase()})
    </Download>
  );
  const figure = (title: string, load: () => Promise<Blob>) => [
    download(title, 'svg', load),
    download(title, 'png', () => load().then(pngOf)),
  ];
  return (
    <Card title="For your paper">
      <p>{result.methods}</p>
      <div class="row tight">
        {figure('Forest plot', () => api.file('/analyses/{analysis}/exports/forest.svg', ids))}
        {result.funnelSvg && figure('Funnel plot', () => api.file('/analyses/{analysis}/exports/funnel.svg', ids))}
        {result.bubbleSvg && figure('Bubble plot', () => api.file('/analyses/{analysis}/exports/bubble.svg', ids))}
        {download('Numbers', 'csv', () => api.file('/analyses/{analysis}/exports/rows.csv', ids, { bom: true }))}
        {download('Methods', 'txt', () => api.file('/analyses/{analysis}/exports/methods.txt', ids, { bom: true }))}
        {download('metafor script', 'R', () => api.file('/analyses/{analysis}/exports/metafor.R', ids))}
      </div>
    </Card>
  );
}
