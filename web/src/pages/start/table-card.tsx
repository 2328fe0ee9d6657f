import { count } from '../../rules/format';
import { Card } from '../../ui/layout';
import { AnswerSelect } from './answer-select';
import type { Answers, OnAnswer, Report } from './report';

type SheetTable = Report['tables'][number];
type Props = { table: SheetTable; report: Report; answers: Answers; onAnswer: OnAnswer };

/** How one sheet was read. Each column's meaning can be corrected. */
export function TableCard({ table, report, answers, onAnswer }: Props) {
  function meaningOf({ heading, meaning, questionId }: SheetTable['columns'][number]) {
    const question = report.questions.find(({ id }) => id === questionId);
    if (!question?.options.length) return meaning;
    const answer = answers[question.id] ?? question.answer;
    return <AnswerSelect question={question} answer={answer} label={`Meaning of ${heading}`} onAnswer={onAnswer} />;
  }
  return (
    <Card title={report.tables.length > 1 ? `How the sheet “${table.name}” was read` : 'How the table was read'}>
      <p>
        {table.layout}; {count(table.rowCount, 'row')}. If the meaning of a column is wrong, choose another.
      </p>
      <ul class="list">
        {table.columns.map((column) => (
          <li class="row">
            <div class="grow">
              <strong>{column.heading}</strong> <small>{column.examples.join(' · ')}</small>
            </div>
            <div class="grow">{meaningOf(column)}</div>
          </li>
        ))}
      </ul>
    </Card>
  );
}
