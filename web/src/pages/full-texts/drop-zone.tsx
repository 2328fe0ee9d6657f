import { useRef } from 'preact/hooks';
import { chosenFiles, droppedFiles, type FolderFile } from '../../components/import/folder';

type Props = { disabled: boolean; onFiles: (files: FolderFile[] | Promise<FolderFile[]>) => void };

export function DropZone({ disabled, onFiles }: Props) {
  const input = useRef<HTMLInputElement>(null);
  function choose(isFolder: boolean) {
    // Choosing the same folder again must count as a change.
    Object.assign(input.current!, { value: '', webkitdirectory: isFolder }).click();
  }
  function drop(event: DragEvent) {
    event.preventDefault();
    if (!disabled) onFiles(droppedFiles(event.dataTransfer!));
  }
  return (
    <div class="row centered drop-zone" onDragOver={(event) => event.preventDefault()} onDrop={drop}>
      <span>Drop a folder of PDFs here, or</span>
      <button type="button" disabled={disabled} onClick={() => choose(true)}>
        Choose a folder
      </button>
      <button type="button" disabled={disabled} onClick={() => choose(false)}>
        Choose files
      </button>
      <input ref={input} type="file" multiple hidden onChange={() => onFiles(chosenFiles(input.current!.files!))} />
    </div>
  );
}
