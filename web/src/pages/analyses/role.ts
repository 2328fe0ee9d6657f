// An analysis's place in the paper.
import type { Definition } from './definition';

export type Role = NonNullable<Definition['role']>;

export const ROLE_NAMES: Record<Role, string> = {
  main: 'Main analysis',
  subgroup: 'Subgroup analysis',
  sensitivity: 'Sensitivity analysis',
  other: 'Other analysis',
};

/** With the daemon's default. */
export const roleOf = ({ role, withoutHighRisk }: Definition): Role =>
  role ?? (withoutHighRisk ? 'sensitivity' : 'main');

/** The other two roles belong to such an analysis. */
export const standsAlone = (definition: Definition): boolean => ['main', 'other'].includes(roleOf(definition));
