// Screening one study after another.
import type { Schemas } from '@evidenced/client';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { useProject } from '../../api/context';
import { isUpgradePending } from '../../api/upgrade';
import { useCanStop } from '../../components/stages/use-can-stop';
import { LastVote, lastVotes } from './last-vote';
import { NothingLeft } from './nothing-left';
import { whoSeesVotes } from '../../rules/blinding';
import { Button } from '../../ui/controls';
import { useNavigate, useRedraw, useWindowEvent } from '../../ui/hooks';
import { Loaded, Note } from '../../ui/layout';
import { useShortcuts } from '../../ui/shortcuts';
import { Desk } from './desk';
import { DeskPage } from './desk-page';
import { useHighlights } from '../../components/study/highlights';
import { useLiveProfile } from './live-profile';
import { ListEnd } from './list-end';
import { ListProgress } from './list-progress';
import { LiveProgress } from './live-progress';
import type { PickedList } from './picked-list';
import { StudyQueue } from './study-queue';
import { UndoButton } from './undo-button';

const DESK_KEYS = Object.fromEntries([...'imes123456789'].map((key) => [key, () => {}]));

function useStudyQueue(stage: Schemas['StageView'], list?: PickedList): StudyQueue {
  const { api } = useProject();
  const redraw = useRedraw();
  const queue = useMemo(() => new StudyQueue(api, stage, redraw, list), [api, stage.id, list]);
  useLayoutEffect(() => {
    queue.load();
    return () => queue.close();
  }, [queue]);
  useWindowEvent('online', () => queue.load());
  return queue;
}

export function QueuePage({ stage, list }: { stage: Schemas['StageView']; list?: PickedList }) {
  const { isStrict, link } = useProject();
  const navigate = useNavigate();
  const queue = useStudyQueue(stage, list);
  const { current, end, steps } = queue;
  const profile = useLiveProfile(stage);
  const highlights = useHighlights();
  const [stop] = useCanStop([stage]);
  useLayoutEffect(() => {
    if (end?.claim) navigate(link('extract', stage.id, end.claim.studyId), 'replace');
  }, [end]);

  const last = steps.at(-1);
  const hadSteps = useRef(false);
  useMemo(() => {
    if (last && !last.isRefused) lastVotes.set(stage.id, { study: last.study.record.id, choice: last.choice });
    else if (last || hadSteps.current) lastVotes.delete(stage.id);
    hadSteps.current = Boolean(last);
  }, [last, last?.isRefused === true]);
  // Between two studies these keys are early. As typing, they would cancel the last vote.
  useShortcuts(current ? {} : DESK_KEYS, { isBusy: true });
  const status = <LastVote stage={stage.id} otherwise={whoSeesVotes(isStrict, profile.value?.definition?.agreement)} />;

  return (
    <DeskPage
      stage={stage}
      study={profile.value && current?.record}
      isIdle={!current && Boolean(end || queue.error || list?.isFinished)}
      highlights={highlights}
      onNotRetrieved={() => current && queue.passNotRetrieved(current)}
      status={status}
      steps={steps.filter(({ isRefused }) => !isRefused)}
      progress={list ? <ListProgress list={list} done={steps.length} /> : <LiveProgress stage={stage.id} />}
    >
      {current && profile.value ? (
        <Desk
          study={current.record}
          tags={current.tags}
          status={status}
          profile={profile.value}
          initial={current.initial}
          holds={queue}
          onDecide={(decision, hold) => queue.decide(current, decision, hold)}
          onSkip={(notes, hold) => queue.skip(current, notes, hold)}
          onUndo={() => queue.undo()}
          highlights={highlights}
        >
          {stop && (
            <Note tone="good">
              <span class="grow">{stop.text}.</span>
              <a href={link(stop.path)}>{stop.label}</a>
            </Note>
          )}
          {current.staysRated && (
            <Note>
              Your vote is undone, and no longer decides anything. It can still count in the agreement, because{' '}
              {isUpgradePending() ? 'the server is being upgraded.' : 'a colleague had already worked on this study.'}
            </Note>
          )}
          {current.unavailable && (
            <Note tone="warn">
              <span class="grow">{current.unavailable}</span>
              <Button onClick={() => queue.pass()}>Next study</Button>
            </Note>
          )}
        </Desk>
      ) : !current && list?.isFinished ? (
        <ListEnd list={list} skipped={steps.filter(({ choice }) => choice === 'skip').length}>
          {last && <UndoButton queue={queue} />}
        </ListEnd>
      ) : (
        <Loaded<unknown>
          from={current ? profile : { value: end, error: queue.error, reload: async () => queue.load() }}
        >
          {() =>
            end && (
              <NothingLeft
                stageId={stage.id}
                receipt={end}
                onCheck={() => queue.load()}
                onSkipped={() => queue.load({ includeSkipped: true })}
              >
                {last && <UndoButton queue={queue} />}
              </NothingLeft>
            )
          }
        </Loaded>
      )}
      {last && !current && !end && !list?.isFinished && (
        <div class="row centered">
          <UndoButton queue={queue} />
        </div>
      )}
    </DeskPage>
  );
}
