// The menu's Screening and Extraction: those steps of the overview, with the ways into each stage.
import type { Schemas } from '@evidenced/client';
import { useRef } from 'preact/hooks';
import { Redirect } from 'wouter-preact';
import { useProject } from '../../api/context';
import { useOverview } from '../../components/overview/use-overview';
import { stepTitle, type Step } from '../../rules/overview';
import { onlyQueue } from '../../rules/todo';
import { Card, Empty, Loaded, Note, Page } from '../../ui/layout';
import { OwnForms } from './own-forms';
import { StepRow } from './step-row';
import { StuckWork } from './stuck-work';
import { TodoList } from './todo-list';
import { useOwnForms, type OwnForm } from './use-own-forms';

type Overview = Schemas['Overview'];
type Kind = 'screening' | 'extraction';

const SHOWN: Record<Kind, Step['kind'][]> = {
  screening: ['screening', 'fullTexts'],
  extraction: ['extraction', 'comparison'],
};

function StageLinks({ step: { kind, stageId, waiting } }: { step: Step }) {
  const { link, hasRole } = useProject();
  if (kind !== 'screening' && kind !== 'extraction') return null;
  return (
    <p class="row step-links">
      <a href={link(`studies?stage=${stageId}`)}>All studies of this stage</a>
      {kind === 'screening' && waiting.length > 0 && hasRole('reviewer') && (
        <a href={link('votes', stageId!)}>My votes</a>
      )}
      {hasRole('admin') && <a href={link('stages', stageId!)}>Rules and progress</a>}
    </p>
  );
}

function Work({ kind, overview, ownForms }: { kind: Kind; overview: Overview; ownForms: OwnForm[] }) {
  const { link, hasRole, archived } = useProject();
  const { steps } = overview;
  const todo = overview.todo.filter(({ step }) => SHOWN[kind].includes(step));
  const isAdmin = hasRole('admin') && !archived;
  if (!steps.some((step) => step.kind === kind))
    return (
      <Card>
        <Empty>
          This project has no {kind} stage. {isAdmin && <a href={link('new-stage')}>Add one</a>}
        </Empty>
      </Card>
    );
  return (
    <>
      {!hasRole('reviewer') && !archived && (
        <Note>
          <span class="grow">
            You need the Reviewer role to {kind === 'screening' ? 'vote' : 'fill in forms'}.{' '}
            {!isAdmin && 'An administrator can give it to you.'}
          </span>
          {isAdmin && <a href={link('team')}>Change your roles</a>}
        </Note>
      )}
      {todo.length > 0 && <TodoList items={todo} overview={overview} />}
      {isAdmin && <StuckWork steps={steps.filter((step) => SHOWN[kind].includes(step.kind))} todo={todo} />}
      <ol class="card steps">
        {steps
          .filter((step) => SHOWN[kind].includes(step.kind))
          .map((step, at) => (
            <li key={`${step.kind} ${step.stageId}`}>
              <StepRow step={step} number={at + 1} title={stepTitle(step, steps)} todo={todo} />
              <StageLinks step={step} />
            </li>
          ))}
      </ol>
      {ownForms.length > 0 && <OwnForms forms={ownForms} />}
    </>
  );
}

function Screening({ overview }: { overview: Overview }) {
  const { link, hasRole } = useProject();
  // Decided once, when all stages are counted, so that a refresh does not take the page away from its reader.
  const decision = useRef<{ stage: string | undefined }>();
  if (!overview.steps.some(({ kind, partial }) => kind === 'screening' && partial))
    decision.current ??= { stage: onlyQueue(overview) };
  const stage = decision.current?.stage;
  // The queue has no tabs, and whoever resolves conflicts needs them.
  if (stage && !hasRole('admin', 'reconciler')) return <Redirect to={link('next', stage).slice(1)} replace />;
  return <Work kind="screening" overview={overview} ownForms={[]} />;
}

export function ScreeningPage() {
  return (
    <Page title="Screening">
      <Loaded from={useOverview()}>{(overview) => <Screening overview={overview} />}</Loaded>
    </Page>
  );
}

/** It never opens a form by itself, because that would take a study's slot. */
export function ExtractionPage() {
  const ownForms = useOwnForms();
  return (
    <Page title="Extraction">
      <Loaded from={useOverview()}>
        {(overview) => (
          <Loaded from={ownForms}>{(forms) => <Work kind="extraction" overview={overview} ownForms={forms} />}</Loaded>
        )}
      </Loaded>
    </Page>
  );
}
