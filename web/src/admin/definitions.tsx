// New versions of extraction forms and screening criteria, published after a preview of their effect.
import type { OperationView, Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useProject } from '../context';
import { Questions } from '../form/questions';
import { FormTree, type Question } from '../form/tree';
import { choose, type Resolution } from '../reconcile/resolution';
import { Download, Field, Form } from '../ui/controls';
import { count, words } from '../ui/format';
import { useRead } from '../ui/query';
import { Badge, Card, Loaded, Note, Page, Table, Totals } from '../ui/layout';
import { DeleteButton } from './delete-button';
import { OperationProgress } from './operation';
import { editedProfile, ProfileFields } from './profile-fields';

type PublisherProps = {
  /** Stores the draft and starts its preview. */
  prepare: (data: FormData) => Promise<OperationView>;
  publish: (request: Schemas['PublishProfileRequest']) => Promise<{ operationId?: string }>;
  summary: (impact: Schemas['Impact']) => ComponentChildren;
  onPublished: () => Promise<void>;
  children: ComponentChildren;
};

function Publisher({ prepare, publish, summary, onPublished, children }: PublisherProps) {
  const { api } = useProject(),
    [operation, setOperation] = useState<OperationView>();
  const preview =
    operation?.kind === 'publicationPreview' && operation.status === 'succeeded' ? operation.result : undefined;

  async function confirmPublication(data: FormData) {
    const policy = { completed: data.get('policy') as Schemas['CompletedPolicy'] };
    const { operationId } = await publish({
      baseVersion: preview!.baseVersion!,
      previewDigest: preview!.previewDigest,
      policy,
    });
    if (operationId) await api.succeeded(operationId, setOperation);
    setOperation(undefined);
    await onPublished();
  }

  return (
    <>
      <Form
        submit="Preview the change"
        onInput={() => setOperation(undefined)}
        onSubmit={async (data) => api.succeeded((await prepare(data)).id, setOperation)}
      >
        {children}
      </Form>
      <OperationProgress operation={operation} />
      {preview?.impact && (
        <>
          <h3>What publishing would affect</h3>
          {summary(preview.impact)}
          {preview.sharedQuestions?.[0] && (
            <Note>
              Answers are shared with other forms for:{' '}
              {preview.sharedQuestions.map(({ questionId }) => questionId).join(', ')}
            </Note>
          )}
          <Form inline submit="Publish" onSubmit={confirmPublication}>
            <Field label="Work on earlier versions">
              <select name="policy">
                <option value="keepCounted">Still counts</option>
                <option value="needsUpdating">Must be updated by its reviewers</option>
                <option value="notCounted">No longer counts</option>
              </select>
            </Field>
          </Form>
        </>
      )}
    </>
  );
}

function TryForm({ label, questions }: { label: string; questions: Question[] }) {
  const [input, setInput] = useState<Resolution>({ answers: [] });
  return (
    <details>
      <summary>{label}</summary>
      <Questions
        tree={new FormTree(questions, input.answers)}
        onChange={(...change) => setInput(choose(input, ...change))}
      />
    </details>
  );
}

async function readQuestions(file: File): Promise<Schemas['QuestionInput'][]> {
  const parsed = await file
    .text()
    .then(JSON.parse)
    .catch((error: Error) => {
      throw new Error(`${file.name} is not valid JSON: ${error.message}`);
    });
  if (!Array.isArray(parsed?.questions))
    throw new Error(`${file.name} has no "questions" list. Download the current form to see the format.`);
  return parsed.questions;
}

function FormChanges({ form }: { form: string }) {
  const { api } = useProject();
  const changes = useRead(['changes', form], () =>
    Promise.all([api.get('/forms/{form}/changes', { form }), api.get('/forms/{form}', { form })]),
  );
  return (
    <Loaded from={changes}>
      {([{ items, reordered }, { draft }]) => (
        <>
          {items.length === 0 ? (
            <p>No question has changed.</p>
          ) : (
            <Table
              columns={['Question', 'Change']}
              rows={items.map(({ before, after, kind, members = [] }) => [
                (after ?? before)?.label,
                `${words(kind)} ${members.join(', ')}`,
              ])}
            />
          )}
          {reordered && <p>The order of the questions has changed.</p>}
          {draft && <TryForm label="Try the new version" questions={draft} />}
        </>
      )}
    </Loaded>
  );
}

