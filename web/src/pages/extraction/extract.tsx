// The extraction form. The client's Draft stores, sends and recovers the input; this page shows its state.
import type { Draft, Schemas } from '@evidenced/client';
import { useLayoutEffect } from 'preact/hooks';
import { nullIfMissing, ok, type ProjectApi } from '../../api/project-api';
import { projectLink, useProject } from '../../api/context';
import { useSubjects } from '../../api/subjects';
import { AnswerValidator } from '../../api/validation';
import { DiscardButton } from '../../components/answers/discard-button';
import { FormOutline } from '../../components/answers/form-outline';
import { confirmGaps } from '../../components/answers/confirm-gaps';
import { FormToolbar } from '../../components/answers/form-toolbar';
import { draftsClosed, holdDraft } from '../../components/answers/hold-draft';
import { answerErrors, Questions, SubmitError } from '../../components/answers/questions';
import { withRemovedItems } from '../../components/answers/removed-items';
import { SaveStatus } from '../../components/answers/save-status';
import { CellTools } from '../../components/answers/table/cell-tools';
import { useAdditions } from '../../components/answers/use-additions';
import { useForm } from '../../components/answers/use-form';
import { LinkOfferNote } from '../../components/prisma/link-offer-note';
import { StudyLink } from '../../components/study/study-link';
import { Button } from '../../ui/controls';
import { useAction, useLoad, useNavigate, useRedraw } from '../../ui/hooks';
import { Badge, ErrorNote, Loaded, Note } from '../../ui/layout';
import { TableReader } from '../../components/answers/grid/table-reader';
import { FigureReader } from '../../components/figures/figure-reader';
import { Pane } from '../../components/viewer/pane';
import { DiscussionButton } from '../../components/discussion/discussion-button';
import { useWorkspaceStudy } from '../../components/viewer/use-workspace-study';
import { Workspace } from '../../components/viewer/workspace';
import { holdClaim } from '../../components/study/claim';
import { AnswerSource } from './answer-source';
import {
  ChangedElsewhere,
  ConflictCopies,
  DraftWarnings,
  UNTIL_SENT,
  LeftoverAnswers,
  offersRecovery,
} from './recovery';
import { tracked } from '../../api/commands';
import { forgetUnfinished, listedIfCutOff } from '../../api/unfinished';
import { withPresentNames } from '../../rules/present-names';
import { additionsBetween, hasAdditions, requiringOnly } from '../../rules/additions';
import { words } from '../../rules/format';
import { contentOf, keyOf, type Answer } from '../../rules/tree';

type Props = { stage: Schemas['StageView']; study: string };

const savedAs = ({ sessionState }: Draft['state']) =>
  sessionState === 'completed' ? 'Completed' : sessionState === 'savedIncomplete' ? 'Saved' : undefined;

/** The places at which a draft differs from what was handed in. */
function changedPlaces(saved: Answer[], shown: Answer[]): Answer[] {
  const missingIn = (answers: Answer[]) => {
    const contents = new Map(answers.map((answer) => [keyOf(answer), contentOf(answer)]));
    return (answer: Answer) => contents.get(keyOf(answer)) !== contentOf(answer);
  };
  return [...saved.filter(missingIn(shown)), ...shown.filter(missingIn(saved))];
}

const KEEPS_FINAL_ANSWERS = 'If the study has final answers, they stay in the results.';

const ADVICE = {
  reviewer: 'Enter what this study reports of that, and complete the form. Your other answers stay.',
  successor:
    'As a colleague’s successor, you are asked only for that. Enter what this study reports of it, and complete the form. What it depends on, such as the arms, is filled in.',
};

