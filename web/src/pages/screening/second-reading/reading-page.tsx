// A stage's second reading by a language model: its newest run, another one, or the start of a new one.
import type { Schemas } from '@evidenced/client';
import { inWorkflowOrder, useProject } from '../../../api/context';
import { queryClient, useAll } from '../../../api/query';
import { dateTime } from '../../../rules/format';
import { PILOT_RECORDS } from '../../../rules/model-reading';
import { useNavigate } from '../../../ui/hooks';
import { Empty, Loaded, Note, Page } from '../../../ui/layout';
import { useQueryState } from '../../../ui/location';
import { RunView } from './run-view';
import { StartCard } from './start-card';
import { useReader, type Reader } from './use-reader';

const LEAD =
  'A language model reads the abstracts that you have decided, without seeing your decisions. Where it would keep an excluded study, you look once more.';

function StageReading({ stage }: { stage: Schemas['StageView'] }) {
  const { api, link } = useProject();
  const navigate = useNavigate();
  const reader = useReader();
  const runs = useAll('/stages/{stage}/model-runs', { stage: stage.id });
  const [{ run: chosen }] = useQueryState();
  const shown = chosen === 'new' ? undefined : (chosen ?? runs.value?.[0]?.id);
  const addressOf = (run: string) => `${link('second-reading', stage.id)}?run=${run}`;
  const reload = () => queryClient.invalidateQueries({ queryKey: [api.project, '/model-runs/{run}'] });
  const busy = reader.isWaiting && (
    <Note tone="warn">The service is busy, or limits your requests. Keep this tab open: it asks again shortly.</Note>
  );

  function begin(run: Parameters<Reader['read']>[0]) {
    navigate(`${location.hash.split('?')[0]}?run=${run.id}`, 'replace');
    void runs.reload();
    void reader.read(run, PILOT_RECORDS, reload);
  }

  if (!shown)
    return (
      <Page title="Second reading" lead={LEAD}>
        {busy}
        <Loaded from={runs}>{() => <StartCard stage={stage} reader={reader} onStarted={begin} />}</Loaded>
      </Page>
    );
  return (
    <>
      <RunView run={shown} reader={reader} onRead={reload}>
        {busy}
      </RunView>
      {reader.progress === undefined && (
        <div class="stack tight run-details">
          {runs.value
            ?.filter(({ id }) => id !== shown)
            .map(({ id, model, startedAt }) => (
              <a key={id} href={addressOf(id)}>
                The run of {model}, {dateTime(startedAt)}
              </a>
            ))}
          <a href={addressOf('new')}>Start a new run</a>
        </div>
      )}
    </>
  );
}

/** Without a stage in the address, it is the first that screens. */
export function SecondReadingPage({ stage }: { stage?: Schemas['StageView'] }) {
  const { stages } = useProject();
  const shown = stage ?? inWorkflowOrder(stages).find(({ profileId }) => profileId);
  if (shown?.profileId) return <StageReading key={shown.id} stage={shown} />;
  return (
    <Page title="Second reading">
      <Empty>There is no screening to read again.</Empty>
    </Page>
  );
}
