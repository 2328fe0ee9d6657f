import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { useRef } from 'preact/hooks';
import { useProject } from '../../api/context';
import type { ProjectApi } from '../../api/project-api';
import { askToConfirm } from '../../ui/dialog';
import { ControlNotes } from '../../ui/dropdown';
import { useAction } from '../../ui/hooks';
import { ErrorNote } from '../../ui/layout';
import { doubtText, findDoubt, readClues } from './compare';
import { attachFile } from './transfer';
import { tracked } from '../../api/commands';

type Props = {
  study: string;
  kind: Schemas['FileKind'];
  onAttached?: (sha256: string) => unknown;
  children: ComponentChildren;
};

/** A file that cannot be compared is attached. The viewer then says what is wrong with it. */
async function isWanted(api: ProjectApi, study: string, file: File): Promise<boolean> {
  // Other files need no pdf.js, which is large.
  if (!(await file.slice(0, 1024).text()).includes('%PDF-')) return true;
  const compare = async () =>
    findDoubt(
      api,
      await api.get('/studies/{study}', { study }),
      await readClues(new Uint8Array(await file.arrayBuffer())),
    );
  const doubt = await compare().catch(() => undefined);
  return !doubt || askToConfirm(`${file.name} may be another paper`, 'Attach it anyway', [doubtText(doubt)]);
}

/** Asks for a file and uploads it. A report is first compared with its study. */
export function AttachButton({ study, kind, onAttached, children }: Props) {
  const { api } = useProject();
  const input = useRef<HTMLInputElement>(null);
  const { busy, error, run } = useAction();
  function attach() {
    const file = input.current!.files?.[0];
    // Choosing the same file again must count as a change.
    input.current!.value = '';
    if (!file) return;
    void run(async () => {
      if (kind === 'report' && !(await isWanted(api, study, file))) return;
      const sha256 = await tracked(`Attach ${file.name}`, () => attachFile(api, study, file, kind));
      await onAttached?.(sha256);
    });
  }
  return (
    <>
      <input ref={input} type="file" hidden accept={kind === 'report' ? '.pdf' : undefined} onChange={attach} />
      <button type="button" aria-disabled={busy || undefined} onClick={() => busy || input.current!.click()}>
        {busy ? 'Uploading…' : children}
      </button>
      {Boolean(error) && (
        <ControlNotes>
          <ErrorNote error={error} />
        </ControlNotes>
      )}
    </>
  );
}
