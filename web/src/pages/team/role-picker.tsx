import type { Schemas } from '@evidenced/client';
import { toggled } from '../../rules/format';
import { ROLES } from '../../rules/roles';
import { Choice } from '../../ui/controls';

type Role = Schemas['Role'];

export function RolePicker({
  label,
  roles,
  onChange,
}: {
  label: string;
  roles: Role[];
  onChange: (roles: Role[]) => void;
}) {
  return (
    <div class="row tight" role="group" aria-label={label}>
      {(Object.keys(ROLES) as Role[]).map((role) => (
        <Choice checked={roles.includes(role)} onChange={() => onChange(toggled(roles, role))}>
          {ROLES[role]}
        </Choice>
      ))}
    </div>
  );
}
