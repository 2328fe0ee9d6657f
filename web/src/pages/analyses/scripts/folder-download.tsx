import type { ComponentChildren } from 'preact';
import { useProject } from '../../../api/context';
import { preferenceStore } from '../../../api/storage';
import { savedName } from '../../../components/exports/downloads';
import { Download } from '../../../ui/controls';
import type { Synthesis } from '../syntheses/kind';
import { folderOf } from './transfer';

/** Under it, this browser keeps the time of the data that it last downloaded, which a typed result is of. */
export const downloadKey = (synthesis: string) => `script-folder/${synthesis}`;

type Props = { synthesis: Synthesis; kind?: 'primary'; children: ComponentChildren };

export function FolderDownload({ synthesis: { id, definition }, kind, children }: Props) {
  const { api } = useProject();
  async function load() {
    // The page may have been open for hours.
    const { asOf } = (await api.get('/syntheses/{synthesis}/result', { synthesis: id })).script!;
    const folder = await folderOf(api, id, asOf);
    preferenceStore.set(downloadKey(id), asOf);
    return folder;
  }
  return (
    <Download kind={kind} name={savedName([definition.name], 'zip')} load={load}>
      {children}
    </Download>
  );
}
