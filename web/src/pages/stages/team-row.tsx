import { useProject } from '../../api/context';
import { isUpgradePending } from '../../api/upgrade';
import { nameOf, useMembers } from '../../components/members/members';
import { aboutLaterStages, EXTRACTION_LABELS, TEAM_LABELS, whoReviews } from '../../rules/team-size';
import { Segments } from '../../ui/segments';
import { SetupRow } from './setup-row';
import type { Editing } from './use-setup';

export function TeamRow({ editing: { stored, setup, later, following, edit } }: { editing: Editing }) {
  const { me, link } = useProject();
  const members = useMembers();
  const reviewers = members
    .filter(({ roles }) => roles.includes('reviewer'))
    .map(({ investigatorId }) => investigatorId);
  const colleagues = reviewers.filter((id) => id !== me).map((id) => nameOf(id, members));
  const screens = Boolean(stored.stage.profileId);
  const title = screens ? 'Who screens' : 'Who extracts';
  const labels = screens || isUpgradePending() ? TEAM_LABELS : EXTRACTION_LABELS;
  const aboutLater = aboutLaterStages(later, following, setup.size);
  return (
    <SetupRow
      icon="team"
      title={title}
      action={<a href={link('team')}>Invite somebody</a>}
      about={whoReviews(setup.size, reviewers.includes(me) ? ['You', ...colleagues] : colleagues, screens)}
    >
      <Segments
        label={title}
        options={labels as typeof EXTRACTION_LABELS}
        chosen={setup.size}
        onChange={(size) => edit({ size })}
      />
      {aboutLater && <p role="status">{aboutLater}</p>}
    </SetupRow>
  );
}
