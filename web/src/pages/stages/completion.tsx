import type { OperationView, Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { nameOf } from '../../components/members/members';
import { OpenWork } from '../../components/overview/open-work';
import { StudyTitle } from '../../components/study/study-link';
import { Button } from '../../ui/controls';
import { count } from '../../rules/format';
import { useLoad } from '../../ui/hooks';
import { ErrorNote, Note } from '../../ui/layout';
import { AbandonedWork, hasLeft } from './abandoned-work';
import { OperationProgress } from '../../ui/operation';

type Props = { stage: Schemas['StageView']; members: Schemas['MemberView'][] };

const BLOCKERS: Record<Schemas['BlockerKind'], string> = {
  claim: 'A reviewer has a study open',
  draft: 'An unsaved draft',
  incomplete: 'An unfinished form',
  needsUpdating: 'A form needs updating',
  conflict: 'An unresolved conflict',
  changeRequest: 'An open change request',
  reconciliation: 'The final answers are missing, or a comparison is due',
};

/** Where a blocker is resolved. */
function pageOf(stage: Schemas['StageView'], kind: Schemas['BlockerKind'], study?: string): string[] {
  if (kind === 'changeRequest') return study ? ['studies', study] : ['inbox'];
  if (kind === 'claim' || !study) return ['stages', stage.id];
  return kind === 'conflict' ? ['adjudicate', stage.id, study] : ['studies', study];
}

/** Lists what blocks a stage, and then offers to complete it. */
export function Completion({ stage, members }: Props) {
  const { api, link } = useProject(),
    [operation, setOperation] = useState<OperationView>();
  const { blockers = [], blockerCount = 0, belowTarget = 0, unopened = 0 } = operation?.result ?? {};
  async function complete(request: Schemas['CompleteStageRequest']) {
    await api.follow((await api.post('/stages/{stage}/complete', { stage: stage.id }, request)).id, setOperation);
  }
  const check = useLoad(() => complete({ dryRun: true }));
  return (
    <>
      <ErrorNote error={check.error}>
        <Button onClick={check.reload}>Try again</Button>
      </ErrorNote>
      <OperationProgress operation={operation} />
      {operation && operation.status !== 'running' && (
        <OpenWork stage={stage}>
          This is still open. Completing the stage stops all work in it, also on studies that reach it later.
        </OpenWork>
      )}
      {operation && operation.status !== 'running' && (
        <Note tone={blockerCount + belowTarget + unopened > 0 ? 'warn' : 'good'}>
          <div class="grow">
            {blockerCount > 0
              ? `${count(blockerCount, 'item is', 'items are')} still open.`
              : 'Nothing blocks this stage. Completing it freezes its votes and answers.'}
            {belowTarget > 0 && ` ${count(belowTarget, 'study needs', 'studies need')} more reviewers.`}
            {unopened > 0 && ` ${count(unopened, 'study is', 'studies are')} in no batch yet.`}
            <ul>
              {blockers.map(({ kind, studyId, reviewerId }) => (
                <li>
                  <a href={link(...pageOf(stage, kind, studyId))}>{BLOCKERS[kind]}</a>{' '}
                  {reviewerId && `(${nameOf(reviewerId, members)})`}
                  {studyId && (
                    <small class="clamped">
                      <StudyTitle study={studyId} />
                    </small>
                  )}
                  {studyId && reviewerId && stage.formId && hasLeft(reviewerId, members) && (
                    <AbandonedWork
                      kind={kind}
                      ids={{ study: studyId, form: stage.formId, investigator: reviewerId }}
                      onSettled={() => complete({ dryRun: true })}
                    />
                  )}
                </li>
              ))}
            </ul>
          </div>
          {blockerCount > 0 && <Button onClick={check.reload}>Check again</Button>}
          {blockerCount === 0 ? (
            <Button kind="primary" onClick={() => complete({})}>
              Complete the stage
            </Button>
          ) : (
            <Button
              confirm="Reviewers will not be able to finish their open work. Complete the stage?"
              onClick={() => complete({ force: true })}
            >
              Complete anyway
            </Button>
          )}
        </Note>
      )}
    </>
  );
}
