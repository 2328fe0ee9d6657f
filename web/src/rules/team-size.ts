// How many people review each study, and who settles their differences.
import type { Schemas } from '@evidenced/client';

export type TeamSize = 'solo' | 'pair' | 'team';

export const TEAM_SIZES: Record<TeamSize, { label: string; about: string; reviewers: number; consensus: boolean }> = {
  solo: { label: 'One person', about: 'One reviewer decides each study.', reviewers: 1, consensus: true },
  pair: {
    label: 'Two, who settle conflicts together',
    about: 'Both review each study, then discuss their differences and record what they agree.',
    reviewers: 2,
    consensus: true,
  },
  team: {
    label: 'Two, and a third decides',
    about: 'Two people review each study, and a third decides where they disagree.',
    reviewers: 2,
    consensus: false,
  },
};

/** A stage that only extracts has one more choice. */
export type StageTeam = TeamSize | 'checked';

export const STAGE_TEAMS: Record<StageTeam, { reviewers: number; consensus: boolean }> = {
  ...TEAM_SIZES,
  checked: { reviewers: 1, consensus: false },
};

export const TEAM_LABELS = { solo: TEAM_SIZES.solo.label, pair: TEAM_SIZES.pair.label, team: TEAM_SIZES.team.label };
export const EXTRACTION_LABELS = {
  solo: TEAM_LABELS.solo,
  checked: 'One extracts, another checks',
  pair: TEAM_LABELS.pair,
  team: TEAM_LABELS.team,
};

/** What a new stage or form takes over from this team. Checking is chosen for each form, so twice stays the default. */
export const inheritedSize = (team?: StageTeam | null): TeamSize => (team === 'checked' ? 'team' : (team ?? 'team'));

/** One sentence on who does a stage's work. `reviewers` are their names. */
export function whoReviews(size: StageTeam | null, reviewers: string[], screens: boolean): string {
  if (!size) return 'This stage follows another rule now.';
  if (size === 'solo') return screens ? 'One vote decides each record.' : 'One person extracts each study.';
  if (size === 'checked')
    return 'One person extracts each study. A Resolver who did not extract it checks every answer against the paper.';
  const work = screens ? 'vote on every record' : 'extract every study';
  if (reviewers.length === 2) return `${reviewers.join(' and ')} both ${work}, independently.`;
  return `Two people ${work}, independently.${reviewers.length < 2 ? ' A second reviewer has yet to join.' : ''}`;
}

export type SizedStage = { id: string; name: string; size: StageTeam | null };

/**
 * The later stages that take the size `to` with the first: those that had its size `from`. None drops to one person,
 * because a team may screen abstracts alone and still want two for the rest.
 */
export const stagesThatFollow = (later: SizedStage[], from: StageTeam | null, to: StageTeam | null): SizedStage[] =>
  from && to && to !== from && STAGE_TEAMS[to].reviewers > 1 ? later.filter(({ size }) => size === from) : [];

const namesOf = (stages: SizedStage[]) => new Intl.ListFormat('en-GB').format(stages.map(({ name }) => `“${name}”`));

/** What choosing `size` for the first stage means for the `later` ones. Empty if they all have it already. */
export function aboutLaterStages(later: SizedStage[], following: SizedStage[], size: StageTeam | null): string {
  const isOther = (stage: SizedStage) => stage.size && size && (stage.size === 'solo') !== (size === 'solo');
  const staying = later.filter((stage) => !following.includes(stage) && isOther(stage));
  const theirs = size === 'solo' ? 'two people' : 'one person';
  return [
    following.length > 0 && `This choice also applies to ${namesOf(following)}.`,
    staying.length > 0 && `${namesOf(staying)} will still be done by ${theirs}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** Undefined for a rule that is none of these, such as a majority of five. */
export function teamSizeOf(reviewers: number | undefined, consensus = false, checking = false): StageTeam | undefined {
  if (reviewers === 1) return checking ? 'checked' : 'solo';
  if (reviewers === 2) return consensus ? 'pair' : 'team';
  return undefined;
}

export const votesOf = ({ mode, reviewers }: Schemas['Agreement']): number | undefined =>
  ({ single: 1, dual: 2, tieBreak: undefined, majority: reviewers })[mode];

export function agreementOf(size: TeamSize): Schemas['AgreementInput'] {
  const { reviewers, consensus } = TEAM_SIZES[size];
  return { mode: reviewers === 1 ? 'single' : 'dual', consensus };
}

export const maySettle = ({ roles }: Schemas['MemberView']): boolean =>
  roles.includes('admin') || roles.includes('reconciler');

export const PARTNER_ROLES: Schemas['Role'][] = ['reviewer', 'reconciler'];

/** The roles to offer the next person: Reconciler too, for checking, for a pair's partner, or if a team's only reconciler reviews. */
export function rolesToInvite(sizes: (StageTeam | undefined)[], members: Schemas['MemberView'][]): Schemas['Role'][] {
  const reviewers = members.filter(({ roles }) => roles.includes('reviewer'));
  const reconcilers = members.filter(maySettle);
  const lacksPartner = sizes.includes('pair') && reviewers.length < 2;
  const lacksReconciler = sizes.includes('team') && reconcilers.length === 1 && reviewers.includes(reconcilers[0]!);
  return sizes.includes('checked') || lacksPartner || lacksReconciler ? PARTNER_ROLES : ['reviewer'];
}
