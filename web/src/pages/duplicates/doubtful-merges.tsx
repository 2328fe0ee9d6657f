// Earlier automatic merges that today's rules would not make.
import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { ComparisonTable } from '../../components/study/comparison-table';
import { Button } from '../../ui/controls';
import { count } from '../../rules/format';
import { useActionOn } from '../../ui/hooks';
import { Card, ErrorNote } from '../../ui/layout';
import { useGet } from '../../api/query';

export function DoubtfulMerges() {
  const { api, link } = useProject();
  const list = useGet('/doubtful-merges', {}, undefined, { meta: { isSnapshot: true } });
  const action = useActionOn(list.value?.total ?? 0);
  const approve = (mergeId: string) => api.post('/doubtful-merges/approval', {}, { mergeId });
  async function separate({ id, aliasId }: Schemas['DoubtfulMergeView']) {
    if (aliasId) {
      await api.succeeded((await api.post('/studies/{study}/split', { study: aliasId }, {})).id);
    } else {
      await api.post('/citations/split', {}, { citationId: id });
    }
  }
  if (!list.value?.total) return <ErrorNote error={list.error} />;
  return (
    <Card title={`${count(list.value.total, 'earlier merge')} to check`}>
      <p class="muted">Record B was merged into record A automatically. Today’s rules would ask you first.</p>
      <ErrorNote error={action.error} />
      {list.value.items.map((doubt) => (
        <div key={doubt.id} class="stack">
          <ComparisonTable records={[doubt.kept, doubt.hidden]} />
          <div class="row">
            <Button action={action} onClick={() => approve(doubt.id).finally(list.reload)}>
              Keep merged
            </Button>
            <Button action={action} onClick={() => separate(doubt).finally(list.reload)}>
              Split
            </Button>
            <a href={link('studies', doubt.studyId)}>Open the study</a>
          </div>
        </div>
      ))}
    </Card>
  );
}
