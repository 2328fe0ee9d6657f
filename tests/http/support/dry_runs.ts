// Sends every command that has a preview or a dry run, in a form that can be compared between projects.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { fileOf } from './bulk.js';
import type { Caller, Reply, Schemas } from './caller.js';
import { operations, schemaOf } from './contract.js';
import { read } from './publishing.js';
import type { Review } from './review.js';
import { comparable, type Walk } from './route_walk.js';

/** What the requests refer to. Both projects list their parts in the same order. */
export type Scene = {
  review: Review;
  colleagues: string[];
  stages: string[];
  profiles: string[];
  forms: { id: string; questions: Schemas['QuestionInput'][] }[];
  /** External stages, with files that guess at the colleagues' work. */
  loads: { stage: string; files: string[] }[];
  /** Finished operations. */
  imported: string;
  updated: string;
};

type Request = { path: string; method?: 'GET'; body?: object; file?: string };
type Requests = (scene: Scene) => Request[] | Promise<Request[]>;

const loadsAt = ({ loads }: Scene, action: string) =>
  loads.flatMap(({ stage, files }) => files.map((file) => ({ path: `/stages/${stage}/${action}`, file })));
const secret = { secret: randomUUID() };

/** By operation id. A path is below the project, unless it starts with /v1. */
const REQUESTS: Record<string, Requests> = {
  loadExternalData: (scene) => [
    ...loadsAt(scene, 'external-data?dryRun=true'),
    ...loadsAt(scene, 'external-data?dryRun=true&importMissing=true').slice(0, 1),
  ],
  previewExternalData: (scene) => loadsAt(scene, 'external-data/preview'),
  adoptStage: ({ loads }) =>
    loads.flatMap(({ stage }) =>
      ['', '&force=true'].map((more) => ({ path: `/stages/${stage}/adoption?dryRun=true${more}` })),
    ),
  createBulkUpdate: ({ review }) => [
    {
      path: '/bulk-updates?dryRun=true',
      file: ['studyId,year', ...review.studies.map((id) => `${id},1999`)].join('\n'),
    },
  ],
  undoBulkUpdate: ({ updated }) => [{ path: `/bulk-updates/${updated}/undo?dryRun=true` }],
  createImport: () => [{ path: '/imports?dryRun=true', file: 'title\nAspirin\nDabigatran\n' }],
  previewImportUndo: ({ imported }) => [{ method: 'GET', path: `/imports/${imported}/undo-preview` }],
  completeStage: ({ stages }) => stages.map((id) => ({ path: `/stages/${id}/complete`, body: { dryRun: true } })),
  withdrawMemberWork: ({ colleagues }) =>
    colleagues.map((id) => ({ path: `/members/${id}/withdraw-work`, body: { dryRun: true } })),
  releaseMember: ({ colleagues }) =>
    colleagues.map((id) => ({ path: `/members/${id}/release`, body: { dryRun: true } })),
  approveUnanimous: ({ forms }) =>
    forms.map(({ id }) => ({ path: `/forms/${id}/tasks/approve`, body: { dryRun: true } })),
  editForm: ({ review, forms }) =>
    Promise.all(
      forms.map(async ({ id, questions }) => ({
        path: `/forms/${id}/draft`,
        body: { baseVersion: (await read(review, `/forms/${id}`)).version, questions, dryRun: true },
      })),
    ),
  previewForm: ({ forms }) => forms.map(({ id }) => ({ path: `/forms/${id}/previews` })),
  previewProfile: ({ profiles }) => profiles.map((id) => ({ path: `/profiles/${id}/previews` })),
  previewProjectImport: () => [
    { path: '/v1/project-imports/preview', file: 'Study,event.e,n.e,event.c,n.c\nLund,1,9,2,9\n' },
  ],
  // It reads only uploaded files and final answers, and these histories have no script.
  previewRun: () => [{ path: `/syntheses/${secret.secret}/run-preview`, body: { files: [] } }],
  // Nobody here administers the server.
  loadProject: ({ review }) => [
    { path: `/v1/operator/projects/${review.project}/dump-blocks?dryRun=true`, file: 'EVDDUMP' },
  ],
  previewJoin: () => [{ path: '/join/preview', body: secret }],
  previewInvitation: () => [{ path: '/sign-up/preview', body: secret }],
  previewSignInLink: () => [{ path: '/v1/sign-in/preview', body: secret }],
};

/** The views of what an operation found, beside the operation itself. */
const REPORTS: Record<string, (id: string) => string> = {
  bulkUpdate: (id) => `/bulk-updates/${id}/rows`,
  import: (id) => `/operations/${id}/rows`,
  publicationPreview: (id) => `/operations/${id}/impact`,
};

/** From the API description, so that a new one cannot be forgotten. */
export const withPreviewOrDryRun = (): string[] =>
  operations
    .filter(({ path, operation: { operationId, parameters = [], requestBody } }) => {
      const members = schemaOf(requestBody?.content['application/json']?.schema)['properties'] ?? {};
      const names = [...parameters.map(({ name, $ref }) => $ref ?? name), ...Object.keys(members)];
      return /preview/i.test(operationId + path) || names.some((name) => /(dryRun|preview)$/i.test(name));
    })
    .map(({ operation }) => operation.operationId);

export const dryRunsSent = Object.keys(REQUESTS);

function send({ review }: Scene, person: Caller, { path, method, body, file }: Request): Promise<Reply> {
  const url = path.startsWith('/v1') ? path : review.path + path;
  return method ? person.get(url) : person.finish(url, file === undefined ? { body } : fileOf(file));
}

const textOf = ({ status, text }: Reply) => `${status}\n${text}`;

/**
 * The responses and reports that `sender` gets, or else what `reader` can then see of the operations. Refusals count
 * as responses, but a request must be well formed.
 */
export async function dryRuns(scene: Scene, sender: Caller, reader = sender): Promise<Walk> {
  const seen: Walk = new Map();
  const get = async (path: string) => textOf(await reader.get(scene.review.path + path));
  for (const [name, requests] of Object.entries(REQUESTS))
    for (const [at, request] of (await requests(scene)).entries()) {
      const reply = await send(scene, sender, request);
      assert.ok(![400, 405, 413, 415].includes(reply.status), `${name}: ${reply.text}`);
      const texts = reader === sender ? [textOf(reply)] : [];
      const operation: Schemas['OperationView'] | undefined = reply.json?.phase ? reply.json : reply.json?.operation;
      if (operation) texts.push(await get(`/operations/${operation.id}`));
      if (operation && REPORTS[operation.kind]) texts.push(await get(REPORTS[operation.kind]!(operation.id)));
      seen.set(`${name} ${at}`, comparable(texts.join('\n')));
    }
  seen.set('listOperations', comparable(await get('/operations?limit=100')));
  return seen;
}
