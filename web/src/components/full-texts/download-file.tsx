import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { useProject } from '../../api/context';
import { Download } from '../../ui/controls';
import { readFile } from './transfer';

type Props = { file: Schemas['FileView']; children?: ComponentChildren };

export function DownloadFile({ file, children = 'Download' }: Props) {
  const { api } = useProject();
  return (
    <Download name={file.name} load={async () => new Blob([await readFile(api, file)], { type: file.mediaType })}>
      {children}
    </Download>
  );
}
