import type { Schemas } from '@evidenced/client';
import type { ProjectApi } from '../../api/project-api';
import { withPresentNames } from '../../rules/present-names';
import { isArmSize } from '../../rules/arm-copies';
import { FormTree, lacksOutcome, type Answer, type Question } from '../../rules/tree';

type Version = { form: string; formVersion: number; questions: Question[] };

/**
 * The version's questions, with the removed questions and listed outcomes that these answers name. Earlier versions
 * give them their wording, which `rename` may extend.
 */
export async function withRemovedItems(
  api: ProjectApi,
  version: Version,
  answers: Answer[],
  rename = (label: string) => label,
): Promise<Question[]> {
  const known = new Map(version.questions.map((question) => [question.id, question]));
  const isUnknown = ({ question, value }: Answer) => !known.has(question) || lacksOutcome(known.get(question)!, value);
  for (let seq = version.formVersion - 1; seq > 0 && answers.some(isUnknown); seq--) {
    const unknown = answers.filter(isUnknown);
    for (const earlier of await api.questions(version.form, seq)) {
      const own = unknown.filter(({ question }) => question === earlier.id);
      const question = known.get(earlier.id);
      if (own.length === 0) continue;
      const outcomes = (earlier.options ?? [])
        .filter(({ id }) => own.some(({ value }) => value === id))
        .map((option) => ({ ...option, label: rename(option.label) }));
      known.set(
        earlier.id,
        question
          ? { ...question, options: [...(question.options ?? []), ...outcomes] }
          : { ...earlier, label: rename(earlier.label) },
      );
    }
  }
  return [...known.values()];
}

type Saved = { formVersion?: number | null; answers: Answer[]; presentNames?: Schemas['PresentName'][] };

/** Answers from before their form asked for an arm's n come with one, whose question only the published version has. */
async function withArmSizes(api: ProjectApi, { form, questions }: Version, answers: Answer[]): Promise<Question[]> {
  const isKnown = (id: string) => questions.some((question) => question.id === id);
  if (questions.some(isArmSize) || answers.every(({ question }) => isKnown(question))) return questions;
  const { publishedVersion } = await api.get('/forms/{form}', { form });
  const sizes = (await api.questions(form, publishedVersion!)).filter((each) => isArmSize(each) && !isKnown(each.id));
  return questions.flatMap((question) => [question, ...sizes.filter(({ unit }) => unit === question.id)]);
}

/** For reading final answers or a reviewer's. They outlive their question or outcome, which the tree then has too. */
export async function savedTree(api: ProjectApi, form: string, saved: Saved): Promise<FormTree> {
  const { formVersion, answers, presentNames } = saved;
  const version = { form, formVersion: formVersion!, questions: await api.questions(form, formVersion!) };
  version.questions = await withArmSizes(api, version, answers);
  const questions = await withRemovedItems(api, version, answers, (label) => `${label} (removed from the form)`);
  return new FormTree(withPresentNames(questions, presentNames), answers);
}
