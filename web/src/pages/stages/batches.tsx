// Opening a stage's studies a part at a time, to everybody or to one reviewer.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Button, Field, Form, textOf } from '../../ui/controls';
import { count, dateTime } from '../../rules/format';
import { Card, Loaded, Note } from '../../ui/layout';
import { useRead } from '../../api/query';
import { MemberOptions, nameOf, useMembers } from '../../components/members/members';

type Batch = Omit<Schemas['OpenBatchRequest'], 'planVersion'>;

export function Batches({ stage }: { stage: string }) {
  const { api } = useProject();
  const members = useMembers();
  const [shortfall, setShortfall] = useState('');
  const ledger = useRead(['batches', stage], async () => {
    const { planVersion } = await api.get('/stages/{stage}/pool-ledger', { stage }, { limit: 1 });
    const events = await api.all('/stages/{stage}/pool-ledger', { stage });
    const batches = events.filter(({ kind }) => kind !== 'claimReleased');
    return { planVersion, batches: batches.sort((a, b) => Date.parse(b.at) - Date.parse(a.at)) };
  });

  async function open(batch: Batch) {
    setShortfall('');
    const request = { ...batch, planVersion: ledger.value?.planVersion ?? 0 };
    const receipt = await api.post('/stages/{stage}/batches', { stage }, request);
    if (receipt.operationId) await api.succeeded(receipt.operationId);
    else if (receipt.studies.length < (batch.count ?? 0))
      setShortfall(
        `${count(receipt.studies.length, 'study was', 'studies were')} opened. ` +
          (receipt.more ? 'Open another batch for the rest.' : 'No others are waiting.'),
      );
  }

  return (
    <Card title="Batches">
      <Loaded from={ledger}>
        {({ batches }) => (
          <>
            {batches[0] && !batches[0].all ? (
              <Note>
                <span class="grow">Reviewers get only the studies in these batches.</span>
                <Button onClick={() => open({ all: true })}>Open all studies</Button>
              </Note>
            ) : (
              <p class="muted">
                All studies are open. After you open a batch, such as a pilot of 50, reviewers get only the studies in
                batches.
              </p>
            )}
            <Form
              inline
              submit="Open a batch"
              onSubmit={(data) =>
                open({ count: Number(data.get('count')), reviewerId: textOf(data, 'reviewer') || undefined })
              }
            >
              <Field label="Random studies">
                <input type="number" name="count" min={1} required />
              </Field>
              <Field label="For">
                <select name="reviewer">
                  <option value="">All reviewers</option>
                  <MemberOptions roles={['reviewer']} />
                </select>
              </Field>
            </Form>
            {shortfall && <Note tone="warn">{shortfall}</Note>}
            {batches.length > 0 && (
              <ul class="list">
                {batches.map(({ all, studies, reviewerId, at }) => (
                  <li>
                    {all ? 'All studies' : count(studies.length, 'study', 'studies')} for{' '}
                    {reviewerId ? nameOf(reviewerId, members) : 'all reviewers'} <small>{dateTime(at)}</small>
                  </li>
                ))}
              </ul>
            )}
          </>
        )}
      </Loaded>
    </Card>
  );
}
