import { useProject } from '../../api/context';
import type { ProjectApi } from '../../api/project-api';
import { useRead } from '../../api/query';
import { readFormOutcomes } from '../../components/outcome-list/form-outcomes';

/** Profiles with the same criteria share an item. */
export type Criteria = { names: string[]; text: string; reasons: string[] };

async function readCriteria(api: ProjectApi, ids: string[]): Promise<Criteria[]> {
  const byContent = new Map<string, Criteria>();
  for (const { name, definition } of await Promise.all(
    ids.map((profile) => api.get('/profiles/{profile}', { profile })),
  )) {
    if (!definition) continue;
    const text = definition.criteria?.trim() ?? '';
    const reasons = definition.exclusionReasons?.map(({ label }) => label) ?? [];
    const same = byContent.get(text) ?? { names: [], text, reasons: [] };
    byContent.set(text, { text, names: [...same.names, name], reasons: [...new Set([...same.reasons, ...reasons])] });
  }
  return [...byContent.values()];
}

/** The published criteria and outcomes of the project's stages, in the order of the work. */
export function useDefinitions() {
  const { api, stages } = useProject();
  const profiles = [...new Set(stages.flatMap(({ profileId }) => profileId ?? []))];
  const forms = [...new Set(stages.flatMap(({ formId }) => formId ?? []))];
  return useRead(['protocol definitions', profiles, forms], async () => {
    const [criteria, outcomes] = await Promise.all([
      readCriteria(api, profiles),
      Promise.all(forms.map((form) => readFormOutcomes(api, form))),
    ]);
    return { criteria, outcomes };
  });
}
