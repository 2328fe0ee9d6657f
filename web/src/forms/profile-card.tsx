// The criteria and exclusion reasons of one screening stage.
import type { OperationView, Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { PolicyField, policyOf } from './policy-field';
import { VersionBadge } from './version-badge';
import { useProject } from '../context';
import { Form } from '../ui/controls';
import { Dialog } from '../ui/dialog';
import { Card, Totals } from '../ui/layout';
import { DeleteButton } from '../ui/delete-button';
import { OperationProgress } from '../ui/operation';
import { editedProfile, ProfileFields } from './profile-fields';

type Props = { view: Schemas['ProfileView']; reload: () => Promise<void> };

export function ProfileCard({ view: { id: profile, name, publishedVersion, ...view }, reload }: Props) {
  const { api, stages } = useProject();
  const definition = view.definition ?? view.draft;
  const [operation, setOperation] = useState<OperationView>();
  const [preview, setPreview] = useState<OperationView['result']>();

  async function prepare(data: FormData) {
    // A preview or a rename also raises the version, so only another publication is a conflict.
    const latest = await api.get('/profiles/{profile}', { profile });
    if (latest.publishedVersion !== publishedVersion)
      throw new Error('Somebody has published other criteria meanwhile. Copy your text, then reload this page.');
    const request = { baseVersion: latest.version, definition: editedProfile(definition!, data) };
    await api.post('/profiles/{profile}/draft', { profile }, request);
    const { id } = await api.post('/profiles/{profile}/previews', { profile });
    setPreview((await api.succeeded(id, setOperation)).result);
  }

  async function publish(data: FormData) {
    const request = {
      baseVersion: preview!.baseVersion!,
      previewDigest: preview!.previewDigest,
      policy: policyOf(data),
    };
    const { operationId } = await api.post('/profiles/{profile}/publications', { profile }, request);
    if (operationId) await api.succeeded(operationId, setOperation);
    await reload();
  }

  return (
    <Card
      title={name}
      actions={
        <>
          <VersionBadge version={publishedVersion} />
          {!stages.some((stage) => stage.profileId === profile || stage.requiresInclude === profile) && (
            <DeleteButton name={name} begin={() => api.delete('/profiles/{profile}', { profile })} onDeleted={reload} />
          )}
        </>
      }
    >
      {definition && (
        <Form submit="Preview the change" onSubmit={prepare}>
          <ProfileFields definition={definition} nextVersion={publishedVersion + 1} />
        </Form>
      )}
      {preview ? (
        <Dialog title={`Publish the criteria of “${name}”`} onClose={() => setPreview(undefined)}>
          <Totals values={{ 'Votes cast': preview.impact?.completed ?? 0 }} />
          <Form submit="Publish" onSubmit={publish}>
            {Boolean(preview.impact?.completed) && <PolicyField work="votes" />}
          </Form>
          <OperationProgress operation={operation} />
          <form method="dialog">
            <button>Keep editing</button>
          </form>
        </Dialog>
      ) : (
        <OperationProgress operation={operation} />
      )}
    </Card>
  );
}
