import { useRef, useState } from 'preact/hooks';
import { isBadInput, ok } from '../../api/project-api';
import { NameField, type User } from '../../components/account/user';
import { count } from '../../rules/format';
import { Field } from '../../ui/controls';
import { useLoad, type Action } from '../../ui/hooks';
import { Card, ErrorNote, Totals } from '../../ui/layout';
import { AnalysesCard } from './analyses-card';
import { ArmsCard } from './arms-card';
import { NotTakenCard } from './not-taken-card';
import { QuestionsCard } from './questions-card';
import { answerList, countsOf, proposalsOf, statusOf, type Answers, type Report } from './report';
import { TableCard } from './table-card';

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
  const status = reading.error ? '' : isCurrent ? statusOf(report) : 'Reading the file again…';
  const proposals = proposalsOf(report, answers);
  const proposalCount = Object.keys(proposals).length;
  function confirmProposals(event: MouseEvent & { currentTarget: HTMLButtonElement }) {
    // The button goes away. A keyboard goes on in the title, where Enter creates the project.
    if (event.detail === 0) event.currentTarget.form?.querySelector('input')?.focus();
    onAnswer(proposals);
  }
  const asking = { report, answers, onAnswer };
  return (
    <fieldset class="stack" disabled={creation.busy}>
      <div class="file-preview">
        <div class="stack">
          <QuestionsCard {...asking} />
          {Object.keys(countsOf(report)).length > 0 && (
            <Card title="What the file has">
              <Totals values={countsOf(report)} />
            </Card>
          )}
        </div>
        <div class="stack">
          <AnalysesCard {...asking} />
          <ArmsCard {...asking} />
          {report.tables.map((table) => (
            <TableCard key={table.name} table={table} {...asking} />
          ))}
          <NotTakenCard report={report} />
        </div>
      </div>
      <form class="card toolbar row file-confirmation" onSubmit={confirm}>
        {failure}
        <Field label="Title of the review">
          <input name="name" required defaultValue={report.name} />
        </Field>
        {!me.name && <NameField me={me} />}
        <span class="muted grow" role="status">
          {status}
        </span>
        {proposalCount > 0 && (
          <button type="button" class="primary" onClick={confirmProposals}>
            Confirm {count(proposalCount, 'proposal')}
          </button>
        )}
        <button class={proposalCount > 0 ? undefined : 'primary'} disabled={!isCurrent || !report.ready}>
          Create project
        </button>
      </form>
    </fieldset>
  );
}
