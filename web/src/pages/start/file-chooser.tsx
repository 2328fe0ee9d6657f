import { useRef } from 'preact/hooks';
import { useWindowEvent } from '../../ui/hooks';

type Props = { chosen?: string; disabled: boolean; onFile: (file: File) => void };

/** A file may be dropped anywhere on the page, where the browser would otherwise open it. */
export function FileChooser({ chosen, disabled, onFile }: Props) {
  const input = useRef<HTMLInputElement>(null);
  function take(files?: FileList | null) {
    if (files?.[0] && !disabled) onFile(files[0]);
  }
  useWindowEvent('dragover', (event) => event.preventDefault());
  useWindowEvent('drop', (event) => {
    if (!event.dataTransfer?.files.length) return;
    event.preventDefault();
    take(event.dataTransfer.files);
  });
  // Choosing the same file again, after it was corrected, must count as a change.
  const choose = () => Object.assign(input.current!, { value: '' }).click();
  return (
    <div class={chosen ? 'row' : 'row centered drop-zone'}>
      {chosen ? <strong class="grow">{chosen}</strong> : <span>Drop a file here, or</span>}
      <button type="button" class={chosen ? undefined : 'primary'} disabled={disabled} onClick={choose}>
        {chosen ? 'Choose another file' : 'Choose a file'}
      </button>
      <input ref={input} type="file" hidden onChange={({ currentTarget }) => take(currentTarget.files)} />
    </div>
  );
}
