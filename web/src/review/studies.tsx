// Finding a study, and its state in every stage.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../context';
import { FilesCard } from '../files/files-card';
import { FinalAnswers } from '../reconcile/final-answers';
import { Field, Form, textOf } from '../ui/controls';
import { count, titleOf, words } from '../ui/format';
import { useQueryState } from '../ui/location';
import { useRead } from '../ui/query';
import { Badge, Card, Loaded, Note, Page, PagedList } from '../ui/layout';
import { citation, StudyText } from './study';

const TONES = { Included: 'good', Excluded: 'bad', Conflict: 'warn', Pending: 'info' } as const;

export function StudiesPage() {
  const { api, link } = useProject(),
    [{ q }, setQuery] = useQueryState(),
    [indexing, setIndexing] = useState(false);
  async function load(page: { cursor?: string }) {
    if (!q) return api.get('/studies', {}, page);
    const found = await api.get('/search', {}, { ...page, q });
    setIndexing(found.indexing);
    return found;
  }
  return (
    <Page title="Studies">
      <Form inline submit="Search" onSubmit={(data) => setQuery({ q: textOf(data, 'q') })}>
        <Field label="Title, author, DOI or other identifier">
          <input type="search" name="q" defaultValue={q} />
        </Field>
      </Form>
      {q && indexing && <Note>The search index is still being built, so some studies may be missing.</Note>}
      <Card>
        <PagedList<Schemas['StudyRow'] & { id: string }>
          key={q}
          load={load}
          empty={q ? 'No study matches.' : 'No studies have been imported yet.'}
        >
          {(study) => (
            <div>
              <a href={link('studies', study.id)}>{titleOf(study)}</a>
              <p>
                <small>{citation(study)}</small>
              </p>
            </div>
          )}
        </PagedList>
      </Card>
    </Page>
  );
}

function StageState({ stage, study }: { stage: Schemas['StageView']; study: Schemas['StudyView'] }) {
  const { link, hasRole } = useProject();
  const screening = study.screening?.find(({ profileId }) => profileId === stage.profileId),
    result = screening?.outcome?.finalResult;
  const form = study.forms.find(({ formId }) => formId === stage.formId);
  const linkTo = (page: string, text: string) =>
    hasRole('reviewer') && <a href={link(page, stage.id, study.id)}>{text}</a>;
  return (
    <Card title={stage.name} actions={result && <Badge tone={TONES[result]}>{result}</Badge>}>
      {stage.profileId && (
        <p>
          {count(screening?.voteCount ?? 0, 'vote')}. {screening?.own && `Yours: ${screening.own.decision}.`}{' '}
          {linkTo('screen', screening?.own ? 'Change' : 'Vote')}{' '}
          {hasRole('admin') && (result === 'Included' || result === 'Excluded') && (
            <a href={link('adjudicate', stage.id, study.id)}>Overrule</a>
          )}
        </p>
      )}
      {stage.formId && (
        <p>
          {form?.completed ?? 0} completed. {form?.own && `Yours: ${words(form.own.state).toLowerCase()}.`}{' '}
          {linkTo('extract', 'Open the form')}
        </p>
      )}
      {stage.formId && (hasRole('admin') || hasRole('reconciler')) && (
        <FinalAnswers stage={stage.id} study={study.id} form={stage.formId} />
      )}
    </Card>
  );
}

export function StudyPage({ study }: { study: string }) {
  const { api, stages, link } = useProject(),
    page = useRead(['study', study], () => api.get('/studies/{study}', { study }));
  const removed = page.value?.removed;
  return (
    <Page title="Study">
      {removed && (
        <Note tone="warn">
          {removed.mergedInto ? (
            <a href={link('studies', removed.mergedInto)}>Merged into another study</a>
          ) : (
            `Removed: ${removed.reason}`
          )}
        </Note>
      )}
      <Loaded from={page}>
        {(record) => (
          <div class="columns reading">
            <StudyText study={record} />
            <div class="stack">
              <FilesCard study={study} />
              {stages.map((stage) => (
                <StageState stage={stage} study={record} />
              ))}
            </div>
          </div>
        )}
      </Loaded>
    </Page>
  );
}
