import { useProject } from '../../api/context';
import { PartnerNote } from '../../components/members/partner-note';
import { useOverview } from '../../components/overview/use-overview';
import { stepTitle, type Step } from '../../rules/overview';
import { Loaded, Note, Page } from '../../ui/layout';
import { BlindingNote } from './blinding-note';
import { InvitePartner } from './invite-partner';
import { OwnForms } from './own-forms';
import { StepRow } from './step-row';
import { TeamNotes } from './team-notes';
import { useHasEffects } from './use-has-effects';
import { useOwnForms, type OwnForm } from './use-own-forms';

function Steps({ steps, ownForms }: { steps: Step[]; ownForms: OwnForm[] }) {
  const { archived, link, hasRole } = useProject();
  const unused = steps.find(({ kind, total }) => kind === 'analyses' && total === 0);
  const shown = useHasEffects(Boolean(unused)) === false ? steps.filter((step) => step !== unused) : steps;
  const isFinished = ownForms.length === 0 && steps.some(({ kind, state }) => kind === 'checks' && state === 'done');
  return (
    <>
      {steps.length > 0 && (
        <ol class="card steps">
          {shown.map((step, at) => (
            <li key={`${step.kind} ${step.stageId}`}>
              <StepRow step={step} number={at + 1} title={stepTitle(step, steps)} ownForms={ownForms} />
            </li>
          ))}
        </ol>
      )}
      {isFinished && (
        <Note tone="good">
          <span class="grow">Nothing is waiting, and the checks are clean.</span>
          <a href={link('exports')}>Download the files for your paper</a>
        </Note>
      )}
      {hasRole('admin') && !archived && <TeamNotes steps={steps} />}
      {hasRole('admin') && !archived && <BlindingNote steps={steps} />}
      {ownForms.length > 0 && <OwnForms forms={ownForms} />}
    </>
  );
}

export function OverviewPage() {
  const { stages, archived, link, hasRole } = useProject();
  const overview = useOverview();
  const ownForms = useOwnForms();
  return (
    <Page title="Overview">
      {hasRole('admin') && !archived && <InvitePartner />}
      <PartnerNote />
      {stages.length === 0 && (
        <Note>
          <span class="grow">This project has no stages yet.</span>
          {hasRole('admin') && <a href={link('stages')}>Set them up</a>}
        </Note>
      )}
      <Loaded from={overview}>
        {({ steps }) => <Loaded from={ownForms}>{(forms) => <Steps steps={steps} ownForms={forms} />}</Loaded>}
      </Loaded>
    </Page>
  );
}
