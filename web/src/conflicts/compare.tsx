// Reconciling an extraction: the form itself, with the reviewers' answers side by side above each control.
import { Reconciliation, type Schemas } from '@evidenced/client';
import { useMemo } from 'preact/hooks';
import { ok, problemOf, type ProjectApi } from '../api';
import { useProject } from '../context';
import { draftsClosed, holdDraft } from '../extraction/hold-draft';
import { Questions, SubmitError } from '../extraction/questions';
import { SaveStatus } from '../extraction/save-status';
import { elementOf, groupBy, keyOf, nodeKeyOf, type Answer, type Node } from '../extraction/tree';
import { useForm } from '../extraction/use-form';
import { QuoteList } from '../quotes/quote-list';
import { Button } from '../ui/controls';
import { count } from '../ui/format';
import { useAction, useLoad, useNavigate, useRedraw } from '../ui/hooks';
import { Badge, ErrorNote, Loaded, Note, Page } from '../ui/layout';
import { StudySource } from '../viewer/study-source';
import { AcceptedQueries } from './accepted-queries';
import { RequestReview, type ReviewRequest } from './request-review';
import {
  candidateLabel,
  choose,
  decidedKeys,
  finalAnswers,
  separate,
  withoutHidden,
  type Resolution,
  type Row,
} from './resolution';
import { ResolutionDraft } from './resolution-draft';

const TASK = '/studies/{study}/forms/{form}/task';

async function read(api: ProjectApi, ids: { study: string; form: string }) {
  const comparison = await api.get(TASK, ids);
  const { draft, saved, draftBaseVersion = null, task, refusedAutosave, inputEtag } = comparison;
  const draftIsCurrent = draftBaseVersion === task.versionId;
  const autosave = new ResolutionDraft({
    task: new Reconciliation(api.client, api.project, comparison),
    stored: (draftIsCurrent && draft) || saved || { answers: [] },
    inputEtag,
    store: api.client.personalStore,
    name: `reconciliation ${ids.study} ${ids.form}`,
    timers: api.client.wire.timers,
  });
  return { comparison, autosave, refused: (!draftIsCurrent && draft) || refusedAutosave };
}

async function open(api: ProjectApi, ids: { study: string; form: string }, signal: AbortSignal) {
  await draftsClosed();
  await api.post(`${TASK}/start`, ids, {});
  const [record, first] = await Promise.all([api.get('/studies/{study}', ids), read(api, ids)]);
  // Choices from a closed tab may pair instances, which changes the comparison.
  const current = (await first.autosave.resume()) ? await read(api, ids) : first;
  holdDraft(current.autosave, signal);
  return { ids, record, questions: await api.questions(ids.form, current.comparison.formVersion), ...current };
}

type CandidatesProps = {
  row: Row;
  candidates: number;
  decided: boolean;
  final?: Answer;
  describe: (answer: Answer) => string;
  onPick: (given?: Schemas['CandidateAnswer']) => void;
};

function Candidates({ row, candidates, decided, final, describe, onPick }: CandidatesProps) {
  return (
    <div class={`candidates ${decided ? '' : 'undecided'}`}>
      {Array.from({ length: candidates }, (_, index) => {
        const label = candidateLabel(index),
          given = row.values.find(({ candidate }) => candidate === label);
        return (
          <button
            type="button"
            aria-pressed={decided && JSON.stringify(given?.value) === JSON.stringify(final?.value)}
            onClick={() => onPick(given)}
          >
            <small>Reviewer {label}</small>
            {given ? <span>{describe({ ...row, ...given })}</span> : <em>No answer</em>}
            {given?.notes && <small>Note: {given.notes}</small>}
          </button>
        );
      })}
    </div>
  );
}

