import { useProject } from '../../api/context';
import { nameOf, useMembers } from '../../components/members/members';
import { labelOf } from '../../rules/finding-kinds';
import { factOf, type FoldedFinding, type Subject } from '../../rules/findings';
import { dateTime } from '../../rules/format';
import { DismissButton } from './dismiss-button';
import { FindingStudies } from './finding-studies';
import { FixButton } from './fix-button';

type Props = { finding: FoldedFinding; subject: Subject; isNext: boolean };

export function FindingRow({ finding, subject, isNext }: Props) {
  const { stages } = useProject();
  const members = useMembers();
  const { accepted, analysisCount, formId, stageId } = finding;
  const stage = stages.find((each) => (formId ? each.formId === formId : each.id === stageId));
  const isOneOfSeveral = stages.some((each) =>
    formId ? each.formId && each.formId !== formId : each.profileId && each !== stage,
  );
  const label = labelOf(finding);
  return (
    <li class="problem">
      <div>
        <b>{label}</b> {stage && isOneOfSeveral && !finding.analysisId && <small>{stage.name}</small>}
        {analysisCount && <small>in {analysisCount} analyses</small>}
        <p>{factOf(finding)}</p>
        {!subject.namesStudies && <FindingStudies finding={finding} />}
        {accepted && (
          <p class="dismissal">
            “{accepted.reason}” {nameOf(accepted.actorId, members)}, {dateTime(accepted.at)}
          </p>
        )}
      </div>
      <FixButton finding={finding} stage={stage?.id} isNext={isNext} />
      <DismissButton finding={finding} of={`${subject.name}: ${label}`} />
    </li>
  );
}