async function open(api: ProjectApi, { stage, study }: Props, signal: AbortSignal) {
  const ids = { study, form: stage.formId! };
  await draftsClosed();
  const [reports, definition, session, succession] = await Promise.all([
    api.get('/studies/{study}/reports', ids),
    api.get('/forms/{form}', ids),
    api.get('/studies/{study}/forms/{form}/session', ids).catch(nullIfMissing),
    api.get('/studies/{study}/forms/{form}/session/prerequisites', ids).catch(nullIfMissing),
  ]);
  const formVersion = definition.publishedVersion;
  if (!formVersion) throw new Error('This form has not been published yet.');
  const published = await api.questionsOf(definition, formVersion);
  const olderVersionId = session?.formVersion && session.formVersion < formVersion ? session.versionId : undefined;
  const additionsAfter = async (seq: number) => additionsBetween(await api.questionsOf(definition, seq), published);
  const inherited = succession ? await additionsAfter(succession.afterFormVersion) : undefined;
  const additions = session?.needsAdditions
    ? await additionsAfter(session.soughtFormVersion ?? session.formVersion!)
    : inherited;
  const owesAdditions = Boolean(session?.needsAdditions || (succession && session?.state !== 'completed'));
  const asked = inherited ? requiringOnly(published, inherited) : published;
  const questions = withPresentNames(asked, session?.presentNames);
  const saved = session?.answers ?? [];
  const prerequisites = saved.length === 0 ? (succession?.answers ?? []) : [];
  const wording = await withRemovedItems(api, { form: ids.form, formVersion, questions }, saved);
  // Somebody who lost their slot can still read what they typed.
  let claimError: unknown;
  const endClaim = session?.versionId
    ? null
    : await holdClaim(api, stage.id, study, signal).catch((error: unknown) => void (claimError = error));
  const { draft } = ok(await api.client.openDraft({ ...ids, project: api.project, stage: stage.id, formVersion }));
  holdDraft(draft, signal);
  if (draft.lateResult?.outcome === 'Done' || (savedAs(draft.state) === 'Completed' && draft.state.changed === 0))
    forgetUnfinished(projectLink(api.project, 'extract', stage.id, study));
  const mainReport = reports.items.find(({ id }) => id === study)?.mainReportId;
  const source = new AnswerSource(draft, prerequisites);
  const drafted = additions ? changedPlaces([...saved, ...prerequisites], source.read()) : [];
  const form = { questions, wording, formVersion, olderVersionId, additions, owesAdditions, source, drafted };
  const validator = new AnswerValidator(api, ids.form, formVersion, succession?.afterFormVersion);
  return { ...form, isSuccessor: Boolean(succession), validator, mainReport, draft, endClaim, claimError };
}

