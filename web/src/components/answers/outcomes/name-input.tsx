// The name of an outcome or a time point. It applies on Enter or on leaving, so half a name never merges two tables.
import { useRef, useState } from 'preact/hooks';
import { folded } from './outcome';

type Props = {
  label: string;
  placeholder?: string;
  value?: string;
  /** The names in use, which may include `value`. */
  taken: string[];
  tabIndex?: number;
  onCommit: (name: string) => void;
};

export function NameInput({ label, placeholder = label, value = '', taken, tabIndex, onCommit }: Props) {
  const [typed, setTyped] = useState<string>();
  const isPending = useRef(false);
  const name = typed?.trim() ?? value;
  const isTaken = folded(name) !== folded(value) && taken.some((other) => folded(other) === folded(name));

  function commit() {
    if (!isPending.current || isTaken) return;
    isPending.current = false;
    setTyped(undefined);
    if (name !== value) onCommit(name);
  }

  return (
    <div class="name-input">
      <input
        aria-label={label}
        aria-invalid={isTaken}
        placeholder={placeholder}
        title={value || undefined}
        tabIndex={tabIndex}
        value={typed ?? value}
        onInput={(event) => {
          isPending.current = true;
          setTyped(event.currentTarget.value);
        }}
        onKeyDown={({ key, isComposing }) => key === 'Enter' && !isComposing && commit()}
        onBlur={commit}
      />
      {isTaken && <p class="error">This name is already in use.</p>}
    </div>
  );
}
