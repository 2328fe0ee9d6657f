import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { ROLES } from '../../rules/roles';
import { Card, Page } from '../../ui/layout';

type Role = Schemas['Role'];

const listed = (roles: Role[], type: Intl.ListFormatType) =>
  new Intl.ListFormat('en', { type }).format(roles.map((role) => ROLES[role]));

/** Replaces a page that needs one of `roles`. */
export function MissingRole({ title, roles }: { title: string; roles: Role[] }) {
  const { hasRole, link } = useProject();
  const own = (Object.keys(ROLES) as Role[]).filter((role) => hasRole(role));
  return (
    <Page title={title}>
      <Card>
        <p>
          This page needs the {listed(roles, 'disjunction')} role. {own.length > 1 ? 'Your roles are' : 'Your role is'}{' '}
          {listed(own, 'conjunction')}.
        </p>
        <p>An administrator of this review can change that under Team.</p>
        <a href={link()}>Go to the overview</a>
      </Card>
    </Page>
  );
}
