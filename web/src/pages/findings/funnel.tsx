import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { Loaded } from '../../ui/layout';

export function Funnel({ analysis }: { analysis: string }) {
  const { api } = useProject();
  const svg = useRead(['funnel', analysis], async () =>
    (await api.file('/analyses/{analysis}/exports/funnel.svg', { analysis })).text(),
  );
  return (
    <Loaded from={svg}>
      {(text) => <img alt="Funnel plot" src={`data:image/svg+xml;charset=utf-8,${encodeURIComponent(text)}`} />}
    </Loaded>
  );
}
