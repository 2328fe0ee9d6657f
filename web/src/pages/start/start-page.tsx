// A new project from a sheet of results or a RevMan file.
import { useState } from 'preact/hooks';
import { tracked } from '../../api/commands';
import { RELEASE_LEVEL } from '../../api/upgrade';
import { projectLink } from '../../api/context';
import { ok } from '../../api/project-api';
import { saveName, type User } from '../../components/account/user';
import { EncodingQuestion } from '../../components/import/encoding-question';
import { asksForEncoding, useEncodings } from '../../components/import/use-encodings';
import { PreviewError } from '../../components/recipes/preview-error';
import { RecipeScreen } from '../../components/recipes/recipe-screen';
import { answerList } from '../../components/recipes/report';
import { usePreview } from '../../components/recipes/use-preview';
import { textOf } from '../../ui/controls';
import { useAction, useNavigate, useRedraw } from '../../ui/hooks';
import { Card, ErrorNote, Note, Page, PageTitle } from '../../ui/layout';
import { CreationForm } from './creation-form';
import { FileChooser } from './file-chooser';
import { INTENT, interruptedImport, resumes, type ImportRequest } from './interrupted';
import { ReviewPreview } from './review-preview';

const MOST_MIB = 32;

/** A copy, so that what is imported is what was previewed, even if the file is saved again meanwhile. */
async function snapshotOf(file: File): Promise<File> {
  if (file.size > MOST_MIB * 2 ** 20) throw new Error(`${file.name} is larger than the limit of ${MOST_MIB} MiB.`);
  return new File([await file.arrayBuffer()], file.name, { lastModified: file.lastModified });
}

export function StartPage(user: User) {
  const { client } = user;
  const navigate = useNavigate();
  const redraw = useRedraw();
  const choice = useAction();
  const creation = useAction();
  const [chosen, setChosen] = useState<File>();
  const encodings = useEncodings();
  const preview = usePreview(
    chosen,
    (file, { recipes, answers }, signal) =>
      encodings.send(file, async (encoding) => {
        const options = {
          encoding,
          recipes,
          answers: answerList(answers),
          answersInBody: true,
          signal,
          patienceMs: 15_000,
        };
        return ok(await client.projectImports.preview(file, options)).value;
      }),
    encodings.of(chosen),
  );
  const interrupted = !creation.busy && interruptedImport(client);

  async function create(file: File, request: ImportRequest) {
    const send = (patience: object) => client.projectImports.run(file, { ...request, ...patience, intent: INTENT });
    const { id, report } = ok(await tracked(`Import ${file.name}`, send)).receipt;
    navigate(projectLink(id, report.analyses.length > 0 ? 'analyses' : 'included'), 'replace');
  }

  async function choose(given: File) {
    setChosen(undefined);
    encodings.forget();
    const file = await snapshotOf(given);
    const isResumed = resumes(client, file);
    if (!isResumed) setChosen(file);
    // Either way, the failure of an earlier file is no longer shown.
    await creation.run(() => isResumed && create(file, interruptedImport(client)!));
  }

  async function confirm(file: File, form: FormData) {
    const { recipes, answers } = preview.request;
    await saveName(user, form);
    const name = textOf(form, 'name');
    const request = {
      name,
      encoding: encodings.of(file),
      recipes,
      answers: answerList(answers),
      answersInBody: true,
      minLevel: RELEASE_LEVEL,
    };
    await create(file, resumes(client, file) ? interruptedImport(client)! : request);
  }

  function dismiss() {
    client.commands.forget(INTENT);
    redraw();
  }

  const { report } = preview;
  const hasRecipes = report?.kind === 'sheet' && report.tables.length > 0;
  const interruption = interrupted && (
    <Note tone="warn">
      <span class="grow">
        The import of {interrupted.fileName} was interrupted. Choose the same file again to finish it or to open its
        project. That makes no second project.
      </span>
      <button type="button" onClick={dismiss}>
        Dismiss
      </button>
    </Note>
  );
  const chooser = (
    <FileChooser
      chosen={chosen?.name}
      isInHeader={hasRecipes}
      disabled={creation.busy}
      onFile={(file) => choice.run(() => choose(file))}
    />
  );
  const foot = (
    <>
      <ErrorNote error={creation.error} />
      {creation.busy && (
        <div class="stack tight" role="status">
          <span>Creating the project. A large review can take a minute.</span>
          <progress aria-label="Creating the project" />
        </div>
      )}
      {chosen && report && (
        <CreationForm
          me={user.me}
          preview={preview}
          disabled={creation.busy}
          onCreate={(form) => creation.run(() => confirm(chosen, form))}
        />
      )}
    </>
  );

  if (hasRecipes)
    return (
      <>
        {chooser}
        {interruption}
        <RecipeScreen
          preview={preview}
          title={<PageTitle title="Say what your columns are" />}
          disabled={creation.busy}
        >
          {foot}
        </RecipeScreen>
      </>
    );
  return (
    <Page
      title="Start from your data"
      lead="Turn a sheet of results (CSV or XLSX), SyRF’s quantitative export, a RevMan 5 file or a RevMan data package into a project with its forest plots. Nothing is stored until you confirm."
    >
      {interruption}
      <Card>
        {chooser}
        <ErrorNote error={choice.error} />
        {!asksForEncoding(preview.error) && <PreviewError preview={preview} />}
      </Card>
      <EncodingQuestion encodings={encodings} disabled={creation.busy} />
      {chosen && !report && !preview.error && (
        <p class="loading" role="status">
          Reading the file…
        </p>
      )}
      {report && <ReviewPreview preview={preview} disabled={creation.busy} />}
      {(report || creation.busy || Boolean(creation.error)) && (
        <div class="card toolbar stack file-confirmation">{foot}</div>
      )}
    </Page>
  );
}
