import { useProject } from '../../api/context';
import { Loaded } from '../../ui/layout';
import { useRead } from '../../api/query';
import { ComparisonTable } from '../../components/study/comparison-table';

export function Comparison({ a, b }: { a: string; b: string }) {
  const { api } = useProject();
  const read = useRead(['comparison', a, b], () =>
    Promise.all([a, b].map((study) => api.get('/studies/{study}', { study }, { details: true }))),
  );
  return <Loaded from={read}>{(pair) => <ComparisonTable records={pair} studies={pair} />}</Loaded>;
}