function Editor({ opened, reopen }: { opened: Awaited<ReturnType<typeof open>>; reopen: () => Promise<void> }) {
  const { api, link } = useProject(),
    navigate = useNavigate(),
    action = useAction();
  const {
      autosave,
      refused,
      comparison: { rows, candidates, task },
    } = opened,
    { resolution } = autosave;
  autosave.onChange = useRedraw();
  const unsaved = autosave.setAside ?? refused;

  const form = useForm(opened.questions, {
    read: () => finalAnswers(rows, autosave.resolution),
    write: (...change) => autosave.set(choose(autosave.resolution, ...change)),
  });
  const { tree } = form;
  const decided = decidedKeys(resolution);
  const rowsByNode = useMemo(() => groupBy(rows, nodeKeyOf), [rows]);
  const instances = useMemo(() => rows.filter(elementOf).map((row) => ({ ...row, ...row.values[0]! })), [rows]);
  const differing = useMemo(() => rows.filter((row) => !row.agreed && tree.asks(row)).map(keyOf), [rows, tree]);
  const remaining = differing.filter((key) => !decided.has(key)).length;
  const outdated =
    !autosave.claimHeld ||
    [action.error, autosave.error].some((error) => problemOf(error, 'StaleBase') || problemOf(error, 'TaskHeld'));

  /** The server lines the instances up again, since the pairs may have changed. */
  async function replace(next: Resolution) {
    autosave.set(next);
    await autosave.send();
    await reopen();
  }

  function restore(earlier: Resolution) {
    autosave.discardSetAside();
    return replace(earlier);
  }

  async function publish() {
    await autosave.send();
    ok(await autosave.task.complete(withoutHidden(rows, autosave.resolution, tree)));
    navigate(link('conflicts'));
  }

  async function release() {
    await autosave.send();
    await api.post(`${TASK}/release`, opened.ids, { generation: task.generation });
    navigate(link('conflicts'));
  }

  async function requestReview(request: ReviewRequest) {
    await api.post(`${TASK}/request-review`, opened.ids, { ...request, generation: task.generation });
    await release();
  }

  function pairButtons(row: Row, siblings: Row[]) {
    const others = siblings.filter(
      (other) => !other.values.some((a) => row.values.some((b) => a.candidate === b.candidate)),
    );
    const pair = (other: Row) =>
      replace({
        ...autosave.resolution,
        pairs: [...(resolution.pairs ?? []), { instance: elementOf(row)!, sameAs: elementOf(other)! }],
      });
    return (
      <div>
        {others.map((other) => (
          <Button action={action} kind="quiet" onClick={() => pair(other)}>
            Same as “{String(other.values[0]?.value)}”
          </Button>
        ))}
      </div>
    );
  }

  function separateButtons(row: Row) {
    const matched = candidates === 2 ? row.values.slice(1) : row.values;
    return (
      row.values.length > 1 &&
      matched.map(({ candidate, value }) => (
        <Button action={action} kind="quiet" onClick={() => replace(separate(autosave.resolution, row, candidate))}>
          Separate reviewer {candidate}’s “{String(value)}”
        </Button>
      ))
    );
  }

  function compare({ question, path }: Node) {
    const here = rowsByNode.get(keyOf({ question: question.id, path })) ?? [];
    return (
      <>
        {differences(question, here)}
        {question.kind === 'unit' && <div>{here.map(separateButtons)}</div>}
      </>
    );
  }

  function differences(question: Node['question'], here: Row[]) {
    const shown = here.filter((row) => !row.agreed || decided.has(keyOf(row)));
    if (shown.length === 0)
      return (
        here.length > 0 && (
          <small class="agreed">✓ {candidates > 1 ? 'Reviewers agree' : 'From the only reviewer'}</small>
        )
      );
    return shown.map((row) => (
      <>
        <Candidates
          row={row}
          candidates={candidates}
          decided={decided.has(keyOf(row))}
          final={tree.answerAt(row)}
          describe={(answer) => tree.describe(answer, instances)}
          onPick={(given) => form.change(row, given?.value, given?.notes, given?.quotes)}
        />
        {row.values.map(({ candidate, quotes }) => (
          <QuoteList quotes={quotes} author={`Reviewer ${candidate}`} />
        ))}
        {question.kind === 'unit' && !tree.answerAt(row) && pairButtons(row, here)}
      </>
    ));
  }

  return (
    <div class="stack">
      <AcceptedQueries {...opened.ids} />
      {unsaved && (
        <Note>
          <span class="grow">An earlier draft of yours was set aside because the task changed elsewhere.</span>
          <Button action={action} confirm="Replace the choices below with that draft?" onClick={() => restore(unsaved)}>
            Restore it
          </Button>
          {autosave.setAside && (
            <Button action={action} confirm="Discard that draft?" onClick={() => autosave.discardSetAside()}>
              Discard it
            </Button>
          )}
        </Note>
      )}
      <Questions form={form} error={action.error} disabled={action.busy} compare={compare} />
      <RequestReview candidates={candidates} onRequest={requestReview} />
      <div class="card row toolbar">
        {action.error ? (
          <SubmitError error={action.error} tree={tree} />
        ) : (
          <ErrorNote error={autosave.state.status === 'refused' && autosave.error} />
        )}
        {outdated && (
          <Note tone="warn">
            <span class="grow">This task has changed since you opened it.</span>
            <Button action={action} onClick={reopen}>
              Open it again
            </Button>
          </Note>
        )}
        <span class="status" role="status">
          {remaining === 0 ? (
            <Badge tone="good">No differences left</Badge>
          ) : (
            <button
              class="badge warn"
              onClick={() => document.querySelector<HTMLElement>('.undecided button')?.focus()}
            >
              {count(remaining, 'difference')} left
            </button>
          )}{' '}
          <SaveStatus state={autosave.state} />
        </span>
        {resolution.pairs?.[0] && (
          <Button
            action={action}
            kind="quiet"
            onClick={() => replace({ ...resolution, pairs: resolution.pairs?.slice(0, -1) })}
          >
            Undo pairing
          </Button>
        )}
        {resolution.unpaired?.[0] && (
          <Button
            action={action}
            kind="quiet"
            onClick={() => replace({ ...resolution, unpaired: resolution.unpaired?.slice(0, -1) })}
          >
            Undo separating
          </Button>
        )}
        <div class="row tight">
          <Button action={action} onClick={release}>
            Leave for later
          </Button>
          <Button action={action} kind="primary" onClick={publish}>
            Publish
          </Button>
        </div>
      </div>
    </div>
  );
}

export function ComparePage({ stage, study }: { stage: Schemas['StageView']; study: string }) {
  const { api } = useProject(),
    page = useLoad((signal) => open(api, { study, form: stage.formId! }, signal));
  return (
    <Page title="Compare extractions" lead="Where the reviewers differ, pick one answer or enter your own.">
      <Loaded from={page}>
        {(opened) => (
          <div class="columns writing">
            <StudySource study={opened.record} />
            <Editor opened={opened} reopen={page.reload} />
          </div>
        )}
      </Loaded>
    </Page>
  );
}
