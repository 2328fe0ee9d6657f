// Chooses an outcome, arm or time point of the form, or names a new one.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

type Props = {
  label: string;
  /** What the list shows while there is no name. */
  none: string;
  value: string;
  known: string[];
  /** Names that the form would get. */
  fresh: string[];
  isMissing: boolean;
  onChange: (name: string) => void;
};

/** No name has a line break. */
const TYPE = '\n';

export function NamePicker({ label, none, value, known, fresh, isMissing, onChange }: Props) {
  const [isTyping, setTyping] = useState(false);
  const input = useRef<HTMLInputElement>(null);
  const select = useRef<HTMLSelectElement>(null);
  const returnsFocus = useRef(false);
  useLayoutEffect(() => {
    input.current?.focus();
    input.current?.select();
    if (returnsFocus.current) select.current?.focus();
    returnsFocus.current = false;
  }, [isTyping]);

  function leaveByKey(event: KeyboardEvent & { currentTarget: HTMLInputElement }) {
    if (event.isComposing || (event.key !== 'Enter' && event.key !== 'Escape')) return;
    // Escape would close the dialog.
    event.preventDefault();
    if (event.key === 'Escape') event.currentTarget.value = value;
    returnsFocus.current = true;
    event.currentTarget.blur();
  }

  function commit(typed: string) {
    setTyping(false);
    if (typed && typed !== value) onChange(typed);
  }

  if (isTyping)
    return (
      <input
        ref={input}
        aria-label={label}
        defaultValue={value}
        onKeyDown={leaveByKey}
        onBlur={({ currentTarget }) => commit(currentTarget.value.trim())}
      />
    );
  const group = (title: string, names: string[]) =>
    names[0] && (
      <optgroup label={title}>
        {names.map((name) => (
          <option key={name} value={name}>
            {name}
          </option>
        ))}
      </optgroup>
    );
  return (
    <select
      ref={select}
      aria-label={label}
      aria-invalid={isMissing}
      title={value}
      value={value}
      onChange={({ currentTarget }) => (currentTarget.value === TYPE ? setTyping(true) : onChange(currentTarget.value))}
    >
      <option value="">{none}</option>
      {group('In the form', known)}
      {group(
        'New',
        [...new Set([value, ...fresh])].filter((name) => name && !known.includes(name)),
      )}
      <option value={TYPE}>Type a name…</option>
    </select>
  );
}
