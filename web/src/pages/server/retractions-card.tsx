import type { Client, Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { trackedCall } from '../../api/commands';
import { ok } from '../../api/project-api';
import { useRead } from '../../api/query';
import { EncodingQuestion } from '../../components/import/encoding-question';
import { asksForEncoding, useEncodings } from '../../components/import/use-encodings';
import { count, dateTime } from '../../rules/format';
import { Choice, Field, Form } from '../../ui/controls';
import { useAction } from '../../ui/hooks';
import { Card, ErrorNote, Loaded, Note } from '../../ui/layout';

function summaryOf({ added, changed, unidentified, unreadable }: Schemas['RetractionLoadReceipt']): string {
  return [
    added + changed === 0
      ? 'The file has nothing new.'
      : `Loaded: ${count(added, 'new notice')}, ${changed} changed. The projects’ studies are being marked.`,
    unidentified > 0 && `${count(unidentified, 'notice has', 'notices have')} no DOI or PMID to match.`,
    unreadable > 0 && `${count(unreadable, 'row')} could not be read.`,
  ]
    .filter(Boolean)
    .join(' ');
}

export function RetractionsCard({ client }: { client: Client }) {
  const list = useRead(['retraction-list'], async () => ok(await client.reads.get('/v1/server/retractions', {})).value);
  const [file, setFile] = useState<File>();
  const [force, setForce] = useState(false);
  const [summary, setSummary] = useState('');
  const encodings = useEncodings();
  const action = useAction();
  function choose(chosen?: File) {
    setFile(chosen);
    encodings.forget();
  }
  async function load() {
    setSummary('');
    const receipt = await encodings.send(file!, (encoding) =>
      trackedCall<Schemas['RetractionLoadReceipt']>('Load the list of retractions', () =>
        client.server.loadRetractions(file!, { force, encoding }),
      ),
    );
    setSummary(summaryOf(receipt));
    list.reload();
  }
  return (
    <Card title="Retractions">
      <Loaded from={list}>
        {({ notices, loadedAt, newestNotice }) =>
          loadedAt ? (
            <p>
              The list has {count(notices, 'notice')}, and was loaded on {dateTime(loadedAt)}.
              {newestNotice && ` The newest is dated ${newestNotice}.`}
            </p>
          ) : (
            <p>No list is loaded, so a study is marked as retracted only if its own record says so.</p>
          )
        }
      </Loaded>
      {list.value?.warning && <Note tone="warn">{list.value.warning} Download it again.</Note>}
      <Form submit="Load the list" onSubmit={() => action.run(load)}>
        <Field
          label="Retraction Watch database"
          hint="Download retraction_watch.csv from Crossref. This server never fetches it. Loading can take a minute."
        >
          <input
            type="file"
            required
            accept=".csv,text/csv"
            onChange={(event) => choose(event.currentTarget.files?.[0])}
          />
        </Field>
        {list.value?.loadedAt && (
          <Choice checked={force} onChange={() => setForce(!force)}>
            Add its notices even if the file is shorter or older than the list
          </Choice>
        )}
      </Form>
      {!asksForEncoding(action.error) && <ErrorNote error={action.error} />}
      <EncodingQuestion encodings={encodings} disabled={action.busy} onChosen={() => action.run(load)} />
      {summary && <Note tone="good">{summary}</Note>}
    </Card>
  );
}
