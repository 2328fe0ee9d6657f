// Earlier automatic merges that today's rules would not make.
import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { ComparisonTable } from '../../components/study/comparison-table';
import { Button } from '../../ui/controls';
import { count } from '../../rules/format';
import { useActionOn } from '../../ui/hooks';
import { Card, ErrorNote } from '../../ui/layout';
import { useGet } from '../../api/query';

const ADDING =
  'An import matched record B, so it cannot be split off. If you add it, PRISMA counts it once more as identified and still as a duplicate. To avoid that, undo that import and import the file again.';

/** The server reserves version 8 for its own ids, so the key says version 4. */
const keyFor = (mergeId: string) => `${mergeId.slice(0, 14)}4${mergeId.slice(15)}`;

export function DoubtfulMerges() {
  const { api, link } = useProject();
  const list = useGet('/doubtful-merges', {}, undefined, { meta: { isSnapshot: true } });
  const action = useActionOn(list.value?.total ?? 0);
  const approve = (mergeId: string) => api.post('/doubtful-merges/approval', {}, { mergeId });
  async function separate({ id, aliasId, hidden }: Schemas['DoubtfulMergeView']) {
    if (aliasId) {
      await api.succeeded((await api.post('/studies/{study}/split', { study: aliasId }, {})).id);
    } else {
      // After a reload between the two, the merge is still listed. The key keeps a second try from adding B twice.
      await api.post('/studies/batch', {}, { studies: [hidden] }, { key: keyFor(id) });
      await approve(id);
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
            <Button
              action={action}
              confirm={doubt.aliasId ? undefined : ADDING}
              onClick={() => separate(doubt).finally(list.reload)}
            >
              {doubt.aliasId ? 'Split' : 'Add B as a study'}
            </Button>
            <a href={link('studies', doubt.studyId)}>Open the study</a>
          </div>
        </div>
      ))}
    </Card>
  );
}
