// Creates an unpublished form, and opens it in the builder.
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { readTeamSize } from '../../components/stages/stage-team';
import { inheritedSize, TEAM_SIZES } from '../../rules/team-size';
import { useTemplates } from '../../api/templates';
import { withIds, type QuestionInput } from '../../rules/templates';
import type { ProjectApi } from '../../api/project-api';
import { Choice, Field, Form, textOf } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';
import { useNavigate } from '../../ui/hooks';
import { ErrorNote, Loaded } from '../../ui/layout';
import { useRead } from '../../api/query';
import { PLACEHOLDER } from './form-draft';
import { fileError, readQuestions } from './problems';

type Start = { name: string; description: string; questions?: QuestionInput[] };

const EMPTY: Start = { name: 'An empty form', description: 'Add your own questions.', questions: [PLACEHOLDER] };
const FILE: Start = { name: 'A file', description: 'A form that was downloaded from this or another review.' };

/** Forms share the answer to a question with the same id and label, and a project's first form is made of templates. */
async function unshared(api: ProjectApi, questions: QuestionInput[]): Promise<QuestionInput[]> {
  if (questions.includes(PLACEHOLDER)) return questions;
  const forms = await Promise.all(
    (await api.all('/forms', {})).map(({ id }) => api.get('/forms/{form}', { form: id })),
  );
  const taken = new Set(forms.flatMap((form) => form.draft ?? []).map(({ id }) => id));
  return withIds(questions, (id) => {
    let free = id;
    for (let copy = 2; taken.has(free); copy++) free = `${id}_${copy}`;
    return free;
  });
}

export function NewForm() {
  const { api, link, stages } = useProject();
  const navigate = useNavigate();
  const [isOpen, setIsOpen] = useState(false);
  const [start, setStart] = useState(EMPTY);
  const templates = useTemplates(api.client);
  const starts: Start[] = [EMPTY, ...(templates.value?.items ?? []), FILE];
  // A new form follows the review's team size, or one or two people could never settle it.
  const last = stages.at(-1);
  const team = useRead(
    ['new form team', last?.id],
    async () => TEAM_SIZES[inheritedSize(last && (await readTeamSize(api, last)))],
  );

  async function create(data: FormData) {
    const file = data.get('file') as File | null;
    const questions = start.questions ? await unshared(api, start.questions) : await readQuestions(file!);
    const capacity = { target: Number(data.get('reviewers')) };
    const request = { name: textOf(data, 'name'), capacity, consensus: team.value?.consensus, questions };
    const { id } = await api.post('/forms', {}, request).catch((error: unknown) => {
      throw fileError(file?.name ?? start.name, error, questions);
    });
    navigate(link('forms', id));
  }

  return (
    <>
      <button class="primary" onClick={() => setIsOpen(true)}>
        New form
      </button>
      {isOpen && (
        <Dialog title="New form" onClose={() => setIsOpen(false)}>
          <Form submit="Create the form" onSubmit={create}>
            <Field label="Name of the form">
              <input name="name" required maxLength={100} />
            </Field>
            <Loaded from={team}>
              {({ reviewers }) => (
                <Field label="Reviewers for each study" hint="With two or more, their answers are compared afterwards.">
                  <input
                    class="short"
                    name="reviewers"
                    type="number"
                    min={1}
                    max={100}
                    defaultValue={reviewers}
                    required
                  />
                </Field>
              )}
            </Loaded>
            <fieldset class="stack tight">
              <legend>Start from</legend>
              <ErrorNote error={templates.error} />
              {starts.map((one) => (
                <Choice
                  key={one.name}
                  type="radio"
                  name="start"
                  checked={one.name === start.name}
                  onChange={() => setStart(one)}
                >
                  <span>
                    {one.name}
                    <br />
                    <small>{one.description}</small>
                  </span>
                </Choice>
              ))}
            </fieldset>
            {!start.questions && <input type="file" name="file" accept=".json" aria-label="Form file" required />}
          </Form>
          <form method="dialog">
            <button>Cancel</button>
          </form>
        </Dialog>
      )}
    </>
  );
}
