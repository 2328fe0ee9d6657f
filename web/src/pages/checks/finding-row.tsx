import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { ReasonDialog } from '../../ui/reason-dialog';
import { Button } from '../../ui/controls';
import { dateTime } from '../../rules/format';
import { nameOf, useMembers } from '../../components/members/members';
import { FindingStudies } from './finding-studies';
import { isAcceptable, remedyOf, type Finding, type FoldedFinding } from '../../rules/findings';

/** The usual reasons to accept a finding, which take one click. */
const CONFIRMATIONS: Partial<Record<Finding['kind'], { label: string; reason: string }>> = {
  goldDiffers: { label: 'The final answer is right', reason: 'The final answer is a correction.' },
  notInQuote: { label: 'I checked the number', reason: 'The number was checked against the paper.' },
};

export function FindingRow({ finding }: { finding: FoldedFinding }) {
  const { api, link, stages, hasRole, archived } = useProject();
  const members = useMembers();
  const [isAsking, setAsking] = useState(false);
  const { id: findingId, key, accepted, analysisCount } = finding;
  const stage = stages.find(({ id, formId }) => (finding.formId ? formId === finding.formId : id === finding.stageId));
  const remedy = accepted ? undefined : remedyOf(finding, stage?.id);
  const mayDecide = hasRole('admin') && !archived && isAcceptable(finding) && !analysisCount;
  const confirmation = CONFIRMATIONS[finding.kind];
  return (
    <li class="row">
      <div class="grow">
        {accepted && <strong>{finding.title}</strong>}
        <FindingStudies finding={finding} />
        <p>{finding.detail}</p>
        {analysisCount && <p class="muted">This holds in {analysisCount} analyses. Grouping once fixes all of them.</p>}
        {stage && <small>{stage.name}</small>}
        {accepted && (
          <p>
            “{accepted.reason}”{' '}
            <small>
              {nameOf(accepted.actorId, members)}, {dateTime(accepted.at)}
            </small>
          </p>
        )}
      </div>
      {remedy && (!remedy.needsAdmin || hasRole('admin')) && (
        <a class="button" href={link(...remedy.path)}>
          {remedy.label}
        </a>
      )}
      {mayDecide && !accepted && confirmation && (
        <Button onClick={() => api.post('/checks/accept', {}, { findingId, key, reason: confirmation.reason })}>
          {confirmation.label}
        </Button>
      )}
      {mayDecide && (
        <Button
          kind="quiet"
          onClick={() => (accepted ? api.post('/checks/reopen', {}, { findingId }) : setAsking(true))}
        >
          {accepted ? 'Reopen' : 'Dismiss…'}
        </Button>
      )}
      {isAsking && (
        <ReasonDialog
          title="Dismiss this problem"
          about="Dismissing changes no result. The problem opens again if its facts change."
          submit="Dismiss it"
          onSubmit={(reason) => api.post('/checks/accept', {}, { findingId, key, reason })}
          onClose={() => setAsking(false)}
        />
      )}
    </li>
  );
}
