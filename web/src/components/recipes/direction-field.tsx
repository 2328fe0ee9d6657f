import { useId } from 'preact/hooks';
import type { OnAnswer, Question } from './report';

const SHORT: Record<string, string> = { lower: 'Lower', higher: 'Higher', neither: 'Neither', none: 'Not known' };

type Props = { question: Question; answer?: string; onAnswer: OnAnswer };

/** Only one option is written out, so that all fit beside Confirm. */
export function DirectionField({ question: { id, text, options, proposal }, answer, onAnswer }: Props) {
  const name = useId();
  const written = answer ?? proposal ?? 'lower';
  return (
    <div class="segments direction" role="radiogroup" aria-label={text} data-question={id}>
      {options
        .filter(({ value }) => value !== 'none' || answer === value)
        .map(({ value, label }) => (
          <label key={value} class={answer === undefined && value === proposal ? 'proposed' : undefined}>
            <input
              type="radio"
              name={name}
              aria-label={label}
              checked={value === answer}
              onChange={() => onAnswer({ [id]: value })}
            />
            {value === written && ['lower', 'higher'].includes(value) ? label : (SHORT[value] ?? label)}
          </label>
        ))}
    </div>
  );
}
