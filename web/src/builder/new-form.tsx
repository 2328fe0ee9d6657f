// Creates an unpublished form, and opens it in the builder.
import { useState } from 'preact/hooks';
import { useProject } from '../context';
import { TEMPLATES } from '../templates';
import { Choice, Field, Form, textOf } from '../ui/controls';
import { Dialog } from '../ui/dialog';
import { useNavigate } from '../ui/hooks';
import { PLACEHOLDER } from './form-draft';
import { fileError, readQuestions } from './problems';

const STARTS = [
  { name: 'An empty form', description: 'Add your own questions.', questions: [PLACEHOLDER] },
  ...TEMPLATES.map(({ name, description, definition }) => ({ name, description, questions: definition.questions })),
  { name: 'A file', description: 'A form that was downloaded from this or another review.', questions: undefined },
];

export function NewForm() {
  const { api, link } = useProject();
  const navigate = useNavigate();
  const [isOpen, setIsOpen] = useState(false);
  const [start, setStart] = useState(STARTS[0]!);

  async function create(data: FormData) {
    const file = data.get('file') as File | null;
    const questions = start.questions ?? (await readQuestions(file!));
    const request = { name: textOf(data, 'name'), capacity: { target: Number(data.get('reviewers')) }, questions };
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
            <Field label="Reviewers for each study" hint="With two or more, their answers are compared afterwards.">
              <input class="short" name="reviewers" type="number" min={1} max={100} defaultValue="2" required />
            </Field>
            <fieldset class="stack tight">
              <legend>Start from</legend>
              {STARTS.map((one) => (
                <Choice type="radio" name="start" checked={one === start} onChange={() => setStart(one)}>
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
