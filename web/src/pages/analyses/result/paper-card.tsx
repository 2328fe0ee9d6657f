import { useProject } from '../../../api/context';
import { savedName } from '../../../components/exports/downloads';
import { figureFile, IMAGE_TYPES } from '../../../components/exports/figure-files';
import { Download } from '../../../ui/controls';
import { Card } from '../../../ui/layout';
import { RoleSelect } from './role-select';
import type { Result } from './use-result';

export function PaperCard({ result }: { result: Result }) {
  const { api, archived } = useProject();
  const ids = { analysis: result.analysis.id };
  const download = (title: string, type: string, load: () => Promise<Blob>) => (
    <Download name={savedName([result.title, title], type)} load={load}>
      {title} ({type.toUpperCase()})
    </Download>
  );
  function figure(title: string, name: 'forest' | 'funnel' | 'bubble') {
    const load = (journal?: boolean) => api.file(`/analyses/{analysis}/exports/${name}.svg`, ids, { journal });
    return [
      download(title, 'svg', () => load()),
      ...IMAGE_TYPES.map((type) => download(title, type, async () => figureFile(await load(true), type))),
    ];
  }
  return (
    <Card title="For your paper">
      {!archived && <RoleSelect result={result} />}
      <p>{result.methods}</p>
      <div class="row tight">
        {figure('Forest plot', 'forest')}
        {result.funnelSvg && figure('Funnel plot', 'funnel')}
        {result.bubbleSvg && figure('Bubble plot', 'bubble')}
        {download('Numbers', 'csv', () => api.file('/analyses/{analysis}/exports/rows.csv', ids, { bom: true }))}
        {result.comparator &&
          !result.analysis.definition.subgroupsWithin &&
          download('Network sheet', 'csv', () => api.file('/analyses/{analysis}/exports/network.csv', ids))}
        {download('Methods', 'txt', () => api.file('/analyses/{analysis}/exports/methods.txt', ids, { bom: true }))}
        {download('metafor script', 'R', () => api.file('/analyses/{analysis}/exports/metafor.R', ids))}
      </div>
    </Card>
  );
}
