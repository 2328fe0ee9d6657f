import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { Field } from '../../ui/controls';

type Props = {
  /** Each `select` is named `GROUP:KEY`. */
  group: string;
  keys: string[];
  /** The label of the field in which the user adds a key. */
  another: string;
  /** The options for a key. */
  children: (key: string) => ComponentChildren;
};

/** Gives a meaning to each of a file's columns, names or values. */
export function Mapping({ group, keys, another, children }: Props) {
  const [added, setAdded] = useState<string[]>([]);
  const [typed, setTyped] = useState('');
  function add(event: Event) {
    event.preventDefault();
    if (typed.trim()) setAdded([...added, typed.trim()]);
    setTyped('');
  }
  return (
    <>
      <div class="mapping">
        {[...new Set([...keys, ...added])].map((key) => (
          <Field key={key} label={key}>
            <select name={`${group}:${key}`}>{children(key)}</select>
          </Field>
        ))}
      </div>
      <div class="row inline">
        <Field label={another}>
          <input
            value={typed}
            onInput={(event) => setTyped(event.currentTarget.value)}
            onKeyDown={(event) => event.key === 'Enter' && add(event)}
          />
        </Field>
        <button type="button" onClick={add}>
          Add
        </button>
      </div>
    </>
  );
}
