// The control for each kind of question. Invalid input is passed on as typed, so the draft keeps it and Save explains it.
import type { Schemas } from '@evidenced/client';
import { useId, useState } from 'preact/hooks';
import { Choice } from '../ui/controls';
import { toggled } from '../ui/format';
import type { Option, Question, Value } from './tree';

type Props = {
  question: Question;
  options: Option[];
  value?: Value;
  invalid: boolean;
  onChange: (value: Value | undefined) => void;
};
type Point = Schemas['AnswerPoint'];

const YES_NO = [
  { id: true, label: 'Yes' },
  { id: false, label: 'No' },
];
const POINT_FIELDS = [
  ['time', 'Time'],
  ['average', 'Average'],
  ['error', 'Error'],
] as const;

function parse({ kind }: Question, typed: string): Value | undefined {
  const text = kind === 'text' ? typed : typed.trim();
  return kind === 'integer' && /^-?\d+$/.test(text) && Number.isSafeInteger(Number(text))
    ? Number(text)
    : text || undefined;
}

function Typed({ question, value, invalid, onChange }: Props) {
  const [typed, setTyped] = useState('');
  const shared = {
    'aria-label': question.label,
    'aria-invalid': invalid,
    value: parse(question, typed) === value ? typed : String(value ?? ''),
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) => {
      setTyped(currentTarget.value);
      onChange(parse(question, currentTarget.value));
    },
  };
  if (question.kind === 'text') return <textarea rows={1} {...shared} />;
  if (question.kind === 'date') return <input class="short" type="date" {...shared} />;
  // Some phones' numeric keypads have no minus sign, or only a decimal comma.
  return (
    <input
      class="short"
      inputMode={question.kind === 'integer' && Number(question.min) >= 0 ? 'numeric' : 'text'}
      {...shared}
    />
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

function Series({ points, onChange }: { points: Point[]; onChange: (points: Point[]) => void }) {
  const replace = (index: number, { error, ...point }: Point) =>
    onChange(points.map((old, i) => (i === index ? { ...point, ...(error && { error }) } : old)));
  return (
    <>
      {points.map((point, index) => (
        <div class="point">
          {POINT_FIELDS.map(([field, label]) => (
            <label>
              <small>{label}</small>
              <input
                value={point[field] ?? ''}
                maxLength={40}
                onInput={(event) => replace(index, { ...point, [field]: event.currentTarget.value.trim() })}
              />
            </label>
          ))}
          <button
            type="button"
            class="quiet"
            aria-label={`Remove time point ${index + 1}`}
            onClick={() => onChange(toggled(points, point))}
          >
            ×
          </button>
        </div>
      ))}
      <div>
        <button type="button" onClick={() => onChange([...points, { time: '', average: '' }])}>
          Add a time point
        </button>
      </div>
    </>
  );
}

export function Input(props: Props) {
  const items = [props.value ?? []].flat(),
    chosen = items.filter((item) => typeof item === 'string');
  const setList = (list: string[] | Point[]) => props.onChange(list.length > 0 ? list : undefined);
  switch (props.question.kind) {
    case 'boolean':
    case 'choice':
      return <One {...props} />;
    case 'multichoice':
    case 'reference':
      return <Checkboxes options={props.options} chosen={chosen} onToggle={(id) => setList(toggled(chosen, id))} />;
    case 'series':
      return <Series points={items.filter((item) => typeof item === 'object')} onChange={setList} />;
    default:
      return <Typed {...props} />;
  }
}
