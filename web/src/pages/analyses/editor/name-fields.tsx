import { useEffect, useRef } from 'preact/hooks';
import { problemOf } from '../../../api/project-api';
import { isUpgradePending } from '../../../api/upgrade';
import { Field } from '../../../ui/controls';
import { SETTINGS } from '../definition';

type Props = {
  name: string;
  number: string;
  /** Of the last Save. */
  error: unknown;
  onName: (name: string) => void;
  onNumber: (number: string) => void;
};

export function NameFields({ name, number, error, onName, onNumber }: Props) {
  const numberField = useRef<HTMLInputElement>(null);
  const isRefused = problemOf(error, 'ValidationFailed')?.errors?.some(({ pointer }) => pointer === '/number');
  // The reason is shown beside Save, by which time the field may have scrolled away.
  useEffect(() => {
    if (isRefused) numberField.current?.focus();
  }, [isRefused]);
  return (
    <>
      <Field label={SETTINGS.name}>
        <input required value={name} onInput={(event) => onName(event.currentTarget.value)} />
      </Field>
      <div class="analysis-fields">
        <Field label="Number in the paper">
          <input
            ref={numberField}
            aria-invalid={isRefused}
            autocomplete="off"
            placeholder="Automatic, or such as 1.2"
            disabled={isUpgradePending()}
            value={number}
            onInput={(event) => onNumber(event.currentTarget.value)}
          />
        </Field>
      </div>
    </>
  );
}
