// An ordered list of labels that keep their ids: the options of a question, or exclusion reasons.
import { useId, useLayoutEffect, useRef } from 'preact/hooks';

type Item = { id: string; label: string };

type Props = {
  title: string;
  hint: string;
  /** One item, capitalised. */
  noun: string;
  items: Item[];
  newId: () => string;
  onChange: (items: Item[]) => void;
};

export function LabelList({ title, hint, noun, items, newId, onChange }: Props) {
  const list = useId();
  const focusNext = useRef('');
  useLayoutEffect(() => {
    if (focusNext.current) document.getElementById(list + focusNext.current)?.focus();
    focusNext.current = '';
  });

  function insert(index: number, labels: string[]) {
    const added = labels.map((label) => ({ id: newId(), label }));
    focusNext.current = added.at(-1)!.id;
    onChange([...items.slice(0, index), ...added, ...items.slice(index)]);
  }

  function move(index: number, step: number, focus: string) {
    const moved = [...items];
    if (!moved[index + step]) return;
    moved.splice(index + step, 0, ...moved.splice(index, 1));
    focusNext.current = focus;
    onChange(moved);
  }

  function remove(index: number) {
    focusNext.current = (items[index + 1] ?? items[index - 1])?.id ?? '/add';
    onChange(items.filter((_, other) => other !== index));
  }

  function paste(event: ClipboardEvent, index: number) {
    const lines = (event.clipboardData?.getData('text') ?? '').split(/\r?\n/).filter((line) => line.trim());
    if (lines.length < 2) return;
    event.preventDefault();
    insert(items[index]!.label ? index + 1 : index, lines);
  }

  return (
    <fieldset class="stack tight">
      <legend>
        {title} <small>{hint}</small>
      </legend>
      {items.map((item, index) => {
        const name = `${noun.toLowerCase()} ${index + 1}`;
        return (
          <div key={item.id} class="label-row">
            <input
              id={list + item.id}
              aria-label={`${noun} ${index + 1}`}
              value={item.label}
              onInput={({ currentTarget: { value: label } }) =>
                onChange(items.map((other) => (other === item ? { ...item, label } : other)))
              }
              onPaste={(event) => paste(event, index)}
              onKeyDown={(event) => {
                if (event.key !== 'Enter' || event.isComposing) return;
                event.preventDefault();
                insert(index + 1, ['']);
              }}
            />
            {(['up', 'down'] as const).map((direction) => (
              <button
                id={`${list}${item.id}/${direction}`}
                type="button"
                class="quiet"
                aria-label={`Move ${name} ${direction}`}
                onClick={() => move(index, direction === 'up' ? -1 : 1, `${item.id}/${direction}`)}
              >
                {direction === 'up' ? '↑' : '↓'}
              </button>
            ))}
            <button type="button" class="quiet" aria-label={`Remove ${name}`} onClick={() => remove(index)}>
              ×
            </button>
          </div>
        );
      })}
      <div>
        <button id={`${list}/add`} type="button" onClick={() => insert(items.length, [''])}>
          Add an {noun.toLowerCase()}
        </button>
      </div>
    </fieldset>
  );
}
