// Numbers of the PRISMA flow that arose outside the project.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Button, Field, Form, textOf } from '../../ui/controls';
import { Card, Page, PagedList } from '../../ui/layout';
import { SourceFields, sourceOf } from '../../components/import/source-fields';

type Kind = Schemas['ExternalStepKind'];

const KINDS: Record<Kind, { label: string; hasSource?: true; hasReason?: true }> = {
  duplicates: { label: 'Duplicates removed before importing', hasSource: true },
  automation: { label: 'Records marked ineligible by an automation tool', hasSource: true },
  removed: { label: 'Records removed for other reasons', hasSource: true },
  screenedOut: { label: 'Records excluded at screening', hasSource: true },
  notRetrieved: { label: 'Reports not retrieved', hasSource: true },
  excluded: { label: 'Reports excluded at full text', hasSource: true, hasReason: true },
  additionalReports: { label: 'Included reports that describe the same study as another' },
  previousStudies: { label: 'Studies in the previous version of the review' },
  previousReports: { label: 'Reports in the previous version of the review' },
  metaAnalysisStudies: { label: 'Studies in the meta-analysis' },
  metaAnalysisReports: { label: 'Reports in the meta-analysis' },
};

export function PrismaStepsPage() {
  const { api } = useProject();
  const [kind, setKind] = useState<Kind>('duplicates');
  const [added, setAdded] = useState<string>();
  const { hasSource, hasReason } = KINDS[kind];

  async function add(data: FormData) {
    const step = { kind, count: Number(data.get('count')), reason: textOf(data, 'reason') || undefined };
    const label = `Add ${step.count} to “${KINDS[kind].label}”`;
    setAdded((await api.post('/prisma/steps', {}, { ...step, ...(hasSource && sourceOf(data)) }, { label })).id);
  }

  async function loadInForce(page: { cursor?: string }) {
    const { items, next } = await api.get('/prisma/steps', {}, page);
    return { next, items: items.filter(({ count, supersededBy }) => count > 0 && !supersededBy) };
  }

  return (
    <Page
      title="Steps done elsewhere"
      lead="Add to the diagram what happened outside this project, such as duplicates that you removed in EndNote. Do not enter records that you imported."
    >
      <Card>
        <Form key={added} submit="Add to the diagram" onSubmit={add}>
          <div class="columns">
            <Field label="What to count">
              <select value={kind} onChange={(event) => setKind(event.currentTarget.value as Kind)}>
                {Object.entries(KINDS).map(([value, { label }]) => (
                  <option value={value}>{label}</option>
                ))}
              </select>
            </Field>
            <Field label="Number">
              <input type="number" name="count" min={1} required />
            </Field>
          </div>
          {hasSource && <SourceFields />}
          {hasReason && (
            <Field label="Reason for the exclusion">
              <input name="reason" />
            </Field>
          )}
        </Form>
      </Card>
      <Card title="In the diagram">
        <PagedList load={loadInForce} empty="You have added no numbers.">
          {(step) => (
            <>
              <span class="grow">
                {KINDS[step.kind].label}: <b>{step.count.toLocaleString('en')}</b>{' '}
                <small>{[step.source, step.reason].filter(Boolean).join(', ')}</small>
              </span>
              <Button
                kind="quiet"
                onClick={() => api.post('/prisma/steps', {}, { kind: step.kind, count: 0, supersedes: step.id })}
              >
                Remove
              </Button>
            </>
          )}
        </PagedList>
      </Card>
    </Page>
  );
}
