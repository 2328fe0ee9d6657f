// What a project's pages need before they can show anything.
import type { Client } from '@evidenced/client';
import { inWorkflowOrder } from '../api/context';
import { nullIfMissing } from '../api/failure';
import { ProjectApi } from '../api/project-api';
import { readEarly } from '../api/query';
import { startSlowReads } from './slow-reads';

export const PROJECT = ['project'];

/** Null if the project does not exist, or the user is no member. */
export async function readProject(api: ProjectApi) {
  const stages = api.all('/stages', {});
  stages.catch(() => {}); // without the project, its failure says nothing more
  const view = await api.get('', {}).catch(nullIfMissing);
  return view && { ...view, stages: inWorkflowOrder(await stages) };
}

/** If the address names a project, requests it at once. The pages would ask only after the user is known. */
export function startFirstReads(client: Client): void {
  const [, id, page = ''] = /^#\/projects\/([\w-]+)\/?(.*)/.exec(location.hash) ?? [];
  if (!id) return;
  const api = new ProjectApi(client, id);
  readEarly(id, PROJECT, readProject(api));
  startSlowReads(api, page);
}
