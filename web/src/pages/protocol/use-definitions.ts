import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { readFormOutcomes } from '../../components/outcome-list/form-outcomes';
import { useMayEdit } from './use-may-edit';

/** The criteria and outcomes of the project's stages, in the order of the work. An editor also gets unused criteria. */
export function useDefinitions() {
  const { api, stages } = useProject();
  const mayEdit = useMayEdit();
  const usedIds = stages.flatMap(({ profileId }) => profileId ?? []);
  const formIds = [...new Set(stages.flatMap(({ formId }) => formId ?? []))];

  async function readProfiles() {
    const allIds = mayEdit ? (await api.all('/profiles', {})).map(({ id }) => id) : [];
    const ids = [...new Set([...usedIds, ...allIds])];
    const profiles = await Promise.all(ids.map((profile) => api.get('/profiles/{profile}', { profile })));
    return profiles.filter(({ definition, draft }) => definition ?? (mayEdit && draft));
  }

  return useRead(['protocol definitions', usedIds, formIds, mayEdit], async () => {
    const [profiles, forms] = await Promise.all([
      readProfiles(),
      Promise.all(formIds.map((form) => readFormOutcomes(api, form))),
    ]);
    return { profiles, forms };
  });
}
