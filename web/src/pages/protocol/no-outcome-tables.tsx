import { useProject } from '../../api/context';
import type { FormOutcomes } from '../../components/outcome-list/form-outcomes';
import { useMayEdit } from './use-may-edit';

/** The outcomes are stored in a published form's tables, so those come first. */
export function NoOutcomeTables({ forms }: { forms: FormOutcomes[] }) {
  const { link } = useProject();
  if (!useMayEdit()) return <p class="muted">No outcomes are listed.</p>;
  return (
    <>
      <p class="muted">
        No published form has tables for outcomes.{' '}
        {forms.length > 0
          ? 'Open a form, choose “Add outcome tables” and publish it.'
          : 'Create a form from the Outcomes template, and publish it.'}{' '}
        Then list the outcomes here.
      </p>
      <div class="row">
        {forms.map(({ form, name }) => (
          <a key={form} class="button" href={link('forms', form)}>
            Open “{name}”
          </a>
        ))}
        {forms.length === 0 && (
          <a class="button" href={link('forms')}>
            Open the forms
          </a>
        )}
      </div>
    </>
  );
}
