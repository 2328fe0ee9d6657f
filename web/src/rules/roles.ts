import type { Schemas } from '@evidenced/client';

export const ROLES: Record<Schemas['Role'], string> = {
  reviewer: 'Reviewer',
  reconciler: 'Reconciler',
  admin: 'Administrator',
  queryReviewer: 'Query reviewer',
  observer: 'Observer',
};
