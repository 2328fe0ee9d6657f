import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { Download } from '../../ui/controls';
import { readFile } from './transfer';

export function DownloadFile({ file }: { file: Schemas['FileView'] }) {
  const { api } = useProject();
  return (
    <Download name={file.name} load={async () => new Blob([await readFile(api, file)], { type: file.mediaType })}>
      Download
    </Download>
  );
}
