import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { useRef } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useAction } from '../../ui/hooks';
import { ErrorNote } from '../../ui/layout';
import { attachFile } from './transfer';
import { tracked } from '../../api/commands';

type Props = {
  study: string;
  kind: Schemas['FileKind'];
  onAttached?: (sha256: string) => unknown;
  children: ComponentChildren;
};

/** Asks for a file and uploads it. */
export function AttachButton({ study, kind, onAttached, children }: Props) {
  const { api } = useProject();
  const input = useRef<HTMLInputElement>(null);
  const { busy, error, run } = useAction();
  function attach() {
    const file = input.current!.files?.[0];
    // Choosing the same file again must count as a change.
    input.current!.value = '';
    if (file) void run(() => tracked(`Attach ${file.name}`, () => attachFile(api, study, file, kind)).then(onAttached));
  }
  return (
    <>
      <input ref={input} type="file" hidden accept={kind === 'report' ? '.pdf' : undefined} onChange={attach} />
      <button type="button" aria-disabled={busy || undefined} onClick={() => busy || input.current!.click()}>
        {busy ? 'Uploading…' : children}
      </button>
      <ErrorNote error={error} />
    </>
  );
}
