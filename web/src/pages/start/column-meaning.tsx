import { AnswerSelect } from './answer-select';
import { answerOf, type Answers, type OnAnswer, type Report } from './report';

export type Asking = { report: Report; answers: Answers; onAnswer: OnAnswer };
type Props = Asking & { questionId?: string; label: string; meaning?: string };

/** What a column is. `meaning` is shown if that cannot be changed. */
export function ColumnMeaning({ report, answers, onAnswer, questionId, label, meaning }: Props) {
  const question = report.questions.find(({ id }) => id === questionId);
  if (!question?.options.length) return <>{meaning}</>;
  return <AnswerSelect question={question} answer={answerOf(question, answers)} label={label} onAnswer={onAnswer} />;
}
