// Reads the outcomes that a form lists, and publishes a changed list.
import { useProject } from '../../api/context';
import { BRIEFLY, explainStale, type ProjectApi } from '../../api/project-api';
import { refreshReads, useRead } from '../../api/query';
import { isSameList, outcomesIn, withReleasedDirection, type ListedOutcome } from './listed-outcome';

/** Of the form's published version. */
export type FormOutcomes = {
  form: string;
  name: string;
  version: number;
  /** The id of the question that lists them. None: the form has no outcome tables. */
  question?: string;
  outcomes: ListedOutcome[];
  hasSubgroups: boolean;
};

export async function readFormOutcomes(
  api: ProjectApi,
  form: string,
  patience?: typeof BRIEFLY,
): Promise<FormOutcomes> {
  const { name, version, publishedVersionId: id } = await api.get('/forms/{form}', { form }, undefined, patience);
  const questions = id ? (await api.get('/forms/{form}/versions/{version}', { form, version: id })).questions : [];
  const list = questions.find(({ measures }) => measures === 'listedOutcome');
  return {
    form,
    name,
    version,
    question: list?.id,
    outcomes: outcomesIn(list),
    hasSubgroups: questions.some(({ measures }) => measures === 'subgroup'),
  };
}

export function useFormOutcomes(form: string) {
  const { api } = useProject();
  return useRead(['form outcomes', form], () => readFormOutcomes(api, form));
}

/** No form can be published while a completed stage uses it. */
export function useCompletedStage(form: string) {
  return useProject().stages.find(({ formId, status }) => formId === form && status === 'Completed');
}

/** `outcomes` as they are stored: `direction` follows the event of an outcome that cannot have final results yet. */
export async function storedOutcomes(api: ProjectApi, seen: FormOutcomes, outcomes: ListedOutcome[]) {
  const publishedAs = ({ id }: ListedOutcome) => seen.outcomes.find((each) => each.id === id);
  const isRestated = (each: ListedOutcome) => each.outcome.event?.is !== publishedAs(each)?.outcome.event?.is;
  const mayHaveResults =
    !outcomes.some((each) => publishedAs(each) && isRestated(each)) ||
    (await api.get('/analysis-proposals', {}, { withProtocol: false })).forms.some(
      ({ id, outcomes }) => id === seen.form && outcomes.length > 0,
    );
  return outcomes.map((each) =>
    !publishedAs(each) || (isRestated(each) && !mayHaveResults) ? withReleasedDirection(each) : each,
  );
}

type Choices = { askAdditions?: boolean; correctedUnits?: string[] };

/** Publishes the form with only its list changed. Rejects if the published list is no longer the one that was `seen`. */
export async function publishOutcomes(
  api: ProjectApi,
  seen: FormOutcomes,
  outcomes: ListedOutcome[],
  { askAdditions, correctedUnits }: Choices = {},
): Promise<void> {
  const { form, version, question, outcomes: latest } = await readFormOutcomes(api, seen.form, BRIEFLY);
  if (isSameList(latest, outcomes)) return refreshReads(api.project);
  if (!question || !isSameList(latest, seen.outcomes)) {
    await refreshReads(api.project);
    throw new Error('Not saved, because somebody changed the outcomes first. Check them, and try again.');
  }
  const { operationId } = await api
    .post(
      '/forms/{form}/publications',
      { form },
      {
        baseVersion: version,
        policy: { completed: 'keepCounted', askAdditions },
        outcomeList: { questionId: question, outcomes },
        correctedUnits,
      },
      { label: 'Save the outcomes', refresh: false },
    )
    .catch(explainStale);
  await api.succeeded(operationId!);
}
