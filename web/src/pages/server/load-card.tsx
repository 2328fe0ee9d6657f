import type { Client, Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { tracked } from '../../api/commands';
import { bodyOf } from '../../api/project-api';
import { Field } from '../../ui/controls';
import { useAction } from '../../ui/hooks';
import { Card, ErrorNote, Note } from '../../ui/layout';
import { readDump, type Dump } from './dump-file';
import { LoadForm } from './load-form';
import type { Person } from './person-row';

type Chosen = Dump & Schemas['DumpPreview'];

export function LoadCard({ client, people }: { client: Client; people: Person[] }) {
  const [chosen, setChosen] = useState<Chosen>();
  const [loaded, setLoaded] = useState('');
  const [progress, setProgress] = useState('');
  const action = useAction();
  async function choose(file?: File) {
    setChosen(undefined);
    setLoaded('');
    if (!file) return;
    const dump = await readDump(file);
    const response = await client.server.loadDumpBlock(dump.project, dump.blocks.at(-1)!, { dryRun: true });
    setChosen({ ...dump, ...bodyOf<Schemas['LoadReceipt']>(response).preview! });
  }
  async function sendBlocks({ project, blocks }: Dump, member: string[]) {
    // After an interruption, the first receipt says where to continue.
    for (let next = 0; next < blocks.length;) {
      setProgress(`Loading: ${Math.floor((100 * next) / blocks.length)} %`);
      const response = await client.server.loadDumpBlock(project, blocks[next]!, { keepMembers: true, member });
      next = bodyOf<Schemas['LoadReceipt']>(response).blocks;
    }
  }
  async function load(dump: Chosen, member: string[]) {
    await tracked('Load a project', () => sendBlocks(dump, member)).finally(() => setProgress(''));
    setChosen(undefined);
    setLoaded(dump.name);
  }
  return (
    <Card title="Load a project">
      <Field
        label="Complete copy"
        hint="The .evdump file from a project’s Settings, to move it here or to undo its deletion. Load only a file that you trust."
      >
        <input
          key={loaded}
          type="file"
          accept=".evdump"
          disabled={action.busy || progress !== ''}
          onChange={({ currentTarget: { files } }) => action.run(() => choose(files?.[0]))}
        />
      </Field>
      <ErrorNote error={action.error} />
      {chosen && <LoadForm preview={chosen} people={people} onLoad={(links) => load(chosen, links)} />}
      {progress && <small role="status">{progress}</small>}
      {loaded && (
        <Note tone="good">
          “{loaded}” is loaded. Its administrators find it among their projects. If it is archived, they can undo that
          under Settings, and then invite the others by name under Team.
        </Note>
      )}
    </Card>
  );
}
