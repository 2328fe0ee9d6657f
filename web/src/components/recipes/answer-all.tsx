import type { OnAnswer, Question } from './report';

type Props = { label: string; questions: Question[]; onAnswer: OnAnswer };

/** One answer for several questions that have the same options. */
export function AnswerAll({ label, questions, onAnswer }: Props) {
  if (questions.length < 2) return null;
  const all = questions[0]!.options;
  const options = all.some(({ value }) => value === 'neither') ? all.filter(({ value }) => value !== 'none') : all;
  return (
    <div class="row tight" role="group" aria-label={label}>
      <small>For all {questions.length}:</small>
      {options.map(({ value, label: text }) => (
        <button
          key={value}
          type="button"
          class="quiet"
          onClick={() => onAnswer(Object.fromEntries(questions.map(({ id }) => [id, value])))}
        >
          {['none', 'neither'].includes(value) ? 'Neither' : text}
        </button>
      ))}
    </div>
  );
}
