import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { PartnerNote } from '../../components/members/partner-note';
import { useOverview } from '../../components/overview/use-overview';
import { useCanStop } from '../../components/stages/use-can-stop';
import { UpdateNote } from '../../components/versions/update-note';
import { funnelOf } from '../../rules/funnel';
import { suggestionsOf } from '../../rules/next-steps';
import { importedText } from '../../rules/overview';
import { Icon } from '../../ui/icon';
import { Loaded, Note, Page } from '../../ui/layout';
import { AskNote } from './ask-note';
import { FirstStep } from './first-step';
import { Funnel } from './funnel';
import { InvitePartner } from './invite-partner';
import { MainResultCard } from './main-result';
import { MissingFilesNote } from './missing-files-note';
import { Reminders } from './reminders';
import { RestoreNote } from './restore-note';
import { StuckWork } from './stuck-work';
import { TeamNotes } from './team-notes';
import { TodoList } from './todo-list';
import { useMainResult } from './use-main-result';

type Props = { overview: Schemas['Overview'] };

function ResultAndTodo({ overview }: Props) {
  const { archived, hasRole, stages } = useProject();
  const { steps, todo } = overview;
  const { loading, isHidden, toggle } = useMainResult(
    steps.some(({ kind, total }) => kind === 'analyses' && total > 0),
  );
  const stopOffers = useCanStop(stages);
  const isFinal = todo.length === 0 && steps.some(({ kind, state }) => kind === 'checks' && state === 'done');
  const suggestions = suggestionsOf({ overview, mayEditProtocol: hasRole('admin'), summary: loading?.value?.summary });
  return (
    <>
      <div class="halves">
        {loading && <MainResultCard loading={loading} isFinal={isFinal} onHide={toggle} />}
        {!archived && <TodoList overview={overview} suggestions={suggestions} stopOffers={stopOffers} />}
      </div>
      {isHidden && (
        <p class="muted">
          The main result is hidden in this browser.{' '}
          <button type="button" class="quiet" onClick={toggle}>
            Show the result
          </button>
        </p>
      )}
    </>
  );
}

function Beginning({ overview }: Props) {
  const { link } = useProject();
  const todo = overview.todo.filter(({ kind }) => kind !== 'firstImport');
  return (
    <>
      <FirstStep />
      <div class="row centered meanwhile">
        <span class="muted">At any time:</span>
        <InvitePartner isBare />
        <a class="button quiet" href={link('protocol')}>
          <Icon name="protocol" /> Write the protocol
        </a>
      </div>
      {todo.length > 0 && <TodoList overview={{ ...overview, todo }} />}
    </>
  );
}

function Progress({ overview }: Props) {
  const { stages, origin, archived, link, hasRole } = useProject();
  const { steps, todo, review } = overview;
  const mayEdit = hasRole('admin') && !archived;
  const isEmpty = todo.some(({ kind }) => kind === 'firstImport');
  return (
    <>
      {review?.restoredAt && <RestoreNote restoredAt={review.restoredAt} />}
      {review?.update && <UpdateNote />}
      {mayEdit && !isEmpty && <InvitePartner />}
      {mayEdit && <PartnerNote />}
      {stages.length === 0 && (
        <Note>
          <span class="grow">This project has no stages yet.</span>
          {hasRole('admin') && <a href={link('stages')}>Set them up</a>}
        </Note>
      )}
      <Funnel steps={funnelOf(overview, hasRole('reviewer'))} overview={overview} />
      {origin && steps.some(({ asImported }) => asImported) && (
        <p class="muted">
          {importedText(origin)} {mayEdit && <a href={link('import')}>Import a new search</a>}
        </p>
      )}
      <MissingFilesNote steps={steps} />
      {mayEdit && <StuckWork steps={steps} todo={todo} />}
      {isEmpty ? <Beginning overview={overview} /> : <ResultAndTodo overview={overview} />}
      {mayEdit && <Reminders steps={steps} />}
      {mayEdit && <TeamNotes steps={steps} />}
      {mayEdit && <AskNote steps={steps} />}
    </>
  );
}

export function OverviewPage() {
  const { name } = useProject();
  const overview = useOverview();
  return (
    <Page title={name} lead={overview.value?.review?.question}>
      <Loaded from={overview}>{(value) => <Progress overview={value} />}</Loaded>
    </Page>
  );
}
