// The control for each kind of question. Invalid input is passed on as typed, so the draft keeps it and Save explains it.
import { useId } from 'preact/hooks';
import { Choice } from '../../ui/controls';
import { toggled } from '../../rules/format';
import { isJudgementRow, Judgements } from './appraisal/judgements';
import { NumberInput, type NumberBox } from './number-input';
import { NOT_REPORTED, numericValue } from './table/cells';
import type { Option, Question, Value } from '../../rules/tree';

type Props = {
  question: Question;
  options: Option[];
  value?: Value;
  /** An overall judgement that counts only once it is chosen. */
  proposed?: Option;
  invalid: boolean;
  /** In or above a table. */
  compact?: boolean;
  canBeUnreported?: boolean;
  placeholder?: string;
  /** For a number outside a table. */
  box?: NumberBox;
  onChange: (value: Value | undefined) => void;
};

export const YES_NO = [
  { id: true, label: 'Yes' },
  { id: false, label: 'No' },
];

function Typed({ question, value, invalid, placeholder, onChange }: Props) {
  const shared = {
    'aria-label': question.label,
    'aria-invalid': invalid,
    placeholder,
    value: String(value ?? ''),
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) => onChange(currentTarget.value || undefined),
  };
  return question.kind === 'date' ? <input class="short" type="date" {...shared} /> : <textarea rows={1} {...shared} />;
}

function Numeric({ question, value, invalid, canBeUnreported, box, onChange }: Props) {
  const { label, kind, min, max } = question;
  return (
    <NumberInput
      {...{ label, min, max, invalid, box }}
      isExempt={canBeUnreported && value === NOT_REPORTED}
      kind={kind === 'integer' ? kind : 'decimal'}
      value={String(value ?? '')}
      onChange={(text) => onChange(numericValue(question, text))}
    />
  );
}

function Dropdown({ question, options, value, invalid, onChange }: Props) {
  const all: { id: Value; label: string }[] = question.kind === 'boolean' ? YES_NO : options;
  return (
    <select
      aria-label={question.label}
      aria-invalid={invalid}
      value={String(value ?? '')}
      onChange={(event) => onChange(all.find(({ id }) => String(id) === event.currentTarget.value)?.id)}
    >
      <option value="" />
      {all.map(({ id, label }) => (
        <option value={String(id)}>{label}</option>
      ))}
    </select>
  );
}

function Tick({ question, value, onChange }: Props) {
  return (
    <input type="checkbox" aria-label={question.label} checked={value === true} onChange={() => onChange(!value)} />
  );
}

function One({ question, options, value, onChange }: Props) {
  const name = useId();
  return (
    <div class="row tight">
      {(question.kind === 'boolean' ? YES_NO : options).map(({ id, label }) => (
        <Choice type="radio" name={name} checked={value === id} onChange={() => onChange(id)}>
          {label}
        </Choice>
      ))}
      {value !== undefined && (
        <button type="button" class="quiet" onClick={() => onChange(undefined)}>
          Clear
        </button>
      )}
    </div>
  );
}

/** A chosen option that no longer exists stays visible, so it can be unchecked. */
export function Checkboxes({
  options,
  chosen,
  onToggle,
}: {
  options: Option[];
  chosen: string[];
  onToggle: (id: string) => void;
}) {
  const all = [
    ...options,
    ...chosen
      .filter((id) => !options.some((option) => option.id === id))
      .map((id) => ({ id, label: 'Removed option' })),
  ];
  if (all.length === 0) return <small>There is nothing to choose from yet.</small>;
  return (
    <div class="row tight">
      {all.map(({ id, label }) => (
        <Choice key={id} checked={chosen.includes(id)} onChange={() => onToggle(id)}>
          {label}
        </Choice>
      ))}
    </div>
  );
}

export function Input(props: Props) {
  const chosen = [props.value ?? []].flat().filter((item) => typeof item === 'string');
  const setList = (list: string[]) => props.onChange(list.length > 0 ? list : undefined);
  switch (props.question.kind) {
    case 'boolean':
    case 'choice':
      if (props.compact && props.question.measures === 'control' && typeof props.value === 'boolean')
        return <Tick {...props} />;
      if (!props.compact && isJudgementRow(props.question, props.options)) return <Judgements {...props} />;
      return props.compact ? <Dropdown {...props} /> : <One {...props} />;
    case 'integer':
    case 'decimal':
      return <Numeric {...props} />;
    case 'multichoice':
    case 'reference': {
      if (props.question.measures === 'sham' && chosen.length <= 1)
        return <Dropdown {...props} value={chosen[0]} onChange={(id) => setList(id ? [String(id)] : [])} />;
      const list = (
        <Checkboxes options={props.options} chosen={chosen} onToggle={(id) => setList(toggled(chosen, id))} />
      );
      if (!props.compact) return list;
      const labels = chosen.map((id) => props.options.find((option) => option.id === id)?.label ?? 'Removed option');
      return (
        <details>
          <summary>{labels.join(', ') || 'Choose'}</summary>
          {list}
        </details>
      );
    }
    default:
      return <Typed {...props} />;
  }
}
