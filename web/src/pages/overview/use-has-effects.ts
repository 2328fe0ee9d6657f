import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { hasEffects } from '../../rules/measures';

/** Does some stage's form collect numbers that can be pooled? Undefined until that is known. */
export function useHasEffects(enabled: boolean): boolean | undefined {
  const { api, stages } = useProject();
  const forms = stages.flatMap(({ formId }) => formId ?? []);
  async function questionsOf(form: string) {
    const { publishedVersion } = await api.get('/forms/{form}', { form });
    return publishedVersion ? api.questions(form, publishedVersion) : [];
  }
  const read = async () => (await Promise.all(forms.map(questionsOf))).some(hasEffects);
  return useRead(['has effects', forms], read, { enabled }).value;
}
