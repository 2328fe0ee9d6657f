// Reconciling an extraction: the form itself, with the reviewers' answers side by side above each control.
import { Reconciliation, type Schemas } from '@evidenced/client';
import { useMemo } from 'preact/hooks';
import { isBlinded, nullIfMissing, problemOf, type ProjectApi } from '../../api/project-api';
import { useProject } from '../../api/context';
import { AnswerValidator } from '../../api/validation';
import { HiddenNote } from '../../components/blinding/hidden-note';
import { DiscardButton } from '../../components/answers/discard-button';
import { FormOutline } from '../../components/answers/form-outline';
import { confirmGaps, confirmUndecided } from '../../components/answers/confirm-gaps';
import { FormToolbar } from '../../components/answers/form-toolbar';
import { draftsClosed, holdDraft } from '../../components/answers/hold-draft';
import { answerErrors, Questions, SubmitError } from '../../components/answers/questions';
import { SaveStatus } from '../../components/answers/save-status';
import { CellTools } from '../../components/answers/table/cell-tools';
import { useAdditions } from '../../components/answers/use-additions';
import { readFinalAnswers } from '../../components/answers/final-answer-tree';
import { correctionsOf } from '../../rules/corrections';
import { additionsBetween, withPublishedOutcomes } from '../../rules/additions';
import { count } from '../../rules/format';
import { Button } from '../../ui/controls';
import { useAction, useLoad, useNavigate, useRedraw } from '../../ui/hooks';
import { ErrorNote, Loaded, Note, Page } from '../../ui/layout';
import { useQueryState } from '../../ui/location';
import { TableReader } from '../../components/answers/grid/table-reader';
import { FigureReader } from '../../components/figures/figure-reader';
import { hasImportedAnswers } from '../../components/study/imported-answers';
import { Pane } from '../../components/viewer/pane';
import { DiscussionButton } from '../../components/discussion/discussion-button';
import { Workspace } from '../../components/viewer/workspace';
import { AcceptedQueries } from './accepted-queries';
import { FindingNote } from './finding-note';
import { NextDifference } from './next-difference';
import { RequestReview, type ReviewRequest } from './request-review';
import { openKeys, restored, withoutHidden, type Resolution } from '../../rules/resolution';
import { keyOf } from '../../rules/tree';
import { ResolutionDraft, storedName } from './resolution-draft';
import { useComparison } from './use-comparison';
import { useCorrection } from './use-correction';
import { useReason, type Explained } from './use-reason';
import { outbox, tracked } from '../../api/commands';
import { listedIfCutOff } from '../../api/unfinished';

const TASK = '/studies/{study}/forms/{form}/task';

async function read(api: ProjectApi, ids: { study: string; form: string }) {
  const comparison = await api.get(TASK, ids);
  const { draft, saved, draftBaseVersion = null, task, inputEtag } = comparison;
  const draftIsCurrent = draftBaseVersion === task.versionId;
  const autosave = new ResolutionDraft({
    task: new Reconciliation(api.client, api.project, comparison),
    stored: (draftIsCurrent && draft) || saved || { answers: [] },
    isDraft: draftIsCurrent && Boolean(draft),
    inputEtag,
    store: api.client.personalStore,
    name: storedName(ids),
    timers: api.client.wire.timers,
  });
  return { comparison, autosave, overtaken: draftIsCurrent ? undefined : draft };
}

/** `additions`: what the form has gained since the final answers, if a publication asked for that, and what a load left open in them. */
async function readForm(api: ProjectApi, ids: { study: string; form: string }, view: Schemas['ComparisonView']) {
  const { form } = ids;
  const { publishedVersion, policies = [] } = await api.get('/forms/{form}', { form });
  const compared = await api.questions(form, view.formVersion);
  const published = publishedVersion === view.formVersion ? compared : await api.questions(form, publishedVersion!);
  const asking = policies.filter(({ askAdditions, seq }) => askAdditions && seq <= view.formVersion);
  const gold =
    view.task.goldId && asking.length > 0
      ? await api.get('/studies/{study}/forms/{form}/gold', ids).catch(nullIfMissing)
      : undefined;
  const earlier =
    gold && asking.some(({ seq }) => seq > gold.formVersion)
      ? await api.questions(form, gold.soughtFormVersion ?? gold.formVersion)
      : undefined;
  return {
    questions: withPublishedOutcomes(compared, published),
    additions: earlier && additionsBetween(earlier, compared),
    final: earlier ? await readFinalAnswers(api, ids.study, form) : null,
  };
}

