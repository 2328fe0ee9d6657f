// The criteria and exclusion reasons of one screening stage.
import type { OperationView, Schemas } from '@evidenced/client';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { PolicyField, policyOf } from './policy-field';
import { VersionBadge } from './version-badge';
import { useProject } from '../../api/context';
import { Button, Form } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';
import { Card, Note, Totals } from '../../ui/layout';
import { DeleteButton } from '../../components/stages/delete-button';
import { OperationProgress } from '../../ui/operation';
import { useUnsent } from '../../ui/unsent';
import { editedProfile, ProfileFields } from './profile-fields';
import { refreshReads } from '../../api/query';
import { BRIEFLY } from '../../api/project-api';
import { rebaseCriteria } from '../../rules/rebase-criteria';

type Props = { view: Schemas['ProfileView'] };
/** `base` is the version at the first edit. `from` is what `definition` is an edit of; 0.4.0 did not store it. */
type Unsent = { base: number; from?: Schemas['ProfileDefinition']; definition: Schemas['ProfileDefinition'] };

function unsentNote({ base, from }: Unsent, publishedVersion: number): string {
  if (base === publishedVersion) return 'These changes are not published yet. They are kept in this browser.';
  const effect = from
    ? 'Its changes are included above, but where you both changed the same box, your text replaces theirs.'
    : 'Publishing them replaces it.';
  return `You began these changes before version ${publishedVersion} was published. ${effect}`;
}

export function ProfileCard({ view: { id: profile, name, publishedVersion, ...view } }: Props) {
  const { api, stages } = useProject();
  const definition = view.definition ?? view.draft;
  const [operation, setOperation] = useState<OperationView>();
  const [preview, setPreview] = useState<OperationView['result']>();

  const [unsent, setUnsent] = useUnsent<Unsent>(`criteria ${profile}`);
  const [discardCount, setDiscardCount] = useState(0);
  const published = useRef<string>();
  const fields = useRef<HTMLDivElement>(null);
  const readFields = () => editedProfile(definition!, new FormData(fields.current!.closest('form')!));
  useLayoutEffect(() => {
    if (definition && !unsent) published.current = JSON.stringify(readFields());
  }, [discardCount]);

  // After the next drawing, because removing or moving a reason changes the fields only then.
  const keepEdits = () =>
    setTimeout(() => {
      if (!fields.current || fields.current.closest('fieldset')!.disabled) return;
      const edited = readFields() as Schemas['ProfileDefinition'];
      const isChanged = JSON.stringify(edited) !== published.current;
      const from = unsent && !unsent.from ? undefined : (definition ?? undefined);
      setUnsent(isChanged ? { base: unsent?.base ?? publishedVersion, from, definition: edited } : undefined);
    });

  function discard() {
    setUnsent(undefined);
    setDiscardCount(discardCount + 1);
  }

  async function prepare(data: FormData) {
    const edited = editedProfile(definition!, data);
    if (edited.reasonRequired && !edited.exclusionReasons?.length)
      throw new Error('Add an exclusion reason, or do not require one.');
    // A preview or a rename also raises the version, so only another publication is a conflict.
    const latest = await api.get('/profiles/{profile}', { profile }, undefined, BRIEFLY);
    if (latest.publishedVersion !== publishedVersion) {
      if (unsent) setUnsent(unsent); // another tab may have taken over the stored copy
      throw new Error('Somebody has published other criteria meanwhile. Reload this page; your text is kept.');
    }
    const request = { baseVersion: latest.version, definition: edited };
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
    // The refresh replaces this card, so the stored edits must be gone by then.
    const { operationId } = await api.post('/profiles/{profile}/publications', { profile }, request, {
      refresh: false,
    });
    setUnsent(undefined);
    await (operationId ? api.succeeded(operationId, setOperation) : refreshReads(api.project));
  }

  return (
    <Card
      title={name}
      actions={
        <>
          <VersionBadge version={publishedVersion} />
          {!stages.some((stage) => stage.profileId === profile || stage.requiresInclude === profile) && (
            <DeleteButton name={name} begin={() => api.delete('/profiles/{profile}', { profile })} />
          )}
        </>
      }
    >
      {definition && (
        <Form submit="Preview the change" onSubmit={prepare}>
          <div ref={fields} onInput={keepEdits} onClick={keepEdits}>
            <ProfileFields
              key={discardCount}
              definition={
                unsent ? rebaseCriteria(unsent.from ?? definition, unsent.definition, definition) : definition
              }
              nextVersion={publishedVersion + 1}
            />
          </div>
        </Form>
      )}
      {unsent && (
        <Note tone="warn">
          <span class="grow">{unsentNote(unsent, publishedVersion)}</span>
          <Button confirm="Discard your changes to these criteria?" onClick={discard}>
            Discard my changes
          </Button>
        </Note>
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