function Editor({ stage, study, opened }: Props & { opened: Awaited<ReturnType<typeof open>> }) {
  const subjects = useSubjects();
  const { api, link, archived } = useProject(),
    navigate = useNavigate(),
    action = useAction(),
    redraw = useRedraw();
  const { draft, source, questions, mainReport } = opened,
    { versionId, changed, sessionState } = draft.state,
    isOlder = Boolean(versionId) && versionId === opened.olderVersionId,
    isFrozen = stage.status === 'Completed',
    canEdit = draft.state.canEdit && !archived && !mainReport;
  const form = useForm(questions, source);
  const { tree } = form;
  const { only, note } = useAdditions(
    tree,
    opened.additions,
    [...opened.drafted, ...answerErrors(action.error)],
    opened.isSuccessor && !opened.olderVersionId ? ADVICE.successor : ADVICE.reviewer,
  );
  // Complete drops the answers to removed questions.
  const submitted = () => form.tree.answers.filter(({ question }) => form.tree.questions.has(question));
  const validate = () => opened.validator.validate(submitted());
  const shared = { draft, tree, action };
  useLayoutEffect(() => draft.subscribe(redraw), [draft]);

  function submit(how: 'save' | 'complete') {
    const label = `${words(how)} your form`;
    const advice = `Your answers are kept. Choose ${words(how)} again.`;
    return listedIfCutOff({ label, advice, page: link('extract', stage.id, study) }, () =>
      tracked(label, (patience) => draft[how]({ ...UNTIL_SENT, ...patience }).then(ok), { refresh: false }),
    );
  }

  async function discard() {
    ok(await draft.discard());
    source.offerAgain();
    redraw();
  }

  function advance() {
    opened.endClaim?.();
    navigate(link(opened.owesAdditions ? 'additions' : 'next', stage.id));
  }

  async function complete() {
    // A form that will be refused gets its errors marked first.
    if (
      !opened.validator.hasRefused(submitted()) &&
      !(await confirmGaps(form.tree, 'Complete', subjects, opened.isSuccessor))
    )
      return;
    source.takePrerequisites();
    await submit('complete');
    advance();
  }

  return (
    <>
      {!only && <FormOutline form={form} validate={validate} />}
      <Pane label="Form">
        {mainReport && (
          <Note tone="warn">
            <p>
              This study is extracted under its main report:{' '}
              <StudyLink study={mainReport} href={link('extract', stage.id, mainReport)} />. Answers on this report do
              not count while it is linked.
            </p>
          </Note>
        )}
        {isFrozen && canEdit && (
          <Note tone="warn">
            <p>
              This stage is completed, so what you type does not count. To correct an answer, type it here and{' '}
              <a href={link('changes', stage.id, study)}>request a change</a>.
            </p>
          </Note>
        )}
        {!mainReport && !archived && <LinkOfferNote study={study} />}
        {!versionId && !archived && !mainReport && <ErrorNote error={opened.claimError} />}
        {isOlder && !opened.additions && (
          <Note>
            The form has a newer version than the one that you filled in. Your answers to the questions that remain
            carry over. Check them, answer what is new, and complete the form.
          </Note>
        )}
        {note}
        {opened.owesAdditions && opened.additions && !hasAdditions(opened.additions) && (
          <Note>What was added to the form has been removed again. You need enter nothing: choose Complete.</Note>
        )}
        <ConflictCopies {...shared} />
        <Questions form={form} error={action.error} disabled={!canEdit} only={only} hasToolbar />
        <LeftoverAnswers {...shared} wording={opened.wording} />
      </Pane>
      <FormToolbar>
        {canEdit && <CellTools form={form} />}
        {canEdit && <TableReader form={form} />}
        <FigureReader form={form} disabled={!canEdit} />
        <DraftWarnings {...shared} />
        {!offersRecovery(draft, action.error) && <SubmitError error={action.error} tree={tree} listsLeftovers />}
        <ChangedElsewhere {...shared} shown={form.lastRead} upgradeTo={isOlder ? opened.formVersion : undefined} />
        <span class="status" role="status">
          <SaveStatus
            state={draft.state}
            isFrozen={isFrozen}
            idle={opened.owesAdditions ? undefined : savedAs(draft.state)}
          />{' '}
          {sessionState === 'completed' && (changed > 0 || opened.owesAdditions) && (
            <Badge tone="warn">Not handed in</Badge>
          )}
        </span>
        {!versionId && changed === 0 && !mainReport && !opened.isSuccessor && (
          <Button
            action={action}
            kind="quiet"
            onClick={() => api.post('/stages/{stage}/studies/{study}/skip', { stage: stage.id, study }).then(advance)}
          >
            Skip
          </Button>
        )}
        {changed > 0 && canEdit && (
          <DiscardButton
            action={action}
            kind="quiet"
            confirm="Discard everything you entered since the last Save?"
            onClick={discard}
          >
            Discard
          </DiscardButton>
        )}
        {!opened.additions && (
          <Button
            action={action}
            consequences={[KEEPS_FINAL_ANSWERS]}
            disabled={!canEdit || changed === 0}
            onClick={() => submit('save').then(opened.endClaim)}
            confirm={
              sessionState === 'completed'
                ? 'Saving marks this form as unfinished until you complete it again. Continue?'
                : undefined
            }
          >
            Save
          </Button>
        )}
        <Button action={action} disabled={!canEdit} kind="primary" onClick={complete}>
          Complete
        </Button>
      </FormToolbar>
    </>
  );
}

export function ExtractPage(props: Props) {
  const { api } = useProject(),
    page = useLoad((signal) => open(api, props, signal));
  const record = useWorkspaceStudy(props.study);
  return (
    <Workspace
      kind="form"
      study={page.error ? undefined : record.value}
      title={props.stage.name}
      actions={<DiscussionButton study={props.study} stage={props.stage.id} />}
      lead="Your answers are stored as you type. Complete the form to hand it in."
    >
      <Loaded from={page}>{(opened) => <Editor {...props} opened={opened} />}</Loaded>
    </Workspace>
  );
}
