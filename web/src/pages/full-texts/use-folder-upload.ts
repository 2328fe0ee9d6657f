import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { problemOf } from '../../api/project-api';
import { useProject } from '../../api/context';
import { useAction, useRedraw } from '../../ui/hooks';
import type { FolderFile } from '../../components/import/folder';
import { matchFolder, type Progress, type Row } from './matching';
import { attachFile } from '../../components/full-texts/transfer';
import { tracked } from '../../api/commands';

/** The next file may well succeed after these, unlike after a lost connection. */
const concernsOneFile = (error: unknown) =>
  error instanceof RangeError ||
  (['ValidationFailed', 'SizeLimitExceeded', 'BodyTooLarge', 'NotFound'] as const).some((outcome) =>
    problemOf(error, outcome),
  );

/** Matching a folder and then uploading it. */
export function useFolderUpload() {
  const { api } = useProject();
  const [rows, setRows] = useState<Row[]>([]);
  const [progress, onProgress] = useState<Progress>();
  const { busy, error, run } = useAction();
  const redraw = useRedraw();
  const running = useRef<AbortController | undefined>(undefined);
  const stop = () => running.current?.abort();
  useLayoutEffect(() => stop, []);
  const ready = rows.filter((row) => row.study && !row.doubt && !row.isAttached);

  const start = (work: (signal: AbortSignal) => Promise<void>) =>
    run(async () => {
      const { signal } = (running.current = new AbortController());
      await work(signal)
        .finally(() => onProgress(undefined))
        .catch((thrown: unknown) => {
          if (!signal.aborted) throw thrown;
        });
    });

  const match = (files: FolderFile[] | Promise<FolderFile[]>) =>
    start(async (signal) => {
      setRows([]);
      const found = await files;
      if (found.length === 0) throw new Error('There are no files in this folder.');
      setRows(await matchFolder(found, { api, signal, onProgress }));
    });

  async function send(signal: AbortSignal) {
    for (const [done, row] of ready.entries()) {
      signal.throwIfAborted();
      onProgress({ label: 'Uploading', done, total: ready.length });
      try {
        await attachFile(api, row.study!.id, row.file, row.kind);
        Object.assign(row, { isAttached: true, error: undefined });
      } catch (thrown) {
        row.error = thrown;
        if (!concernsOneFile(thrown)) throw thrown;
      }
    }
  }

  function change(row: Row, changes: Partial<Row>) {
    Object.assign(row, changes);
    redraw();
  }

  const upload = () => start((signal) => tracked('Upload the full texts', () => send(signal)));
  return { rows, ready, progress, busy, error, match, change, upload, stop };
}
