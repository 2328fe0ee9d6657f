import type { Schemas } from '@evidenced/client';

export const ROLES: Record<Schemas['Role'], string> = {
  reviewer: 'Reviewer',
  reconciler: 'Resolver',
  admin: 'Administrator',
  queryReviewer: 'Query reviewer',
  observer: 'Observer',
};

export function invitationText({
  projectName,
  inviterName,
  memberId,
  memberName,
  needsConfirmation,
  roles = [],
}: Schemas['InvitationPreview']): string {
  if (!projectName) return 'This invitation is no longer open.';
  const names = new Intl.ListFormat('en').format(roles.map((role) => ROLES[role as Schemas['Role']].toLowerCase()));
  const invited = `${inviterName ?? 'A colleague'} has invited you to “${projectName}” as ${names}.`;
  if (!memberId) return invited;
  const next = needsConfirmation ? ' A server administrator then confirms your account.' : '';
  return `${invited} You continue the work of ${memberName ?? 'an earlier member'}. Join only if that is you.${next}`;
}
