import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import type { Stage, Study } from '../../components/study/filters';
import { useHasImportedAnswers } from '../../components/study/imported-answers';
import { isIn, screeningIn, statusIn } from '../../components/study/status';
import { Icon } from '../../ui/icon';
import { MoreMenu } from '../../ui/more-menu';
import { decisionText, formsText, reasonChoiceText, stageLinks, votesText } from './stage-state';

const SIGNS = { good: 'check', bad: 'cross', warn: 'question', info: 'clock' } as const;

/** The study's state in one stage, and the ways into its work there. */
export function StageStep({ stage, study }: { stage: Stage; study: Study }) {
  const { link, hasRole } = useProject();
  const { label, tone } = statusIn(study, stage);
  const hasImportedAnswers = useHasImportedAnswers(study, stage.formId);
  const { outcome, exclusionReason } = screeningIn(study, stage) ?? {};
  const isAdjudicated = Boolean(outcome?.adjudicationId && outcome.inputs.length > 0);
  const ids = { study: study.id, profile: stage.profileId! };
  const adjudication = useGet('/studies/{study}/profiles/{profile}', ids, undefined, { enabled: isAdjudicated }).value
    ?.adjudication;
  const screened = isAdjudicated && adjudication ? decisionText(adjudication) : votesText(study, stage);
  const links = stageLinks(study, stage, hasRole);
  const linksOf = (rare: boolean) =>
    links
      .filter(({ isRare = false }) => isRare === rare)
      .map(({ page, label: text }) => <a href={link(page, stage.id, study.id)}>{text}</a>);
  const work = [screened, formsText(study, stage, hasImportedAnswers)].filter(Boolean).join(' ');
  return (
    <li class={tone}>
      <h2>{stage.name}</h2>
      <b>
        {tone && <Icon name={SIGNS[tone]} />} {label}
      </b>
      {exclusionReason && (
        <small>
          Reason: <bdi>{exclusionReason}</bdi>. {reasonChoiceText(study, stage)}
        </small>
      )}
      <small>
        {work} {work && !isIn(study, stage) && 'This work is kept, and counts again if the study returns.'}
      </small>
      <div class="row">{linksOf(false)}</div>
      {links.some(({ isRare }) => isRare) && <MoreMenu of={stage.name}>{linksOf(true)}</MoreMenu>}
    </li>
  );
}
