import { useRef } from 'preact/hooks';
import { Card } from '../../ui/layout';
import { QuestionField } from './question-field';
import { answerOf, generalQuestions, type Answers, type OnAnswer, type Report } from './report';

type Props = { report: Report; answers: Answers; onAnswer: OnAnswer };

export function QuestionsCard({ report, answers, onAnswer }: Props) {
  // A question keeps its place once it is answered, so that nothing moves under the pointer.
  const asked = useRef(new Set<string>()).current;
  for (const { id, open } of report.questions) if (open) asked.add(id);
  const questions = generalQuestions(report, asked);
  if (questions.length === 0) return null;
  const directions = questions.filter(({ topic, open }) => open && topic === 'direction');
  return (
    <Card title="Questions about the file">
      {questions.map((question) => (
        <QuestionField key={question.id} question={question} answer={answerOf(question, answers)} onAnswer={onAnswer} />
      ))}
      {directions.length > 1 && (
        <div class="row tight" role="group" aria-label="All other outcomes">
          <span>For all {directions.length} outcomes without a direction:</span>
          {directions[0]!.options.map(({ value, label }) => (
            <button
              key={value}
              type="button"
              onClick={() => onAnswer(Object.fromEntries(directions.map(({ id }) => [id, value])))}
            >
              {label}
            </button>
          ))}
        </div>
      )}
    </Card>
  );
}
