import { useProject } from '../context';
import { savedName } from '../exports/downloads';
import { Download } from '../ui/controls';
import { Card } from '../ui/layout';

export function DumpCard({ title }: { title: string }) {
  const { api, archived } = useProject();
  async function load() {
    const { commandId } = await api.post('/dump-requests', {});
    return api.file('/dump', {}, { request: commandId });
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
          <Download name={savedName([title], 'evdump')} load={load}>
            Download a complete copy
          </Download>
        </div>
      )}
    </Card>
  );
}
