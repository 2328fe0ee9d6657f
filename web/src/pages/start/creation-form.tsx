import { NameField, type User } from '../../components/account/user';
import { isConfirmed } from '../../components/recipes/choices';
import type { ImportReport } from '../../components/recipes/report';
import { statusOf } from '../../components/recipes/status';
import type { Preview } from '../../components/recipes/use-preview';
import { askToConfirm } from '../../ui/dialog';
import { lackOf } from './report';

type Props = Pick<User, 'me'> & {
  preview: Preview<ImportReport>;
  disabled: boolean;
  onCreate: (form: FormData) => void;
};

/** Creates the project, and only from what is on screen. */
export function CreationForm({ me, preview, disabled, onCreate }: Props) {
  const { report, results, choices, isCurrent } = preview;
  const canCreate = isCurrent && report!.ready && !disabled;
  const lack = canCreate ? lackOf(report!) : undefined;
  const isNext =
    report!.tables.length === 0 ||
    (report!.ready && !lack && results.every((result) => result.lacksPlot || isConfirmed(choices, result)));
  async function create(event: SubmitEvent & { currentTarget: HTMLFormElement }) {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    const isWanted = !lack || (await askToConfirm('Create the project without a plot?', 'Create it anyway', [lack]));
    if (canCreate && isWanted) onCreate(form);
  }
  return (
    <form class="row creation-form" onSubmit={create} data-unsaved={choices.recipes && !disabled ? true : undefined}>
      <label>
        <strong>Title of the review</strong>
        <input name="name" required defaultValue={report!.name} />
      </label>
      {!me.name && <NameField me={me} />}
      <small class="grow" role="status">
        {lack ?? statusOf(preview)}
      </small>
      <button class={isNext ? 'primary' : undefined} disabled={!canCreate}>
        Create project
      </button>
    </form>
  );
}
