import type { Schemas } from '@evidenced/client';
import { useRef, useState } from 'preact/hooks';
import { useProject } from '../../../api/context';
import { chosenFiles, droppedFiles, type FolderFile } from '../../../components/import/folder';
import { useAction } from '../../../ui/hooks';
import { Icon } from '../../../ui/icon';
import { ErrorNote } from '../../../ui/layout';
import type { ViewProps } from '../syntheses/kind';
import { outputFiles } from './output-files';
import { PreviewDialog } from './preview-dialog';
import { withRun, type RunFile } from './run';
import { upload } from './transfer';

/** `replaces` is when the run that it was compared with was added. */
type Pending = { files: RunFile[]; comparison: Schemas['RunComparison']; replaces?: string };

export function OutputDrop({ result: { synthesis }, update }: ViewProps) {
  const { api } = useProject();
  const input = useRef<HTMLInputElement>(null);
  const { busy, error, run } = useAction();
  const [pending, setPending] = useState<Pending>();

  const addedAt = synthesis.definition.script?.run?.addedAt;

  async function compare(files: RunFile[]) {
    const comparison = await api.post('/syntheses/{synthesis}/run-preview', { synthesis: synthesis.id }, { files });
    setPending({ files, comparison, replaces: addedAt });
  }

  const preview = async (dropped: FolderFile[] | Promise<FolderFile[]>) =>
    compare(await upload(api, outputFiles(await dropped)));

  async function add({ files, replaces }: Pending) {
    if (replaces !== addedAt) {
      await compare(files);
      throw new Error(
        'Somebody added another run first. Yours is now compared with that one. Check it, and add it again.',
      );
    }
    await update(withRun(synthesis.definition, files));
    setPending(undefined);
  }

  function drop(event: DragEvent) {
    event.preventDefault();
    const dropped = droppedFiles(event.dataTransfer!);
    void run(() => preview(dropped));
  }

  function chosen() {
    const files = chosenFiles(input.current!.files!);
    // Choosing the same folder again must count as a change.
    void run(() => preview(files).finally(() => input.current && (input.current.value = '')));
  }

  return (
    <>
      <div class="drop-zone output-drop" onDragOver={(event) => event.preventDefault()} onDrop={drop}>
        <Icon name="upload" />{' '}
        {busy ? (
          <span role="status">Reading the run…</span>
        ) : (
          <>
            Drop its <b>output</b> folder here, or{' '}
            <button type="button" class="quiet" onClick={() => input.current!.click()}>
              choose it
            </button>
          </>
        )}
        <input ref={input} type="file" hidden {...{ webkitdirectory: true }} onChange={chosen} />
      </div>
      <ErrorNote error={error} />
      {pending && (
        <PreviewDialog
          comparison={pending.comparison}
          onAdd={() => add(pending)}
          onClose={() => setPending(undefined)}
        />
      )}
    </>
  );
}
