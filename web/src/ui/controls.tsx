// Buttons, fields and forms that show their own progress and failure.
import type { ComponentChildren } from 'preact';
import { fileCaveats, type FileCaveats } from '../api/project-api';
import { withheldText } from '../rules/blinding';
import { undrawnText } from '../rules/undrawn';
import { askToConfirm } from './dialog';
import { ControlNotes } from './dropdown';
import { useAction, type Action } from './hooks';
import { ErrorNote, Note, type Tone } from './layout';
import { markSaved } from './unsaved';
import { useState } from 'preact/hooks';

type Children = { children?: ComponentChildren };
export type ButtonProps = Children & {
  onClick: () => unknown;
  kind?: 'primary' | 'danger' | 'quiet' | Tone;
  disabled?: boolean;
  confirm?: string;
  /** Paragraphs below the question of `confirm`. */
  consequences?: string[];
  action?: Action;
};

/** With a shared `action`, its owner shows the failure. */
export function Button({ onClick, kind, disabled, confirm, consequences, action, children }: ButtonProps) {
  const own = useAction(),
    { busy, run } = action ?? own;
  return (
    <>
      <button
        type="button"
        class={kind}
        disabled={disabled}
        aria-disabled={busy || undefined}
        onClick={async () => (!confirm || (await askToConfirm(confirm, children, consequences))) && run(onClick)}
      >
        {children}
      </button>
      {Boolean(own.error) && (
        <ControlNotes>
          <ErrorNote error={own.error} />
        </ControlNotes>
      )}
    </>
  );
}

export function Field({ label, hint, children }: Children & { label: string; hint?: string }) {
  return (
    <label class="field">
      <strong>{label}</strong>
      {hint && <small>{hint}</small>}
      {children}
    </label>
  );
}

type ChoiceProps = Children & {
  type?: 'radio' | 'checkbox';
  name?: string;
  value?: string;
  checked: boolean;
  disabled?: boolean;
  onChange: () => void;
};

export function Choice({ type = 'checkbox', children, ...input }: ChoiceProps) {
  return (
    <label class="choice">
      <input type={type} {...input} />
      <span>{children}</span>
    </label>
  );
}

type RadioListProps = Children & {
  legend: string;
  name: string;
  /** Each is a value and its text. */
  choices: [string, string][];
  chosen: string;
  onChange: (value: string) => void;
};

/** The children follow the choices. */
export function RadioList({ legend, name, choices, chosen, onChange, children }: RadioListProps) {
  return (
    <fieldset class="stack tight">
      <legend>{legend}</legend>
      {choices.map(([value, text]) => (
        <Choice
          key={value}
          type="radio"
          name={name}
          value={value}
          checked={value === chosen}
          onChange={() => onChange(value)}
        >
          {text}
        </Choice>
      ))}
      {children}
    </fieldset>
  );
}

export const textOf = (data: FormData, name: string): string => String(data.get(name) ?? '').trim();

type FormProps = Children & {
  submit: string;
  onSubmit: (data: FormData) => unknown;
  onInput?: () => void;
  inline?: boolean;
  danger?: boolean;
  /** The owner stores the input as it is typed, so leaving needs no question. */
  keepsInput?: boolean;
  /** In a dialog that may be taller than the window, the button and its failure stay in view. */
  pinsSubmit?: boolean;
};

export function Form({ submit, onSubmit, onInput, inline, danger, keepsInput, pinsSubmit, children }: FormProps) {
  const { busy, error, run } = useAction();
  return (
    <form
      data-unguarded={keepsInput || undefined}
      onInput={onInput}
      onSubmit={(event) => {
        event.preventDefault();
        const form = event.currentTarget;
        const data = new FormData(form);
        void run(async () => {
          await onSubmit(data);
          markSaved(form);
        });
      }}
    >
      <fieldset class={inline ? 'row inline' : 'stack'} disabled={busy}>
        {children}
        <div class={pinsSubmit ? 'pinned' : undefined}>
          {pinsSubmit && <ErrorNote error={error} />}
          <button class={danger ? 'danger' : 'primary'} aria-disabled={busy || undefined}>
            {submit}
          </button>
        </div>
        {!pinsSubmit && <ErrorNote error={error} />}
      </fieldset>
    </form>
  );
}

type DownloadProps = Children & Pick<ButtonProps, 'kind'> & { name: string; load: () => Promise<Blob> };

export function Download({ name, load, kind, children }: DownloadProps) {
  const [{ isUnsealed, withheld, undrawn }, setCaveats] = useState<FileCaveats>({});
  async function save() {
    const file = await load();
    const caveats = fileCaveats.get(file) ?? {};
    setCaveats(caveats);
    // A figure of several pages comes as an archive.
    const typed = file.type === 'application/zip' ? name.replace(/\.\w+$/, '.zip') : name;
    // A CSV file has no place to say so itself.
    const download = caveats.withheld || caveats.undrawn ? typed.replace(/(\.\w+)?$/, ' (incomplete)$1') : typed;
    const href = URL.createObjectURL(file);
    Object.assign(document.createElement('a'), { href, download }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60_000);
  }
  return (
    <>
      <Button kind={kind} onClick={save}>
        {children}
      </Button>
      {(withheld || undrawn || isUnsealed) && (
        <ControlNotes>
          {withheld && <Note tone="warn">{withheldText(withheld)}</Note>}
          {undrawn && <Note tone="warn">{undrawnText(undrawn)}</Note>}
          {isUnsealed && (
            <Note tone="warn">
              The server could not wait for work that was being saved, so numbers in this download may disagree.
              Download it again before you submit your paper.
            </Note>
          )}
        </ControlNotes>
      )}
    </>
  );
}
