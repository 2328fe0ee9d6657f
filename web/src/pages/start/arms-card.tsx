import { useId } from 'preact/hooks';
import { Card } from '../../ui/layout';
import { AnswerSelect } from './answer-select';
import type { Asking } from './column-meaning';
import { answerOf, isAboutOneArm } from './report';

/** Arms that are given one name are pooled as one intervention. */
export function ArmsCard({ report, answers, onAnswer }: Asking) {
  const list = useId();
  const arms = report.questions.filter(isAboutOneArm);
  if (arms.length === 0) return null;
  const names = new Set(arms.flatMap(({ answer }) => answer ?? []));
  return (
    <Card title="Arms">
      <p>Arms with the same intervention are pooled together. To group arms, give them one name.</p>
      <ul class="list column-list">
        {arms.map((question) => (
          <li key={question.id} class="row">
            <span class="grow">{question.text}</span>
            <div>
              {question.options.length > 0 ? (
                <AnswerSelect
                  question={question}
                  answer={answerOf(question, answers)}
                  label={question.text}
                  onAnswer={onAnswer}
                />
              ) : (
                <input
                  aria-label={question.text}
                  list={list}
                  defaultValue={answerOf(question, answers) ?? ''}
                  placeholder={question.proposal && `Proposed: ${question.proposal}`}
                  onChange={({ currentTarget }) => onAnswer({ [question.id]: currentTarget.value })}
                />
              )}
            </div>
          </li>
        ))}
      </ul>
      <datalist id={list}>
        {[...names].map((name) => (
          <option value={name} />
        ))}
      </datalist>
    </Card>
  );
}
