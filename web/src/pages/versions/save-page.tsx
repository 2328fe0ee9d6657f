import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { FlowScope, useAsOf } from '../../components/prisma/flow-scope';
import { Field, Form, textOf } from '../../ui/controls';
import { useNavigate } from '../../ui/hooks';
import { Card, Note, Page } from '../../ui/layout';
import { Readiness } from './readiness';
import { RECOMPUTED } from './wording';

export function SaveVersionPage() {
  const { api, link } = useProject();
  const navigate = useNavigate();
  const asOf = useAsOf();
  const [isSaving, setSaving] = useState(false);
  async function save(data: FormData) {
    const request = { name: textOf(data, 'name') };
    // A refresh would read the checks and the manuscript again.
    const options = { refresh: false, resultPage: link('versions') };
    setSaving(true);
    const { id } = await (
      asOf
        ? api.post('/prisma/reports', {}, request, { ...options, query: { asOf } })
        : api.post('/versions', {}, request, options)
    ).finally(() => setSaving(false));
    navigate(link('versions', id), 'replace');
  }
  return (
    <Page
      title="Save a version"
      lead="A version keeps the included studies, the PRISMA diagram, the analyses, the summary of findings and the manuscript."
    >
      {asOf ? <Note tone="warn">{RECOMPUTED}</Note> : <Readiness />}
      <Card>
        <p>
          A version keeps the reasons that the manuscript prints, as they were typed. Check that they name nobody:
          erasing a person does not change a version.
        </p>
        <Form submit="Save this version" onSubmit={save}>
          <Field
            label="Name"
            hint="Such as “First submission”. Later you can change only its name, and cannot delete it."
          >
            <input name="name" required />
          </Field>
          <details open={!!asOf || undefined}>
            <summary>The review was published earlier, and has changed since</summary>
            <FlowScope />
          </details>
        </Form>
        <div class="row" role="status">
          {isSaving && (
            <>
              <progress aria-label="Saving" /> Computing the analyses and writing the manuscript…
            </>
          )}
        </div>
      </Card>
    </Page>
  );
}
