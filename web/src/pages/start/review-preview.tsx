import { NotTakenCard } from '../../components/recipes/not-taken-card';
import { QuestionField } from '../../components/recipes/question-field';
import { answerOf, type ImportReport } from '../../components/recipes/report';
import type { Preview } from '../../components/recipes/use-preview';
import { Card, Totals } from '../../ui/layout';
import { AnalysesCard } from './analyses-card';
import { countsOf } from './report';

/** How a RevMan file or SyRF's export is read. Neither has recipes. */
export function ReviewPreview({ preview, disabled }: { preview: Preview<ImportReport>; disabled: boolean }) {
  const report = preview.report!;
  return (
    <fieldset class="file-preview" disabled={disabled}>
      <div class="stack">
        {report.questions.length > 0 && (
          <Card title="Questions about the file">
            {report.questions.map((question) => (
              <QuestionField
                key={question.id}
                question={question}
                answer={answerOf(question, preview.choices.answers)}
                onAnswer={preview.answer}
              />
            ))}
          </Card>
        )}
        {Object.keys(countsOf(report)).length > 0 && (
          <Card title="What the file has">
            <Totals values={countsOf(report)} />
          </Card>
        )}
      </div>
      <div class="stack">
        <AnalysesCard report={report} />
        <NotTakenCard report={report} />
      </div>
    </fieldset>
  );
}