const VersionBadge = ({ version }: { version: number | null }) =>
  version ? <Badge tone="good">Version {version}</Badge> : <Badge>Not published</Badge>;

function FormCard({
  view: { id: form, name, version, publishedVersion },
  reload,
}: {
  view: Schemas['FormView'];
  reload: () => Promise<void>;
}) {
  const { api, stages } = useProject(),
    [baseVersion, setBaseVersion] = useState(version);
  const current = useRead(['questions', form, publishedVersion], () => api.questions(form, publishedVersion ?? 0));
  async function prepare(data: FormData) {
    setBaseVersion(
      (
        await api.post(
          '/forms/{form}/draft',
          { form },
          { baseVersion, questions: await readQuestions(data.get('file') as File) },
        )
      ).version,
    );
    return api.post('/forms/{form}/previews', { form });
  }
  return (
    <Loaded from={current}>
      {(questions) => (
        <Card
          title={name}
          actions={
            <>
              <VersionBadge version={publishedVersion} />
              {!stages.some((stage) => stage.formId === form) && (
                <DeleteButton name={name} begin={() => api.delete('/forms/{form}', { form })} onDeleted={reload} />
              )}
              <Download name="form.json" load={async () => new Blob([JSON.stringify({ questions }, null, 2)])}>
                Download
              </Download>
            </>
          }
        >
          <TryForm label={`Try the form (${count(questions.length, 'question')})`} questions={questions} />
          <Publisher
            prepare={prepare}
            publish={(request) => api.post('/forms/{form}/publications', { form }, request)}
            onPublished={reload}
            summary={(impact) => (
              <>
                <Totals
                  values={{
                    'Completed forms': impact.completed,
                    'Unfinished forms': impact.incomplete,
                    Drafts: impact.drafts,
                  }}
                />
                <FormChanges form={form} />
              </>
            )}
          >
            <Field label="New version" hint="Download the form, edit its questions, and upload it here.">
              <input type="file" name="file" accept=".json" required />
            </Field>
          </Publisher>
        </Card>
      )}
    </Loaded>
  );
}

function ProfileCard({
  view: { id: profile, name, version, publishedVersion, definition },
  reload,
}: {
  view: Schemas['ProfileView'];
  reload: () => Promise<void>;
}) {
  const { api, stages } = useProject(),
    [baseVersion, setBaseVersion] = useState(version);
  async function prepare(data: FormData) {
    const edited = editedProfile(definition!, data);
    setBaseVersion(
      (await api.post('/profiles/{profile}/draft', { profile }, { baseVersion, definition: edited })).version,
    );
    return api.post('/profiles/{profile}/previews', { profile });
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
        <Publisher
          prepare={prepare}
          publish={(request) => api.post('/profiles/{profile}/publications', { profile }, request)}
          onPublished={reload}
          summary={(impact) => <Totals values={{ 'Votes cast': impact.completed }} />}
        >
          <ProfileFields definition={definition} nextVersion={publishedVersion + 1} />
        </Publisher>
      )}
    </Card>
  );
}

export function DefinitionsPage() {
  const { api, stages } = useProject();
  const position = (profile: { id: string }) => stages.findIndex((stage) => stage.profileId === profile.id);
  const page = useRead(['definitions'], async () => ({
    forms: await api.all('/forms', {}),
    profiles: await Promise.all(
      (await api.all('/profiles', {}))
        .sort((a, b) => position(a) - position(b))
        .map(({ id }) => api.get('/profiles/{profile}', { profile: id })),
    ),
  }));
  return (
    <Page title="Forms and criteria" lead="A change becomes a new version. Earlier work is never deleted.">
      <Loaded from={page}>
        {({ forms, profiles }) => (
          <>
            {forms.map((view) => (
              <FormCard key={view.id + view.publishedVersion} view={view} reload={page.reload} />
            ))}
            {profiles.map((view) => (
              <ProfileCard key={view.id + view.publishedVersion} view={view} reload={page.reload} />
            ))}
          </>
        )}
      </Loaded>
    </Page>
  );
}
