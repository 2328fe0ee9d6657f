// What publishing a form would change, and the choices that go with it.
import type { OperationView, Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { OperationProgress } from '../../ui/operation';
import { problemOf, type ProjectApi } from '../../api/project-api';
import { useProject } from '../../api/context';
import { outcomesIn } from '../../components/outcome-list/listed-outcome';
import { confirmUnits, unitCorrections } from '../../components/outcome-list/unit-corrections';
import { PlotWarning } from '../../components/plots/plot-warning';
import { additionsBetween, hasAdditions } from '../../rules/additions';
import { Field, Form, textOf } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';
import { count } from '../../rules/format';
import { takingFrom } from '../../rules/stage-source';
import { useLoad } from '../../ui/hooks';
import { Loaded, Note, Table, Totals } from '../../ui/layout';
import { changeRows, changesOnlyGuides, mappableOptions, sidesOf, touchesResults } from './changes';
import { nameOf } from './edit';
import type { FormDraft } from './form-draft';
import { lostModerators } from './lost-moderators';
import { outcomeListOf } from './outcomes';
import { PolicyField, policyOf } from './policy-field';

async function readPreview(api: ProjectApi, form: string, onProgress: (operation: OperationView) => void) {
  const { result } = await api.succeeded((await api.post('/forms/{form}/previews', { form })).id, onProgress);
  const [changes, forms, plan] = await Promise.all([
    api.get('/forms/{form}/changes', { form }),
    api.all('/forms', {}),
    api.get('/analyses', {}),
  ]);
  const shared = result?.sharedQuestions ?? [];
  const mappable = mappableOptions(
    changes.items,
    shared.map(({ questionId }) => questionId),
  );
  const [before, after] = sidesOf(changes.items);
  const corrections = unitCorrections(outcomesIn(outcomeListOf(before)), outcomesIn(outcomeListOf(after)));
  const adds = Boolean(changes.suggestedPolicy?.askAdditions) || hasAdditions(additionsBetween(before, after));
  const analyses = plan.items.map(({ definition }) => definition);
  return { ...result, ...changes, forms, analyses, shared, mappable, corrections, adds };
}

type Preview = Awaited<ReturnType<typeof readPreview>>;
type Props = { draft: FormDraft; onClose: () => void; onPublished: () => Promise<void> };

const mappingsOf = ({ mappable }: Preview, data: FormData): Schemas['OptionMapping'][] =>
  mappable
    .map(({ question, option }, index) => ({
      questionId: question.id,
      from: option.id,
      to: textOf(data, `map${index}`),
    }))
    .filter(({ to }) => to);

const plotNoteOf = ({ items }: Preview) =>
  items.some(touchesResults) ? 'This version changes questions that plots read, so check them afterwards.' : undefined;

export function PublishDialog({ draft, onClose, onPublished }: Props) {
  const { api, stages } = useProject();
  const { id: form, name, publishedVersion } = draft.view;
  const [operation, setOperation] = useState<OperationView>();
  const loading = useLoad(() => readPreview(api, form, setOperation));
  const screenings = stages.filter((stage) => stage.profileId);
  const needsStage = !stages.some((stage) => stage.formId === form);

  /** A form is published into a stage. Creating the stage raises the form's version. */
  async function createStage(data: FormData) {
    await api.post('/stages', {}, { name, formId: form, ...takingFrom(textOf(data, 'after')) });
    const { version, draft: stored } = await api.get('/forms/{form}', { form });
    if (JSON.stringify(stored) !== JSON.stringify(draft.view.draft))
      throw new Error('Somebody else has edited this form.');
    return { baseVersion: version };
  }

  async function publish(preview: Preview, data: FormData) {
    if (!(await confirmUnits(api, form, preview.corrections))) return;
    const correctedUnits = preview.corrections.map(({ id }) => id);
    const base = needsStage
      ? await createStage(data)
      : { baseVersion: preview.baseVersion!, previewDigest: preview.previewDigest };
    const later = publishedVersion
      ? { policy: policyOf(data), optionMappings: mappingsOf(preview, data), correctedUnits }
      : {};
    const { operationId } = await api
      .post('/forms/{form}/publications', { form }, { ...base, ...later })
      .catch(async (error: unknown) => {
        if (!problemOf(error, 'PreviewDigestChanged') && !problemOf(error, 'StaleBase')) throw error;
        await loading.reload();
        throw new Error('Somebody has worked on this form meanwhile. Check the summary above, then publish again.');
      });
    if (operationId) await api.succeeded(operationId, setOperation);
    await onPublished();
  }

  const changes = ({ items, reordered, impact }: Preview) => (
    <>
      {items.length > 0 && <Table columns={['Question', 'Change']} rows={changeRows(items, draft.questions)} />}
      {reordered && <p>The order of the questions has changed.</p>}
      {impact && (
        <Totals
          values={{ 'Completed forms': impact.completed, 'Unfinished forms': impact.incomplete, Drafts: impact.drafts }}
        />
      )}
    </>
  );

  const sharing = ({ shared, forms }: Preview) => (
    <Note>
      <div>
        A reviewer gives one answer for both forms to:
        <ul>
          {shared.map(({ questionId, formId }) => (
            <li>
              {nameOf(draft.questions.find(({ id }) => id === questionId))}, also in “
              {forms.find(({ id }) => id === formId)?.name}”
            </li>
          ))}
        </ul>
        To keep the answers apart, word the question differently here.
      </div>
    </Note>
  );

  function losses({ analyses, items }: Preview) {
    const lost = lostModerators(analyses, form, items, draft.questions);
    return (
      lost.length > 0 && (
        <Note tone="warn">
          <div>
            These analyses lose what their subgroups, restrictions or meta-regression use. Edit them afterwards:
            <ul>
              {lost.map(({ analysis, label }) => (
                <li>
                  “{analysis}” loses “{label}”
                </li>
              ))}
            </ul>
          </div>
        </Note>
      )
    );
  }

  const choices = (preview: Preview) => (
    <Form submit="Publish" pinsSubmit onSubmit={(data) => publish(preview, data)}>
      {needsStage && (
        <Field label="Fill it in for">
          <select name="after">
            {[...screenings].reverse().map((stage) => (
              <option value={stage.profileId!}>Studies included at “{stage.name}”</option>
            ))}
            <option value="">Every study</option>
          </select>
        </Field>
      )}
      {preview.mappable.map(({ question, option }, index) => (
        <Field key={`${question.id}/${option.id}`} label={`${nameOf(question)}: answers that say “${option.label}”`}>
          <select name={`map${index}`}>
            <option value="">Stay until their reviewer chooses again</option>
            {question.options?.map(({ id, label }) => (
              <option value={id}>Become “{label}”</option>
            ))}
          </select>
        </Field>
      ))}
      {preview.mappable.length > 0 && (
        <small>
          The results follow your choice at once. Each reviewer confirms a changed answer when they update their form.
        </small>
      )}
      {losses(preview)}
      {preview.impact?.completed && !changesOnlyGuides(preview.items) ? (
        <PolicyField
          form={{ id: form, hasAdditions: preview.adds, plotNote: plotNoteOf(preview) }}
          suggested={preview.suggestedPolicy}
        />
      ) : (
        plotNoteOf(preview) && <PlotWarning of={{ form }}>{plotNoteOf(preview)}</PlotWarning>
      )}
    </Form>
  );

  return (
    <Dialog title={`Publish “${name}”`} onClose={onClose}>
      <Loaded from={loading}>
        {(preview) =>
          publishedVersion && preview.items.length === 0 && !preview.reordered ? (
            <p>Nothing has changed since version {publishedVersion}.</p>
          ) : (
            <>
              {publishedVersion ? (
                changes(preview)
              ) : (
                <p>Reviewers will be asked {count(draft.questions.length, 'question')}. You can change them later.</p>
              )}
              {preview.shared.length > 0 && sharing(preview)}
              {choices(preview)}
            </>
          )
        }
      </Loaded>
      <OperationProgress operation={operation} />
      <form method="dialog">
        <button>Keep editing</button>
      </form>
    </Dialog>
  );
}