async function open(api: ProjectApi, me: string, ids: { study: string; form: string }, signal: AbortSignal) {
  await draftsClosed();
  await outbox.settled(outbox.list().filter(({ path }) => path.includes(ids.study)));
  await api.post(`${TASK}/start`, ids, {});
  const [record, first, isOwnImported] = await Promise.all([
    api.get('/studies/{study}', ids),
    read(api, ids),
    hasImportedAnswers(api, me, ids.study, ids.form),
  ]);
  // Choices from a closed tab may pair instances, which changes the comparison.
  const current = (await first.autosave.resume()) ? await read(api, ids) : first;
  holdDraft(current.autosave, signal);
  return {
    ids,
    record,
    isOwnImported,
    validator: new AnswerValidator(api, ids.form, current.comparison.formVersion),
    ...(await readForm(api, ids, current.comparison)),
    ...current,
  };
}

type EditorProps = { stage: string; opened: Awaited<ReturnType<typeof open>>; reopen: () => Promise<void> };

function Editor({ stage, opened, reopen }: EditorProps) {
  const { api, link } = useProject(),
    navigate = useNavigate(),
    action = useAction();
  const {
      autosave,
      overtaken,
      comparison: { rows, task, refusedAutosave },
    } = opened,
    { resolution } = autosave;
  autosave.onChange = useRedraw();
  const unsaved = autosave.setAside ?? overtaken ?? refusedAutosave;

  const reasons = useReason(opened, action);
  const { form, comparison, differences, left } = useComparison(opened, {
    action,
    finalKeys: reasons.finalKeys,
    realign: (change) => replace(change(autosave.resolution)),
  });
  const { tree } = form;
  // Finalise withdraws the answers that are no longer asked.
  const validate = () => opened.validator.validate(form.tree.inOrder());
  const [{ analysis, finding }] = useQueryState();
  // A sole reviewer's correction is no difference, but Finalise would take it.
  const replaced = useMemo(
    () =>
      (opened.final ? correctionsOf(tree, rows, opened.final) : []).flatMap(({ place, after }) =>
        after === undefined ? [] : place,
      ),
    [opened],
  );
  const { only, note } = useAdditions(
    tree,
    analysis ? undefined : opened.additions,
    [...left, ...replaced, ...answerErrors(action.error)],
    replaced.length > 0
      ? `Check that. Finalise also changes ${count(replaced.length, 'final answer')}, and lists the changes first.`
      : 'Check that, and finalise. Your earlier choices stay.',
  );
  const back = useCorrection(opened.ids.study, form.lastRead);
  const outdated =
    !autosave.claimHeld ||
    [action.error, autosave.error].some((error) => problemOf(error, 'StaleBase') || problemOf(error, 'TaskHeld'));

  /** The server lines the instances up again, since the pairs may have changed. */
  async function replace(next: Resolution) {
    form.cursor.forgetFill();
    autosave.set(next);
    await autosave.send();
    await reopen();
  }

  function restore(earlier: Resolution) {
    autosave.discardSetAside();
    return replace(restored(earlier));
  }

  async function discard() {
    form.cursor.forgetFill();
    await autosave.discard();
    await reopen();
  }

  async function publish() {
    if (!(await confirmGaps(form.tree, 'Finalise'))) return;
    const unchosen = openKeys(rows, autosave.resolution);
    const disputed = rows.filter((row) => unchosen.has(keyOf(row)));
    // The daemon refuses open differences, so nothing is dropped while there are any.
    if (left.length === 0 && !(await confirmUndecided(form.tree, disputed))) return;
    await reasons.explain(withoutHidden(rows, autosave.resolution, tree), send);
  }

  async function send(explained: Explained) {
    const label = 'Finalise the answers';
    await listedIfCutOff({ label, advice: 'Your choices are kept. Choose Finalise again.' }, () =>
      tracked(label, () => autosave.send(), { refresh: false }),
    );
    const request = { ...autosave.task.bases, ...explained };
    await api.post(`${TASK}/complete`, opened.ids, request, { resumes: true, refresh: false });
    if (back) return navigate(back.href);
    const next = await Reconciliation.next(api.client, { project: api.project, form: opened.ids.form });
    const study = next.outcome === 'Done' && next.receipt.task?.studyId;
    navigate(study && study !== opened.ids.study ? link('reconcile', stage, study) : link('comparisons'));
  }

  async function release() {
    await autosave.send();
    await api.post(`${TASK}/release`, opened.ids, { generation: task.generation });
    navigate(back?.href ?? link('comparisons'));
  }

  async function requestReview(request: ReviewRequest) {
    await api.post(`${TASK}/request-review`, opened.ids, { ...request, generation: task.generation });
    await release();
  }

  return (
    <>
      {!only && <FormOutline form={form} validate={validate} comparison={comparison} />}
      <Pane label="Form">
        <AcceptedQueries {...opened.ids} />
        {note}
        {unsaved && (
          <Note>
            <span class="grow">An earlier draft of yours was set aside because the task changed elsewhere.</span>
            <Button
              action={action}
              confirm="Replace the choices below with that draft?"
              onClick={() => restore(unsaved)}
            >
              Restore it
            </Button>
            {(autosave.setAside || (overtaken && !autosave.hasChanges)) && (
              <DiscardButton
                action={action}
                confirm="Discard that draft?"
                onClick={() => (autosave.setAside ? autosave.discardSetAside() : discard())}
              >
                Discard it
              </DiscardButton>
            )}
          </Note>
        )}
        <Questions
          form={form}
          error={action.error}
          disabled={action.busy}
          comparison={comparison}
          only={only}
          hasToolbar
        />
        <RequestReview differences={differences} isRequested={task.reviewRequested} onRequest={requestReview} />
      </Pane>
      <FormToolbar>
        {finding && <FindingNote id={finding} />}
        {reasons.dialog}
        {!action.busy && <CellTools form={form} />}
        {!action.busy && <TableReader form={form} />}
        <FigureReader form={form} disabled={action.busy} />
        {problemOf(action.error ?? autosave.error, 'StaleBase') ? null : action.error ? (
          <SubmitError error={action.error} tree={tree} />
        ) : (
          <ErrorNote error={autosave.state.status === 'refused' && autosave.error} />
        )}
        {outdated && (
          <Note tone="warn">
            <span class="grow">This task has changed since you opened it.</span>
            <Button action={action} onClick={reopen}>
              Open it again
            </Button>
          </Note>
        )}
        <span class="status" role="status">
          <NextDifference remaining={left.length} /> <SaveStatus state={autosave.state} />
        </span>
        {resolution.unpaired?.[0] && (
          <Button
            action={action}
            kind="quiet"
            onClick={() => replace({ ...resolution, unpaired: resolution.unpaired?.slice(0, -1) })}
          >
            Undo separating
          </Button>
        )}
        <div class="row tight">
          {autosave.hasChanges && (
            <DiscardButton
              action={action}
              kind="quiet"
              confirm="Discard the choices that you have not finalised?"
              onClick={discard}
            >
              Discard
            </DiscardButton>
          )}
          <Button action={action} onClick={release}>
            {back && !autosave.hasChanges ? back.label : 'Leave for later'}
          </Button>
          <Button action={action} kind="primary" onClick={publish}>
            Finalise
          </Button>
        </div>
      </FormToolbar>
    </>
  );
}

export function ComparePage({ stage, study }: { stage: Schemas['StageView']; study: string }) {
  const { api, me } = useProject(),
    page = useLoad((signal) => open(api, me, { study, form: stage.formId! }, signal));
  const [{ analysis, finding }] = useQueryState();
  const heading =
    analysis || finding
      ? { title: 'Correct the final answers', lead: 'Change what is wrong, then finalise to update the results.' }
      : { title: 'Compare extractions', lead: 'Where the reviewers differ, pick one answer or enter your own.' };
  if (isBlinded(page.error))
    return (
      <Page {...heading}>
        <HiddenNote what="Your colleagues’ answers" stage={stage.id} study={study} onAsked={page.reload} />
      </Page>
    );
  return (
    <Workspace
      kind="form"
      study={page.value?.record}
      actions={<DiscussionButton study={study} stage={stage.id} />}
      {...heading}
    >
      <Loaded from={page}>{(opened) => <Editor stage={stage.id} opened={opened} reopen={page.reload} />}</Loaded>
    </Workspace>
  );
}
