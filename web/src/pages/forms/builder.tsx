// The builder: the questions beside their preview, and the way to publish them.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { FormTree, type Question } from '../../rules/tree';
import { isWorkAtRisk, KEEP_TAB_OPEN } from '../../api/storage';
import { Button, Download } from '../../ui/controls';
import { useAction, useRedraw } from '../../ui/hooks';
import { Badge, ErrorNote, Note, type Tone } from '../../ui/layout';
import { inOrder } from './edit';
import type { FormDraft } from './form-draft';
import { ListedOutcomes } from './listed-outcomes';
import { useTemplates } from '../../api/templates';
import { ToolList } from './appraisal/tool-list';
import { outcomeListOf, replacedByTables, withOutcomeTables } from './outcomes';
import { Outline } from './outline';
import { Preview } from './preview';
import { questionNumbers } from './numbering';
import { describeProblem, fileError, problemsOf, readQuestions } from './problems';
import { PublishDialog } from './publish-dialog';
import { TableAdditions } from './table-additions';

const REPLACES_OUTCOMES =
  'The tables replace the group “Outcomes”. Any results entered there must be entered again. Continue?';

function statusOf(draft: FormDraft): [string, Tone] {
  if (draft.hasUnsent && isWorkAtRisk()) return [`Not saved. ${KEEP_TAB_OPEN}`, 'bad'];
  if (draft.hasUnsent) return ['Changes stored in this browser', 'info'];
  return draft.isPublished ? ['Published', 'good'] : ['Draft saved, not published', 'warn'];
}

export function Builder({ draft, reopen }: { draft: FormDraft; reopen: () => Promise<void> }) {
  const { api, archived } = useProject();
  const templates = useTemplates(api.client).value;
  const action = useAction();
  const [open, setOpen] = useState<string>();
  // A new or folded question can take the focus only once it is drawn. By the next frame, a key may have gone astray.
  const [shown, setShown] = useState<{ id: string }>();
  useLayoutEffect(() => shown && document.getElementById(`title/${shown.id}`)?.focus(), [shown]);
  const [isPublishing, setIsPublishing] = useState(false);
  const picker = useRef<HTMLInputElement>(null);
  const checked = useRef<Question[]>([]);
  draft.onChange = useRedraw();

  const found = problemsOf(action.error).map((problem) => ({ ...problem, question: checked.current[problem.index]! }));
  // Editing a question clears its problem.
  const problems = found.filter(({ question }) => draft.questions.includes(question));
  const [status, tone] = statusOf(draft);
  const outcomeList = outcomeListOf(draft.questions);
  const isLocked = archived || action.busy;

  async function save() {
    checked.current = draft.questions;
    await draft.save();
  }

  async function review() {
    await save();
    setIsPublishing(true);
  }

  async function upload(file: File) {
    const questions = await readQuestions(file);
    await draft.check(questions).catch((error: unknown) => {
      throw fileError(file.name, error, questions);
    });
    draft.edit(inOrder(new FormTree(questions, [])));
  }

  function show(id: string) {
    setOpen(id);
    setShown({ id });
  }

  const asFile = async () => {
    const { name, capacity } = draft.view;
    return new Blob([JSON.stringify({ name, capacity, questions: await draft.final() }, null, 2)]);
  };

  return (
    <>
      <div class="row">
        <Download name="form.json" load={asFile}>
          Download
        </Download>
        <Button disabled={archived} onClick={() => picker.current?.click()}>
          Replace from a file
        </Button>
        <input
          ref={picker}
          type="file"
          accept=".json"
          hidden
          onChange={({ currentTarget: input }) => {
            const file = input.files?.[0];
            if (file) void action.run(() => upload(file).finally(() => (input.value = '')));
          }}
        />
        {templates && !outcomeList && (
          <Button
            disabled={isLocked}
            confirm={replacedByTables(draft.questions) && REPLACES_OUTCOMES}
            onClick={() => draft.edit(withOutcomeTables(draft.questions, templates))}
          >
            Add outcome tables
          </Button>
        )}
        {draft.view.publishedVersion && !draft.isPublished && (
          <Button
            action={action}
            kind="quiet"
            confirm="Drop every change since the published version?"
            onClick={() => (draft.edit(draft.published), save())}
          >
            Back to the published version
          </Button>
        )}
      </div>
      <div class="columns" data-unguarded>
        <div class="stack">
          <fieldset aria-label="Questions" disabled={isLocked}>
            <Outline
              draft={draft}
              open={open}
              onOpen={setOpen}
              problems={new Map(problems.map(({ question, text }) => [question.id, text]))}
            />
          </fieldset>
          {templates?.tools && <ToolList draft={draft} catalogue={templates.tools} disabled={isLocked} />}
          {outcomeList && (
            <fieldset class="builder-part stack" disabled={isLocked}>
              <ListedOutcomes list={outcomeList} isPublished={outcomeListOf(draft.published)?.id === outcomeList.id} />
              <TableAdditions draft={draft} onShow={show} />
            </fieldset>
          )}
        </div>
        <Preview questions={draft.questions} open={open} />
      </div>
      <div class="card row toolbar">
        {draft.isOvertaken ? (
          <Note tone="warn">
            <span class="grow">Somebody else has changed this form since you began.</span>
            <Button action={action} onClick={() => draft.settle('theirs')}>
              Continue with theirs
            </Button>
            <Button action={action} onClick={() => draft.settle('mine')}>
              Replace theirs with mine
            </Button>
          </Note>
        ) : (
          found.length === 0 && <ErrorNote error={action.error} />
        )}
        {problems.length > 0 && (
          <Note tone="bad">
            <ul>
              {problems.map((problem) => (
                <li>
                  <button class="quiet" onClick={() => show(problem.question.id)}>
                    {describeProblem(
                      problem,
                      checked.current,
                      questionNumbers(checked.current).get(problem.question?.id),
                    )}
                  </button>
                </li>
              ))}
            </ul>
          </Note>
        )}
        <span class="status" role="status">
          <Badge tone={tone}>{status}</Badge>
        </span>
        <Button kind="quiet" disabled={!draft.canUndo || action.busy} onClick={() => draft.undo()}>
          Undo
        </Button>
        <Button action={action} disabled={archived || !draft.hasUnsent} onClick={save}>
          Save the draft
        </Button>
        <Button action={action} kind="primary" disabled={archived || draft.isPublished} onClick={review}>
          Review and publish
        </Button>
      </div>
      {isPublishing && (
        <PublishDialog
          draft={draft}
          onClose={() => setIsPublishing(false)}
          onPublished={() => reopen().then(() => setIsPublishing(false))}
        />
      )}
    </>
  );
}
