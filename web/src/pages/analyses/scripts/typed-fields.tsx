import { Button, Field } from '../../../ui/controls';
import type { TypedValue } from './typed-values';

type Props = { number: number; value: TypedValue; onChange: (value: TypedValue) => void; onRemove: () => void };

const DECIMAL = { pattern: '-?\\d+(\\.\\d+)?', title: 'A number, with a point before any decimals', maxLength: 30 };
const COUNT = { pattern: '\\d+', title: 'A whole number', maxLength: 10 };

export function TypedFields({ number, value, onChange, onRemove }: Props) {
  const hasInterval = Boolean(value['conf.low'] || value['conf.high']);
  const field = (label: string, column: keyof TypedValue, attributes: object) => (
    <Field label={label}>
      <input
        {...attributes}
        value={value[column]}
        onInput={({ currentTarget: { value: text } }) =>
          onChange({ ...value, [column]: 'pattern' in attributes ? text.replace('−', '-') : text })
        }
      />
    </Field>
  );
  return (
    <div class="typed-value" role="group" aria-label={`Value ${number}`}>
      {field('What it is', 'term', { required: true, maxLength: 100 })}
      {field('Measure', 'measure', { maxLength: 50, placeholder: 'Such as OR' })}
      {field('Estimate', 'estimate', { ...DECIMAL, required: true })}
      {field('Lower limit', 'conf.low', { ...DECIMAL, required: hasInterval })}
      {field('Upper limit', 'conf.high', { ...DECIMAL, required: hasInterval })}
      {field('Interval', 'interval', { maxLength: 30, title: 'Such as 95% CI or 95% CrI' })}
      {field('Studies', 'studies', COUNT)}
      {field('Number studied', 'participants', COUNT)}
      <Button kind="quiet" onClick={onRemove}>
        Remove
      </Button>
    </div>
  );
}
