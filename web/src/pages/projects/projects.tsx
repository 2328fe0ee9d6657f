// Choosing, creating and joining a project.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { NameField, saveName, type User } from '../../components/account/user';
import { ROLES } from '../../rules/roles';
import { projectSetup } from '../../components/stages/template';
import { command, tracked } from '../../api/commands';
import { ok } from '../../api/project-api';
import { projectLink } from '../../api/context';
import type { TeamSize } from '../../rules/team-size';
import { TeamSizePicker } from '../../components/stages/team-size-picker';
import { JoinForm } from '../../components/account/join-form';
import { Choice, Field, Form, textOf } from '../../ui/controls';
import { useNavigate } from '../../ui/hooks';
import { Badge, Card, Page, PagedList } from '../../ui/layout';

export function ProjectsPage({ client, me }: User) {
  const empty = (
    <>
      <strong>No projects yet</strong>
      {me.canCreateProjects ? 'Start one, or ask' : 'Ask'} a colleague for an invitation link. If you joined with
      another account, sign out and use that one.
    </>
  );
  return (
    <Page
      title="Projects"
      actions={
        me.canCreateProjects && (
          <a class="button primary" href="#/new">
            New project
          </a>
        )
      }
    >
      <Card>
        <PagedList load={async (query) => ok(await client.reads.get('/v1/projects', { query })).value} empty={empty}>
          {(project) => (
            <>
              <a class="grow" href={projectLink(project.id)}>
                {project.name}
              </a>
              {project.archived && <Badge tone="warn">Archived</Badge>}
              {project.roles.map((role) => (
                <Badge>{ROLES[role]}</Badge>
              ))}
            </>
          )}
        </PagedList>
      </Card>
    </Page>
  );
}

export function NewProjectPage(user: User) {
  const navigate = useNavigate();
  const [size, setSize] = useState<TeamSize>('team');
  const [alsoReviews, setAlsoReviews] = useState(false);
  async function create(data: FormData) {
    await saveName(user, data);
    const body: Schemas['CreateProjectRequest'] = {
      name: textOf(data, 'name'),
      roles: size !== 'team' || alsoReviews ? ['admin', 'reviewer'] : ['admin'],
      setup: projectSetup(size, textOf(data, 'criteria')),
    };
    const { id } = await command<{ id: string }>(
      { label: `Create “${body.name}”`, path: '/v1/projects', body },
      { resultPage: '#/' },
    );
    navigate(projectLink(id));
  }
  return (
    <Page
      title="New project"
      lead="It starts with title and abstract screening, full-text screening, and an extraction form that you can replace."
    >
      <Card>
        <Form submit="Create project" onSubmit={create}>
          <Field label="Title of the review">
            <input name="name" required />
          </Field>
          <Field
            label="Eligibility criteria"
            hint="Shown beside every study during screening. You can change them later."
          >
            <textarea name="criteria" rows={4} />
          </Field>
          <TeamSizePicker legend="Who does the review?" size={size} onChange={setSize} />
          {size === 'team' && (
            <Choice checked={alsoReviews} onChange={() => setAlsoReviews(!alsoReviews)}>
              I will screen and extract too
            </Choice>
          )}
          {!user.me.name && <NameField me={user.me} />}
        </Form>
      </Card>
    </Page>
  );
}

export function JoinPage({ project, secret, ...user }: User & { project: string; secret: string }) {
  const navigate = useNavigate();
  async function join(data: FormData, refuseNamesake: boolean) {
    await saveName(user, data);
    ok(await tracked('Join a project', () => user.client.people.join(project, secret, { refuseNamesake })));
    navigate(projectLink(project), 'replace');
  }
  return (
    <Page title="You are invited" lead="A colleague has asked you to join their review.">
      <Card>
        <JoinForm join={join}>
          {user.me.name && (
            <p>
              You are signed in as {user.me.name}. If the invitation is for somebody else, they must open it in their
              own browser.
            </p>
          )}
          <NameField me={user.me} />
        </JoinForm>
      </Card>
    </Page>
  );
}
