// The differences of a comparison, the form of its final answers, and the bar that finalises them.
import { Reconciliation } from '@evidenced/client';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { tracked } from '../../api/commands';
import { useProject } from '../../api/context';
import { useSubjects } from '../../api/subjects';
import { problemOf } from '../../api/project-api';
import { listedIfCutOff } from '../../api/unfinished';
import { confirmGaps, confirmUndecided } from '../../components/answers/confirm-gaps';
import { DiscardButton } from '../../components/answers/discard-button';
import { FormOutline } from '../../components/answers/form-outline';
import { FormToolbar } from '../../components/answers/form-toolbar';
import { TableReader } from '../../components/answers/grid/table-reader';
import { answerErrors, Questions, SubmitError } from '../../components/answers/questions';
import { SaveStatus } from '../../components/answers/save-status';
import { CellTools } from '../../components/answers/table/cell-tools';
import { useAdditions } from '../../components/answers/use-additions';
import { DiscussionButton } from '../../components/discussion/discussion-button';
import { FigureReader } from '../../components/figures/figure-reader';
import { Pane } from '../../components/viewer/pane';
import { correctionsOf } from '../../rules/corrections';
import { count } from '../../rules/format';
import { openKeys, restored, withoutHidden, type Resolution } from '../../rules/resolution';
import { withCopiesCorrected, type ResultCopy } from '../../rules/result-copies';
import { keyOf } from '../../rules/tree';
import { Button } from '../../ui/controls';
import { useAction, useNavigate, useRedraw } from '../../ui/hooks';
import { Badge, ErrorNote, Note } from '../../ui/layout';
import { useQueryState } from '../../ui/location';
import { MoreMenu } from '../../ui/more-menu';
import { AcceptedQueries } from './accepted-queries';
import { AgreedFold } from './agreed-fold';
import { CheckList } from './checking/check-list';
import { useChecking } from './checking/use-checking';
import { DifferenceTable } from './difference-table';
import { TASK } from './editor-claim';
import { FindingNote } from './finding-note';
import { LatestMessage } from './latest-message';
import type { OpenedComparison } from './open-comparison';
import { QuoteMarks } from './quote-marks';
import { RequestReview, type ReviewRequest } from './request-review';
import type { Choices } from './resolution-draft';
import { SwapNotes } from './swap-notes';
import { useComparison } from './use-comparison';
import { useCorrection } from './use-correction';
import { useReason, type Explained } from './use-reason';
import { useSettling } from './use-settling';

type EditorProps = { stage: string; opened: OpenedComparison; reopen: () => Promise<void> };

