import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';
import { deleteFile } from './deletion';
import { DownloadFile } from './download-file';
import { useCanAttach } from './transfer';

type Props = { file: Schemas['FileView']; isLastReport: boolean };

/** A file's items in a ⋯ menu. */
export function FileActions({ file, isLastReport }: Props) {
  const { api } = useProject();
  const canAttach = useCanAttach();
  const mayFlag = canAttach && file.kind === 'report' && file.check !== 'flagged';
  const flag = () => api.post('/files/{file}/check', { file: file.id }, { check: 'flagged', baseCheck: file.check });
  return (
    <>
      <DownloadFile file={file}>Download {file.name}</DownloadFile>
      {mayFlag && <Button onClick={flag}>Flag {file.name} as another paper</Button>}
      {canAttach && file.canDelete && (
        <Button onClick={() => deleteFile(api, file, isLastReport)}>Delete {file.name}</Button>
      )}
    </>
  );
}
