// Renaming, archiving and deleting a project.
import { useProject } from '../../api/context';
import { Button, Field, Form, textOf } from '../../ui/controls';
import { useNavigate } from '../../ui/hooks';
import { Card, Loaded, Page } from '../../ui/layout';
import { useGet } from '../../api/query';
import { RenameForm } from '../../ui/rename-form';
import { DumpCard } from './dump-card';
import { tracked } from '../../api/commands';
import { ok } from '../../api/project-api';

export function SettingsPage() {
  const { api, archived } = useProject();
  const navigate = useNavigate();
  const project = useGet('', {});
  const setArchived = (archive: boolean) => api.post('/enrolment', {}, { enrolled: !archive });

  async function remove(data: FormData) {
    // A page shows several spaces as one.
    const asShown = (title = '') => title.replace(/\s+/g, ' ').trim();
    if (asShown(textOf(data, 'title')) !== asShown(project.value?.name))
      throw new Error('This is not the title of the review.');
    // This erases the ledger too, so the outbox could find no receipt.
    const send = () => api.client.commands.send('delete', '/v1/projects/{project}', { path: { project: api.project } });
    ok(await tracked('Delete the project', send, { refresh: false }));
    navigate('#/', 'replace');
  }

  return (
    <Page title="Project settings">
      {!archived && (
        <Card>
          <Loaded from={project}>
            {({ name }) => (
              <RenameForm
                label="Title of the review"
                name={name}
                onRename={(request) => api.post('/name', {}, request)}
              />
            )}
          </Loaded>
        </Card>
      )}
      <Card title="Archiving">
        <p class="muted">An archived project can be read and exported, but not changed. You can undo this.</p>
        <div class="row">
          {archived ? (
            <Button onClick={() => setArchived(false)}>Unarchive</Button>
          ) : (
            <Button confirm="Make this project read-only for everybody?" onClick={() => setArchived(true)}>
              Archive
            </Button>
          )}
        </div>
      </Card>
      <DumpCard title={project.value?.name ?? 'Review'} />
      <Card title="Deleting">
        <p class="muted">
          This erases every study, vote, answer and PDF. Download a complete copy first: the exports cannot bring the
          review back.
          {!archived && ' Only an archived project can be deleted.'}
        </p>
        {archived && (
          <Form inline danger submit="Delete the project" onSubmit={remove}>
            <Field label="Type the review’s title to confirm">
              <input name="title" required autocomplete="off" />
            </Field>
          </Form>
        )}
      </Card>
    </Page>
  );
}
