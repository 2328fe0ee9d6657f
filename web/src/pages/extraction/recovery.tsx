// What the extraction form offers when input and server disagree. Nothing is dropped without the reviewer's choice.
import type { Draft, Shown } from '@evidenced/client';
import { useMemo } from 'preact/hooks';
import { Failure, ok, problemOf } from '../../api/project-api';
import { isWorkAtRisk, KEEP_TAB_OPEN } from '../../api/storage';
import { DiscardButton } from '../../components/answers/discard-button';
import { answerErrors } from '../../components/answers/questions';
import { RemovalText } from '../../components/answers/removal-text';
import { remarksOf } from '../../rules/doubts';
import { contentOf, FormTree, keyOf, quotedLabels, type Answer, type Question } from '../../rules/tree';
import { LEFTOVERS_KEY, WAITING_KEY } from '../../components/answers/outline';
import { Button } from '../../ui/controls';
import { count, dateTime } from '../../rules/format';
import { useLoad, type Action } from '../../ui/hooks';
import { ErrorNote, Note } from '../../ui/layout';
import { tracked } from '../../api/commands';

type Props = { draft: Draft; tree: FormTree; action: Action };

/** The form never shows another reviewer's answers. A draft resends its command, so that must never seem to have failed. */
export const UNTIL_SENT = { exposures: [], patienceMs: Infinity };

const AnswerList = ({ tree, answers }: { tree: FormTree; answers: Answer[] }) => (
  <ul>
    {answers.map((answer) => (
      <li>
        {tree.fullLabel(answer)}: <b>{tree.describe(answer)}</b> {remarksOf(answer)}
        {answer.quotes?.map(({ page, text }) => ` “${text}” (page ${page})`)}
      </li>
    ))}
  </ul>
);

/** Whether a note here has the way out of this refusal. Its usual advice, a reload, brings the same draft back. */
export function offersRecovery(draft: Draft, error: unknown): boolean {
  const stale = problemOf(error, 'StaleBase');
  return Boolean(stale && (stale.answers?.length || draft.state.status === 'stale'));
}

export function DraftWarnings({ draft, action }: Props) {
  const { status, problem } = draft.state;
  return (
    <>
      {status === 'readOnly' && (
        <Note tone="warn">
          <span class="grow">You are editing this form in another tab or browser.</span>
          <Button action={action} onClick={() => draft.takeOver().then(ok)}>
            Edit here instead
          </Button>
        </Note>
      )}
      {status === 'stale' && (
        <Note tone="warn">
          <span class="grow">This form was changed elsewhere. What you typed here is kept as a copy.</span>
          <Button action={action} onClick={() => draft.reload().then(ok)}>
            Load the latest
          </Button>
        </Note>
      )}
      {status === 'refused' && problem && (
        <ErrorNote error={new Failure(problem)}>
          <Button action={action} onClick={() => draft.retry()}>
            Try again
          </Button>
        </ErrorNote>
      )}
    </>
  );
}

export function ConflictCopies({ draft, tree, action }: Props) {
  const copies = useLoad(
    async () =>
      Promise.all(
        ok(await draft.copies.list()).value.map(async (copy) => ({
          copy,
          content: ok(await draft.copies.read(copy)).value,
        })),
      ),
    [draft, draft.state.canEdit, action.busy],
  );
  const named = useMemo(
    () => copies.value?.map(({ content }) => tree.withAnswers(content?.answers ?? [])) ?? [],
    [tree, copies.value],
  );
  const differs = (answer: Answer) => contentOf(answer) !== contentOf(draft.shown(answer));
  return (
    <>
      {copies.value?.map(({ copy, content }, at) => (
        <Note key={copy.id} tone="warn">
          <div class="grow">
            A copy of your input was set aside on {dateTime(copy.keptAt)}. Restoring it keeps a copy of what it
            replaces.{' '}
            {copy.where === 'browser' && (
              <b>It stays only in this browser until you restore it. {isWorkAtRisk() && KEEP_TAB_OPEN}</b>
            )}
            <AnswerList tree={named[at]!} answers={content?.answers.filter(differs) ?? []} />
            {content?.withdrawn?.map((place) => (
              <RemovalText place={place} tree={tree} />
            ))}
          </div>
          <Button
            action={action}
            disabled={!draft.state.canEdit}
            onClick={() => tracked('Restore a copy', () => draft.copies.adopt(copy).then(ok), { refresh: false })}
          >
            Restore
          </Button>
          <DiscardButton
            action={action}
            confirm="Discard this copy?"
            onClick={() => draft.copies.discard(copy).then(ok)}
          >
            Discard copy
          </DiscardButton>
        </Note>
      ))}
    </>
  );
}

