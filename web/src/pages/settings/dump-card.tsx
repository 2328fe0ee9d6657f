import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { AskButton } from '../../components/blinding/ask-button';
import { useBlinding } from '../../components/blinding/use-blinding';
import { savedName } from '../../components/exports/downloads';
import { Download } from '../../ui/controls';
import { Card, Note } from '../../ui/layout';

export function DumpCard({ title }: { title: string }) {
  const { api, archived } = useProject();
  const [progress, setProgress] = useState('');
  const mustAsk = useBlinding().isBlinded({});

  async function load() {
    setProgress('Preparing the copy…');
    const { commandId } = await api.post('/dump-requests', {});
    return api.file(
      '/dump',
      {},
      { request: commandId },
      {
        onWait: (_, problem) => setProgress(`${problem?.detail ?? 'The server did not respond.'} Trying again…`),
        onStart: () => setProgress('Downloading…'),
      },
    );
  }

  return (
    <Card title="Complete copy">
      <p class="muted">
        One file with every study, vote, answer, draft and PDF. A server administrator can load it, to move the review
        or to undo its deletion. It includes blinded and private work, so{' '}
        {archived
          ? 'the audit log shows who downloaded it.'
          : `you must archive the project${mustAsk ? ' and ask to see all work' : ''} first.`}
      </p>
      {archived && mustAsk && (
        <Note>
          <span class="grow">The copy has your colleagues’ work on every study, so you must first ask to see it.</span>
          <AskButton />
        </Note>
      )}
      {archived && !mustAsk && (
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
