import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';
import { MoreMenu } from '../../ui/more-menu';
import { readClues } from './compare';
import { deleteFile } from './deletion';
import { DoubtNote } from './doubt-note';
import { DownloadFile } from './download-file';
import { readFile, sizeText, useCanAttach } from './transfer';

type Props = { study: string; file: Schemas['FileView']; isLastReport: boolean };

export function FileRow({ study, file, isLastReport }: Props) {
  const { api } = useProject();
  const canAttach = useCanAttach();
  const mayFlag = file.kind === 'report' && file.check !== 'flagged';
  const flag = () => api.post('/files/{file}/check', { file: file.id }, { check: 'flagged', baseCheck: file.check });
  return (
    <li class="row tight">
      <div class="grow">
        <p>{file.name}</p>
        <small>
          {file.kind === 'report' ? 'Full text' : 'Supplement'} · {sizeText(file.sizeBytes)}
          {file.check === 'confirmed' && ' · Confirmed'}
        </small>
      </div>
      <DownloadFile file={file} />
      {canAttach && (mayFlag || file.canDelete) && (
        <MoreMenu of={file.name}>
          {mayFlag && <Button onClick={flag}>Flag as another paper</Button>}
          {file.canDelete && <Button onClick={() => deleteFile(api, file, isLastReport)}>Delete</Button>}
        </MoreMenu>
      )}
      <DoubtNote study={study} file={file} read={(signal) => readFile(api, file, signal).then(readClues)} />
    </li>
  );
}
