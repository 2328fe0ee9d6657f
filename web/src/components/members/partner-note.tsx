import { useProject } from '../../api/context';
import { maySettle } from '../../rules/team-size';
import { Button } from '../../ui/controls';
import { Note } from '../../ui/layout';
import { allowConsensus } from '../stages/stage-team';
import { nameOf, useMembers } from './members';
import { useTeamSizes } from './use-team-sizes';

/** For an administrator: what keeps two reviewers from settling their differences, with the remedy. */
export function PartnerNote() {
  const { api, stages, archived, link, hasRole } = useProject();
  const members = useMembers();
  const reviewers = members.filter(({ roles }) => roles.includes('reviewer'));
  const partner = reviewers.find((member) => !maySettle(member));
  const hasThird = members.some((member) => maySettle(member) && !reviewers.includes(member));
  const active = stages.filter(({ status }) => status === 'Active');
  const enabled = reviewers.length === 2 && hasRole('admin') && !archived;
  const ofStages = useTeamSizes();
  if (!enabled || !ofStages) return null;
  const sizes = active.map(({ id }) => ofStages.get(id));
  const name = partner && nameOf(partner.investigatorId, members);

  async function addRole() {
    if (!partner) return;
    const { investigatorId, roles, version } = partner;
    await api.post(
      '/members',
      {},
      { investigatorId, roles: [...roles, 'reconciler'], base: { version } },
      { label: `Change the roles of ${name}` },
    );
  }

  if (sizes.includes('team') && !hasThird) {
    const withThird = active.map(({ id }) => id).filter((id) => ofStages.get(id) === 'team');
    const role = partner ? ` ${name} becomes a Resolver, which also opens the results and exports.` : '';
    return (
      <Note tone="warn">
        <span class="grow">
          This review expects a third person to decide where reviewers disagree, and has none.{' '}
          <a href={link('team')}>Invite a Resolver</a>, or decide together.
        </span>
        <Button
          confirm={`Either of you can then record what you agree. All work is kept.${role}`}
          onClick={() => addRole().then(() => allowConsensus(api, withThird))}
        >
          Work as a pair
        </Button>
      </Note>
    );
  }
  const work = sizes.includes('pair')
    ? 'see or resolve conflicts'
    : sizes.includes('checked') && 'check your extractions';
  if (!partner || !work) return null;
  return (
    <Note>
      <span class="grow">
        {name} cannot {work} yet. The Resolver role allows that, and opens the results and exports.
      </span>
      <Button onClick={addRole}>Add the role</Button>
    </Note>
  );
}