/**
 * Answers to hidden questions are kept, so a wrong click on their parent costs nothing.
 * `wording` has the removed questions too.
 */
export function LeftoverAnswers({ draft, tree, action, wording }: Props & { wording: Question[] }) {
  const refused = new Set(answerErrors(action.error).map(keyOf));
  const isAccepted = (answer: Answer) => !refused.has(keyOf(answer)) && !draft.shown(answer)?.isChanged;
  const isDropped = (answer: Answer) => !tree.questions.has(answer.question) && isAccepted(answer);
  const isKept = (answer: Answer) => tree.isUnderRemovedOutcome(answer) && isAccepted(answer);
  const dropped = tree.leftovers.filter(isDropped);
  const blocking = tree.leftovers.filter((answer) => !isDropped(answer) && !isKept(answer));
  const waiting = blocking.filter((answer) => tree.undecidedAbove(answer));
  const ruledOut = blocking.filter((answer) => !tree.undecidedAbove(answer));
  const deciding = quotedLabels(tree.undecidedFor(waiting));
  const hidden = ruledOut.filter(({ question }) => tree.questions.has(question));
  const aboutHidden = `Remove ${count(ruledOut.length, 'answer')}? Changing an earlier choice will not undo this.`;
  const named = useMemo(
    () => (wording.length > tree.questions.size ? new FormTree(wording, tree.answers) : tree),
    [tree, wording],
  );
  const removeButton = (answers: Answer[], confirm?: string) => (
    <Button
      action={action}
      disabled={!draft.state.canEdit}
      confirm={confirm}
      onClick={() => answers.forEach((answer) => draft.withdraw(answer))}
    >
      Remove them
    </Button>
  );
  return (
    <>
      {waiting.length > 0 && (
        <Note tone="warn">
          <div class="grow" data-answer={WAITING_KEY} tabIndex={-1}>
            Answer {deciding} first. That decides whether these answers still apply.
            <AnswerList tree={named} answers={waiting} />
          </div>
          {!tree.waitsForRequired && removeButton(waiting, `Remove these answers without answering ${deciding}?`)}
        </Note>
      )}
      {ruledOut.length > 0 && (
        <Note tone="warn">
          <div class="grow" data-answer={LEFTOVERS_KEY} tabIndex={-1}>
            These answers no longer apply. Remove them before you complete the form.
            <AnswerList tree={named} answers={ruledOut} />
          </div>
          {removeButton(ruledOut, hidden.length > 0 ? aboutHidden : undefined)}
        </Note>
      )}
      {dropped.length > 0 && (
        <Note>
          <div class="grow">
            These questions were removed from the form. Complete leaves your answers to them out, so you need not delete
            anything. Final answers to them stay.
            <AnswerList tree={named} answers={dropped} />
          </div>
        </Note>
      )}
    </>
  );
}

type ChangedProps = Props & {
  shown: Shown[];
  /** The form version on the page, if the saved answers are on an older one. That may lack the newer values' options. */
  upgradeTo?: number;
};

/** Answers that another form or an option mapping has changed. */
export function ChangedElsewhere({ draft, tree, action, shown, upgradeTo }: ChangedProps) {
  const stale = problemOf(action.error, 'StaleBase')?.answers ?? [];
  const outdated = useMemo(
    () => shown.flatMap(({ question, path, saved }) => (saved?.current ? { question, path, ...saved.current } : [])),
    [shown],
  ).filter((answer) => draft.shown(answer)?.isChanged === false);
  const revisions = outdated.map(({ question, path, revision }) => ({ question, path, revision }));
  const accept = () =>
    tracked('Use the newer values', async () => {
      if (upgradeTo) ok(await draft.upgrade(upgradeTo, UNTIL_SENT));
      return ok(await draft.fix(revisions, UNTIL_SENT));
    });
  const settle = (choice: 'mine' | 'theirs') => stale.forEach((answer) => draft.settle(answer, choice));
  if (stale.length > 0) {
    return (
      <Note tone="warn">
        <div class="grow" role="alert">
          Nothing was handed in, because you have since saved other answers, in another tab or form. Choose which stay,
          and try again. You saved:
          <AnswerList
            tree={tree}
            answers={stale.map((answer) => ({ ...answer, value: 'no answer', ...answer.current }))}
          />
        </div>
        <Button action={action} onClick={() => settle('mine')}>
          Keep what is here
        </Button>
        <Button action={action} onClick={() => settle('theirs')}>
          Use those
        </Button>
      </Note>
    );
  }
  return outdated.length === 0 ? null : (
    <Note>
      <div class="grow">
        These answers have newer values:
        <AnswerList tree={tree} answers={outdated} />
      </div>
      <Button action={action} onClick={accept}>
        Use the newer values
      </Button>
    </Note>
  );
}
