import { wholeBlob } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { ok } from '../api';
import { useProject } from '../context';
import { savedName } from '../exports/downloads';
import { Download } from '../ui/controls';
import { Card } from '../ui/layout';

export function DumpCard({ title }: { title: string }) {
  const { api, archived } = useProject();
  const [progress, setProgress] = useState('');

  async function load() {
    setProgress('Preparing the copy…');
    const { commandId } = await api.post('/dump-requests', {});
    const opened = await api.client.exports.open(
      '/v1/projects/{project}/dump',
      { path: { project: api.project }, query: { request: commandId } },
      { onWait: (_, problem) => setProgress(`${problem?.detail ?? 'The server did not respond.'} Trying again…`) },
    );
    setProgress('Downloading…');
    return wholeBlob(ok(opened).body);
  }

  return (
    <Card title="Complete copy">
      <p class="muted">
        One file with every study, vote, answer, draft and PDF. Whoever runs your server can load it, to move the review
        or to undo its deletion. It includes blinded and private work, so{' '}
        {archived ? 'the audit log shows who downloaded it.' : 'you must archive the project first.'}
      </p>
      {archived && (
        <div class="row">
          <Download name={savedName([title], 'evdump')} load={() => load().finally(() => setProgress(''))}>
            Download a complete copy
          </Download>
          <small role="status">{progress}</small>
        </div>
      )}
    </Card>
  );
}