export function ComparisonEditor({ stage, opened, reopen }: EditorProps) {
  const subjects = useSubjects();
  const { api, link } = useProject(),
    navigate = useNavigate(),
    action = useAction();
  const {
      autosave,
      overtaken,
      comparison: { rows, task, refusedAutosave, itemsToCheck, ownCandidate },
    } = opened,
    { resolution } = autosave;
  autosave.onChange = useRedraw();
  const unsaved = autosave.setAside ?? overtaken ?? refusedAutosave;

  const reasons = useReason(opened, action);
  const { view, comparison, left } = useComparison(opened, {
    action,
    finalKeys: reasons.finalKeys,
    realign: (change) => replace(change(autosave.resolution)),
  });
  const { form, differences } = view;
  const { tree } = form;
  // Finalise withdraws the answers that are no longer asked.
  const validate = () => opened.validator.validate(form.tree.inOrder());
  const [{ analysis, answer, finding }] = useQueryState();
  const isCorrection = Boolean(analysis ?? answer ?? finding);
  const mayCheck = Boolean(itemsToCheck) && !ownCandidate;
  const [wantsChecks, setWantsChecks] = useState(left.length === 0 && !(analysis ?? answer));
  const showsChecks = mayCheck && wantsChecks && left.length === 0;
  const checking = useChecking(opened, form, showsChecks, reopen);
  const lacksChecks = Boolean(itemsToCheck) && checking.isDue;
  const settling = useSettling(view, !showsChecks);
  const [isUnfolded, setUnfolded] = useState(isCorrection || left.length === 0 || Boolean(opened.additions));
  const [wasRefused, setRefused] = useState(false);
  const [isDiscarding, setDiscarding] = useState(false);
  const [asksReview, setAsksReview] = useState(false);
  // The form shows what the server refused, and what was read from a table or a figure.
  const hasFill = form.cursor.canUndo && !settling.position.isTyping;
  useLayoutEffect(() => void (hasFill && setUnfolded(true)), [hasFill]);
  useLayoutEffect(() => {
    if (answerErrors(action.error).some(({ code }) => code !== 'unchecked')) showForm();
  }, [action.error]);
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
  const back = useCorrection(opened.ids.study, form);
  const outdated =
    !autosave.claimHeld ||
    [action.error, autosave.error].some((error) => problemOf(error, 'StaleBase') || problemOf(error, 'TaskHeld'));

  function showForm() {
    checking.leaveCorrection();
    setWantsChecks(false);
    setUnfolded(true);
  }

  /** The final answers are checked, so the differences come first. */
  function showChecks() {
    setRefused(left.length > 0);
    if (left.length > 0) settling.moveTo({});
    else setWantsChecks(true);
  }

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

  /** The menu has closed by now, so the status says what DiscardButton would. */
  function discardFromMenu() {
    setDiscarding(true);
    return tracked('Discard your changes', discard, { refresh: false }).finally(() => setDiscarding(false));
  }

  async function publish(leaveUnchecked = false) {
    setRefused(left.length > 0);
    if (left.length > 0) return settling.moveTo({});
    if (!(await confirmGaps(form.tree, 'Finalise', subjects))) return;
    const unchosen = openKeys(rows, autosave.resolution);
    const disputed = rows.filter((row) => unchosen.has(keyOf(row)));
    if (!(await confirmUndecided(form.tree, disputed))) return;
    await reasons.explain(
      withoutHidden(rows, autosave.resolution, tree),
      (explained) => send(explained, leaveUnchecked),
      mayCheck && !leaveUnchecked ? recheck : undefined,
    );
  }

  function recheck(copies: ResultCopy[]) {
    autosave.set(withCopiesCorrected(autosave.resolution, copies));
    form.apply([]);
    setWantsChecks(true);
  }

  async function send({ resolution: choices, reason }: Explained, leaveUnchecked: boolean) {
    const label = 'Finalise the answers';
    await opened.claim.endWith(async () => {
      await listedIfCutOff({ label, advice: 'Your choices are kept. Choose Finalise again.' }, () =>
        tracked(label, () => autosave.send(), { refresh: false }),
      );
      const { checked, ...final }: Choices = choices;
      const checks = { ...(checked?.[0] && { checked }), ...(leaveUnchecked && { leaveUnchecked }) };
      const request = { ...autosave.task.bases, resolution: final, reason, ...checks };
      await api.post(`${TASK}/complete`, opened.ids, request, { resumes: true, refresh: false });
    });
    if (back) return navigate(back.href);
    if (opened.claim.isClosed) return;
    // The study is still on the list, so it could be the next one.
    if (leaveUnchecked) return navigate(link('comparisons'));
    const next = await Reconciliation.next(api.client, { project: api.project, form: opened.ids.form });
    const study = next.outcome === 'Done' && next.receipt.task?.studyId;
    navigate(
      study && study !== opened.ids.study ? link('reconcile', stage, study) : link('comparisons?finalised=true'),
    );
  }

  /** `first` is sent while the claim still holds. */
  async function release(first?: () => Promise<unknown>) {
    await opened.claim.endWith(async () => {
      await first?.();
      await autosave.send();
      await api.post(`${TASK}/release`, opened.ids, { generation: task.generation });
    });
    navigate(back?.href ?? link('comparisons'));
  }

  const requestReview = (request: ReviewRequest) =>
    release(() => api.post(`${TASK}/request-review`, opened.ids, { ...request, generation: task.generation }));

  return (
    <>
      {isUnfolded && !only && !showsChecks && <FormOutline form={form} validate={validate} comparison={comparison} />}
      <Pane label="Form">
        <AcceptedQueries {...opened.ids} />
        {!showsChecks && note}
        {lacksChecks && !mayCheck && (
          <Note>
            You extracted this study, so a colleague has to check it. If nobody can, choose ⋯, then Finalise unchecked.
          </Note>
        )}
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
        {showsChecks ? (
          <CheckList opened={opened} checking={checking} form={form} isBusy={action.busy} />
        ) : (
          <>
            <SwapNotes view={view} />
            <DifferenceTable view={view} settling={settling} wasRefused={wasRefused} />
            <AgreedFold differences={differences} isOpen={isUnfolded} onToggle={() => setUnfolded(!isUnfolded)} />
          </>
        )}
        {isUnfolded && !showsChecks && (
          <Questions
            form={form}
            error={action.error}
            disabled={action.busy}
            comparison={comparison}
            only={only}
            hasToolbar
          />
        )}
        {asksReview && (
          <RequestReview
            differences={differences}
            isRequested={task.reviewRequested}
            onRequest={requestReview}
            onClose={() => setAsksReview(false)}
          />
        )}
        {!showsChecks && <QuoteMarks differences={differences} settling={settling} waits={isCorrection} />}
      </Pane>
      <FormToolbar>
        {!showsChecks && <LatestMessage study={opened.ids.study} stage={stage} />}
        {finding && <FindingNote id={finding} form={form} />}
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
          {isDiscarding ? <Badge>Discarding…</Badge> : <SaveStatus state={autosave.state} />}
        </span>
        {showsChecks && (
          <div class="checks-discussion">
            <DiscussionButton study={opened.ids.study} stage={stage} />
            <kbd aria-hidden>D</kbd>
          </div>
        )}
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
          <MoreMenu of="this comparison">
            {showsChecks && (
              <button type="button" onClick={showForm}>
                Open the whole form
              </button>
            )}
            {lacksChecks && (
              <Button
                action={action}
                confirm="Finalise without a full check? The answers then count, and the methods say that nobody has checked them."
                onClick={() => publish(true)}
              >
                Finalise unchecked
              </Button>
            )}
            <button type="button" onClick={() => setAsksReview(true)}>
              Ask for another review
            </button>
            {autosave.hasChanges && (
              <Button
                action={action}
                confirm="Discard the choices that you have not finalised?"
                onClick={discardFromMenu}
              >
                Discard
              </Button>
            )}
          </MoreMenu>
          <Button action={action} onClick={() => release()}>
            {back && !autosave.hasChanges ? back.label : 'Leave for later'}
          </Button>
          {mayCheck && lacksChecks && !showsChecks ? (
            <Button action={action} kind="primary" onClick={showChecks}>
              Check the answers
            </Button>
          ) : (
            <Button action={action} kind="primary" disabled={lacksChecks} onClick={() => publish()}>
              Finalise
            </Button>
          )}
        </div>
      </FormToolbar>
    </>
  );
}
