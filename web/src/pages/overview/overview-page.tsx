import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { PartnerNote } from '../../components/members/partner-note';
import { useOverview } from '../../components/overview/use-overview';
import { UpdateNote } from '../../components/versions/update-note';
import {
  findingsStep,
  importedStep,
  MANUSCRIPT_STEP,
  protocolStep,
  stepTitle,
  synthesesStep,
  type Step,
} from '../../rules/overview';
import { Loaded, Note, Page } from '../../ui/layout';
import { BlindingNote } from './blinding-note';
import { InvitePartner } from './invite-partner';
import { PlainRow } from './plain-row';
import { RestoreNote } from './restore-note';
import { StepRow } from './step-row';
import { StuckWork } from './stuck-work';
import { TeamNotes } from './team-notes';
import { TodoList } from './todo-list';
import { useHasEffects } from './use-has-effects';
import { usePlainStepFacts, type PlainStepFacts } from './use-plain-step-facts';
import { useSkippedRecords } from './use-skipped-records';

type Props = { overview: Schemas['Overview']; facts: PlainStepFacts; skippedRecords: number };

function Steps({ overview, facts: { statements, origin, tables, synthesisCount }, skippedRecords }: Props) {
  const { archived, link, hasRole } = useProject();
  const { steps, todo } = overview;
  const unused = steps.find(({ kind, total }) => kind === 'analyses' && total === 0);
  const hasEffects = useHasEffects(Boolean(unused));
  const poolsNothing = Boolean(unused) && (hasEffects === false || statements.kind === 'scoping');
  const imported = steps.some(({ asImported }) => asImported) ? origin : undefined;
  // An imported review's answers came with its file, so nobody extracted or compared them here.
  const cameWithFile = ({ asImported, stageId, state }: Step) =>
    imported && (asImported || (stageId && state === 'done'));
  const shown = steps.filter((step) => !cameWithFile(step) && !(poolsNothing && step === unused));
  const mayExport = hasRole('admin', 'reconciler');
  const mayEdit = hasRole('admin') && !archived;
  const isFinished = todo.length === 0 && steps.some(({ kind, state }) => kind === 'checks' && state === 'done');
  const rows = [
    ...(mayEdit || statements.question ? [protocolStep(statements, mayEdit)] : []),
    ...(imported ? [importedStep(imported, mayEdit)] : []),
    ...shown,
    ...(synthesisCount === undefined ? [] : [synthesesStep(synthesisCount)]),
    ...(mayExport && (!poolsNothing || tables.length > 0) ? [findingsStep(tables, isFinished)] : []),
    ...(mayExport ? [MANUSCRIPT_STEP] : []),
  ];
  return (
    <>
      {!archived && !isFinished && <TodoList items={todo} overview={overview} />}
      {mayEdit && <StuckWork steps={steps} todo={todo} />}
      {isFinished && (
        <Note tone="good">
          <span class="grow">Nothing is waiting, and the checks are clean.</span>
          <a href={link('exports')}>Download the files for your paper</a>
        </Note>
      )}
      {rows.length > 0 && (
        <ol class="card steps">
          {rows.map((step, at) =>
            'kind' in step ? (
              <li key={`${step.kind} ${step.stageId}`}>
                <StepRow
                  step={step}
                  number={at + 1}
                  title={stepTitle(step, steps)}
                  todo={todo}
                  skippedRecords={skippedRecords}
                />
              </li>
            ) : (
              <li key={step.title}>
                <PlainRow step={step} number={at + 1} />
              </li>
            ),
          )}
        </ol>
      )}
      {hasRole('admin') && !archived && <TeamNotes steps={steps} />}
      {hasRole('admin') && !archived && <BlindingNote steps={steps} />}
    </>
  );
}

export function OverviewPage() {
  const { stages, archived, link, hasRole } = useProject();
  const overview = useOverview();
  const skipped = useSkippedRecords();
  const plain = usePlainStepFacts();
  return (
    <Page title="Overview">
      <RestoreNote />
      {hasRole('admin') && !archived && plain.value && <InvitePartner isImported={Boolean(plain.value.origin)} />}
      <PartnerNote />
      <UpdateNote />
      {stages.length === 0 && (
        <Note>
          <span class="grow">This project has no stages yet.</span>
          {hasRole('admin') && <a href={link('stages')}>Set them up</a>}
        </Note>
      )}
      <Loaded from={overview}>
        {(value) => (
          <Loaded from={plain}>
            {(facts) => (
              <Loaded from={skipped}>
                {({ count }) => <Steps overview={value} facts={facts} skippedRecords={count} />}
              </Loaded>
            )}
          </Loaded>
        )}
      </Loaded>
    </Page>
  );
}
