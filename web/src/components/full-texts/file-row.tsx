import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { MoreMenu } from '../../ui/more-menu';
import { readClues } from './compare';
import { DoubtNote } from './doubt-note';
import { FileActions } from './file-actions';
import { readFile, sizeText } from './transfer';

type Props = { study: string; file: Schemas['FileView']; isLastReport: boolean };

export function FileRow({ study, file, isLastReport }: Props) {
  const { api } = useProject();
  return (
    <li class="row tight">
      <div class="grow">
        <p>{file.name}</p>
        <small>
          {file.kind === 'report' ? 'Full text' : 'Supplement'} · {sizeText(file.sizeBytes)}
          {file.check === 'confirmed' && ' · Confirmed'}
        </small>
      </div>
      <MoreMenu of={file.name}>
        <FileActions file={file} isLastReport={isLastReport} />
      </MoreMenu>
      <DoubtNote study={study} file={file} read={(signal) => readFile(api, file, signal).then(readClues)} />
    </li>
  );
}
