import { useRef, useState } from 'preact/hooks';
import { isBadInput, ok } from '../../api/project-api';
import { NameField, type User } from '../../components/account/user';
import { Field } from '../../ui/controls';
import { useLoad, type Action } from '../../ui/hooks';
import { Card, ErrorNote, Totals } from '../../ui/layout';
import { NotTakenCard } from './not-taken-card';
import { QuestionsCard } from './questions-card';
import { answerList, countsOf, obstacleOf, type Answers, type Report } from './report';
import { TableCard } from './table-card';
import { TotalsCard } from './totals-card';

type Props = User & { file: File; creation: Action; onConfirm: (answers: Answers, form: FormData) => unknown };

/** How the file is read. Each answer has the server read it again, which changes nothing. */
export function Preview({ client, me, file, creation, onConfirm }: Props) {
  const [answers, setAnswers] = useState<Answers>({});
  const reading = useLoad(
    async (signal) => {
      const options = { answers: answerList(answers), signal, patienceMs: 15_000 };
      return { answers, report: ok(await client.projectImports.preview(file, options)).value };
    },
    [answers],
  );
  // An answer that makes the file unreadable must not take away the means to correct it.
  const latest = useRef<Report>();
  const report = (latest.current = reading.value?.report ?? latest.current);
  const isCurrent = reading.value?.answers === answers;
  const onAnswer = (given: Answers) => setAnswers((earlier) => ({ ...earlier, ...given }));
  const failure = (
    <ErrorNote error={reading.error}>
      {!isBadInput(reading.error) && (
        <button type="button" onClick={reading.reload}>
          Try again
        </button>
      )}
    </ErrorNote>
  );
  if (!report)
    return reading.error ? (
      failure
    ) : (
      <p class="loading" role="status">
        Reading the file…
      </p>
    );

  function confirm(event: SubmitEvent) {
    event.preventDefault();
    const form = new FormData(event.currentTarget as HTMLFormElement);
    if (isCurrent && report?.ready) void creation.run(() => onConfirm(answers, form));
  }
  const status = reading.error ? '' : !isCurrent ? 'Reading the file again…' : report.ready ? '' : obstacleOf(report);
  return (
    <fieldset class="stack" disabled={creation.busy}>
      {Object.keys(countsOf(report)).length > 0 && (
        <Card title="What the file has">
          <Totals values={countsOf(report)} />
        </Card>
      )}
      <QuestionsCard report={report} answers={answers} onAnswer={onAnswer} />
      {report.tables.map((table) => (
        <TableCard key={table.name} table={table} report={report} answers={answers} onAnswer={onAnswer} />
      ))}
      <TotalsCard report={report} />
      <NotTakenCard report={report} />
      {failure}
      <form class="card stack" onSubmit={confirm}>
        <Field label="Title of the review">
          <input name="name" required defaultValue={report.name} />
        </Field>
        {!me.name && <NameField me={me} />}
        <div class="row">
          <button class="primary" disabled={!isCurrent || !report.ready}>
            Create project
          </button>
          <span class="muted" role="status">
            {status}
          </span>
        </div>
      </form>
    </fieldset>
  );
}
