import { useLayoutEffect, useRef } from 'preact/hooks';

type Props = {
  label: string;
  value: string;
  placeholder?: string;
  list?: string;
  isNumber?: boolean;
  onCommit: (text: string) => void;
};

/** Reports its text at Enter or when it is left, so that the file is not read again at every key. */
export function TextInput({ label, value, placeholder, list, isNumber, onCommit }: Props) {
  const input = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    input.current!.value = value;
  }, [value]);
  function commit() {
    const text = input.current?.value.trim() ?? value;
    if (isNumber && !/^([1-9]\d{0,6})?$/.test(text)) input.current!.value = value;
    else if (text !== value) onCommit(text);
  }
  function commitAtEnter(event: KeyboardEvent) {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    commit();
  }
  return (
    <input
      ref={input}
      data-unguarded
      class={isNumber ? 'row-number' : undefined}
      inputMode={isNumber ? 'numeric' : undefined}
      aria-label={label}
      placeholder={placeholder}
      list={list}
      onBlur={commit}
      onKeyDown={commitAtEnter}
    />
  );
}
