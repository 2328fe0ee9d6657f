// Claims a study's comparison, and reads what its page needs.
import { Reconciliation, type Schemas } from '@evidenced/client';
import { outbox } from '../../api/commands';
import { nullIfMissing, type ProjectApi } from '../../api/project-api';
import { AnswerValidator } from '../../api/validation';
import { readFinalAnswers } from '../../components/answers/final-answer-tree';
import { draftsClosed, holdDraft } from '../../components/answers/hold-draft';
import { hasImportedAnswers } from '../../components/study/imported-answers';
import { additionsBetween, withPublishedOutcomes } from '../../rules/additions';
import { withPresentNames } from '../../rules/present-names';
import { TASK, type EditorClaim } from './editor-claim';
import { ResolutionDraft, storedName } from './resolution-draft';

async function read(api: ProjectApi, ids: { study: string; form: string }) {
  const comparison = await api.get(TASK, ids);
  const { draft, saved, draftBaseVersion = null, task, inputEtag } = comparison;
  const draftIsCurrent = draftBaseVersion === task.versionId;
  const resolution = (draftIsCurrent && draft) || saved || { answers: [] };
  // What she confirmed before she extracted the study herself no longer counts.
  const checked = comparison.ownCandidate ? undefined : comparison.draftChecked;
  const stored = { ...resolution, ...(checked && { checked }) };
  const autosave = new ResolutionDraft({
    task: new Reconciliation(api.client, api.project, comparison),
    stored,
    isDraft: draftIsCurrent && Boolean(draft),
    inputEtag,
    store: api.client.personalStore,
    name: storedName(ids),
    timers: api.client.wire.timers,
  });
  return { comparison, autosave, stored, overtaken: draftIsCurrent ? undefined : draft };
}

/** `additions`: what the form has gained since the final answers, if a publication asked for that, and what a load left open in them. */
async function readForm(
  api: ProjectApi,
  ids: { study: string; form: string },
  definition: Schemas['FormView'],
  view: Schemas['ComparisonView'],
) {
  const { form } = ids;
  const { publishedVersion, policies = [] } = definition;
  const compared = await api.questionsOf(definition, view.formVersion);
  const published =
    publishedVersion === view.formVersion ? compared : await api.questionsOf(definition, publishedVersion!);
  const asking = policies.filter(({ askAdditions, seq }) => askAdditions && seq <= view.formVersion);
  const gold =
    view.task.goldId && asking.length > 0
      ? await api.get('/studies/{study}/forms/{form}/gold', ids).catch(nullIfMissing)
      : undefined;
  const earlier =
    gold && asking.some(({ seq }) => seq > gold.formVersion)
      ? await api.questionsOf(definition, gold.soughtFormVersion ?? gold.formVersion)
      : undefined;
  return {
    questions: withPresentNames(withPublishedOutcomes(compared, published), view.presentNames),
    additions: earlier && additionsBetween(earlier, compared),
    final: earlier ? await readFinalAnswers(api, ids.study, form) : null,
  };
}

export async function openComparison(claim: EditorClaim, me: string, signal: AbortSignal) {
  const { api, ids } = claim;
  await draftsClosed();
  await outbox.settled(outbox.list().filter(({ path }) => path.includes(ids.study)));
  await claim.take();
  const [definition, first, isOwnImported] = await Promise.all([
    api.get('/forms/{form}', ids),
    read(api, ids),
    hasImportedAnswers(api, me, ids.study, ids.form),
  ]);
  // Resuming writes, so a page that is opened meanwhile must wait for it.
  signal.throwIfAborted();
  holdDraft(first.autosave, signal);
  // Choices from a closed tab may pair instances, which changes the comparison.
  const current = (await first.autosave.resume()) ? await read(api, ids) : first;
  if (current !== first) holdDraft(current.autosave, signal);
  return {
    ids,
    claim,
    isOwnImported,
    validator: new AnswerValidator(api, ids.form, current.comparison.formVersion),
    ...(await readForm(api, ids, definition, current.comparison)),
    ...current,
  };
}

export type OpenedComparison = Awaited<ReturnType<typeof openComparison>>;
