// A project from a sheet, whose first analysis is divided, restricted or regressed by the sheet's columns.
import assert from 'node:assert/strict';
import { Caller, type Schemas } from './caller.js';
import type { Daemon } from './daemon.js';
import { confirmedImport } from './recipes.js';
import { body } from './screening.js';

type Result = Schemas['AnalysisResult'];

export async function describedImport(
  daemon: Daemon,
  text: string,
  answers: Record<string, string>,
  recipes?: Schemas['Recipe'][],
) {
  const admin = new Caller(daemon, 'evidenced:create-project');
  const file = await confirmedImport(admin, text, answers, recipes);
  const { id } = await body(admin.ask('POST', '/v1/project-imports', file));
  const path = `/v1/projects/${id}`;
  const get = (rest: string) => body(admin.get(path + rest));
  const analyses: Schemas['Analysis'][] = (await get('/analyses')).items;
  const { definition, id: analysis } = analyses[0]!;
  const { publishedVersionId } = await get(`/forms/${definition.formId}`);
  const { questions }: Schemas['FormVersionView'] = await get(
    `/forms/${definition.formId}/versions/${publishedVersionId}`,
  );
  const first: Result = await get(`/analyses/${analysis}/result`);

  function question(label: string) {
    const found = questions.find((each) => each.label === label);
    assert.ok(found, `the form does not ask ${label}`);
    return found;
  }

  /** A copy of the imported analysis, with these changes. */
  async function edited(changes: Partial<Schemas['AnalysisDefinition']>): Promise<Result> {
    const copy = await body(admin.post(`${path}/analyses`, { definition: { ...definition, ...changes } }));
    return get(`/analyses/${copy.id}/result`);
  }

  function only(label: string, choice: string): Pick<Schemas['AnalysisDefinition'], 'restrictions'> {
    const { id: questionId, options } = question(label);
    const choiceIds = options!.filter((option) => option.label === choice).map((option) => option.id);
    return { restrictions: [{ questionId, choiceIds, unanswered: 'leftOut' }] };
  }

  return { admin, path, get, analyses, first, question, edited, only };
}
