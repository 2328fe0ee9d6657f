import type { Schemas } from '@evidenced/client';

export const ROLES: Record<Schemas['Role'], string> = {
  reviewer: 'Reviewer',
  reconciler: 'Reconciler',
  admin: 'Administrator',
  queryReviewer: 'Query reviewer',
  observer: 'Observer',
};

export function invitationText({ projectName, inviterName, roles = [] }: Schemas['InvitationPreview']): string {
  if (!projectName) return 'This invitation is no longer open.';
  const names = new Intl.ListFormat('en').format(roles.map((role) => ROLES[role as Schemas['Role']].toLowerCase()));
  return `${inviterName ?? 'A colleague'} has invited you to “${projectName}” as ${names}.`;
}
